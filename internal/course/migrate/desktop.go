package migrate

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"highwater/internal/base/link"
)

// DesktopGames gives the saved games of desktop.json today's names. That of an author's machine is
// the post's path and the block's link. Up to version 15, that link had its slashes escaped, and
// could have a version.
func DesktopGames(games map[string]string) map[string]string {
	renamed := maps.Clone(games)
	for _, name := range slices.Sorted(maps.Keys(games)) {
		if today := gameName(name); renamed[today] == "" && today != name {
			renamed[today] = games[name]
			delete(renamed, name)
		}
	}
	return renamed
}

func gameName(stored string) string {
	pathEnd := strings.LastIndex(stored, "#") // a file's name may have that sign too
	if pathEnd < 0 {
		return stored
	}
	block, err := link.Parse(stored[pathEnd:])
	if err != nil {
		return stored
	}
	return block.Without("v").On(stored[:pathEnd]).String()
}

// DesktopDrafts returns the drafts that desktop.json had under another key up to version 15. It
// leaves the errors of the file to its reader.
func DesktopDrafts(file []byte) (drafts []string) {
	var former struct {
		Drafts []string `json:"drafts"`
	}
	_ = json.Unmarshal(file, &former)
	for _, text := range former.Drafts {
		drafts = append(drafts, History(text))
	}
	return drafts
}
