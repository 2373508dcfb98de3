package desktop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

func savedSettings(t *testing.T, path string) settings {
	s, err := (&settingsFile{path: path}).load()
	require.NoError(t, err)
	return s
}

// twoWindows have the same draft in their editors.
func twoWindows(t *testing.T) (first, second *user, path string) {
	path = tempFile(t, "desktop.json",
		`{"historyDrafts": ["# Old", "cluster"], "games": {"a": "1"}}`)
	open := func() *user {
		u := launch(t, Options{Lang: "en", SettingsFile: path})
		u.click(writeOwn, "Back to your draft")
		u.press("Control+KeyE", "Control+End")
		return u
	}
	return open(), open(), path
}

func TestTwoWindowsKeepEachOthersDraftsAndProgress(t *testing.T) {
	first, second, path := twoWindows(t)
	for _, letter := range []string{"a", "b"} {
		first.Type(" 1" + letter)
		first.save()
		second.Type(" 2" + letter)
		second.save()
	}
	first.settings.Games["a"] = "2"
	first.settings.RecordScene("one")
	second.settings.Games["b"] = "1"
	second.settings.RecordScene("two")
	first.Close()
	second.Close()
	saved := savedSettings(t, path)
	assert.Equal(t, []string{"# Old", "cluster 1a 1b", "cluster 2a 2b"}, saved.Drafts)
	assert.Equal(t, map[string]string{"a": "2", "b": "1"}, saved.Games)
	assert.Subset(t, saved.Scenes, []string{"one", "two"})
}

func TestAWindowKeepsTheDraftThatAnotherHasEmptied(t *testing.T) {
	first, second, path := twoWindows(t)
	first.save()
	second.press("Control+KeyA", "Backspace")
	second.Close()
	first.Close()
	assert.Equal(t, []string{"# Old", "cluster"}, savedSettings(t, path).Drafts)
}

func TestADamagedSettingsFileIsCopiedBeforeItIsReplaced(t *testing.T) {
	const damaged = `{"drafts": ["# Mine\ncluster`
	path := tempFile(t, "desktop.json", damaged)
	launch(t, Options{Lang: "en", SettingsFile: path}).Close()
	assert.Equal(t, damaged, fileText(t, path+".damaged"))
	assert.Equal(t, "en", savedSettings(t, path).Lang)
}

func TestAFailedSaveIsTriedAgain(t *testing.T) {
	path := filepath.Join(t.TempDir(), "desktop.json")
	u := launch(t, Options{Lang: "en", SettingsFile: path})
	require.NoError(t, os.RemoveAll(path))
	require.NoError(t, os.Mkdir(path, 0o700))
	u.pasteText("# Mine" + oneRecord)
	u.save()
	assert.Contains(t, u.os.terminal, "not a regular file")
	require.NoError(t, os.Remove(path))
	u.save()
	assert.Equal(t, []string{u.lines()}, savedSettings(t, path).Drafts)
}

func TestADraftWithTooManyBytesToRunIsKept(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click(writeOwn, theLines)
	u.Type(strings.Repeat("я", lesson.BytesMax/2))
	assert.Len(t, u.settings.Drafts, 1)
}

func TestAFormerDraftGetsItsDefaultsOnceAndLosesItsSecret(t *testing.T) {
	s, err := parseSettings([]byte(`{"drafts": ["cluster ssl.key.password=hunter2"]}`))
	assert.NoError(t, err)
	want := []string{"cluster ssl.key.password=[hidden] auto.create.topics.enable=false " +
		"auto.leader.rebalance.enable=false"}
	assert.Equal(t, want, s.Drafts)
	again, err := parseSettings(s.encode())
	assert.NoError(t, err)
	assert.Equal(t, want, again.Drafts)
}
