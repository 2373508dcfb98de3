package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/text/sorting"
)

const (
	// StallLeast is the shortest time without progress that counts as a stall.
	StallLeast = 4 * api.Second
	// stallGap ends a stall in which nothing has waited or failed for so long.
	stallGap = 15 * api.Second
)

// Flow is the writes of a producer to a partition, or the reads of a group from it.
type Flow struct {
	Reads  bool
	Client string // the producer or the group
	api.TP
}

// Obstacle is why records do not move. A field is zero unless the Reason uses it.
type Obstacle struct {
	Reason Reason
	Broker api.NodeID
	// Client is a consumer.
	Client string
	// Config is the name of the deciding config, and Value its value.
	Config string
	Value  int64
	// Exception is the one with which a task of MirrorMaker 2 has failed.
	Exception string
}

// Stall is a time in which a client had records to write or read, and made no progress, or the
// longest time from a send to its acknowledgement.
type Stall struct {
	Client     string
	Partitions []api.TP
	From       api.Time
	// Length is 0 if there was no stall.
	Length api.Span
	// Open is set until the client makes progress, or has given up and the obstacle has gone.
	Open bool
	// Times is how often the same obstacle has stalled the flow, if the stall is not Open.
	Times int
	// Obstacle is the one that lasted longest or, in an open stall, the latest one.
	Obstacle Obstacle
}

// flowState follows one Flow.
type flowState struct {
	Flow
	progressAt api.Time
	position   int64 // of a group, at its last progress
	// The client has been waiting from since up to until. Both are 0 if it does not wait.
	since, until api.Time
	// Nothing waited from pausedAt up to resumedAt, after a failure. Only another failure shows
	// that the stall went on meanwhile.
	pausedAt, resumedAt api.Time
	// obstacles are those of the present wait, the latest one last. Clones share the list.
	obstacles []heldBy
	longest   Stall
	// latest is the last obstacle that had a reason, seen at latestAt.
	latest   Obstacle
	latestAt api.Time
	// slowest is the longest wait for an acknowledgement, and slowAt the end of the last long one.
	slowest Stall
	slowAt  api.Time
	// held is the present wait, and waits are earlier ones. Clones share the list.
	held       Wait
	waits      []Wait
	lingeredTo api.Time
}

type heldBy struct {
	Obstacle
	span api.Span
}

func (a *Audit) flow(f Flow) *flowState {
	for i := range a.flows {
		if a.flows[i].Flow == f {
			return &a.flows[i]
		}
	}
	a.flows = append(a.flows, flowState{Flow: f})
	return &a.flows[len(a.flows)-1]
}

// SendDone notes that an application has heard of a record. An error is no progress.
func (a *Audit) SendDone(now api.Time, f Flow, code errcode.Code, expired bool) {
	if code == errcode.None {
		a.flow(f).progress(now)
		return
	}
	a.Failed++
	a.LastError, a.Expired = code, expired
	if f.Topic >= 0 {
		s := a.flow(f)
		s.wait(now, now)
		if now <= s.held.To.Add(api.Second) {
			s.held.To = now
		}
		s.pausedAt, s.resumedAt = 0, 0
	}
}

// Answered notes that a batch is acknowledged whose first record was sent at a time.
func (a *Audit) Answered(now api.Time, f Flow, sentAt api.Time) {
	wait := api.Span(now - sentAt)
	a.longestAnswer = max(a.longestAnswer, wait)
	if wait < StallLeast {
		return
	}
	s := a.flow(f)
	sentAt = max(sentAt, s.lingeredTo)
	wait = api.Span(now - sentAt)
	if wait < StallLeast {
		return
	}
	s.slowAt = now
	if wait > s.slowest.Length {
		s.slowest = Stall{From: sentAt, Length: wait, Times: 1}
		if s.latestAt >= sentAt {
			s.slowest.Obstacle = s.latest
		}
	}
}

// Abandoned notes that a producer's process has ended, and with it its waiting.
func (a *Audit) Abandoned(producer string) {
	for i := range a.flows {
		if s := &a.flows[i]; !s.Reads && s.Client == producer {
			s.end()
		}
	}
}

// Waiting notes a client that has waited from one time up to another, the last span of it behind
// an obstacle.
func (a *Audit) Waiting(f Flow, since, until api.Time, span api.Span, o Obstacle) {
	s := a.flow(f)
	s.wait(since, until)
	if o.Reason == "" {
		return
	}
	s.latest, s.latestAt = o, until
	s.obstacles = slices.Clone(s.obstacles)
	if i := slices.IndexFunc(s.obstacles, func(h heldBy) bool { return h.Obstacle == o }); i >= 0 {
		span += s.obstacles[i].span
		s.obstacles = slices.Delete(s.obstacles, i, i+1)
	}
	s.obstacles = append(s.obstacles, heldBy{o, span})
}

// Reading notes a group's position. It has made progress if that has moved, or if nothing is in
// its way.
func (a *Audit) Reading(at api.Time, f Flow, position int64, hindered bool) {
	if s := a.flow(f); !hindered || position > s.position {
		s.position = position
		s.endWait(s.held.To) // its beginning was rounded down too
		s.progress(at)
	}
}

func (s *flowState) wait(since, until api.Time) {
	if s.since != 0 && since > s.until.Add(stallGap) {
		s.end()
	}
	switch {
	case s.since == 0:
		s.since = max(since, s.progressAt, s.lingeredTo)
	case since > s.until.Add(api.Second) && s.pausedAt == 0:
		s.pausedAt, s.resumedAt = s.until, since
	}
	s.until = max(s.since, s.until, until)
}

func (s *flowState) progress(now api.Time) {
	if s.since != 0 && now <= s.until.Add(api.Second) { // it waited when it was last sampled
		s.until = now
	}
	if s.pausedAt != 0 {
		resumed := flowState{since: s.resumedAt, until: s.until, obstacles: s.obstacles}
		s.until = s.pausedAt
		s.end()
		s.since, s.until, s.obstacles = resumed.since, resumed.until, resumed.obstacles
	}
	s.end()
	s.endWait(now)
	s.progressAt = now
}

func (s *flowState) end() {
	ended := Stall{From: s.since, Length: api.Span(s.until - s.since)}
	var most api.Span
	for _, h := range s.obstacles {
		if h.span > most {
			most, ended.Obstacle = h.span, h.Obstacle
		}
	}
	again := ended.Obstacle == s.longest.Obstacle
	if ended.Length >= StallLeast && again {
		s.longest.Times++
	}
	if ended.Length >= StallLeast && ended.Length > s.longest.Length {
		ended.Times = 1
		if again {
			ended.Times = s.longest.Times
		}
		s.longest = ended
	}
	s.since, s.until, s.obstacles = 0, 0, nil
	s.pausedAt, s.resumedAt = 0, 0
}

// worst is the open stall if there is one, and otherwise the longest wait. Records that queue
// behind each other wait for longer than any gap between two acknowledgements.
func (s flowState) worst(now api.Time, hindered func(Flow) bool) Stall {
	gap := s.worstGap(now, hindered)
	switch {
	case gap.Open || s.slowest.Length <= gap.Length:
		return gap
	case gap.Length > 0 && s.slowest.From <= gap.From.Add(api.Second) && gap.From < s.slowest.end():
		gap.Length = s.slowest.Length // the same stall
		return gap
	}
	slow := s.slowest
	slow.Times = max(gap.Times, 2)
	return slow
}

func (s Stall) end() api.Time { return s.From.Add(s.Length) }

// worstGap is the open time without progress if there is one, and otherwise the longest.
func (s flowState) worstGap(now api.Time, hindered func(Flow) bool) Stall {
	length := api.Span(s.until - s.since)
	if length < StallLeast {
		return s.longest
	}
	if now > s.until.Add(api.Second) && !hindered(s.Flow) { // the client has given up since
		s.end()
		return s.longest
	}
	open := Stall{From: s.since, Length: length, Open: true}
	if n := len(s.obstacles); n > 0 {
		open.Obstacle = s.obstacles[n-1].Obstacle
	}
	if s.longest.Times > 1 && open.Obstacle == s.longest.Obstacle && length < 2*s.longest.Length {
		return s.longest // one more of a series, in which records are slow and do get through
	}
	return open
}

// WorstStall returns the longest open stall of reads or of writes, or else the longest of all. Its
// Partitions are those in which the same client stalled with it, and is as far recovered.
// hindered says whether a client that no longer tries would still get nowhere.
func (a *Audit) WorstStall(now api.Time, reads bool, hindered func(Flow) bool) (worst Stall) {
	for i := range a.flows {
		f := &a.flows[i]
		s := f.worst(now, hindered)
		isWorse := s.Open && !worst.Open || s.Open == worst.Open && s.Length > worst.Length
		if f.Reads == reads && isWorse {
			worst, worst.Client = s, f.Client
		}
	}
	for i := range a.flows {
		f := &a.flows[i]
		s := f.worst(now, hindered)
		together := s.From < worst.end() && worst.From < s.end() ||
			worst.Times > 1 && s.Obstacle == worst.Obstacle
		sameClient := f.Reads == reads && f.Client == worst.Client
		if sameClient && s.Open == worst.Open && s.Length > 0 && together {
			worst.Partitions = append(worst.Partitions, f.TP)
		}
	}
	sorting.Stable(worst.Partitions, api.TP.Compare)
	return worst
}

// WrittenFrom counts the records of a partition, from an offset on, that were reported as written
// and are not lost.
func (a *Audit) WrittenFrom(cluster int, tp api.TP, offset int64) (n int64) {
	for i := range a.written {
		if r := &a.written[i]; r.cluster == cluster && r.TP == tp {
			n += max(r.To-max(r.From, offset), 0)
		}
	}
	return n
}

// IsWritten reports whether a broker has acknowledged a record that is not yet lost.
func (a *Audit) IsWritten(cluster int, tp api.TP, offset int64, epoch int32) bool {
	return slices.ContainsFunc(a.written, func(r writtenRange) bool {
		return r.isIn(cluster, tp, epoch) && !r.unanswered && r.From <= offset && offset < r.To
	})
}

// LongestAnswer is the longest time that a batch has taken to be acknowledged.
func (a *Audit) LongestAnswer() api.Span { return a.longestAnswer }

// DamageGrewAt is when the latest damaged or long delayed record was found, or 0.
func (a *Audit) DamageGrewAt() (at api.Time) {
	for i := range a.damage {
		at = max(at, a.damage[i].grewAt)
	}
	for i := range a.flows {
		at = max(at, a.flows[i].slowAt)
	}
	return at
}
