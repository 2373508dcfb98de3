package migrate

import (
	"maps"
	"slices"
	"strings"

	"highwater/book/link"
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

// DesktopFields lets the reader of desktop.json decode the keys that it no longer writes.
type DesktopFields struct {
	// FormerDrafts were written up to version 15, under other defaults.
	FormerDrafts []string `json:"drafts,omitempty"`
}

// TakeDrafts returns the former drafts in today's form, and forgets them.
func (f *DesktopFields) TakeDrafts() (drafts []string) {
	for _, text := range f.FormerDrafts {
		drafts = append(drafts, History(text))
	}
	f.FormerDrafts = nil
	return drafts
}
