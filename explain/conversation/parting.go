package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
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

// PartFrom compares the conversation with that of the original run, and returns nil if they agree.
// It looks at the turns that either tells. With evenFolded, it then looks at the others too.
func (c *Conversation) PartFrom(original *Conversation, evenFolded bool) *Parting {
	found := c.partAmong(original, c.Turns, original.Turns)
	if found == nil && evenFolded {
		return c.partAmong(original, c.all, original.all)
	}
	return found
}

func (c *Conversation) partAmong(original *Conversation, own, others []*Turn) (first *Parting) {
	ownAlike, otherAlike := c.byLikeness(), original.byLikeness()
	consider := func(t, o *Turn) {
		p := &Parting{Turn: t, Original: o}
		if t != nil {
			p.After = api.Span(t.At - c.Start.Now)
		}
		if o != nil {
			p.OriginalAfter = api.Span(o.At - original.Start.Now)
		}
		isAlike := t != nil && o != nil && (t.recurs() || !liesApart(p.After, p.OriginalAfter))
		switch {
		case isAlike:
		case first == nil || p.since() < first.since():
			first = p
		case t == nil && first.Original == nil && p.since() == first.since() &&
			o.From == first.Turn.From && o.likeness().record == first.Turn.likeness().record:
			first.Original, first.OriginalAfter, first.Replaces = o, p.OriginalAfter, true
		}
	}
	for _, t := range own {
		if t = t.compared(); t != nil {
			consider(t, counterpart(t, ownAlike, otherAlike))
		}
	}
	for _, o := range others {
		if o = o.compared(); o != nil {
			consider(counterpart(o, otherAlike, ownAlike), o)
		}
	}
	return first
}

// compared is the turn that stands for this one among all, or nil if it is no effect of a change: a
// command, a pause, the fault itself, or the upkeep of Kafka's own topics.
func (t *Turn) compared() *Turn {
	if t.Arrival != nil {
		t = t.Arrival
	}
	isEffect := t.Kind == Message || t.Kind == Decision || t.Kind == Action
	isFault := t.role == move && t.Name != Consume
	if !isEffect || isFault || t.role == housekeeping || fate.IsInternal(t.World, t.Event.Topic) {
		return nil
	}
	return t
}

// recurs reports whether a turn may come again and again, so that its time tells nothing.
func (t *Turn) recurs() bool { return t.Records.Count == 0 && t.role < mishap }

// counterpart is the turn of the other run that has as many like it before it, or nil.
func counterpart(t *Turn, own, other map[likeness][]*Turn) *Turn {
	l := t.likeness()
	earlier := slices.IndexFunc(own[l], func(x *Turn) bool { return x.Address == t.Address })
	if earlier = max(earlier, 0); earlier < len(other[l]) {
		return other[l][earlier]
	}
	return nil
}

// liesApart reports whether one time exceeds the other by more than a fifth and a millisecond. Less
// is only the phase of a heartbeat or a fetch.
func liesApart(a, b api.Span) bool {
	return max(a, b)-min(a, b) > max(min(a, b)/5, api.Millisecond)
}
