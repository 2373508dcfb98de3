package mirror

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

// flow is what the link between the sites does.
type flow struct {
	// object is the mirror or the MirrorMaker, and from and to are its sites.
	object   string
	from, to int
	title    string
	status   []string // longest first
	tint     theme.Pair
	// A link that is neither broken nor idle carries records.
	broken, idle bool
	bothWays     bool
	// syncsGroups is set if only the source task has failed, so that offsets still cross.
	syncsGroups bool
}

// flow describes the mirror or, if none runs, the MirrorMaker that copies the writing site.
func (s *scene) flow() flow {
	switch {
	case s.Link != nil && (s.Relays == nil || !s.Link.Ended() && !s.showsSyncs()):
		return s.mirrorFlow()
	case s.Relays != nil:
		i := slices.IndexFunc(s.Relays,
			func(r cluster.Relay) bool { return r.From == s.Told().WritingSite() })
		return s.relayFlow(&s.Relays[max(i, 0)])
	case s.linkCut(0, 1):
		return flow{to: 1, title: s.In.Say("link.cut"), tint: s.T.Gone, broken: true}
	}
	return flow{to: 1}
}

func (s *scene) mirrorFlow() flow {
	say, p := s.In.Say, s.Link.Copy
	f := flow{object: s.Link.Name, from: s.addressed(), to: s.Link.To, tint: s.T.Flight}
	f.title = say("sites.mirror", "from", cluster.Letter(f.from), "to", cluster.Letter(f.to))
	to := &s.Lanes[f.to]
	switch state := sitelogs.RestingState(s.shownState()); {
	case p == nil:
		f.tint, f.idle = s.T.Plain, true
	case s.isBetweenStates():
		f.status, f.tint, f.idle = []string{say("sites.idle")}, s.T.State, true
	case p.State == mirror.Stopping:
		f.status, f.tint, f.idle = []string{p.State.String()}, s.T.State, true
	case state == mirror.Stopped:
		f.status, f.tint, f.idle = []string{say("sites.stopped")}, s.T.State, true
	case s.triesInVain():
		f.status = []string{say("replicas.fetch", "n", to.Before.EndOffset)}
	case state == mirror.Paused:
		f.status, f.tint, f.idle = []string{say("sites.paused")}, s.T.Wait, true
	case s.trouble() != nil:
		f.status, f.tint, f.broken = s.trouble(), s.T.Gone, true
		if state == mirror.Failed && p.Attempt < 0 || s.failure() == why.MirrorDiverged {
			f.title += ": " + mirror.Failed.String()
		}
	case s.Link.Held && to.Now.EndOffset == to.After.EndOffset: // once the quota is seen used up
		f.status, f.tint = []string{say("mirror.held", "n", to.After.EndOffset)}, s.T.Wait
	case s.isThrottled() && s.needsTiles():
		f.status, f.tint = []string{say("mirror.throttled")}, s.T.Wait
	case s.bumpStatus(to) != nil:
		f.status = s.bumpStatus(to)
	case s.needsTiles():
		f.status = s.capacity()
	case !s.In.Cue.Question:
		f.status = []string{say("mirror.lag", "n", s.lag())}
	}
	if p != nil && s.IsLive() && s.In.Cue.Parts.Names(partStates) { // there is no row for them
		state := p.State.String()
		if !f.broken || p.State != mirror.Mirroring { // it may have yet to notice a cut
			f.status = []string{state + ", " + say("mirror.epoch", "n", int(to.Epoch)), state}
		}
	}
	return f
}

func (s *scene) relayFlow(r *cluster.Relay) flow {
	f := flow{object: r.Name, from: r.From, to: r.To, title: "MirrorMaker 2", tint: s.T.Flight,
		status: s.capacity()}
	copiesBack := func(other cluster.Relay) bool { return other.Up && other.From == r.To }
	f.bothWays = slices.ContainsFunc(s.Relays, copiesBack)
	w, source, target := s.In.After, &s.Lanes[r.From], &s.Lanes[r.To]
	maker := w.Maker(r.Name)
	isCut := cluster.Cut(w, maker.ID, source.Node) || cluster.Cut(w, maker.ID, target.Node)
	switch {
	case !r.Up || s.IsDark(r.To):
		f.status, f.tint, f.idle = []string{s.In.Say("sites.idle")}, s.T.Plain, true
	case maker.Worker.Failure() != "":
		failed := s.In.Say("sites.task-failed")
		f.status = []string{failed + ": " + maker.Worker.Failure(), failed}
		f.tint, f.idle = s.T.Gone, true
		f.syncsGroups = source.IsUp && !isCut
	case !source.IsUp:
		f.status = []string{s.In.Say("mirror.broken"), s.In.Say("mirror.broken-short")}
		f.tint, f.broken = s.T.Gone, true
	case isCut:
		f.status, f.tint, f.broken = []string{s.In.Say("link.cut")}, s.T.Gone, true
	}
	return f
}

// isThrottled reports whether the broker that copies has a limit on its rate.
func (s *scene) isThrottled() bool {
	if s.Link == nil || s.Link.Copy == nil {
		return false
	}
	leader := s.In.After.Broker(s.Lanes[s.Link.To].Node)
	return leader != nil && leader.Config.Mirror.Rate < math.MaxInt64
}

// capacity says how many records the link can carry, if it has a limit.
func (s *scene) capacity() []string {
	link := &s.In.Current().Link
	switch {
	case link.Bandwidth == 0:
		return nil
	case link.Bandwidth < link.RecordBytes:
		const tenth = 100 // of a second
		ms := link.PerRecord().MS() / s.Scale()
		ms = (ms + tenth/2) / tenth * tenth
		return []string{s.In.Say("sites.one-in", "n", ms), s.In.Say("sites.one-in-short", "n", ms)}
	}
	return []string{s.In.Say("sites.capacity", "n", link.Bandwidth/link.RecordBytes)}
}

// gap is the space that the link crosses. A mirror faces the site that it addresses, even a wrong
// one.
func (s *scene) gap() draw.Box {
	f := s.flow()
	return s.room.gapUnder(min(f.from, f.to, len(s.Lanes)-2))
}

// pipeBox is the place of the link. Of the limits in a scene, a lower one has a narrower pipe.
func (s *scene) pipeBox() draw.Box {
	const narrowest, usual, widest = 8, 26, 44
	const leftShare = 0.45 // of the gap, for the group offsets
	gap, width := s.room.clearOfClients(s.gap()), float32(usual)
	own := s.In.Current().Link.Bandwidth
	least, most := own, own
	for _, stop := range s.room.stops {
		limit := stop.In.After.Link.Bandwidth
		least, most = min(least, limit), max(most, limit)
	}
	if least > 0 && least < most {
		width = draw.Lerp(narrowest, widest, float32(own)/float32(most))
	}
	if s.isThrottled() {
		width = narrowest
	}
	x := s.room.logs.X + usual
	if s.room.gable > 0 {
		x = s.room.body.X + usual
	} else if s.room.tiles != nil && !s.room.hasTranslation() {
		x = gap.X + float32(gap.W*leftShare)
	}
	return draw.B(x-width/2, gap.Y, width, gap.H)
}

// drawLink draws what is between the sites: the pipe, the group offsets and the fetches.
func (s *scene) drawLink() {
	if len(s.Lanes) < 2 || s.gap().H < logview.MarkerHeight {
		return
	}
	f, gap, pipe := s.flow(), s.gap(), s.pipeBox()
	if f.title == "" {
		return
	}
	left, right := gap.CutLeft(pipe.X-sitePadding-gap.X, pipe.W+2*sitePadding)
	if s.room.gable > 0 { // the other half is the outcome's
		_, left = left.CutLeft(gap.W/2-2*wireLength, 0)
		right.W = max(right.W-gap.W/2, 0)
	}
	if s.room.hasTranslation() && s.namesTies() {
		right.H = s.tieRow(tieRowTranslation).Y - right.Y
	}
	say := strings.TrimSuffix(f.title+": "+cmp.Or(f.status...), ": ")
	right = s.drawLinkMoves(f, left, right)
	var label draw.Box
	group := draw.Group{ID: rowGap, Role: draw.RoleMessage, Say: say, Box: gap,
		Names: subject.NameMirror, Nodes: f.object}
	s.Group(group, func() {
		if s.room.hasTies() {
			pipe = s.drawTiesTitle(f)
			s.carries(f, draw.B(gap.X, gap.Y, 0, gap.H))
			return
		}
		s.drawPipe(f, pipe)
		label = s.writeInGap(right, s.T.Words(theme.Body).In(f.tint.Edge), f.title, f.status)
	})
	if f.object != "" && s.In.Machine == nil {
		s.press(draw.Hit{Box: pipe.Join(label), Line: "select " + f.object, Tip: say, Say: say})
	}
	if s.In.Cue.Parts.Names(partGroupSync) && !s.room.hasTies() && s.room.gable == 0 {
		s.drawGroupSync(f, left)
	}
	if s.Link != nil && s.In.Cue.Parts.Shows("fetches") && s.room.tiles == nil && !s.In.InSteps {
		_, free := right.CutLeft(label.W, sitePadding)
		s.drawFetches(free)
	}
}

// drawLinkMoves draws a machine's moves beside the pipe, and returns what they leave of its right.
func (s *scene) drawLinkMoves(f flow, left, right draw.Box) draw.Box {
	moves := s.In.Moves.On(f.object)
	if s.In.Machine == nil || f.object == "" || len(moves) == 0 {
		return right
	}
	room, width := left, moves.Width(s.T)+1
	switch {
	case !s.In.Cue.Parts.Names(partGroupSync) && width <= left.W:
	case right.H >= invite.Height+2*labelRow:
		room, right = right.CutBottom(invite.Height+sitePadding, 0)
		room.W = min(room.W, width)
	case s.room.gable > 0:
		room, _ = s.gap().CutRight(width, 0)
	default:
		room, right = right.CutRight(width, sitePadding)
	}
	s.drawButtons(moves, room)
	return right
}

// writeInGap writes a title above a status or, in a low box, before it. It returns what they take
// of the box's left side.
func (s *scene) writeInGap(b draw.Box, words draw.Words, title string, status []string) draw.Box {
	detail := logview.FirstFitting(words, b.W, status...)
	if detail == "" || b.H < 2*textLeast+2 {
		text := logview.FirstFitting(words.Bold(), b.W,
			strings.TrimSuffix(title+": "+detail, ": "), cmp.Or(detail, title))
		s.writeOn(s.Kit, s.T.Paper, b, words.Bold(), text)
		b.W = min(b.W, words.Bold().Width(text))
		return b
	}
	upper, lower := b.Pad(0, b.H/2-textLeast-1).CutTop(textLeast+1, 0)
	s.writeOn(s.Kit, s.T.Paper, upper, words.Bold(), title)
	s.writeOn(s.Kit, s.T.Paper, lower, words, detail)
	b.W = min(b.W, max(words.Bold().Width(title), words.Width(detail)))
	return b
}

// drawPipe draws the way of the records or, while none can follow it, why.
func (s *scene) drawPipe(f flow, b draw.Box) {
	const stopsAt = 0.8 // of the way
	source, destination := draw.P(b.Mid().X, b.Y+2), draw.P(b.Mid().X, b.Bottom()-2)
	if f.to < f.from {
		source, destination = destination, source
	}
	walls := f.tint.Style(1.6, 0)
	if f.broken || f.idle {
		walls = draw.Edge(f.tint.Edge, 1.2).Dashed(4, 3)
	}
	s.At(draw.Back, func() { s.Rect(b, walls) })
	switch reason := s.failure(); {
	case s.carries(f, b):
	case f.idle:
		shutter := b.Pad(-logMargin, b.H/2-logMargin)
		s.At(draw.Boxes, func() { s.Rect(shutter, draw.Fill(f.tint.Edge).Round(2)) })
	case s.triesInVain():
		s.shaft(source, destination, f.tint.Edge)
	case reason == why.MirrorDiverged || reason == why.MirrorForeign:
		destination.Y = draw.Lerp(source.Y, destination.Y, stopsAt)
		logview.Refusal(s.Kit, source, destination, f.tint.Edge)
	case f.broken:
		logview.CutLink(s.Kit, source, destination)
	case f.bothWays:
		s.shaft(b.Mid(), source, f.tint.Edge)
		s.shaft(b.Mid(), destination, f.tint.Edge)
	default:
		s.shaft(source, destination, f.tint.Edge)
	}
}

// drawGroupSync says when the groups' offsets will next cross, at the right end of a box.
func (s *scene) drawGroupSync(f flow, b draw.Box) {
	const lane, head = 14, 7
	all := s.Account().Mirroring
	i := slices.IndexFunc(all, func(m world.Mirroring) bool { return m.Name == f.object })
	if i < 0 || !s.room.wide && b.H < 2*textLeast+2 { // its status alone would be a riddle
		return
	}
	if s.savedIn(&s.Lanes[f.to]) != nil { // the picture is about the commit that has crossed
		return
	}
	next, status := s.Told().NextGroupSync(&all[i]), s.In.Say("sites.sync-off")
	isInTarget := func(c client) bool { return c.group != "" && c.site == f.to }
	crosses := next != api.Never && !f.broken && (!f.idle || f.syncsGroups) &&
		!slices.ContainsFunc(s.clients, isInTarget)
	if crosses {
		seconds := max((api.Span(next-s.In.Clock())+api.Second-1)/api.Second, 1)
		status = s.In.Say("sites.sync-in", "n", int64(seconds))
	}
	way, label := b.CutRight(lane, logMargin)
	from, to := draw.P(way.Mid().X, way.Y+1), draw.P(way.Mid().X, way.Bottom()-1)
	if f.to < f.from {
		from, to = to, from
	}
	logview.Part(s.Kit, partGroupSync, b, func() {
		if crosses {
			s.Line(draw.Edge(s.T.Mute, 1.4).Dashed(4, 3), from, to)
			logview.Arrowhead(s.Kit, from, to, head, draw.Fill(s.T.Mute))
			s.drawCrossingBookmark(from, to, api.Span(next-s.In.Clock()))
		}
		s.writeInGap(label, s.T.Words(theme.Body).In(s.T.Mute).At(draw.End),
			s.In.Say("sites.group-offsets"), []string{status})
	})
}

// drawCrossingBookmark moves the sign of a committed offset along its way, just before it is due.
func (s *scene) drawCrossingBookmark(from, to draw.Pt, due api.Span) {
	const size, crossing = 12, api.Second
	if due > crossing {
		return
	}
	passed := 1 - theme.Clamp(float32(due)/float32(crossing))
	if to.Y < from.Y {
		from, to, passed = to, from, 1-passed
	}
	s.At(draw.Fx, func() {
		s.Triangle(draw.P(from.X, draw.Lerp(from.Y, to.Y-size, passed)), draw.Up, size,
			draw.Fill(s.T.Card).Edged(s.T.Ink, 1.5))
	})
}

// isBetweenStates reports whether the picture shows that the mirror is in a passing state. That is
// written before the leader hears of it, and the link must not disagree.
func (s *scene) isBetweenStates() bool {
	if parts := &s.In.Cue.Parts; !parts.Names(partLifeCycle) && !parts.Names(partStopSteps) {
		return false
	}
	made := s.StateChanges()
	return made != nil && sitelogs.RestingState(made[len(made)-1].To) != made[len(made)-1].To
}

// shownState is the one that is lit in the life cycle, if that is drawn, or else the leader's.
func (s *scene) shownState() mirror.State {
	if s.In.Cue.Parts.Names(partLifeCycle) {
		if made := s.StateChanges(); made != nil {
			return made[len(made)-1].To
		}
	}
	return s.MirrorState()
}
