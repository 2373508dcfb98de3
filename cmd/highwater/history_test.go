package main

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pageWithHistory returns a page with its tables unindented, and a file with its history.
func pageWithHistory(t *testing.T, name string) (text, file string) {
	page, err := os.ReadFile("../../" + name)
	require.NoError(t, err)
	return strings.ReplaceAll(string(page), "\n    |", "\n|"), firstHistoryIn(t, string(page))
}

// firstHistoryIn saves the first block of plain text of a page.
func firstHistoryIn(t *testing.T, page string) string {
	_, history, _ := strings.Cut(page, "```text\n")
	history, _, _ = strings.Cut(history, "```")
	return put(t, t.TempDir(), "history.txt", []byte(history))
}

func TestTheRussianGuideHasItsHistorysTable(t *testing.T) {
	text, file := pageWithHistory(t, "docs/guide.ru.md")
	var out bytes.Buffer
	require.Equal(t, exitOK, run([]string{"run", file, "-steps", "-lang", "ru"}, &out, &out))
	_, table, hasTable := strings.Cut(out.String(), "\n|")
	require.True(t, hasTable)
	assert.Contains(t, text, table)
}

func TestTheManualsHistoryIsAnsweredAndDrawn(t *testing.T) {
	text, file := pageWithHistory(t, "docs/lessons.md")
	output := func(status int, args ...string) string {
		var out bytes.Buffer
		assert.Equal(t, status, run(args, &out, &out), out.String())
		return out.String()
	}
	image := file + ".svg"
	_, table, _ := strings.Cut(output(exitOK, "run", file, "-steps"), "\n|")
	assert.Contains(t, table, "k=3 is in the active segment")
	assert.Contains(t, text, table)
	assert.Contains(t, output(exitOK, "shot", file, "-at", "2", "-o", image), "step 2 of")
	assert.Contains(t, output(exitOK, "shot", file, "-ui", "bare", "-at", "0", "-o", image),
		"the whole history, 720×")
	assert.Contains(t, output(exitUsage, "shot", file, "-at", "99", "-o", image), "steps 0 to")
	assert.Contains(t, output(exitUsage, "site", file, "-o", t.TempDir()), "is a history")
}

func TestTheDocumentedFetchIsWhatRunPrints(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/internals.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "## One Fetch")
	section, _, _ = strings.Cut(section, "\n## ")
	file := firstHistoryIn(t, section)
	_, trace := highwater("run", file)
	_, steps := highwater("run", file, "-steps")
	quoted := 0
	for line := range strings.Lines(section) {
		if output, isQuoted := strings.CutPrefix(line, "    "); isQuoted {
			assert.Contains(t, trace+steps, output)
			quoted++
		}
	}
	assert.Positive(t, quoted)
}
