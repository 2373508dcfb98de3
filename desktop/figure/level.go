package figure

import (
	"slices"

	"highwater/book/link"
	"highwater/viz/bare"
)

// Level is nil unless the figure is one.
func (p *Player) Level() *bare.Level {
	if game := p.Game(); game != nil {
		return game.Level
	}
	return nil
}

// progressIn returns the keys of a link that are saved, as web/embed/level.js does.
func progressIn(l link.Link) link.Link {
	return l.Filter(func(key string) bool {
		return slices.Contains([]string{"round", "design", "tries", "won"}, key)
	})
}

// Progress is what a level saves. It has nothing to save until the reader has used it.
func (p *Player) Progress() (keys string, isOwn bool) {
	if p.Level() == nil || !p.touched {
		return "", false
	}
	return progressIn(link.MustParse(p.Level().Progress)).Fragment(), true
}

// Resume opens as much of a level's saved progress as still fits it.
func (p *Player) Resume(saved string) {
	keys, _ := link.Parse(saved) // the reader cannot mend a save
	keys = progressIn(keys)
	if keys.Fragment() != "" && p.Level() != nil {
		_ = p.session.OpenLink(link.MustParse(p.Link).Merge(keys).String())
		p.run(append(p.lookCommands(), "pause")...)
	}
}
