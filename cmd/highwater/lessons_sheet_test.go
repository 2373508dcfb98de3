//go:build full

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/publish/article"
	"highwater/viz/app"
)

var sheetBlock = regexp.MustCompile("(?s)```highwater.*?\n```")

func TestALessonsSheetHasBlocksThatBuild(t *testing.T) {
	status, out, _ := runWith("lessons", "deleted-comes-back", "-lang", "ru")
	require.Zero(t, status)
	assert.Regexp(t, `outage +.*2d.* 2h\.\.90d`, out)
	assert.Regexp(t, `\nСцена \S+: \p{Cyrillic}.*(\n  .*)+параметр: outage`, out)
	blocks := sheetBlock.FindAllString(out, -1)
	require.Len(t, blocks, 12, "a scene, its question and a task in each of four variants")
	assert.Contains(t, blocks[6], "variant: article\n")

	post := filepath.Join(t.TempDir(), "post.md")
	require.NoError(t, os.WriteFile(post, []byte(blocks[6]), 0o600))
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

func TestASheetOffersQuestionsTasksAndMachines(t *testing.T) {
	var post string
	for name, want := range map[string]string{
		"lost-response":   "(?s)\n# [^\n]+\nask: \\S+\n```.*\n# [^\n]+\ntask: \\S+\n```",
		"machine-retries": "other key\n(  .*\n)+\n```highwater\nlesson: machine-retries\n```",
	} {
		_, out, _ := runWith("lessons", name)
		assert.Regexp(t, want, out)
		post += strings.Join(sheetBlock.FindAllString(out, -1), "\n\n") + "\n\n"
	}
	sources, err := app.BuiltinSources()
	require.NoError(t, err)
	doc, err := article.Parse("post.md", []byte(post))
	require.NoError(t, err)
	assert.NoError(t, doc.Check(
		article.Options{Lessons: sources, Texts: assets.Texts, NoWarnings: true}))
}

func TestLessonsInRussianAreRussianThroughout(t *testing.T) {
	for _, query := range [][]string{{}, {"failover"}, {"tombstone"}, {"zzzzqqq"}} {
		_, out, _ := runWith(append([]string{"lessons", "-lang", "ru"}, query...)...)
		assert.NotRegexp(t, ` (the|is|stops|variants:|matches) `, out, query)
	}
}

func TestASheetListsWhatCanBeNamed(t *testing.T) {
	const machines = "../../tests/testdata/machines/"
	_, out, _ := runWith("lessons", machines+"plain-producer.lesson")
	assert.Regexp(t, `Buttons: lose-response.*\n +Button suggested first: lose-response\n`+
		` +Parts to highlight: .*request.*\n +Drawn as it runs: .*response(?s:.*)rename: .*alice`, out)
	_, out, _ = runWith("lessons", "basics")
	assert.Regexp(t, `Names to rename: .*alice.*\n.*: orders`, out)
	_, out, _ = runWith("lessons", machines+"plain-compaction.lesson")
	assert.Regexp(t, `first: off \(b3\)(?s:.*)after the button delete: .*tombstone`, out)
	_, out, _ = runWith("lessons", "failback")
	assert.Regexp(t, `Drawn only at compared: .*part:match \[B knows`, out)
	_, out, _ = runWith("lessons", "idempotence")
	assert.Regexp(t, `(?s)parameter: number.*highlight: b0, [^\n]*key:#42`, out)
}
