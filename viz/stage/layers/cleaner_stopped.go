package layers

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// addStoppedCleaner has the cleaner that removes tombstones, or the lock on a marker, and what
// stays.
func (b *draft) addStoppedCleaner() {
	list, r, c := b.attempts(b.lane), b.roundShown(), b.newCleaner()
	c.HasLimit, c.IsStopped = true, b.hasCleaner(b.lane)
	c.Limit, c.Way = int64(max(r.limit(b.lane.agreed), 0)), b.wayToLimit(list)
	if r.markers { // the cleaner passes the MXRO, which protects no data
		c.Way, c.IsLock = b.lockedMarker()
	}
	var caps []stage.Mark
	if b.columns != nil {
		caps = b.pileCaps()
	}
	if refusal := b.refusal(list); refusal != nil {
		c.Say = b.in.Say("replicas.cleaner-stopped", "name", roundOf(refusal).limitName)
		if caps == nil && !b.in.Cue.Question && b.host.Outcome.Text == "" {
			b.explainRefusal(&c, refusal)
		}
	}
	if r.markers && !c.IsLock {
		c.Label = ""
	}
	b.add(cleanerRow, append(caps, c)...)
}

// lockedMarker is the first one that the MXRO keeps. Without any, it is the place of the MXRO.
func (b *draft) lockedMarker() (at stage.Place, isLocked bool) {
	limit := b.lane.settled().MXRO
	for _, r := range b.lane.Has {
		isMarker := r.Kind == view.KindAbort || r.Kind == view.KindCommit
		if isMarker && !limit.Covers(r.Offset) && r.Offset < b.lane.Now.EndOffset {
			return stage.At(r.Offset), true
		}
	}
	return stage.At(int64(max(limit, 0))), false
}

// wayToLimit is that of a cleaner that waits at the start of the log, and in a pass runs to the
// MTRO.
func (b *draft) wayToLimit(list []view.Attempt) stage.Place {
	way := stage.At(stage.Home)
	if len(list) == 0 {
		for _, a := range b.copies.Attempts {
			if b.hasMade(b.lane, &a) && !isHeldByHW(&a) { // it has found nothing below the limit
				return way.Toward(int64(max(b.lane.settled().MTRO, 0)), b.progress(&a))
			}
		}
		return way
	}
	last := &list[len(list)-1]
	for _, earlier := range list {
		if limitOf(&earlier) < limitOf(last) { // it goes on from there
			way = stage.At(max(limitOf(&earlier), 0))
		}
	}
	return way.Toward(max(limitOf(last), 0), b.progress(last))
}

// explainRefusal says what has to stay beyond the limit that the cleaner has hit.
func (b *draft) explainRefusal(c *stage.Cleaner, a *view.Attempt) {
	r := roundOf(a)
	stays := b.in.Say(r.stays)
	c.Verdict = subject.Outcome{Text: stays, Tone: subject.Warn}
	forms := []string{stays, b.in.Say("replicas.must-stay")}
	if b.hasExpired(b.lane, a.Event.From, r) {
		forms = slices.Insert(forms, 0, b.in.Say("replicas.expired-stays", "stays", stays))
		c.Verdict.Note = b.in.Say("replicas.expired-but")
	}
	if slowest := b.slowest(r); r.markers && b.seatOf(slowest.Node) != b.seat {
		n, long, short := int(slowest.Node.Local()), "replicas.kept-for", "replicas.kept-for-short"
		if a.Event.From < slowest.Now.EndOffset { // it has fetched the marker
			long, short = "replicas.kept-until", "replicas.kept-until-short"
		}
		forms = slices.Insert(forms, 0, b.in.Say(long, "n", n), b.in.Say(short, "n", n))
	}
	c.Beyond = stage.Text{Forms: forms, Tone: stage.Waiting, IsBold: true}
}

// attempts are the times in the scene so far that a replica's cleaner has met a drawn limit.
func (s *partition) attempts(l *lane) (list []view.Attempt) {
	for _, a := range s.copies.Attempts {
		if s.hasMade(l, &a) && a.Event.Kind != event.CleanSkipped && roundOf(&a).isShown(s, l) {
			list = append(list, a)
		}
	}
	return list
}

func (s *partition) hasMade(l *lane, a *view.Attempt) bool {
	return s.in.Cue.Scene.From < a.Step && a.Step <= s.in.Step.N && l.About(&a.Event)
}

func roundOf(a *view.Attempt) round {
	return roundFor(a.Event.Why == why.MarkerAboveLimit || a.Event.Why == why.MarkerAgreed)
}

func isRefused(a view.Attempt) bool { return a.Event.Kind == event.RecordKept }

// limitOf is the MTRO or the MXRO that an attempt has met.
func limitOf(a *view.Attempt) int64 { return eventview.LimitCheck(&a.Event).Limit }

// hasCleaner reports whether a limit has stopped a leader's cleaner. It stands for the others.
func (s *partition) hasCleaner(l *lane) bool {
	return l.Node == s.leader && slices.ContainsFunc(s.attempts(l), isRefused)
}

func (s *partition) showsCleaner() bool { return s.lead() != nil && s.hasCleaner(s.lead()) }

// progress is the share of its way that the cleaner has come in an attempt.
func (b *draft) progress(a *view.Attempt) float32 {
	if a.Step == b.in.Step.N {
		return b.play.Scanned(&b.lane.Log)
	}
	return 1
}

// refusal is the latest attempt if its limit still stops the cleaner, or else nil.
func (b *draft) refusal(list []view.Attempt) *view.Attempt {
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

// hasExpired reports whether nothing but the limit keeps the record at an offset.
func (s *partition) hasExpired(l *lane, offset int64, r round) bool {
	if l.Has.At(offset) == nil || l.cleaning.Coordinated == nil {
		return false
	}
	at, started := l.cleaning.Expiry(l.After, offset, r.markers)
	return started && at <= s.in.Clock().MS()
}
