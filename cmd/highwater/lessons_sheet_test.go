//go:build full

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALessonsSheetHasBlocksThatBuild(t *testing.T) {
	status, out, _ := runWith("lessons", "deleted-comes-back", "-lang", "ru")
	require.Zero(t, status)
	assert.Regexp(t, `outage +.*2d.* 2h\.\.90d`, out)
	assert.Regexp(t, `\nСцена \S+: \p{Cyrillic}.*\[control: outage\]`, out)
	blocks := regexp.MustCompile("(?s)```highwater.*?\n```").FindAllString(out, -1)
	require.Len(t, blocks, 4)
	assert.Contains(t, blocks[2], "variant: article\n")

	post := filepath.Join(t.TempDir(), "post.md")
	require.NoError(t, os.WriteFile(post, []byte(blocks[2]), 0o600))
	status, _, errs := runWith("article", post, "-images", "png", "-o", t.TempDir())
	assert.Zero(t, status, errs)
}

func TestALessonsNameIsStillSearched(t *testing.T) {
	_, out, _ := runWith("lessons", "retention")
	assert.Contains(t, out, "$ highwater run ")
}

func TestASheetOfAFileWhateverTheCaseOfItsName(t *testing.T) {
	file := filepath.Join(t.TempDir(), "MY.LESSON")
	text := "lesson id=my screen=stage\nen: Mine\n\ncluster\nsay at=only\nen: One stop\n"
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	_, out, errs := runWith("lessons", file)
	assert.Contains(t, out, "to: only", errs)
}

func TestASheetWarnsBeforeTheTextIsWritten(t *testing.T) {
	_, out, _ := runWith("lessons", "epoch-ratchet")
	assert.Contains(t, out, "raised by 10”: It is raised to 10 above the source's.")
	assert.Contains(t, out, "A rule is changed on purpose")
	_, out, _ = runWith("lessons", "aborted-becomes-committed")
	assert.Contains(t, out, "This variant ignores the parameter retain")
	_, out, _ = runWith("lessons", "codecs")
	assert.Contains(t, out, "matches only the uncompressed size")
}
