package released

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/link"
)

// Stored is one thing in which a user has kept commands or moves, whatever file it has come from.
type Stored struct {
	// Name is its file and its place there, and never changes.
	Name string
	// It is a Link, which may need a lesson File, or else the text of a Draft.
	Link, File, Draft string
}

// userKeys are those of a link that hold a user's commands or moves.
var userKeys = []string{"j", "history", "moves", "design"}

// AllStored lists the links, games, levels and drafts of every release.
func AllStored(t testing.TB) (all []Stored) {
	t.Helper()
	names, err := filepath.Glob(Dir + "/*.json*")
	require.NoError(t, err)
	later, err := filepath.Glob(Dir + "/????????/*.json*")
	require.NoError(t, err)
	for _, name := range slices.Concat(names, later) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for i, item := range storedIn(t, filepath.Base(name), text) {
			item.Name = fmt.Sprint(filepath.ToSlash(name)[len(Dir)+1:], ":", i+1)
			if item.File != "" {
				item.File = filepath.Join(filepath.Dir(name), item.File)
			}
			if item.Draft != "" || slices.ContainsFunc(userKeys, link.MustParse(item.Link).Has) {
				all = append(all, item)
			}
		}
	}
	return all
}

func storedIn(t testing.TB, file string, text []byte) (items []Stored) {
	switch {
	case strings.HasSuffix(file, ".jsonl"):
		rows := strings.ReplaceAll(strings.TrimSpace(string(text)), "\n", ",")
		require.NoError(t, json.Unmarshal([]byte("["+rows+"]"), &items))
	case strings.HasPrefix(file, "links"), file == "games.json":
		require.NoError(t, json.Unmarshal(text, &items))
	case file == "runs.json":
		return storedInCalls(t, text)
	case file == "browser.json":
		return storedInBrowser(t, text)
	case file == "desktop.json":
		return storedInDesktop(t, text)
	}
	return items
}

func storedInCalls(t testing.TB, text []byte) (items []Stored) {
	var calls []struct {
		Args string
		Exit int
	}
	require.NoError(t, json.Unmarshal(text, &calls))
	for _, call := range calls {
		args := strings.Fields(call.Args)
		if i := slices.Index(args, "-link"); i >= 0 && args[0] == "run" && call.Exit == 0 {
			items = append(items, Stored{Link: args[i+1]})
		}
	}
	return items
}

func storedInBrowser(t testing.TB, text []byte) []Stored {
	var browser Browser
	require.NoError(t, json.Unmarshal(text, &browser))
	items := []Stored{{Link: browser.Again}}
	for _, key := range slices.Sorted(maps.Keys(browser.LocalStorage)) {
		value := browser.LocalStorage[key]
		if level, isLevel := strings.CutPrefix(key, "highwater.level."); isLevel {
			items = append(items, savedGame(level, value))
		} else {
			_, draft, _ := strings.Cut(value, " ") // after its time
			items = append(items, Stored{Draft: draft})
		}
	}
	return items
}

func storedInDesktop(t testing.TB, text []byte) (items []Stored) {
	var settings struct {
		Games, Levels map[string]string
		Drafts        []string
	}
	require.NoError(t, json.Unmarshal(text, &settings))
	for _, saves := range []map[string]string{settings.Games, settings.Levels} {
		for _, key := range slices.Sorted(maps.Keys(saves)) {
			items = append(items, savedGame(filepath.Base(key), saves[key]))
		}
	}
	for _, draft := range settings.Drafts {
		items = append(items, Stored{Draft: draft})
	}
	return items
}

func savedGame(lesson, keys string) Stored {
	return Stored{Link: link.To(lesson).Merge(link.MustParse(keys)).String()}
}
