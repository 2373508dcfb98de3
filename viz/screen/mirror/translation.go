package mirror

import (
	"cmp"
	"slices"

	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// translation is a group's commit, and the offset that a copy has got for it.
type translation struct {
	mirrormaker.Checkpoint
	source, copy *sitelogs.Lane
	// synced is set if it is also committed in the target.
	synced bool
}

// translation is the first of those on stage, if the stop shows one.
func (s *scene) translation() (translation, bool) {
	if !s.In.Cue.Parts.Names(partTranslation) {
		return translation{}, false
	}
	if s.Relays == nil && s.Link != nil {
		return s.mirroredCommit()
	}
	for _, l := range s.Logs {
		if l.Relay == nil {
			continue
		}
		worker := cmp.Or(s.Told().Maker(l.Relay.Name), s.In.After.Maker(l.Relay.Name)).Worker
		for _, c := range worker.Checkpoints() {
			if c.Topic == cluster.TopicName(s.In.After, l.Topic) && c.Number == l.Part {
				return translation{Checkpoint: c, source: l.Source, copy: l,
					synced: worker.Config.SyncGroups}, true
			}
		}
	}
	return translation{}, false
}

// mirroredCommit is the first commit in the source that the mirror has brought to its copy.
func (s *scene) mirroredCommit() (translation, bool) {
	t := translation{source: &s.Lanes[s.Link.From], copy: &s.Lanes[s.Link.To], synced: true}
	for _, original := range t.source.Readers {
		commit := mirror.GroupOffset{Offset: original.Offset}
		for _, copied := range t.copy.Readers {
			if original.Committed() && copied.Committed() && original.Group == copied.Group &&
				copied.Offset == commit.Within(t.copy.After) {
				t.Group, t.Upstream, t.Downstream = copied.Group, original.Offset, copied.Offset
				return t, true
			}
		}
	}
	return translation{}, false
}

// hasTranslation reports whether some stop leads a commit across the space between the sites.
func (y *layout) hasTranslation() bool {
	return slices.ContainsFunc(y.stops,
		func(s *scene) bool { return s.In.Cue.Parts.Names(partTranslation) })
}

// markedCommit is the translation or else, in the steps, the commit that is being made in a log.
func (s *scene) markedCommit(l *sitelogs.Lane) (translation, bool) {
	t, ok := s.translation()
	tellsCommit := s.In.Steps != nil && s.In.Steps.Commit != nil
	// There may be no room yet, since a machine is laid out from this very moment.
	if ok || !tellsCommit || s.room == nil || !s.room.hasTranslation() {
		return t, ok && t.source == l
	}
	e := s.In.Steps.Commit
	t.Group, t.Upstream = e.Group, e.To
	return t, e.Topic == l.Topic && e.Part == l.Part && s.In.After.ClusterOf(e.Node) == l.Site
}

// isTranslated reports whether the translation's mark already stands for a pointer.
func (s *scene) isTranslated(l *sitelogs.Lane, r logrow.Reader) bool {
	t, ok := s.markedCommit(l)
	return ok && t.Group == r.Group && t.Upstream == r.Offset
}

// translationMarks point at that commit in the source.
func (s *scene) translationMarks(l *sitelogs.Lane) []mark {
	t, ok := s.markedCommit(l)
	if !ok {
		return nil
	}
	return []mark{{Column: stage.Column{From: t.Upstream, To: t.Upstream}, id: partTranslation,
		shape: committedPointer, tone: view.ToneState,
		text:  s.In.Say("sites.synced-commit", "n", t.Upstream),
		short: s.In.Say("sites.earlier-commit-short")}}
}

// drawTranslation leads from the commit to its offset in the copy. Without the sync of group
// offsets, it stops before the site.
func (s *scene) drawTranslation() {
	const head = 9
	t, ok := s.translation()
	if !ok || s.selectsRecord() || t.copy.Site < t.source.Site {
		return
	}
	ink, source := s.T.State.Edge, t.source
	from := draw.P(s.x(source, t.Upstream), s.room.logRow(source, rowMarks).Bottom())
	to := draw.P(s.x(t.copy, t.Downstream), s.room.logRow(t.copy, partRecords).Y)
	turn := draw.P(from.X, s.gap().Bottom()-partsApart)
	s.labelTranslation(t, from.X)
	if !t.synced {
		logview.Refusal(s.Kit, from, turn, s.T.Gone.Edge)
		return
	}
	pen := draw.Edge(ink, 2.5).MayCross()
	s.At(draw.Links, func() { s.Line(pen, from, turn, draw.P(to.X, turn.Y), to) })
	s.At(draw.Fx, func() {
		underRoof := draw.P(to.X, s.room.siteRow(t.copy.Site, rowRoof).Bottom())
		s.Line(pen, underRoof, to)
		logview.Arrowhead(s.Kit, underRoof, to, head, draw.Fill(ink).MayCross())
	})
}

// labelTranslation writes both offsets, or why B gets none, to the left of the line.
func (s *scene) labelTranslation(t translation, x float32) {
	if !s.namesTies() {
		return
	}
	row := s.tieRow(tieRowTranslation)
	b, _ := row.CutLeft(x-row.X-2*partsApart, 0)
	text, ink := s.translationLabel(t)
	words := s.T.Words(theme.Body).Bold().In(ink).At(draw.End)
	taken, _ := b.CutRight(min(words.Width(text), b.W), 0)
	logview.Part(s.Kit, partTranslation, taken,
		func() { s.writeOn(s.Kit, s.T.Paper, b, words, text) })
}

func (s *scene) translationLabel(t translation) (string, draw.RGBA) {
	key := "sites.translated"
	switch {
	case !t.synced:
		return s.In.Say("sites.not-synced"), s.T.Gone.Edge
	case t.copy.Relay == nil:
		key = "sites.copied-commit"
	case t.Downstream+t.copy.Shift < t.Upstream:
		key = "sites.rounded"
	}
	return s.In.Say(key, "from", t.Upstream, "to", t.Downstream), s.T.State.Edge
}
