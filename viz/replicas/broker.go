package replicas

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// broker is a seat at one moment. The rows above the seats are drawn with only its scene.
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
	b, label := &broker{scene: s, seat: seat, lane: s.laneIn(seat)}, s.label(seat)
	actor := nodeview.Actor{ID: seat.names[0], Say: sentenceOf(label), Broker: true,
		Down: s.isOffline(seat)}
	if tone, judged := s.in.OutcomeTone(seat.names...); judged {
		actor.Edge = verdict.Ink(s.T, tone)
	} else if b.lane != nil && b.lane.state == leads {
		actor.Edge = s.T.Ink
	}
	actor.Draw(s.Kit, seat.box, func(words ui.Kit) {
		b.words = words
		afterName := b.drawName(label)
		if b.lane == nil {
			logview.Note(words, "absent", s.logBox(seat), func() {
				b.write(s.logBox(seat), words.T.Mute, s.in.Say("replicas.none"))
			})
		} else {
			b.drawReplica()
			b.drawReport(afterName)
		}
		s.in.DrawOutcome(words, s.outcomeBox(seat), seat.names...)
	})
}

func (s *scene) isOffline(seat *seat) bool {
	w, id := s.in.Current(), seat.nodes[0]
	if l := s.laneIn(seat); l != nil {
		id = l.Node
	}
	return cluster.HasBroker(w, id) && !cluster.Up(w, id)
}

func (b *broker) drawReplica() {
	log := b.logBox(b.seat)
	b.row = b.rowOf(b.lane, log)
	b.seat.rows.Draw(b, draw.B(log.X, b.seat.box.Y, log.W, 0))
	if b.reads > 0 {
		table, _ := b.seat.box.Pad(b.edge(), 3).CutRight(b.reads-sideGap, 0)
		b.drawTable(table)
	}
}

// write writes on the broker the first form of a text that fits.
func (b *broker) write(box draw.Box, ink draw.RGBA, forms ...string) float32 {
	return nodeview.Text{Forms: forms, Words: b.T.Words(theme.Body).In(ink)}.Write(b.words, box)
}

// widened adds to a row the column after the log, while that is empty.
func (b *broker) widened(row draw.Box) draw.Box {
	if !b.isJudged(b.seat) && !b.hasReports() {
		row.W += b.aside
	}
	return row
}

// logBox is the row of a seat's records, up to the next column.
func (y *layout) logBox(seat *seat) draw.Box {
	row := seat.row(partRecords)
	return draw.B(y.ax.X, row.Y, row.Right()-y.edge()-y.aside-y.reads-y.ax.X, row.H)
}

// headBox is the rows of a narrow seat's name and outcome.
func (y *layout) headBox(seat *seat) draw.Box {
	head := seat.row(rowName)
	head.H += seat.rows.Size(partOutcome)
	return head.Pad(y.edge(), 0)
}

// asideBox is the place of a seat's report and outcome.
func (y *layout) asideBox(seat *seat) draw.Box {
	if y.side == 0 {
		_, rest := y.headBox(seat).CutLeft(nameColumn, 0)
		return rest
	}
	inner := seat.box.Pad(0, 3)
	return draw.B(y.logBox(seat).Right()+asideGap, inner.Y, y.aside-asideGap, inner.H)
}

// outcomeBox is empty if the seat is too small, and the outcome then stands under the picture.
func (s *scene) outcomeBox(seat *seat) draw.Box {
	const least = 36
	box := s.asideBox(seat)
	if s.hasReports() {
		_, box = box.CutTop(flagRow, 0)
	}
	if s.side > 0 && box.H < least || s.side == 0 && !seat.hasOutcomeRow() {
		return draw.Box{}
	}
	return box
}
