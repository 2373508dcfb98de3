package replicas

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of the cleaner, in points. The least width holds only its broom.
const cleanerHeight, cleanerWidth, cleanerLeast = 24, logview.CleanerWidth, logview.CleanerLeast

// attempts are the times in the scene so far that a replica's cleaner has met a drawn limit.
func (s *scene) attempts(l *lane) (list []view.Attempt) {
	for _, a := range s.copies.Attempts {
		if s.hasMade(l, &a) && a.Event.Kind != event.CleanSkipped && roundOf(&a).isShown(s, l) {
			list = append(list, a)
		}
	}
	return list
}

func (s *scene) hasMade(l *lane, a *view.Attempt) bool {
	return s.in.Cue.Scene.From < a.Step && a.Step <= s.in.Step.N && l.About(&a.Event)
}

func roundOf(a *view.Attempt) round {
	return roundFor(a.Event.Why == why.MarkerAboveLimit || a.Event.Why == why.MarkerAgreed)
}

func isRefused(a view.Attempt) bool { return a.Event.Kind == event.RecordKept }

// limitOf is the MTRO or the MXRO that an attempt has met.
func limitOf(a *view.Attempt) int64 { return eventview.LimitCheck(&a.Event).Limit }

// hasCleaner reports whether a limit has stopped a leader's cleaner. It stands for the others.
func (s *scene) hasCleaner(l *lane) bool {
	return l.Node == s.leader && slices.ContainsFunc(s.attempts(l), isRefused)
}

func (s *scene) showsCleaner() bool { return s.lead() != nil && s.hasCleaner(s.lead()) }

// stopsCleanerAtStart reports whether the cleaner needs room before the log.
func (s *scene) stopsCleanerAtStart() bool {
	l := s.leading()
	return l != nil && slices.ContainsFunc(s.attempts(l),
		func(a view.Attempt) bool { return isRefused(a) && limitOf(&a) <= l.After.LogStart })
}

// poleClearance is the room between the cleaner and what stops it.
const poleClearance = 3

// drawCleaner draws the cleaner that removes tombstones, or the lock on a marker, and what stays.
func (b *broker) drawCleaner(row draw.Box) {
	row.H = cleanerHeight - 2
	if b.hasSweep(b.lane) {
		b.drawSweep(row)
	}
	if len(b.rounds()) == 0 || b.lane.agreed == nil || b.lane.state == down {
		return
	}
	list := b.attempts(b.lane)
	group := draw.Group{ID: rowCleaner, Role: draw.RoleMessage, Box: row,
		Names: subject.NameCleaner}
	refusal := b.refusal(list)
	if refusal != nil {
		group.Say = b.in.Say("replicas.cleaner-stopped", "name", roundOf(refusal).limitName)
	}
	hasPiles := b.drawPileBars(row)
	b.Group(group, func() {
		tip := b.tipAtLimit(list)
		if b.roundShown().markers { // the cleaner passes the MXRO, which protects no data
			tip = b.drawLock(row)
		} else {
			left := b.seat.Box.X + 2
			logview.Cleaner(b.Kit, draw.B(left, row.Y, tip-poleClearance-left, row.H),
				b.in.Say("replicas.cleaner"))
		}
		if refusal != nil && !hasPiles {
			_, beyond := b.widened(row).CutLeft(tip-row.X, 0)
			b.drawRefusal(refusal, beyond)
		}
	})
}

// drawLock puts a padlock over the first marker that the MXRO keeps, and returns its right edge.
func (b *broker) drawLock(row draw.Box) float32 {
	const width, height, shackle, stroke, radius = 16, 12, 4, 2, 2
	ink := b.T.State.Edge
	for _, r := range b.lane.Has {
		isMarker := r.Kind == view.KindAbort || r.Kind == view.KindCommit
		left, right := b.ax.Left(r.Offset), b.ax.Left(r.Offset+1)
		if !isMarker || b.lane.settled().MXRO.Covers(r.Offset) ||
			r.Offset >= b.lane.Now.EndOffset || right-left < width {
			continue
		}
		body := draw.B((left+right-width)/2, row.Bottom()-height, width, height)
		b.At(draw.Links, func() {
			b.Rect(body.Pad(shackle-1, 0).Shift(0, -2*shackle),
				draw.Edge(ink, stroke).Round(shackle+1).MayCross())
			b.Rect(body, draw.Fill(ink).Round(radius).MayCross())
		})
		return body.Right()
	}
	return b.ax.Left(int64(max(b.lane.settled().MXRO, 0)))
}

// progress is the share of its way that the cleaner has come in an attempt.
func (b *broker) progress(a *view.Attempt) float32 {
	if a.Step == b.in.Step.N {
		return b.play.Scanned(&b.lane.Log)
	}
	return 1
}

// refusal is the latest attempt if its limit still stops the cleaner, or else nil.
func (b *broker) refusal(list []view.Attempt) *view.Attempt {
	if len(list) == 0 {
		return nil
	}
	last := &list[len(list)-1]
	if b.progress(last) < 1 && isRefused(*last) { // an earlier refusal holds meanwhile
		return b.refusal(list[:len(list)-1])
	}
	if !isRefused(*last) ||
		int64(roundOf(last).limit(b.lane.agreed)) > limitOf(last) {
		return nil
	}
	return last
}

// tipAtLimit places a cleaner that waits at the start of the log, and in a pass runs to the MTRO.
func (b *broker) tipAtLimit(list []view.Attempt) float32 {
	limit := b.ax.Left(int64(max(b.lane.settled().MTRO, 0)))
	rest := min(b.ax.X+sizeIf(b.Name == 0, cleanerLeast), limit)
	if len(list) == 0 {
		for _, a := range b.copies.Attempts {
			if b.hasMade(b.lane, &a) && !isHeldByHW(&a) { // it has found nothing below the limit
				return draw.Lerp(rest, limit, b.progress(&a))
			}
		}
		return rest
	}
	last := &list[len(list)-1]
	end := b.ax.Left(limitOf(last))
	for _, earlier := range list {
		if limitOf(&earlier) < limitOf(last) { // it goes on from there
			rest = b.ax.Left(limitOf(&earlier))
		}
	}
	return draw.Lerp(min(rest, end), end, b.progress(last))
}

// drawRefusal says, beyond the limit that the cleaner has hit, what has to stay.
func (b *broker) drawRefusal(a *view.Attempt, beyond draw.Box) {
	const indent = 9
	if b.in.Cue.Question || b.isJudged(b.seat) || b.writeRefusalAside(a) {
		return
	}
	stays := b.in.Say(roundOf(a).stays)
	forms := []string{stays, b.in.Say("replicas.must-stay")}
	if b.hasExpired(b.lane, a.Event.From, roundOf(a)) {
		forms = slices.Insert(forms, 0, b.in.Say("replicas.expired-stays", "stays", stays))
	}
	if slowest := b.slowest(roundOf(a)); roundOf(a).markers && b.seatOf(slowest.Node) != b.seat {
		n, long, short := int(slowest.Node.Local()), "replicas.kept-for", "replicas.kept-for-short"
		if a.Event.From < slowest.Now.EndOffset { // it has fetched the marker
			long, short = "replicas.kept-until", "replicas.kept-until-short"
		}
		forms = slices.Insert(forms, 0, b.in.Say(long, "n", n), b.in.Say(short, "n", n))
	}
	_, beyond = beyond.CutLeft(indent, 0)
	logview.Whole(b.Kit, beyond, b.T.Words(theme.Lead).Bold().In(b.T.Wait.Edge), forms...)
}

// writeRefusalAside writes it large after the log, while the outcome's column is free and holds it.
func (b *broker) writeRefusalAside(a *view.Attempt) bool {
	if b.Outcome == 0 || b.hasReports() {
		return false
	}
	words := subject.Outcome{Text: b.in.Say(roundOf(a).stays), Tone: subject.Warn}
	if b.hasExpired(b.lane, a.Event.From, roundOf(a)) {
		words.Note = b.in.Say("replicas.expired-but")
	}
	box := b.seat.Aside
	box.H = b.logBox(b.seat).Bottom() - box.Y
	if size := verdict.Size(b.T, words, box.W); size.X > box.W || size.Y > box.H {
		return false
	}
	verdict.Write(b.Kit, words, box)
	return true
}

// hasExpired reports whether nothing but the limit keeps the record at an offset.
func (s *scene) hasExpired(l *lane, offset int64, r round) bool {
	if l.Has.At(offset) == nil || l.cleaning.Coordinated == nil {
		return false
	}
	at, started := l.cleaning.Expiry(l.After, offset, r.markers)
	return started && at <= s.in.Clock().MS()
}
