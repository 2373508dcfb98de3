package site

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/cache"
)

func TestAFileIsCompressedOnceForEachContentAndEffort(t *testing.T) {
	dir := t.TempDir()
	for _, c := range []struct {
		change, text, program string
		effort                effort
		made                  int
	}{
		{change: "the first build", text: "one", effort: standard, made: 2},
		{change: "none", text: "one", effort: standard},
		{change: "the program", text: "one", program: "v2", effort: standard},
		{change: "the text", text: "two", effort: standard, made: 2},
		{change: "the effort", text: "two", effort: full, made: 2},
	} {
		packed := func(kept *cache.Cache) map[string][]byte {
			s := site{}
			s.page("index.html", []byte(strings.Repeat(c.text, 200)))
			require.NoError(t, s.pack(c.effort, kept, newProgress(io.Discard)))
			return s["index.html"].packed
		}
		kept := cache.At(dir, c.program, t.Output())
		assert.Equal(t, packed(nil), packed(kept), c.change)
		_, made := kept.Counts()
		assert.Equal(t, c.made, made, c.change)
	}
}
