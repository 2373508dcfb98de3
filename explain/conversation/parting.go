package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/text/sorting"
)

// Parting is the first turn in which a changed run goes otherwise than its original. For example,
// with acks=1 the leader's OK leaves before the followers have fetched.
type Parting struct {
	// Turn is of the changed run, and Original of the other. Either is nil if its run has no such
	// turn. If both are set, they come at different times, unless one Replaces the other.
	Turn, Original *Turn
	Replaces       bool
	// After and OriginalAfter are their times since each conversation's start.
	After, OriginalAfter api.Span
}

// since is the earlier of its times.
func (p *Parting) since() api.Span {
	switch {
	case p.Turn == nil:
		return p.OriginalAfter
	case p.Original == nil:
		return p.After
	}
	return min(p.After, p.OriginalAfter)
}

// likeness is what a turn shares with its counterpart in another run. An ID or an offset would not
// do, since a change can add calls and copies.
type likeness struct {
	name     Name
	reason   why.Why
	code     errcode.Code
	from, to api.NodeID
	log      api.TP
	record   string
	count    int64
}

func (t *Turn) likeness() likeness {
	l := likeness{name: t.Name, reason: t.Event.Why, code: t.Event.Code, from: t.From, to: t.To,
		log: t.Partition()}
	if t.Event.Kind == event.Appended { // the reason only says which check has let it pass
		l.reason = why.None
	}
	if len(t.Records.Named) > 0 {
		l.record = t.Records.Named[0].Text()
	}
	if t.Kind == Action && t.From.IsClient() { // a read differs if it ends sooner
		l.count = t.Records.Count
	}
	return l
}

// byLikeness lists the turns that are alike, in their order.
func (c *Conversation) byLikeness() map[likeness][]*Turn {
	alike := map[likeness][]*Turn{}
	for _, t := range c.all {
		alike[t.likeness()] = append(alike[t.likeness()], t)
	}
	return alike
}

// rulings are the controller's decisions that explain most differences, the weightiest first.
var rulings = []event.Kind{event.LeaderChanged, event.ISRChanged}

// PartFrom compares the conversation with that of the original run after a step, and returns nil if
// they agree. It looks at the turns that either tells, and failing that at the others too. Two
// turns
// that readAlike are no difference.
func (c *Conversation) PartFrom(original *Conversation, step int,
	readAlike func(own, other *Turn) bool) *Parting {
	s := partingSearch{own: c, original: original, step: step, readAlike: readAlike,
		ownAlike: c.byLikeness(), otherAlike: original.byLikeness()}
	told := s.among(c.Turns, original.Turns)
	if told == nil {
		return s.among(c.all, original.all)
	}
	// An election or a smaller ISR may be the cause of that, even if the scene does not tell it.
	// After a fault, which is itself the first difference, even a later one says most.
	for _, kind := range rulings {
		cause := s.among(c.onToldPartitions(kind), nil)
		if cause != nil && (step > 0 || cause.since() <= told.since() && !told.Replaces) {
			return cause
		}
	}
	return told
}

// onToldPartitions lists the turns of a kind, told or not, on the partitions of the told ones.
func (c *Conversation) onToldPartitions(kind event.Kind) []*Turn {
	return slices.DeleteFunc(slices.Clone(c.all), func(t *Turn) bool {
		return t.Event.Kind != kind || !slices.ContainsFunc(c.Turns,
			func(told *Turn) bool { return told.Partition() == t.Partition() })
	})
}

// partingSearch keeps what is needed to pair the turns of two runs.
type partingSearch struct {
	own, original        *Conversation
	ownAlike, otherAlike map[likeness][]*Turn
	step                 int
	readAlike            func(own, other *Turn) bool
}

// among returns the earliest difference of some turns, or nil.
func (s *partingSearch) among(own, others []*Turn) *Parting {
	var found []*Parting
	for _, t := range own {
		if t := t.compared(); t != nil && t.Address.Step > s.step {
			found = append(found, s.pair(t, counterpart(t, s.ownAlike, s.otherAlike)))
		}
	}
	for _, o := range others {
		if o := o.compared(); o != nil && o.Address.Step > s.step {
			found = append(found, s.pair(counterpart(o, s.otherAlike, s.ownAlike), o))
		}
	}
	found = slices.DeleteFunc(found, (*Parting).isNone)
	sorting.Stable(found,
		func(a, b *Parting) int { return cmp.Compare(a.since(), b.since()) })
	for len(found) > 0 {
		first := found[0]
		i := slices.IndexFunc(found, first.standsFor)
		if i < 0 {
			return first
		}
		first.Original, first.OriginalAfter, first.Replaces = found[i].Original, first.After, true
		if !s.readAlike(first.Turn, first.Original) {
			return first
		}
		found = slices.Delete(found, i, i+1)[1:]
	}
	return nil
}

func (s *partingSearch) pair(t, o *Turn) *Parting {
	p := &Parting{Turn: t, Original: o}
	if t != nil {
		p.After = api.Span(t.At - s.own.Start.Now)
	}
	if o != nil {
		p.OriginalAfter = api.Span(o.At - s.original.Start.Now)
	}
	return p
}

func (p *Parting) isNone() bool {
	return p.Turn != nil && p.Original != nil &&
		(p.Turn.recurs() || !liesApart(p.After, p.OriginalAfter))
}

// standsFor reports whether a new turn is what the same node now does instead of a missing one.
func (p *Parting) standsFor(missing *Parting) bool {
	return p.Original == nil && missing.Turn == nil && p.since() == missing.since() &&
		missing.Original.From == p.Turn.From &&
		missing.Original.likeness().record == p.Turn.likeness().record
}

// compared is the turn that stands for this one among all, or nil if it is no effect of a change: a
// command, a pause, the fault itself, or the upkeep of Kafka's own topics.
func (t *Turn) compared() *Turn {
	t = cmp.Or(t.Arrival, t)
	isEffect := t.Kind == Message || t.Kind == Decision || t.Kind == Action
	isFault := t.role == move && t.Name != Consume
	if !isEffect || isFault || t.role == housekeeping || fate.IsInternal(t.World, t.Event.Topic) {
		return nil
	}
	return t
}

// recurs reports whether a turn may come again and again, so that its time tells nothing.
func (t *Turn) recurs() bool {
	return t.Records.Count == 0 && t.role < mishap && !slices.Contains(rulings, t.Event.Kind)
}

// counterpart is the turn of the other run that has as many like it before it, or nil.
func counterpart(t *Turn, own, other map[likeness][]*Turn) *Turn {
	l := t.likeness()
	earlier := slices.IndexFunc(own[l], func(x *Turn) bool { return x.Address == t.Address })
	earlier = max(earlier, 0)
	if earlier < len(other[l]) {
		return other[l][earlier]
	}
	return nil
}

// liesApart reports whether one time exceeds the other by more than a fifth and a millisecond. Less
// is only the phase of a heartbeat or a fetch.
func liesApart(a, b api.Span) bool {
	return max(a, b)-min(a, b) > max(min(a, b)/5, api.Millisecond)
}
