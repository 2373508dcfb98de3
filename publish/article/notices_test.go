//go:build full

package article

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPageSaysEachNoticeOnceWhereEveryReaderSeesIt(t *testing.T) {
	const mirror = "lesson: failover\nscene: blackout"
	const redpanda = "lesson: mcco-mtro\nscene: lowest-mcco"
	blocks := []struct{ heading, keys, hidden string }{
		{heading: "### An aside {#aside .folded}", keys: mirror},
		{heading: "## A note of its own", keys: "lesson: offsets-mm2\nscene: rounding"},
		{keys: mirror + "\nhide: notes", hidden: "notes"},
		{keys: mirror},
		{keys: redpanda},
		{keys: mirror, hidden: "notice"},
		{keys: redpanda + "\nhide: moves", hidden: "moves, notice"},
		{keys: mirror + "\nshow: notice"},
		{keys: "lesson: machine-two-sites"},
	}
	var text string
	for _, b := range blocks {
		text += b.heading + "\n\n" + fenced(b.keys)
	}
	d, err := Parse("post.md", []byte(text))
	require.NoError(t, err)
	require.NoError(t, d.prepare(new(allLessons(t))))
	for i, b := range blocks {
		assert.Equal(t, b.hidden, d.Figures[i].published("hide"), "block %d", i+1)
	}
}

// The site records each block of a chapter by itself, so a block must ask for its badge. It need
// not where that changes nothing: beside a note, or in a picture that has both systems.
func TestAChaptersBlocksHideARepeatedNoticeThemselves(t *testing.T) {
	names, err := filepath.Glob("../../web/articles/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		d, err := Read(name)
		require.NoError(t, err)
		o := allLessons(t)
		require.NoError(t, d.prepare(&o))
		for i, f := range d.Figures {
			if !f.repeatsNotice {
				continue
			}
			live, err := d.Open(i, o)
			require.NoError(t, err)
			alone := f.link.WithOptional("hide",
				strings.Trim(strings.ReplaceAll(f.link.Get("hide"), partNotice, ""), ", "))
			require.NotEqual(t, f.link, alone)
			assert.True(t, f.looksTheSame(live.Session, alone, ""),
				"%s:%d needs hide: notice", name, f.line)
		}
	}
}
