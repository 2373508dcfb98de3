package mirror

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/mirrormaker"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// drawEndLine marks in all logs where a mirror was stopped. Up to there they are equal.
func (s *scene) drawEndLine() {
	if !s.marksEnd() {
		return
	}
	var all draw.Box
	for _, l := range s.Logs {
		all = all.Join(s.room.logRow(l, partRecords))
	}
	x := s.x(&s.Lanes[0], s.Ends.Offset)
	s.At(draw.Links, func() {
		s.Line(draw.Edge(s.T.State.Edge, 2.5).MayCross(), draw.P(x, all.Y),
			draw.P(x, all.Bottom()+partsApart))
	})
}

// endMarks name that line, under the last log.
func (s *scene) endMarks(l *sitelogs.Lane) []mark {
	if !s.marksEnd() || l != &s.Lanes[len(s.Lanes)-1] {
		return nil
	}
	at := s.Ends.Offset
	m := mark{Column: stage.Column{From: at, To: at}, id: "mirror-end", tone: view.ToneState,
		text:  s.In.Say("mirror.ended", "name", s.In.Say("mirror.arrow"), "n", at),
		short: s.In.Say("mirror.ended-short", "n", at)}
	if s.In.Cue.Parts.Wants(partEpochs) {
		m.text, m.short = s.In.Say("mirror.ended-epoch", "n", at, "epoch", int(s.Ends.Epoch)), ""
	}
	return []mark{m}
}

// showsSyncs reports whether ties cross the space between the sites.
func (s *scene) showsSyncs() bool {
	parts := &s.In.Cue.Parts
	return s.Relays != nil && (parts.Wants(partSyncs) || parts.Names(partTranslation))
}

// hasTies reports whether some stop has ties, which take the place of the pipe.
func (y *layout) hasTies() bool { return slices.ContainsFunc(y.stops, (*scene).showsSyncs) }

// tie joins two records whose offsets MirrorMaker 2 remembers. It leads downwards.
type tie struct {
	mirrormaker.Sync
	from, to draw.Pt
}

// ties lists those that the stop shows, from the left.
func (s *scene) ties() (list []tie) {
	for _, l := range s.Logs {
		if !s.showsSyncs() || l.Source == nil {
			continue
		}
		for _, pair := range s.SyncsOf(l.Relay) {
			upper := s.stretch(l.Source, stage.Column{From: pair.Upstream, To: pair.Upstream + 1})
			lower := s.stretch(l, stage.Column{From: pair.Downstream, To: pair.Downstream + 1})
			if upper.Empty() || lower.Empty() {
				continue
			}
			lower.Y -= s.room.logRow(l, rowOffsets).H + 2
			if lower.Y < upper.Y {
				upper, lower = lower, upper
			}
			list = append(list, tie{Sync: pair, from: draw.P(upper.Mid().X, upper.Bottom()-1),
				to: draw.P(lower.Mid().X, lower.Y+1)})
		}
	}
	sorting.Stable(list, func(a, b tie) int { return cmp.Compare(a.from.X, b.from.X) })
	return list
}

func (s *scene) drawTies() {
	const knot = 3.5
	ties, ink := s.ties(), s.T.Wait.Edge.Mix(s.T.Wait.Fill, 0.25)
	for _, t := range ties {
		s.At(draw.Links, func() { s.Line(draw.Edge(ink, 2).MayCross(), t.from, t.to) })
		s.At(draw.Fx, func() {
			s.Circle(t.from, knot, draw.Fill(ink).MayCross())
			s.Circle(t.to, knot, draw.Fill(ink).MayCross())
		})
	}
	if ties != nil && s.namesTies() {
		s.labelTies(ties)
		s.drawTiesStatus()
	}
}

// The rows of a gap with ties, from the top.
const (
	tieRowTitle = iota
	tieRowPairs
	tieRowTranslation
	tieRows
)

const tiesHeight = tieRows*(labelRow+logMargin) + sitePadding

// namesTies reports whether the gap has room for those rows.
func (s *scene) namesTies() bool {
	return s.room.gable == 0 && s.gap().H >= tieRows*labelRow+sitePadding
}

func (s *scene) tieRow(row float32) draw.Box {
	gap := s.gap()
	height := (gap.H - sitePadding) / tieRows
	return draw.B(gap.X, gap.Y+float32(row*height), gap.W, height)
}

// labelTies writes its two offsets on each tie that has room for them.
func (s *scene) labelTies(ties []tie) {
	row := s.tieRow(tieRowPairs)
	logview.Part(s.Kit, partSyncs, row, func() {
		free := row.X
		for _, t := range ties {
			pair := logview.Marker{ID: fmt.Sprint("pair ", t.Upstream), Tint: s.T.Wait,
				Hollow: true, Label: fmt.Sprint(t.Upstream, " → ", t.Downstream)}
			half := pair.Width(s.T) / 2
			x := min(max(t.from.X, row.X+half), row.Right()-half)
			if x-half >= free {
				free = pair.Badge(s.Kit, draw.P(x, row.Mid().Y)).Right() + partsApart
			}
		}
	})
}

// drawTiesStatus says briefly what holds up the link, if anything.
func (s *scene) drawTiesStatus() {
	f, b := s.flow(), s.room.clearOfClients(s.tieRow(tieRowTranslation))
	if len(f.status) == 0 {
		return
	}
	if t, ok := s.translation(); ok {
		_, b = b.CutLeft(s.x(t.source, t.Upstream)-b.X, sitePadding)
	}
	words := s.T.Words(theme.Body).In(f.tint.Edge).At(draw.End)
	s.writeOn(s.Kit, s.T.Paper, b, words, f.status[len(f.status)-1])
}

// drawTiesTitle says whose the ties are or, in a gap of one row, what they have translated.
func (s *scene) drawTiesTitle(f flow) draw.Box {
	b := s.room.clearOfClients(s.gap())
	switch {
	case s.namesTies():
		b = b.Meet(s.tieRow(tieRowTitle))
	case s.room.gable > 0: // the other half is the outcome's
		b, _ = s.gap().CutRight(s.gap().W/2, 0)
	}
	texts := []string{f.title}
	if s.showsSyncs() {
		texts = []string{s.In.Say("sites.pairs"), s.In.Say("sites.pairs-short")}
	}
	if t, ok := s.translation(); ok && !s.namesTies() {
		texts[0], _ = s.translationLabel(t)
	}
	s.writeOn(s.Kit, s.T.Paper, b, s.T.Words(theme.Body).Bold().In(s.T.Wait.Edge), texts...)
	return b
}

// drawFetches draws those that travel between the sites.
func (s *scene) drawFetches(gap draw.Box) {
	isBelow := s.Link.To > s.Link.From
	for _, f := range logrow.Fetches(s.In, s.fetches(s.In.Before), s.fetches(s.In.After)) {
		f.DrawCard(s.Kit, gap, isBelow != f.IsResponse, theme.Body,
			func(float32) float32 { return s.ax.Left(f.Offset) + sitePadding })
	}
}

// fetches are those of the copy that travel between the clusters.
func (s *scene) fetches(w *cluster.World) []cluster.Fetch {
	var out []cluster.Fetch
	for _, f := range cluster.Fetches(w, s.Topic, s.Part) {
		if f.Follower.Cluster() == s.Link.To && f.Leader.Cluster() == s.Link.From {
			out = append(out, f)
		}
	}
	return out
}
