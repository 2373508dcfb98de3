package figure

import (
	"slices"
	"strings"

	"highwater/internal/ui/bare"
)

// Level is nil unless the figure is one.
func (p *Player) Level() *bare.Level {
	if game := p.Game(); game != nil {
		return game.Level
	}
	return nil
}

// progressIn returns the keys of a link that are saved, as web/embed/level.js does.
func progressIn(link string) string {
	items := strings.FieldsFunc(link, func(r rune) bool { return r == '#' || r == '&' })
	return strings.Join(slices.DeleteFunc(items, func(item string) bool {
		key, _, _ := strings.Cut(item, "=")
		return !slices.Contains([]string{"round", "design", "tries", "won"}, key)
	}), "&")
}

// Progress is what a level saves. It has nothing to save until the reader has used it.
func (p *Player) Progress() (keys string, isOwn bool) {
	if p.Level() == nil || !p.touched {
		return "", false
	}
	return progressIn(p.Level().Progress), true
}

// Resume opens as much of a level's saved progress as still fits it.
func (p *Player) Resume(saved string) {
	if keys := progressIn(saved); keys != "" && p.Level() != nil {
		_ = p.session.OpenLink(p.Link + "&" + keys) // the reader cannot mend a save
		p.run(append(p.lookCommands(), "pause")...)
	}
}
