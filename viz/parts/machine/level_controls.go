package machine

import (
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a level's dials and buttons, in points.
const (
	dialLabel, dialGap, valueGap = 17, 10, 2
	dialRow                      = dialLabel + invite.Height + 2
	valuePadding                 = 10
	mainRow, linkRow             = invite.Height + 8, invite.Height
)

// valueWidth is the least that a value of a dial needs.
func valueWidth(t *theme.Theme, value *invite.Move) float32 {
	return max(t.Words(theme.Body).Bold().Width(value.Label)+valuePadding, invite.Height) + valueGap
}

// dialWidths are the least of a dial's values together, and of the whole dial.
func dialWidths(t *theme.Theme, dial invite.Moves) (values, whole float32) {
	for i := range dial {
		values += valueWidth(t, &dial[i])
	}
	return values, max(values, t.Words(smallWords).Width(dial[0].Setting)+1)
}

// placeDials puts two in a row where they fit, and makes them as equal as it can.
func (l *Level) placeDials(t *theme.Theme, room draw.Box, air float32) (places []draw.Box) {
	for y := room.Y + air; len(places) < len(l.Dials); y += dialRow + air {
		row, left := draw.B(room.X, y, room.W, dialRow), l.Dials[len(places):]
		_, first := dialWidths(t, left[0])
		_, second := dialWidths(t, left[min(1, len(left)-1)])
		if spare := room.W - dialGap; len(left) > 1 && first+second <= spare {
			var place draw.Box
			place, row = row.CutLeft(min(max(spare/2, first), spare-second), dialGap)
			places = append(places, place)
		}
		places = append(places, row)
	}
	return places
}

// controlsHeight is that of the dials and the buttons. A column has the price too.
func (l *Level) controlsHeight(t *theme.Theme, width float32, isColumn bool) float32 {
	places := l.placeDials(t, draw.B(0, 0, width, 0), 0)
	height := places[len(places)-1].Bottom() + mainRow
	if isColumn {
		height += rowGap + l.Price.height() + linkRow
	}
	if !l.hasMenu {
		height += linkRow
	}
	return height
}

func (l *Level) drawControls(k ui.Kit, room draw.Box, isColumn bool, air float32) {
	const mainShare = 0.54
	places := l.placeDials(k.T, room, air)
	for i, place := range places {
		drawDial(k, l.Dials[i], place)
	}
	_, room = room.CutTop(places[len(places)-1].Bottom()-room.Y, 0)
	var main, giveUp draw.Box
	if isColumn {
		_, room = room.CutTop(rowGap, air)
		l.Price.draw(k, room)
		_, room = room.CutTop(l.Price.height(), air)
		main, room = room.CutTop(mainRow, 0)
		giveUp, room = room.CutTop(linkRow, 0)
	} else {
		main, room = room.CutTop(mainRow, 0)
		main, giveUp = main.CutLeft(main.W*mainShare, invite.Gap)
	}
	perch, main := main.Pad(0, (main.H-invite.Height)/2).CutLeft(ghostWidth, rowGap)
	if l.Ghost == "" {
		drawGhost(k, perch.Mid())
	}
	if l.Main.Line != "" {
		l.Main.Draw(k, main)
	}
	if l.GiveUp.Line != "" {
		l.GiveUp.Draw(k, giveUp.Pad(0, max(giveUp.H-invite.Height, 0)/2))
	}
	if l.hasMenu {
		return
	}
	links := invite.Moves{l.Help, l.Other, l.Clear}
	width := room.W / float32(len(links))
	for i := range links {
		drawLink(k, &links[i], draw.B(room.X+float32(float32(i)*width), room.Y, width, linkRow))
	}
}

func drawDial(k ui.Kit, dial invite.Moves, b draw.Box) {
	label, row := b.CutTop(dialLabel, 0)
	row.H = invite.Height
	note(k, "dial-"+dial[0].Setting, "", label,
		func() { k.TextIn(label, dial[0].Setting, k.T.Words(smallWords).In(k.T.Mute)) })
	least, _ := dialWidths(k.T, dial)
	extra := (row.W + valueGap - least) / float32(len(dial))
	for i := range dial {
		var place draw.Box
		place, row = row.CutLeft(valueWidth(k.T, &dial[i])+extra-valueGap, valueGap)
		dial[i].Draw(k, place)
	}
}
