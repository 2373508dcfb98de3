//go:build full

package article

import (
	"bytes"
	"image/gif"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAGIFHasItsLinesInItsFrames(t *testing.T) {
	height := func(keys string) int {
		d := played(t, fenced(keys+race), Options{Images: "gif"})
		assert.Equal(t, "![Counted.](01-race.gif)\n", string(d.Markdown("")))
		size, err := gif.DecodeConfig(bytes.NewReader(d.Files()["01-race.gif"]))
		require.NoError(t, err)
		return size.Height
	}
	oneRow := height("lines: titles\n")
	assert.Greater(t, oneRow, height(""))
	assert.Greater(t, height("line written: "+strings.Repeat("a long line ", 7)+"\n"), oneRow)

	file := func(line string) []byte {
		d := played(t, fenced("line counted: "+line+"\n"+race), Options{Images: "gif"})
		return d.Files()["01-race.gif"]
	}
	assert.False(t, bytes.Equal(file("One"), file("Other")), "the words are painted")
}
