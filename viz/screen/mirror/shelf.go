package mirror

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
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
func (s *scene) hasMarks(l *lane) bool { return s.mayGetMarks(l) || len(s.marksOf(l)) > 0 }

// mayGetMarks reports whether a log of tiles can get marks between two stops.
func (s *scene) mayGetMarks(l *lane) bool {
	switch {
	case !s.needsTiles() || l.follows:
		return false
	case s.isLive() || s.showsMachine():
		return true
	case l.isReadOnly():
		return false
	}
	return !slices.Contains(s.in.Cue.Parts.Hidden, partLosses) || len(l.readers) > 0 ||
		slices.ContainsFunc(l.Has, func(r *view.Record) bool { return r.Kind > view.KindTombstone })
}

// marksOf lists the marks of a log, the most important first.
func (s *scene) marksOf(l *lane) []mark {
	const marksMost = 3 // that stay near their places
	if l.follows {
		return s.doomedMarks(l)
	}
	if price, aimed := s.priceMark(l); aimed {
		return []mark{price}
	}
	marks := slices.Concat(s.endMarks(l), s.goneMarks(l), s.duplicateMarks(l), s.readMarks(l),
		s.onlyMarks(l), s.translationMarks(l), s.pointerMarks(l), s.noOffsetMarks(l),
		s.makerMarks(l), s.recopyMarks(l), s.checksumMarks(l))
	marker, found := s.markerMark(l)
	if !found || len(marks) >= marksMost || s.in.Machine != nil {
		return marks
	}
	if !s.isLive() { // a reader that has only passed the marker would take its words
		marks = slices.DeleteFunc(marks, func(m mark) bool {
			isReading := s.in.Phase < 1 && m.From < marker.From
			return m.shape == positionPointer && m.To == marker.To && !isReading
		})
	}
	return append(marks, marker)
}

// framesLosses reports whether the stop marks the records that only one site has.
func (s *scene) framesLosses() bool {
	parts := &s.in.Cue.Parts
	switch {
	case s.link == nil && s.relays == nil: // nothing is meant to be copied
		return false
	case slices.Contains(parts.Hidden, partLosses):
		return false
	case s.in.Cue.Question && !parts.Wants(partLosses): // the frame would give the answer away
		return false
	case s.needsTiles(): // they are there to compare the sites
		return true
	}
	// Before the mirror has found a conflict, only a picture of each replica tells of it.
	return parts.Shows(partLosses) && (!s.divergenceAhead() || parts.Names(partReplicas))
}

// onlyMarks frames the records that no other site has: what the loss of this one would cost.
func (s *scene) onlyMarks(l *lane) []mark {
	if !s.framesLosses() || s.savedIn(l) != nil {
		return nil
	}
	if l.replica && s.link != nil && l.at == s.link.From && !s.in.Cue.Subject.HasAll() {
		return nil // among a source's replicas, it would compete with the mark on the copy
	}
	m, records := mark{id: partLosses, shape: framed, tone: view.ToneWait}, int64(0)
	runs := l.earlier
	if s.hasLanded() || slices.ContainsFunc(s.logs, s.isStruckOut) {
		runs = l.runs
	}
	for _, r := range runs {
		if r.only && r.From < l.After.EndOffset {
			records = s.gather(&m, r.Column, records) + r.To - r.From
		}
	}
	if records == 0 {
		return nil
	}
	m.text = s.in.Say("sites.only", "n", records*s.scale(), "site", cluster.Letter(l.at))
	if source := s.sourceOf(l); source != nil && source.replica { // an offline one may have them
		m.text = s.in.Say("sites.leader-lacks", "n", records*s.scale(),
			"site", cluster.Letter(source.at))
		if records*s.scale() == 1 {
			m.text = s.in.Say("sites.leader-lacks-one", "site", cluster.Letter(source.at))
		}
	} else if s.partitions() > 1 {
		m.short = m.text
		m.text = s.in.Say("sites.in-all", "text", m.text,
			"n", s.account().risks[l.at].Records*s.scale())
	}
	if all := s.account().risks[l.at].Records; s.in.Machine != nil && all > records {
		m.text, m.short = s.in.Say("sites.of-all", "text", m.text, "n", all), m.text
	}
	if conflict := s.conflictAt(l, m.From); conflict != "" {
		m.To, m.text, m.tone = m.From+1, conflict, view.ToneGone
		return []mark{m}
	}
	writes := func(c client) bool { return !c.reads && !c.actor.Down() && c.site == l.at }
	isCopy := func(other *lane) bool { return other.at != l.at && s.sourceOf(other) == l }
	switch isCopied := slices.ContainsFunc(s.logs, isCopy); {
	case !l.up || !isCopied && !slices.ContainsFunc(s.clients, writes):
		m.tone = view.ToneGone
	case !isCopied && s.needsTiles(): // the site's own new records
		if !s.isLive() && s.readMarks(l) != nil { // the harm has the row to itself
			return nil
		}
		m.tone = view.ToneState
	}
	return []mark{m}
}

// conflictAt names the other site's record at an offset where a site with open replicas and its
// copy have diverged, or is empty.
func (s *scene) conflictAt(l *lane, offset int64) string {
	if s.link == nil || !s.lanes[s.link.From].replica || s.needsTiles() {
		return ""
	}
	other := &s.lanes[s.link.From]
	if other == l {
		other = &s.lanes[s.link.To]
	}
	theirs := logrow.RecordAt(s.in, other.Before, offset)
	if theirs == nil || offset >= other.After.EndOffset ||
		theirs.NoKey || theirs.Kind > view.KindTombstone {
		return ""
	}
	return s.in.Say("sites.conflict", "site", cluster.Letter(other.at), "key", theirs.Key)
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
	if s.in.Machine != nil && c.From != m.To {
		m.Column = c
		return 0
	}
	m.extend(c)
	return records
}

// markerMark names the last control record of a log of tiles, unless it is a copy of one.
func (s *scene) markerMark(l *lane) (m mark, found bool) {
	if s.room == nil || s.room.tiles == nil || s.marksEnd() || s.sourceOf(l) != nil {
		return m, false
	}
	for _, offset := range slices.Backward(s.markersOf(l)) {
		if s.play.Comes(&l.Log, offset) < 1 && offset >= l.Before.EndOffset {
			continue
		}
		m = mark{Column: stage.Column{From: offset, To: offset + 1}, id: "marker", shape: ticked,
			tone: view.ToneState, text: s.in.Say("sites.marker")}
		if logrow.RecordAt(s.in, l.After, offset).Kind == view.KindReset {
			m.text, m.short = s.in.Say("sites.stop-marker"), s.in.Say("sites.stop-marker-short")
		}
		return m, true
	}
	return m, false
}

// duplicateMarks brackets the records that MirrorMaker 2 has brought to a log a second time.
func (s *scene) duplicateMarks(l *lane) []mark {
	if s.in.Cue.Question || !s.needsTiles() || !s.in.Cue.Parts.Shows(partLosses) {
		return nil
	}
	m := mark{id: "duplicates", shape: bracketed, tone: view.ToneGone}
	var records int64
	for _, r := range s.runsOf(s.told(), l) {
		if r.duplicate {
			m.extend(r.Column)
			records += r.To - r.From
		}
	}
	if records == 0 {
		return nil
	}
	m.short = s.in.Say("sites.duplicates", "n", records*s.scale())
	m.text = s.in.Say("sites.by-maker", "text", m.short) // the source may have its own
	return []mark{m}
}

// readMarks brackets what groups have read twice in a log, or have skipped.
func (s *scene) readMarks(l *lane) (list []mark) {
	if s.in.Cue.Question || !s.needsTiles() || !s.in.Cue.Parts.Shows(partPositions) {
		return nil
	}
	if s.comparesTools() {
		return s.billedMarks(l)
	}
	for _, m := range []mark{
		{id: "reread", tone: view.ToneWait, text: "sites.reread", short: "sites.reread-short"},
		{id: "skipped", tone: view.ToneGone, text: "sites.skipped", short: "sites.skipped"},
	} {
		var records, all int64
		for _, damage := range logrow.Damage(s.in, l.Topic, l.Part) {
			if string(damage.Kind) == m.id && damage.Cluster == l.at &&
				damage.To > l.After.LogStart {
				records = s.gather(&m, stage.Column{From: damage.From, To: damage.To}, records)
				records += damage.Count * s.scale()
				all += damage.Count * s.scale()
			}
		}
		if records > 0 {
			m.shape = bracketed
			m.text, m.short = s.in.Say(m.text, "n", records), s.in.Say(m.short, "n", records)
			if all > records {
				m.text = s.in.Say("sites.of-all", "text", m.text, "n", all)
			}
			list = append(list, m)
		}
	}
	return list
}

// pointerMarks says where each consumer reads and, in the other site, where it would resume.
func (s *scene) pointerMarks(l *lane) (list []mark) {
	if !s.needsTiles() || !s.in.Cue.Parts.Shows(partPositions) &&
		(s.relays == nil || s.in.Cue.Parts.Names(partTiles)) {
		return nil
	}
	for _, r := range l.readers {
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
		case !r.Committed() && !s.isDark(l.at) && slices.ContainsFunc(s.clients, stuck):
			m.shape, m.tone = positionPointer, view.ToneGone
			m.text = s.in.Say("sites.stuck", "name", r.Group)
		case !r.Committed():
			m.shape, m.text = positionPointer, s.in.After.Name(s.consumerOf(r.Client))
		case member < 0:
			m.text = fmt.Sprint(r.Group, ": ", r.Offset)
		case slices.ContainsFunc(l.readers, reading), s.isDark(l.at):
			continue
		case s.clients[member].site == l.at && s.clients[member].blocked:
			m.text, m.tone = s.in.Say("sites.stuck", "name", r.Group), view.ToneGone
		case s.clients[member].site == l.at && s.clients[member].awaitsSession:
			m.text, m.tone = s.in.Say("sites.old-session", "name", r.Group), view.ToneWait
		case l.up && s.isDestination(l):
			m.text = s.in.Say("sites.would-resume", "name", r.Group)
			m.short = s.in.Say("sites.earlier-commit-short")
		case s.clients[member].site != l.at:
			continue
		default:
			m.text = s.in.Say("sites.committed", "name", r.Group)
		}
		list = append(list, m)
	}
	return list
}

// isDestination reports whether a mirror leads to the site of a lane.
func (s *scene) isDestination(l *lane) bool {
	return s.sourceOf(l) != nil || s.link != nil && s.link.To == l.at
}

// noOffsetMarks warns that a copy has no offset for the group that reads its source.
func (s *scene) noOffsetMarks(l *lane) []mark {
	source := s.sourceOf(l)
	if source == nil || len(l.readers) > 0 || !s.in.Cue.Parts.Shows(partPositions) {
		return nil
	}
	for _, c := range s.clients {
		if c.group != "" && c.site == source.at && len(source.readers) > 0 {
			return []mark{{id: "no-offset", tone: view.ToneGone,
				text: s.in.Say("sites.no-offset", "name", c.group)}}
		}
	}
	return nil
}

// drawMarks draws the marks of a log, with their words side by side.
func (s *scene) drawMarks(k ui.Kit, l *lane) {
	row, marks := s.room.logRow(l, rowMarks), s.withOldBookmark(l, s.marksOf(l))
	line, signs := s.room.clearOfClients(row).CutBottom(textLeast, 0)
	if s.room.copiers != nil {
		line.X, line.W = row.X, row.W
		if l.at == 0 { // up to the arrow into MirrorMaker 2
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
		if s.isDark(l.at) {
			ink = ink.Mix(k.T.Ink, 0.25)
		}
		k.Group(draw.Group{ID: m.id, Role: draw.RoleMarker, Say: m.text, Box: b,
			Names: m.names()}, func() {
			k.At(draw.Fx, func() { s.drawSign(k, m.shape, b, signs, ink) })
			if !row.Empty() {
				s.writeOn(k, s.floor(l.at), labels[i].box, words.In(ink), labels[i].text)
			}
			if under := s.room.logRow(l, rowMarkDetail); m.detail != "" && !under.Empty() {
				under.X, under.Y, under.W = labels[i].box.X, under.Y-1, labels[i].box.W
				logview.Whole(k, under, words.In(ink).At(draw.Middle), m.detail)
			}
		})
	}
}

func (s *scene) markBox(l *lane, m mark) draw.Box {
	const widthLeast = 4
	b := s.stretch(l, m.Column)
	if m.shape >= positionPointer {
		b.X, b.W = draw.Lerp(b.X, b.Right(), s.play.Settled(&l.Log))-widthLeast/2, 0
	}
	b.W = max(b.W, widthLeast)
	return b
}

func (s *scene) markInk(t *theme.Theme, l *lane, tone view.Tone) draw.RGBA {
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
	return s.T.Site(l.at).Edge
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
	crossed := s.marksEnd() || s.showsSyncs() || s.in.Cue.Parts.Names(partTranslation)
	if logview.Whole(k, b, words, texts...) > 0 && crossed {
		patch := k.Ops[len(k.Ops)-1].Box().Inset(-2)
		k.At(draw.Boxes, func() { k.Rect(patch, draw.Fill(ground)) })
	}
}

// shelved is a label that wants to stand around some x. Its box stays empty if it finds no room.
type shelved struct {
	text, short string
	middle      float32
	box         draw.Box
}

// shelve places labels in a row, as near to their places as the others allow. If the row is too
// short, the last ones are shortened, and then left out.
func shelve(labels []shelved, row draw.Box, words draw.Words) {
	const apart = 12
	var placed []*shelved
	for i := range labels {
		placed = append(placed, &labels[i])
	}
	overflows := func() bool {
		total := float32(-apart)
		for _, label := range placed {
			total += words.Width(label.text) + 1 + apart
		}
		return total > row.W
	}
	for _, label := range slices.Backward(placed) {
		if overflows() {
			label.text = cmp.Or(label.short, label.text)
		}
	}
	for overflows() {
		placed = placed[:len(placed)-1]
	}
	sorting.Stable(placed,
		func(a, b *shelved) int { return cmp.Compare(a.middle, b.middle) })
	left, right := row.X, row.Right()
	for _, label := range placed {
		width := words.Width(label.text) + 1
		label.box = draw.B(max(label.middle-width/2, left), row.Y, width, row.H)
		left = label.box.Right() + apart
	}
	for _, label := range slices.Backward(placed) {
		label.box.X = min(label.box.X, right-label.box.W)
		right = label.box.X - apart
	}
}
