package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/planner"
)

// Buttons are the moves that the reader can make on an actor. Each keeps its place, whichever of
// the others are offered.
type Buttons struct {
	Now, Ever invite.Moves
}

// reserveButtons keeps a column for those of the hosts.
func (p *planning) reserveButtons(hosts []Host, b *planner.Brokers) {
	const roomyWidth = 700 // below it, a wider column would cost the logs one of few records
	var widest float32
	for i := range hosts {
		ever := hosts[i].Buttons.Ever
		atOnce := invite.AtOnce(ever, p.Theme)
		isLoneSwitch := len(atOnce) == 1 && atOnce[0].Power && atOnce[0].Place != ""
		if isLoneSwitch && p.Area.W < roomyWidth { // its label gives way to the records
			widest = max(widest, atOnce.BriefWidth(p.Theme))
			continue
		}
		widest = max(widest, ever.Widest(p.Theme))
		if !slices.ContainsFunc(ever, invite.IsSpare) {
			continue
		}
		b.AsideLeast = invite.Height // for the power switch
		if p.Area.W >= roomyWidth {  // a low broker has both in one row
			widest = max(widest, atOnce.BriefWidth(p.Theme))
		}
	}
	b.Note = draw.P(widest, 0)
	if widest > 0 {
		b.NameRow = invite.Height + 1
	}
}

func (p *painter) paintButtons(b Buttons, room draw.Box) {
	if len(b.Now) == 0 {
		return
	}
	moves, all := b.Now, invite.AtOnce(b.Ever, p.T)
	if room.W <= invite.Height { // only a power switch fits
		isNeeded := func(m *invite.Move) bool { return !invite.IsSpare(*m) }
		moves, all = moves.Where(isNeeded), all.Where(isNeeded)
	}
	invite.DrawAmong(p.Kit, moves, all, room)
}

// besideButtons draws a client's at the right of a room, and returns the rest of it.
func (p *painter) besideButtons(b Buttons, room draw.Box) draw.Box {
	if p.window == nil || !p.window.IsRunning {
		return room
	}
	all := invite.AtOnce(b.Ever, p.T)
	width := all.Width(p.T) + invite.Gap
	if width > room.W/2 {
		width = all.BriefWidth(p.T)
	}
	buttons, rest := room.CutRight(min(width, room.W), invite.Gap)
	p.paintButtons(b, buttons)
	return rest
}

// withoutButtons returns a host's place without the room for its buttons, and that room: a column
// of their own, or the end of its name's row.
func (p *painter) withoutButtons(b Buttons, place planner.Broker) (planner.Broker, draw.Box) {
	moves, room := b.Now, place.Aside
	if len(moves) > 0 && moves[0].Place != "" {
		moves = invite.AtOnce(b.Ever, p.T)
	}
	if len(moves) > 0 && place.NameInLine {
		room, place.Name = place.Name.CutRight(moves.BriefWidth(p.T), invite.Gap)
		room.Y-- // level with the name
	}
	return place, room
}
