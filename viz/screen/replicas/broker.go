package replicas

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// broker is a seat at one moment.
type broker struct {
	*scene
	seat *seat
	lane *lane
	row  *logrow.Row
	// words writes on the broker's own ground, which is dark while it is offline.
	words ui.Kit
}

// drawBroker draws a seat with all that it holds.
func (s *scene) drawBroker(seat *seat) {
	// Half the height of a name with its state, and the height from which four lines fit.
	const halfLabel, fourLines = 25, 76
	b, label := &broker{scene: s, seat: seat, lane: s.laneIn(seat)}, s.label(seat)
	a := s.actorOf(seat)
	a.ID, a.Say, a.Owners = seat.names[0], sentenceOf(label), seat.names
	var shown []string
	for _, id := range s.shownIn(seat) {
		shown = append(shown, id.String())
	}
	a.Nodes = strings.Join(shown, " ")
	a.Leads = b.lane != nil && b.lane.state == leads
	a.Follows = b.lane != nil && !a.Leads && !a.Down()
	a.Selected = slices.ContainsFunc(seat.names, s.in.Selects)
	if s.memory(b.lane, s.T).Forms != nil && (s.Name == 0 || seat.Box.H < fourLines) {
		label.Note.Forms = nil
	}
	if seat.NameInLine && s.hasReports() { // the report takes their place
		label.Note.Forms, label.Shape = nil, nodeview.NoShape
	}
	y := s.logBox(seat).Mid().Y
	if s.Name > 0 {
		y = min(y, seat.Name.Bottom()-s.nameLines-halfLabel)
	}
	a.DrawBroker(s.Kit, seat.Broker, label, y, func(words ui.Kit, afterName draw.Box) {
		b.words = words
		if b.lane == nil {
			logview.Note(words, "absent", s.logBox(seat), func() {
				b.write(s.logBox(seat), words.T.Mute, s.in.Say("replicas.none"))
			})
			return
		}
		b.drawMemory(afterName)
		b.drawReplica()
		b.drawReport(afterName)
	})
}

// actorOf is the broker whose replica a seat shows.
func (s *scene) actorOf(seat *seat) actor.Actor {
	id := seat.nodes[0]
	if l := s.laneIn(seat); l != nil {
		id = l.Node
	}
	return actor.Broker(s.in, s.in.Current(), id)
}

func (b *broker) drawReplica() {
	log := b.logBox(b.seat)
	b.row = b.rowOf(b.lane, log)
	for i, row := range b.seat.Rows {
		if row.H > 0 {
			b.inside[i].draw(b, draw.B(log.X, row.Y, log.W, row.H))
		}
	}
	if b.reads > 0 {
		b.drawTable(b.tableBox(b.seat.Box.Pad(0, 3)))
	}
}

// tableBox is the part of a row that the column of the tables takes.
func (y *layout) tableBox(row draw.Box) draw.Box {
	return draw.B(y.logBox(&y.seats[0]).Right()+sideGap, row.Y, y.reads-sideGap, row.H)
}

// write writes on the broker the first form of a text that fits.
func (b *broker) write(box draw.Box, ink draw.RGBA, forms ...string) float32 {
	return nodeview.Text{Forms: forms, Words: b.T.Words(theme.Body).In(ink)}.Write(b.words, box)
}

// widened adds to a row the column after the log, while that is empty.
func (b *broker) widened(row draw.Box) draw.Box {
	if !b.isJudged(b.seat) && !b.hasReports() && b.reads == 0 {
		row.W += b.Outcome
	}
	return row
}

// logBox is the row of a seat's records, up to the next column.
func (y *layout) logBox(seat *seat) draw.Box {
	row := seat.Rows[recordsRow]
	return draw.B(y.ax.X, row.Y, row.Right()-y.reads-y.ax.X, row.H)
}
