package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// The batch that rolls a segment by its size first tries the room that is left there. It sticks out
// past the limit, backs out, and waits until the next segment has been opened for it.

// paintRoll draws that batch until it is in the new file. It waits under that if the area has room.
func (s *shelfPainter) paintRoll(roll *Roll, area draw.Box) {
	const below, passesBy, risesFrom = 10, 0.3, 0.6
	refusing, isDrawn := s.at.Tapes[roll.From]
	row, isPlaced := s.now.of(FileKey{Base: roll.To})
	i := slices.IndexFunc(s.Files, func(f Tape) bool { return f.Is == FileKey{Base: roll.To} })
	if !isDrawn || !isPlaced || i < 0 {
		return
	}
	tape, _ := s.divide(roll.To, row)
	to, end := tape.Box, refusing.X+refusing.Length
	to.W = s.axisOf(&s.Files[i], 0).widths[0]
	at := to.Shift(0, to.H+below)
	at.X = min(end, row.Right()-to.W)
	if at.Bottom() > area.Bottom() { // it waits in the new file, short of the limit
		at.X, at.Y = max(end-to.W, to.X), to.Y
	}
	overflows := roll.Overflows && end+to.W <= row.Right()+1
	if overflows {
		at.X = draw.Lerp(at.X, end, theme.Phase(roll.Tried, 0, passesBy))
		at.Y = draw.Lerp(at.Y, refusing.Y, roll.Tried)
	}
	at.X = draw.Lerp(at.X, to.X, theme.InOut(theme.Phase(roll.Landed, 0, risesFrom)))
	at.Y = draw.Lerp(at.Y, to.Y, theme.InOut(theme.Phase(roll.Landed, risesFrom, 1)))
	nodeview.InFlight(s.Kit, func() {
		s.Faded(roll.Offered, func() { roll.Draw(s.Kit, at, s.px) })
		if overflows && roll.Excess.Forms != nil {
			s.paintExcess(roll.Excess, refusing.Box, at, area)
		}
	})
}

// paintExcess says how much room there was for a batch. While that is still in the old file, it
// also marks the part that lies past the limit.
func (s *shelfPainter) paintExcess(text Text, tape, batch, area draw.Box) {
	const stroke, apart = 3, 9
	x, top, bottom := tape.X+s.limit(), batch.Y, batch.Bottom()
	row := draw.B(tape.X, bottom+apart, batch.Right()-tape.X, labelRow)
	if row.Bottom() > area.Bottom() {
		row = draw.B(tape.X, batch.Mid().Y-labelRow/2.0, batch.X-apart-tape.X, labelRow)
	}
	logview.Note(s.Kit, text.ID, row, func() {
		if top < tape.Y+apart {
			s.Line(draw.Edge(s.T.Gone.Edge, stroke).MayCross(), draw.P(x, top-apart),
				draw.P(x, top), draw.P(batch.Right(), top), draw.P(batch.Right(), bottom),
				draw.P(x, bottom), draw.P(x, bottom+apart))
		}
		text.sized(s.T, s.px).Write(s.Kit, row)
	})
}

// paintTested draws the batch that the steps test, under the room that its file has left.
func (s *shelfPainter) paintTested(area draw.Box) {
	const below = 22
	tested, scale := &s.Tested, s.at.Scale
	tape, isDrawn := s.at.Tapes[tested.From]
	if tested.Cells == nil || !isDrawn {
		return
	}
	end := tape.X + float32(float32(tested.Position)*scale)
	b := draw.B(end, tape.Bottom()+below, float32(tested.Size)*scale, tape.H)
	b.X = min(end, area.Right()-b.W)
	opened, hasRolled := s.at.Tapes[tested.To]
	if hasRolled && opened.Bottom()+below+b.H <= area.Bottom() {
		b.Y = opened.Bottom() + below // it makes way for the new file
	} else if hasRolled { // it waits beside the new file's label
		b.Y, b.H = opened.Y-below-2*TapePadding, below
	}
	if !area.Holds(b, 1) {
		return
	}
	tested.Cells[0].Forms[0].Draw(s.Kit, b)
	if !hasRolled {
		x := (end + tape.X + s.limit()) / 2
		logview.Refusal(s.Kit, draw.P(x, b.Y), draw.P(x, tape.Bottom()+2*TapePadding),
			s.T.Wait.Edge)
	}
}
