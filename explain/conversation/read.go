package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/chain"
	"highwater/explain/fate"
	"highwater/explain/protocol"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// Conversation is the presses of steps First to Last. Each begins in the world in which the
// previous one ended, and the last ends in the world of step Last.
type Conversation struct {
	First, Last int
	// Start is the world before the first turn.
	Start *world.World
	Turns []*Turn
	// Followed is the record that the question is about, or nil.
	Followed *Record
	// Fates has what these steps show of each record. It is nil if there are none.
	Fates *fate.Table

	all      []*Turn
	timeline *trace.Timeline
}

// Read answers a question about steps first to last. Unless goOn is nil, Read calls it now and then
// with the time that the replay has reached, and returns nil as soon as goOn returns false.
func Read(tl *trace.Timeline, first, last int, q Question, goOn func(api.Time) bool) *Conversation {
	c := &Conversation{First: max(first, 1), Last: min(last, tl.Len()), timeline: tl}
	c.Start = tl.World(min(c.First-1, c.Last))
	if c.First > c.Last {
		return c
	}
	if q.Walker == nil {
		q.Walker = fate.NewWalker(tl.World(c.Last))
	}
	r := c.replay(&q, goOn)
	if late := r.lateRecord(c); late != nil {
		c.Start, c.all, q.Since = tl.World(c.First-1), nil, late.At
		r = c.replay(&q, goOn)
		r.toldFrom = late.At
	}
	if r.isAbandoned {
		return nil
	}
	r.answer(c)
	return c
}

// replay cuts the steps into turns, and completes the conversation unless the reader is abandoned.
func (c *Conversation) replay(q *Question, goOn func(api.Time) bool) *reader {
	tl := c.timeline
	r := &reader{Question: q, timeline: tl, first: c.First, start: c.Start, kept: c.Start,
		end: tl.World(c.Last), goOn: goOn, flights: map[int64]flight{},
		requests: map[*api.Request]*Turn{}, arrived: map[int64]*Turn{},
		leaders: map[route]api.NodeID{}, waits: map[route]*Turn{}, seen: map[pattern]int{},
		reads: map[route]Records{}, turnOf: map[chain.Ref]*Turn{}, typed: map[fate.ID]bool{},
		dated: map[fate.ID]bool{}, ledger: fate.NewLedger(q.Walker, c.Start),
		membership: map[api.NodeID]*Turn{}, struck: map[int64]api.Span{},
		started: map[api.NodeID]api.Time{}}
	tl.Observe(c.First, c.Last, r.before, r.after)
	if !r.isAbandoned {
		r.turns = append(r.turns, r.repeats...)
		c.Start, c.all, c.Fates = r.start, r.turns, r.ledger.Close(r.end)
	}
	return r
}

// Find returns the press that has or folds an address, or else the nearest. It is -1 without any.
func (c *Conversation) Find(a Address) int { return min(search(c.Turns, a), len(c.Turns)-1) }

// Nearest finds the turn of a name, told or folded, that is nearest to a time. If several follow
// each other closely there, nth counts them from 0. Without that name, any press will do.
func (c *Conversation) Nearest(name Name, at api.Time, nth int) Address {
	turns := slices.Concat(c.all, c.Turns)
	turns = slices.DeleteFunc(turns, func(t *Turn) bool { return t.Name != name })
	sorting.Stable(turns, byAddress)
	turns = slices.Compact(turns)
	if len(turns) == 0 {
		turns, nth = c.Turns, 0
	}
	if len(turns) == 0 {
		return Address{}
	}
	nearest := slices.MinFunc(turns, func(a, b *Turn) int {
		return cmp.Compare(max(a.At-at, at-a.At), max(b.At-at, at-b.At))
	})
	for _, t := range turns[slices.Index(turns, nearest)+1:] {
		if nth <= 0 || t.At > nearest.At.Add(briefWait) {
			break
		}
		nearest, nth = t, nth-1
	}
	return nearest.Address
}

// reader cuts happenings into turns. The question decides only which repeats it may forget.
type reader struct {
	*Question
	timeline    *trace.Timeline
	first       int // the step
	goOn        func(api.Time) bool
	isAbandoned bool
	budget

	turns []*Turn
	at    Address
	// happenings are those with events, for explain/chain, and turnOf the turns that tell these.
	happenings []event.Step
	turnOf     map[chain.Ref]*Turn
	seen       map[pattern]int // since the latest move
	repeats    []*Turn         // the latest of each kind that is not kept, which counts the others
	count      int             // of happenings

	start, end *world.World
	kept       *world.World     // the latest copy
	message    protocol.Message // of the happening under way
	command    *Turn            // of the step under way, or nil
	commands   []*Turn          // that are moves

	flights  map[int64]flight       // by message
	requests map[*api.Request]*Turn // until their responses arrive
	arrived  map[int64]*Turn        // the same requests, by message
	batches  unanswered
	leaders  map[route]api.NodeID // to which the latest batch went
	waits    map[route]*Turn      // of each leader's high watermark
	reads    map[route]Records    // of each consumer, since its latest commit
	ledger   *fate.Ledger
	// membership is the latest turn that has changed what each member knows of its place in its
	// group. struck has the delay that a command has given a message, or 0 if it has dropped it.
	membership map[api.NodeID]*Turn
	struck     map[int64]api.Span
	started    map[api.NodeID]api.Time // of each client's latest process
	// typed has the sends of commands, and dated those that have their own timestamps.
	typed, dated map[fate.ID]bool
	hasTraffic   bool
}

// route is a node's dealings with one partition.
type route struct {
	node api.NodeID
	api.TP
}

// flight is the moment at which a message left.
type flight struct {
	address   Address
	world     *world.World
	turns     []*Turn
	decisions []trace.Decision
}

func (r *reader) before(h trace.Happening, w *world.World) bool {
	const happeningsPerCall = 500
	r.count++
	if r.goOn != nil && r.count%happeningsPerCall == 0 && !r.goOn(h.At) {
		r.isAbandoned = true
		return false
	}
	if h.Step != r.at.Step {
		r.command = nil
	}
	r.at = (Address{Step: h.Step, Happening: h.Index})
	if h.At < r.Since || r.isSpent() {
		return true
	}
	if r.Since > r.start.Now {
		r.start = w.Clone()
		r.kept = r.start
	}
	if h.Message != nil {
		r.message = protocol.Describe(w, h.Message)
	}
	if r.needsPriorWorld(&h, w) {
		r.kept = w.Clone()
	}
	return true
}

// needsPriorWorld reports whether a happening's turns may look at the world just before it, as for
// the records that it removes. A copy is too dear to make for every heartbeat and timer.
func (r *reader) needsPriorWorld(h *trace.Happening, w *world.World) bool {
	if h.Message != nil && h.Message.OfConsumer() { // its turn needs only the names of its topics
		return len(w.Topics()) != len(r.kept.Topics())
	}
	bringsNews := h.Message != nil && !r.message.Idle
	beginsCommand := h.Cause.Kind == event.CauseLine && !h.Resumed
	cleansUp := h.Cause.Kind == event.CauseTimer &&
		(h.Cause.Timer == event.TimerCleaner || h.Cause.Timer == event.TimerRetention)
	return bringsNews || beginsCommand || cleansUp
}

func (r *reader) after(h trace.Happening, w *world.World) bool {
	r.ledger.Note(&h, w)
	if h.At < r.Since || r.isSpent() {
		return true
	}
	r.noteSends(&h, w)
	r.noteStrikes(&h)
	turns := r.decisions(&h, w)
	switch {
	case h.Message != nil && (!r.message.Idle || len(turns) > 0 || r.isHindered(&h)):
		turns = slices.Insert(turns, 0, r.delivery(&h, turns))
	case h.Cause.Kind == event.CauseLine && !h.Resumed:
		turns = r.withCommand(&h, turns, w)
	}
	if isMemberRoutine(turns) {
		r.place(&h, turns, r.kept)
	} else if len(turns) > 0 || slices.ContainsFunc(h.Sent, isFromProducer) {
		r.place(&h, turns, w.Clone())
	}
	r.linkMembers(&h, turns)
	r.linkWrites(turns)
	r.keep(&h, turns)
	r.beginFlights(&h, turns)
	if h.Message != nil {
		r.endFlight(h.Message)
	}
	return true
}

// isHindered reports whether a message gets a turn even if it has no news: it is late, or it is a
// member's that is lost or delayed.
func (r *reader) isHindered(h *trace.Happening) bool {
	m := h.Message
	return isLate(h) || m.OfConsumer() && (m.Lost != why.None || r.struck[m.ID] > 0)
}

// beginFlights remembers where and in which world each message of a happening has left.
func (r *reader) beginFlights(h *trace.Happening, turns []*Turn) {
	for i := range h.Sent {
		r.at.Extra++
		r.flights[h.Sent[i].ID] = flight{address: r.at, world: r.kept, turns: turns,
			decisions: h.Decisions}
	}
}

// endFlight forgets a message that has arrived or is lost. It forgets the request too if no
// response is still to come.
func (r *reader) endFlight(m *network.Message) {
	delete(r.flights, m.ID)
	delete(r.struck, m.ID)
	isOver := m.Answer || m.Request.Kind == api.Produce && m.Request.Acks == 0
	if request := r.requests[m.Request]; isOver && request != nil {
		delete(r.arrived, request.Wire.ID)
		delete(r.requests, m.Request)
	}
}

func isFromProducer(m network.Message) bool { return m.From.IsClient() && !m.OfConsumer() }

// place gives the turns of a happening their addresses and worlds.
func (r *reader) place(h *trace.Happening, turns []*Turn, after *world.World) {
	rest := slices.Clone(h.Events)
	for i, t := range turns {
		r.at.Extra++
		if !t.has(extra) {
			r.at.Cut, r.at.Extra = r.at.Cut+1, 0
		}
		t.Address, t.At, t.Before, t.Prior, t.World = r.at, h.At, r.kept, r.kept, after
		switch last := i == len(turns)-1; {
		case r.kept == after:
		case !last && t.Name == Roll:
			r.kept, t.Events = rolled(r.kept, t), []event.Event{t.Event}
			rest = slices.DeleteFunc(rest, func(e event.Event) bool { return e == t.Event })
		case !last && t.Name == Collected:
			r.kept = reported(r.kept, after, t)
		case last || t.Kind != Message && !t.has(early):
			r.kept, t.Events, rest = withoutLaterWrites(r.kept, after, t, turns[i+1:]), rest, nil
		}
		t.After = r.kept
		if t.IsInternal() && t.Name != GroupBlocked {
			t.role = housekeeping
		}
	}
	r.kept = after
}

// Each turn holds a world in memory, so repeats are limited. Between two moves, the first
// repeatsKept turns of a pattern are kept, or the first askedRepeats if they have the question's
// record. Once there are more than turnsMax turns, only the first of any other pattern is kept.
const (
	repeatsKept  = 60
	askedRepeats = 600
	turnsMax     = 10_000
	// The story of one record needs little of the background traffic, once that has many turns.
	trafficRepeats  = 5
	trafficTurnsMax = 1000
)

// repeatsMax is how many turns of a pattern are kept.
func (r *reader) repeatsMax(p pattern) int {
	isLong := r.start.Now.Add(longPause) < r.end.Now
	switch {
	case p.isAsked:
		return askedRepeats
	case len(r.turns) > turnsMax:
		return 1
	case r.Record != nil && r.hasTraffic && isLong && len(r.turns) > trafficTurnsMax:
		return trafficRepeats
	}
	return repeatsKept
}

// keep adds a happening's turns to the conversation, unless all of them are repeats beyond the
// limit of their pattern.
func (r *reader) keep(h *trace.Happening, turns []*Turn) {
	isNews := false
	for _, t := range turns {
		if t.role == move {
			clear(r.seen)
		}
		p := t.pattern()
		p.isAsked = t.Records.any(r.isAsked) || t.Name == Drop && t.Others.any(r.isAsked)
		r.seen[p]++
		isNews = isNews || r.seen[p] <= r.repeatsMax(p)
	}
	if isNews {
		r.charge(r.repeats)
		r.charge(turns)
		r.turns = append(r.turns, r.repeats...)
		r.turns = append(r.turns, turns...)
		r.repeats = nil
		r.index(h, turns)
		return
	}
	for _, t := range turns {
		r.forget(t)
	}
	r.index(h, nil)
}

// forget drops the causes of a repeat that is beyond its limit. Of such repeats with one name and
// one log only the latest is kept, and its Omitted counts the earlier ones.
func (r *reader) forget(t *Turn) {
	t.traits |= forgotten
	t.after = nil
	if t.partOf != nil {
		return
	}
	isSame := func(o *Turn) bool { return o.Name == t.Name && o.sharesLog(t) }
	if i := slices.IndexFunc(r.repeats, isSame); i >= 0 {
		t.Omitted.add(r.repeats[i])
		r.repeats = slices.Delete(r.repeats, i, i+1)
	}
	r.repeats = append(r.repeats, t)
}

// isAsked reports whether the question singles a record out.
func (r *reader) isAsked(record Record) bool {
	return r.names(record) || r.hasTraffic && r.typed[record.ID]
}

// TurnsAt lists the turns of one instant, told or folded: first those with a cut, and then the
// rest.
func (c *Conversation) TurnsAt(at api.Time) (list []Address) {
	for _, t := range slices.Concat(c.all, c.Turns) {
		if t.At == at {
			list = append(list, t.Address)
		}
	}
	sorting.Stable(list, func(a, b Address) int {
		return cmp.Or(cmp.Compare(min(a.Extra, 1), min(b.Extra, 1)), a.Compare(b))
	})
	return slices.Compact(list)
}
