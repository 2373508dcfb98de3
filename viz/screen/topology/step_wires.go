package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/stepview"
)

// carries declares a link between a node and a log, and reports whether a step's message is on it.
func (f *flow) carries(from string, l *shownLog, way []draw.Pt) bool {
	return f.in.Steps != nil && f.in.Steps.Takes(f.Kit, stepview.Wire{From: from, To: l.id.String(),
		Way: way, Partition: f.World.PartName(l.tp.Topic, l.tp.Partition)})
}

// titleReach is the height at the top of a broker's box that a message for none of its logs meets.
const titleReach = 28

// bypassesLogs reports whether the step names no partition, as a request to a coordinator does.
func (f *flow) bypassesLogs() bool { return f.in.Steps != nil && f.in.Steps.Partition == "" }

// declareWires gives the steps the ways that have no link at present, as to a former leader.
func (f *flow) declareWires() {
	if f.in.Steps == nil {
		return
	}
	for i, l := range f.logs {
		for j := range f.Producers {
			card := &f.Producers[j]
			name := card.Client.Name
			switch {
			case card.Client.Shape == nodeview.Server:
				f.carries(partController, l, f.Route(card, l.linked()))
			case f.withLedgers || f.withRequests:
				x, y := l.slot(f.toldOffset(l)).Mid().X, card.Box.Bottom()
				if f.withRequests {
					y += batchesRow
				}
				f.declareAttempt(name, draw.P(x, y), draw.P(x, l.host.Box.Y), nil)
			case f.bypassesLogs(), !f.writesTo(name, l.tp): // as when it commits that log's offsets
				title, _ := l.host.Box.CutTop(titleReach, 0)
				f.carries(name, l, f.Route(card, title))
			default:
				f.carries(name, l, f.Route(card, l.linked()))
			}
		}
		for _, other := range f.logs[:i] {
			if other.tp == l.tp {
				f.carries(other.id.String(), l, f.BetweenBrokers(other.row.box, l.row.box, 0))
			}
		}
	}
}

// toldOffset is that of the latest record in view that the step marks, or else the log's end.
func (f *flow) toldOffset(l *shownLog) int64 {
	for back := 1; back < l.window.count; back++ {
		if offset := l.log.EndOffset - int64(back); f.isMarked(offset) {
			return offset
		}
	}
	return l.log.EndOffset
}

func (f *flow) isMarked(offset int64) bool { return f.hasMark(subject.OffsetName(offset)) }

func (f *flow) hasMark(name string) bool {
	return f.in.Steps != nil && slices.ContainsFunc(f.in.Steps.Marks,
		func(m stepview.Mark) bool { return m.Name == name })
}

// isTold gives the steps the way of an attempt, if they tell that, and reports whether so.
func (f *flow) isTold(a *world.Attempt, batch, door draw.Pt) bool {
	request := int64(a.Batch.Request)
	return f.in.Steps.TellsRequest(request) && f.declareAttempt(f.requester().Client.Name, batch,
		door, func(m stepview.Message) bool { return m.Request == request })
}

// declareAttempt is for the way from a batch to its leader. isMeant may be nil.
func (f *flow) declareAttempt(producer string, batch, door draw.Pt,
	isMeant func(stepview.Message) bool) bool {
	wire := stepview.Wire{From: producer, To: f.logs[0].id.String(), Way: []draw.Pt{batch, door}}
	return f.in.Steps.TakesOnly(f.Kit, wire, isMeant)
}

// declareLinks gives the steps the way between any two nodes of the grid.
func (s *scene) declareLinks() {
	var ids []api.NodeID
	for id := range s.nodes { // a message takes one of them, so their order does not matter
		for _, other := range ids {
			from, to := min(id, other), max(id, other)
			if path, ok := s.route(from, to); ok {
				s.in.Steps.Takes(s.Kit,
					stepview.Wire{From: s.World.Name(from), To: s.World.Name(to),
						Way: path.points()})
			}
		}
		ids = append(ids, id)
	}
}
