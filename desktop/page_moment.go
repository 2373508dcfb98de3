package desktop

import (
	"highwater/book/link"
	"highwater/desktop/figure"
	"highwater/viz/bare"
)

// moment is where the reader has brought a figure. It names no language and no look, so a new
// player can go on from it: in the other language, in the next run, or after a fault. It is zero
// for a figure that nobody has used.
type moment struct {
	isOwn bool
	// game has a machine's state, as keys of its link.
	game    string
	playing bool
	// choice is the command of a scene's value, and share how much of the scene has been played.
	choice string
	share  float32
}

func momentOf(player *figure.Player) moment {
	if !player.HasBegun() || player.Task != nil {
		return moment{}
	}
	if player.IsMachine {
		keys := withoutLook(link.MustParse(player.Report.Link)).Without("lesson", "lang")
		return moment{isOwn: true, game: keys.Fragment(), playing: player.Report.Playing}
	}
	return sceneMomentOf(player)
}

func sceneMomentOf(player *figure.Player) moment {
	m := moment{isOwn: true, share: player.Share()}
	if control := player.Report.Control; control != nil {
		m.choice = control.Choice
	}
	return m
}

// restore takes a new player there, as if the reader had done it.
func (m moment) restore(player *figure.Player) error {
	if !player.IsMachine {
		if m.choice != "" {
			player.Move(bare.Move{Line: m.choice})
		}
		player.Scrub(m.share)
		return nil
	}
	game, err := link.Parse(m.game)
	if err != nil {
		return err
	}
	start := player.Link
	player.Link = link.MustParse(start).Merge(game).String()
	err = player.Restart()
	player.Link = start
	if err != nil {
		return err
	}
	clock := bare.Move{Line: "pause"}
	if m.playing {
		clock.Line = "play"
	}
	player.Move(clock)
	return nil
}

// gameName is the key of a machine in the settings, or "" for any other figure. That of an author's
// machine changes with its block, so that a saved game never hides an edit.
func (p *page) gameName(player *figure.Player) string {
	switch {
	case !player.IsMachine || player.Level() != nil:
	case p.chapter != nil:
		return p.chapter.ID + "/" + player.Report.Lesson
	case p.path != "":
		return link.MustParse(player.Link).Without("lang", "v").On(p.path).String()
	}
	return ""
}

// keepMoment notes where a figure is, and puts a machine's moves into the settings.
func (a *App) keepMoment(p *page, f *pageFigure) {
	if f.player.IsCovered() || f.player.IsCued() { // it keeps the moment from before them
		return
	}
	now := momentOf(f.player)
	if now == f.moment {
		return
	}
	f.moment = now
	hasMoves := f.player.Report.Own
	if game := f.player.Game(); game != nil {
		hasMoves = game.Tour != ""
	}
	switch name := p.gameName(f.player); {
	case name == "":
	case !now.isOwn || !hasMoves:
		delete(a.settings.Games, name)
	case a.settings.Games == nil:
		a.settings.Games = map[string]string{name: now.game}
	default:
		a.settings.Games[name] = now.game
	}
}
