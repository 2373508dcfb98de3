package mirror

import (
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// markShape is how a mark points at its offsets.
type markShape uint8

const (
	wordsOnly markShape = iota
	framed
	crossedOut
	bracketed
	ticked
	positionPointer
	committedPointer
)

// mark is something said about a stretch of a log, in the row under it. A pointer moves from the
// start of its stretch to the end.
type mark struct {
	stage.Column
	id    string
	shape markShape
	// tone is plain for the colour of the site.
	tone        view.Tone
	text, short string
	// detail is a second line, where the log has a row for that.
	detail string
	// isAtCommit is set for a position that also stands for its group's committed offset.
	isAtCommit bool
}

// names are those by which prose points at it.
func (m mark) names() string {
	kind, _, _ := strings.Cut(m.id, " ")
	switch {
	case m.shape == committedPointer:
		return subject.NameBookmark
	case m.isAtCommit:
		return subject.PartPrefix + kind + " " + subject.NameBookmark
	case kind == subject.NameMarker:
		return kind
	}
	return subject.PartPrefix + kind
}

// hasMarks reports whether a log needs the row under it.
func (s *scene) hasMarks(l *sitelogs.Lane) bool { return s.mayGetMarks(l) || len(s.marksOf(l)) > 0 }

// mayGetMarks reports whether a log of tiles can get marks between two stops.
func (s *scene) mayGetMarks(l *sitelogs.Lane) bool {
	switch {
	case !s.needsTiles() || l.Follows:
		return false
	case s.IsLive() || s.showsMachine():
		return true
	case l.IsReadOnly():
		return false
	}
	return !slices.Contains(s.In.Cue.Parts.Hidden, partLosses) || len(l.Readers) > 0 ||
		slices.ContainsFunc(l.Has, func(r *view.Record) bool { return r.Kind > view.KindTombstone })
}

// marksOf lists the marks of a log, the most important first.
func (s *scene) marksOf(l *sitelogs.Lane) []mark {
	const marksMost = 3 // that stay near their places
	if l.Follows {
		return s.doomedMarks(l)
	}
	if price, aimed := s.priceMark(l); aimed {
		return []mark{price}
	}
	marks := slices.Concat(s.endMarks(l), s.goneMarks(l), s.duplicateMarks(l), s.readMarks(l),
		s.onlyMarks(l), s.translationMarks(l), s.pointerMarks(l), s.noOffsetMarks(l),
		s.makerMarks(l), s.recopyMarks(l), s.checksumMarks(l))
	marker, found := s.markerMark(l)
	if !found || len(marks) >= marksMost || s.In.Machine != nil {
		return marks
	}
	if !s.IsLive() { // a reader that has only passed the marker would take its words
		marks = slices.DeleteFunc(marks, func(m mark) bool {
			isReading := s.In.Phase < 1 && m.From < marker.From
			return m.shape == positionPointer && m.To == marker.To && !isReading
		})
	}
	return append(marks, marker)
}

// framesLosses reports whether the stop marks the records that only one site has.
func (s *scene) framesLosses() bool {
	parts := &s.In.Cue.Parts
	switch {
	case s.Link == nil && s.Relays == nil: // nothing is meant to be copied
		return false
	case slices.Contains(parts.Hidden, partLosses):
		return false
	case s.In.Cue.Question && !parts.Wants(partLosses): // the frame would give the answer away
		return false
	case s.needsTiles(): // they are there to compare the sites
		return true
	}
	// Before the mirror has found a conflict, only a picture of each replica tells of it.
	return parts.Shows(partLosses) && (!s.divergenceAhead() || parts.Names(partReplicas))
}

// onlyMarks frames the records that no other site has: what the loss of this one would cost.
func (s *scene) onlyMarks(l *sitelogs.Lane) []mark {
	if !s.framesLosses() || s.savedIn(l) != nil {
		return nil
	}
	if l.IsReplica && s.Link != nil && l.Site == s.Link.From && !s.In.Cue.Subject.HasAll() {
		return nil // among a source's replicas, it would compete with the mark on the copy
	}
	m, records := mark{id: partLosses, shape: framed, tone: view.ToneWait}, int64(0)
	runs := l.Earlier
	if s.hasLanded() || slices.ContainsFunc(s.Logs, s.isStruckOut) {
		runs = l.Runs
	}
	for _, r := range runs {
		if r.IsOnly && r.From < l.After.EndOffset {
			records = s.gather(&m, r.Column, records) + r.To - r.From
		}
	}
	if records == 0 {
		return nil
	}
	m.text = s.In.Say("sites.only", "n", records*s.Scale(), "site", cluster.Letter(l.Site))
	if source := s.SourceOf(l); source != nil && source.IsReplica { // an offline one may have them
		m.text = s.In.Say("sites.leader-lacks", "n", records*s.Scale(),
			"site", cluster.Letter(source.Site))
		if records*s.Scale() == 1 {
			m.text = s.In.Say("sites.leader-lacks-one", "site", cluster.Letter(source.Site))
		}
	} else if s.Partitions() > 1 {
		m.short = m.text
		m.text = s.In.Say("sites.in-all", "text", m.text,
			"n", s.Account().Risks[l.Site].Records*s.Scale())
	}
	if all := s.Account().Risks[l.Site].Records; s.In.Machine != nil && all > records {
		m.text, m.short = s.In.Say("sites.of-all", "text", m.text, "n", all), m.text
	}
	if conflict := s.conflictAt(l, m.From); conflict != "" {
		m.To, m.text, m.tone = m.From+1, conflict, view.ToneGone
		return []mark{m}
	}
	writes := func(c client) bool { return !c.reads && !c.actor.Down() && c.site == l.Site }
	isCopy := func(other *sitelogs.Lane) bool {
		return other.Site != l.Site && s.SourceOf(other) == l
	}
	switch isCopied := slices.ContainsFunc(s.Logs, isCopy); {
	case !l.IsUp || !isCopied && !slices.ContainsFunc(s.clients, writes):
		m.tone = view.ToneGone
	case !isCopied && s.needsTiles(): // the site's own new records
		if !s.IsLive() && s.readMarks(l) != nil { // the harm has the row to itself
			return nil
		}
		m.tone = view.ToneState
	}
	return []mark{m}
}

// conflictAt names the other site's record at an offset where a site with open replicas and its
// copy have diverged, or is empty.
func (s *scene) conflictAt(l *sitelogs.Lane, offset int64) string {
	if s.Link == nil || !s.Lanes[s.Link.From].IsReplica || s.needsTiles() {
		return ""
	}
	other := &s.Lanes[s.Link.From]
	if other == l {
		other = &s.Lanes[s.Link.To]
	}
	theirs := logrow.RecordAt(s.In, other.Before, offset)
	if theirs == nil || offset >= other.After.EndOffset ||
		theirs.NoKey || theirs.Kind > view.KindTombstone {
		return ""
	}
	return s.In.Say("sites.conflict", "site", cluster.Letter(other.Site), "key", theirs.Key)
}

// extend makes a mark reach over further offsets.
func (m *mark) extend(c stage.Column) {
	if m.To == 0 {
		m.From = c.From
	}
	m.From, m.To = min(m.From, c.From), max(m.To, c.To)
}

// gather extends a mark that counts some records, and returns how many of those it still covers. A
// machine marks only the latest stretch, because sound records lie between its accidents.
func (s *scene) gather(m *mark, c stage.Column, records int64) int64 {
	if s.In.Machine != nil && c.From != m.To {
		m.Column = c
		return 0
	}
	m.extend(c)
	return records
}

// markerMark names the last control record of a log of tiles, unless it is a copy of one.
func (s *scene) markerMark(l *sitelogs.Lane) (m mark, found bool) {
	if s.room == nil || s.room.tiles == nil || s.marksEnd() || s.SourceOf(l) != nil {
		return m, false
	}
	for _, offset := range slices.Backward(s.markersOf(l)) {
		if s.Play.Comes(&l.Log, offset) < 1 && offset >= l.Before.EndOffset {
			continue
		}
		m = mark{Column: stage.Column{From: offset, To: offset + 1}, id: "marker", shape: ticked,
			tone: view.ToneState, text: s.In.Say("sites.marker")}
		if logrow.RecordAt(s.In, l.After, offset).Kind == view.KindReset {
			m.text, m.short = s.In.Say("sites.stop-marker"), s.In.Say("sites.stop-marker-short")
		}
		return m, true
	}
	return m, false
}

// duplicateMarks brackets the records that MirrorMaker 2 has brought to a log a second time.
func (s *scene) duplicateMarks(l *sitelogs.Lane) []mark {
	if s.In.Cue.Question || !s.needsTiles() || !s.In.Cue.Parts.Shows(partLosses) {
		return nil
	}
	m := mark{id: "duplicates", shape: bracketed, tone: view.ToneGone}
	var records int64
	for _, r := range s.RunsOf(s.Told(), l) {
		if r.IsDuplicate {
			m.extend(r.Column)
			records += r.To - r.From
		}
	}
	if records == 0 {
		return nil
	}
	m.short = s.In.Say("sites.duplicates", "n", records*s.Scale())
	m.text = s.In.Say("sites.by-maker", "text", m.short) // the source may have its own
	return []mark{m}
}

// readMarks brackets what groups have read twice in a log, or have skipped.
func (s *scene) readMarks(l *sitelogs.Lane) (list []mark) {
	if s.In.Cue.Question || !s.needsTiles() || !s.In.Cue.Parts.Shows(partPositions) {
		return nil
	}
	if s.ComparesTools() {
		return s.billedMarks(l)
	}
	for _, m := range []mark{
		{id: "reread", tone: view.ToneWait, text: "sites.reread", short: "sites.reread-short"},
		{id: "skipped", tone: view.ToneGone, text: "sites.skipped", short: "sites.skipped"},
	} {
		var records, all int64
		for _, damage := range logrow.Damage(s.In, l.Topic, l.Part) {
			if string(damage.Kind) == m.id && damage.Cluster == l.Site &&
				damage.To > l.After.LogStart {
				records = s.gather(&m, stage.Column{From: damage.From, To: damage.To}, records)
				records += damage.Count * s.Scale()
				all += damage.Count * s.Scale()
			}
		}
		if records > 0 {
			m.shape = bracketed
			m.text, m.short = s.In.Say(m.text, "n", records), s.In.Say(m.short, "n", records)
			if all > records {
				m.text = s.In.Say("sites.of-all", "text", m.text, "n", all)
			}
			list = append(list, m)
		}
	}
	return list
}

// pointerMarks says where each consumer reads and, in the other site, where it would resume.
func (s *scene) pointerMarks(l *sitelogs.Lane) (list []mark) {
	if !s.needsTiles() || !s.In.Cue.Parts.Shows(partPositions) &&
		(s.Relays == nil || s.In.Cue.Parts.Names(partTiles)) {
		return nil
	}
	for _, r := range l.Readers {
		m := mark{Column: stage.Column{From: r.From, To: r.Offset}, shape: committedPointer,
			id: fmt.Sprint("pointer ", r.Group, r.Client), tone: view.ToneFlight, short: r.Group,
			isAtCommit: r.IsAtCommit}
		member := slices.IndexFunc(s.clients, func(c client) bool { return c.group == r.Group })
		reading := func(other logrow.Reader) bool {
			return !other.Committed() && other.Group == r.Group
		}
		stuck := func(c client) bool { return c.id == r.Client && c.blocked }
		switch {
		case s.isTranslated(l, r):
			continue
		case !r.Committed() && !s.IsDark(l.Site) && slices.ContainsFunc(s.clients, stuck):
			m.shape, m.tone = positionPointer, view.ToneGone
			m.text = s.In.Say("sites.stuck", "name", r.Group)
		case !r.Committed():
			m.shape, m.text = positionPointer, s.In.After.Name(s.consumerOf(r.Client))
		case member < 0:
			m.text = fmt.Sprint(r.Group, ": ", r.Offset)
		case slices.ContainsFunc(l.Readers, reading), s.IsDark(l.Site):
			continue
		case s.clients[member].site == l.Site && s.clients[member].blocked:
			m.text, m.tone = s.In.Say("sites.stuck", "name", r.Group), view.ToneGone
		case s.clients[member].site == l.Site && s.clients[member].awaitsSession:
			m.text, m.tone = s.In.Say("sites.old-session", "name", r.Group), view.ToneWait
		case l.IsUp && s.isDestination(l):
			m.text = s.In.Say("sites.would-resume", "name", r.Group)
			m.short = s.In.Say("sites.earlier-commit-short")
		case s.clients[member].site != l.Site:
			continue
		default:
			m.text = s.In.Say("sites.committed", "name", r.Group)
		}
		list = append(list, m)
	}
	return list
}

// isDestination reports whether a mirror leads to the site of a lane.
func (s *scene) isDestination(l *sitelogs.Lane) bool {
	return s.SourceOf(l) != nil || s.Link != nil && s.Link.To == l.Site
}

// noOffsetMarks warns that a copy has no offset for the group that reads its source.
func (s *scene) noOffsetMarks(l *sitelogs.Lane) []mark {
	source := s.SourceOf(l)
	if source == nil || len(l.Readers) > 0 || !s.In.Cue.Parts.Shows(partPositions) {
		return nil
	}
	for _, c := range s.clients {
		if c.group != "" && c.site == source.Site && len(source.Readers) > 0 {
			return []mark{{id: "no-offset", tone: view.ToneGone,
				text: s.In.Say("sites.no-offset", "name", c.group)}}
		}
	}
	return nil
}

// drawMarks draws the marks of a log, with their words side by side.
func (s *scene) drawMarks(k ui.Kit, l *sitelogs.Lane) {
	row, marks := s.room.logRow(l, rowMarks), s.withOldBookmark(l, s.marksOf(l))
	line, signs := s.room.clearOfClients(row).CutBottom(textLeast, 0)
	if s.room.copiers != nil {
		line.X, line.W = row.X, row.W
		if l.Site == 0 { // up to the arrow into MirrorMaker 2
			line.W = s.room.copiers.side.Mid().X - 2*sitePadding - row.X
		}
	} else if !s.room.wide {
		line.X, line.W = line.X-s.room.names, line.W+s.room.names
	}
	if !slices.ContainsFunc(marks, func(m mark) bool { return m.shape != wordsOnly }) {
		line.Y = row.Y + 2
	}
	line = s.drawDeleted(k, s.deletedFrom(l), line)
	words := k.T.Words(theme.Body).Bold()
	labels := make([]shelved, len(marks))
	for i, m := range marks {
		labels[i] = shelved{text: m.text, short: m.short, middle: s.markBox(l, m).Mid().X}
	}
	shelve(labels, line, words)
	for i, m := range marks {
		ink, b := s.markInk(k.T, l, m.tone), s.markBox(l, m)
		if s.IsDark(l.Site) {
			ink = ink.Mix(k.T.Ink, 0.25)
		}
		k.Group(draw.Group{ID: m.id, Role: draw.RoleMarker, Say: m.text, Box: b,
			Names: m.names()}, func() {
			k.At(draw.Fx, func() { s.drawSign(k, m.shape, b, signs, ink) })
			if !row.Empty() {
				s.writeOn(k, s.floor(l.Site), labels[i].box, words.In(ink), labels[i].text)
			}
			if under := s.room.logRow(l, rowMarkDetail); m.detail != "" && !under.Empty() {
				under.X, under.Y, under.W = labels[i].box.X, under.Y-1, labels[i].box.W
				logview.Whole(k, under, words.In(ink).At(draw.Middle), m.detail)
			}
		})
	}
}

func (s *scene) markBox(l *sitelogs.Lane, m mark) draw.Box {
	const widthLeast = 4
	b := s.stretch(l, m.Column)
	if m.shape >= positionPointer {
		b.X, b.W = draw.Lerp(b.X, b.Right(), s.Play.Settled(&l.Log))-widthLeast/2, 0
	}
	b.W = max(b.W, widthLeast)
	return b
}

func (s *scene) markInk(t *theme.Theme, l *sitelogs.Lane, tone view.Tone) draw.RGBA {
	switch tone {
	case view.ToneGone:
		return t.Gone.Edge
	case view.ToneWait:
		return t.Wait.Edge
	case view.ToneState:
		return t.State.Edge
	case view.ToneFlight:
		return t.Ink
	}
	return s.T.Site(l.Site).Edge
}

// drawSign draws a mark's shape on its records, or in the band under them.
func (s *scene) drawSign(k ui.Kit, shape markShape, b, band draw.Box, ink draw.RGBA) {
	const radius, reach = 6, 3
	pen := draw.Edge(ink, 2.5).MayCross()
	tip, foot := draw.P(b.Mid().X, band.Y-reach), band.Y+band.H*2/3
	switch shape {
	case framed:
		if s.room.tiles != nil {
			k.At(draw.Links, func() { k.Rect(b, draw.Fill(ink.Fade(0.35)).Round(radius)) })
		}
		k.Rect(b, pen.Round(radius))
		top := b.Bottom()
		if s.hasTileEpochs() { // the line would cross their names
			top = max(top, band.Y)
		}
		k.Line(pen, draw.P(tip.X, top), draw.P(tip.X, foot))
	case crossedOut:
		k.Rect(b, pen.Filled(ink.Fade(0.15)).Round(radius).Dashed(5, 3))
		for x := b.X; x < b.Right()-1; x += max(s.ax.Pitch, radius) {
			cell := draw.B(x, b.Y, s.ax.Pitch, b.H).Meet(b).Inset(2 * reach)
			k.Line(pen, draw.P(cell.X, cell.Bottom()), draw.P(cell.Right(), cell.Y))
		}
	case bracketed:
		b = b.Pad(1, 0)
		k.Line(pen, draw.P(b.X, band.Y), draw.P(b.X, foot), draw.P(b.Right(), foot),
			draw.P(b.Right(), band.Y))
	case ticked:
		k.Line(pen, tip, draw.P(tip.X, foot))
	case positionPointer:
		k.Triangle(tip, draw.Up, band.H+1, draw.Fill(ink))
	case committedPointer:
		k.Triangle(tip, draw.Up, band.H+1, draw.Fill(k.T.Card).Edged(ink, 1.5))
	}
}

// writeOn writes the first text that fits on a patch of its ground, so that ties pass behind it.
func (s *scene) writeOn(k ui.Kit, ground draw.RGBA, b draw.Box, words draw.Words, texts ...string) {
	crossed := s.marksEnd() || s.showsSyncs() || s.In.Cue.Parts.Names(partTranslation)
	if logview.Whole(k, b, words, texts...) > 0 && crossed {
		patch := k.Ops[len(k.Ops)-1].Box().Inset(-2)
		k.At(draw.Boxes, func() { k.Rect(patch, draw.Fill(ground)) })
	}
}
