package replay

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/broker"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// adviceMost is how many changes an incident is given.
const adviceMost = 4

// Advice is a change that suits a cause of an incident.
type Advice struct {
	// ID is the key of its standing price, and of its name if it is not Simulated.
	ID     string
	Change Change
	// Measure is what its cause has cost.
	Measure *Measure
	// Effect is nil until it has been measured.
	Effect *Effect

	cause   int // 0 for the gravest
	weakens bool
}

// Simulated reports whether a history can run again with it.
func (a *Advice) Simulated() bool { return a.Change.Setting != nil }

// Promising reports whether it can be run, keeps every guarantee, and has not proved useless.
func (a *Advice) Promising() bool { return a.Simulated() && a.standing() <= partial }

// cause is a reason, and the ID of the measure that it has raised.
type cause struct {
	reason  reason
	measure string
}

// CuresGravest reports whether replays have shown that a setting reduces a world's gravest harm,
// without a worse one. It is false for advice on a lesser harm, or on an earlier moment's.
func CuresGravest(a *Advice, w *world.World) bool {
	causes := causesOf(w)
	isProven := a.Simulated() && a.Effect != nil && a.standing() == sound
	return isProven && len(causes) > 0 && a.Measure != nil && a.Measure.ID == causes[0].measure
}

// causesOf lists why a world has its outcome, the gravest first: a failover that is due, wrong
// data, what is still going on, then what is over.
func causesOf(w *world.World) (list []cause) {
	o, damage := w.Outcome(), w.Damage()
	sorting.Stable(damage, func(a, b world.Damage) int {
		return cmp.Compare(b.Count, a.Count)
	})
	add := func(when bool, why reason, measure string) {
		known := slices.ContainsFunc(list, func(c cause) bool { return c.reason == why })
		if when && why != "" && !known {
			list = append(list, cause{reason: why, measure: measure})
		}
	}
	damaged := func(kind, measure string) {
		for _, d := range damage {
			add(string(d.Kind) == kind, reason(d.Cause.Reason), measure)
		}
	}
	stalls := func(open bool) {
		writes := func() { add(o.Writes.Open == open, reason(o.Writes.Obstacle.Reason), "writes") }
		if o.Writes.Length >= o.Reads.Length || o.Writes.Obstacle == o.Reads.Obstacle {
			writes()
		}
		add(o.Reads.Open == open, reason(o.Reads.Obstacle.Reason), "reads")
		writes()
	}
	for _, m := range o.Mirroring {
		add(m.CanFailOver, standbyReady, "writes")
	}
	damaged("lost", "lost")
	add(o.Deleted > 0, topicDeleted, "deleted")
	damaged("resurrected", "resurrected")
	damaged("skipped", "skipped")
	add(o.Unread > 0, deletedUnread, "skipped")
	add(o.Dropped > noise, bufferDropped, "dropped")
	for _, m := range o.Mirroring {
		add(m.StrandedInTarget > 0, leftInTarget, "stranded")
		add(m.StoppedEarly, stoppedEarly, "stranded")
		add(m.StrandedInSource > 0, reason(m.StrandedBy.Reason), "stranded")
		add(len(m.Uncounted) > 0, copyUnread, "skipped")
	}
	damaged("duplicated", "duplicated")
	damaged("reordered", "reordered")
	damaged("blocked", "unreadable")
	stalls(true)
	add(o.Unreadable.Records > 0, reason(o.Unreadable.Obstacle.Reason), "unreadable")
	add(o.Behind.Records > 0, reason(o.Behind.Obstacle.Reason), "behind")
	add(o.Unmirrored.Records > 0, reason(o.Unmirrored.Obstacle.Reason), "unmirrored")
	add(o.Failed > 0 && o.Expired, deliveryExpired, "failed")
	add(o.Failed > 0 && !o.Expired, sendRejected, "failed")
	stalls(false)
	damaged("reread", "reread")
	add(o.Dropped > 0, bufferDropped, "dropped") // any restart can catch a lingering record
	return list
}

func curesOf(c cause) []cure {
	for _, key := range []string{string(c.reason) + "/" + c.measure, string(c.reason)} {
		for _, row := range causes {
			if slices.Contains(strings.Fields(string(row.reasons)), key) {
				return row.cures
			}
		}
	}
	return nil
}

// Advise returns the changes for the gravest cause of a world's outcome, and the likeliest one for
// each other cause. It leaves out those that are in effect already.
func Advise(w *world.World) (list []Advice) {
	for rank, c := range causesOf(w) {
		first := len(list) == 0
		for _, cure := range curesOf(c) {
			change, applies := cure.change(w)
			if !applies {
				continue
			}
			if !slices.ContainsFunc(list, func(a Advice) bool { return a.ID == cure.id }) {
				list = append(list, Advice{ID: cure.id, Change: change, cause: rank,
					Measure: &Measures[measureIndex(c.measure)], weakens: change.weakens(w)})
			}
			if !first {
				break
			}
		}
	}
	return list[:min(len(list), adviceMost)]
}

// change returns what a cure sets in a world. It is the zero value if the cure cannot be simulated.
func (c cure) change(w *world.World) (change Change, applies bool) {
	s := Find(c.key)
	if s == nil {
		return change, c.suits(w)
	}
	current, values := s.inEffect(w, subject.Cast{}), s.Values(w)
	if len(current) == 0 {
		return change, false
	}
	least := number(slices.MinFunc(current, byNumber))
	most := number(slices.MaxFunc(current, byNumber))
	change = Change{Setting: s, Value: c.value}
	switch c.value {
	case lowest:
		change.Value = values[0]
		return change, number(change.Value) < most
	case highest:
		change.Value = values[len(values)-1]
		return change, number(change.Value) > least
	case oneLess:
		change.Value = strconv.FormatInt(most-1, 10)
	case oneMore:
		change.Value = strconv.FormatInt(least+1, 10)
	default:
		if s.Numeric { // a least value
			return change, number(c.value) > least
		}
	}
	differs := slices.ContainsFunc(current, func(v string) bool { return v != change.Value })
	return change, differs && slices.Contains(values, change.Value)
}

// suits reports whether a world has what a cure without a setting needs.
func (c cure) suits(w *world.World) bool {
	switch c {
	case checkBeforeWipe:
		return lostBy(w, "wiped")
	case separatePower, flush:
		return !lostBy(w, "wiped") || lostBy(w, "power")
	case drainMirror:
		return slices.ContainsFunc(w.Mirroring(), func(m world.Mirroring) bool {
			return isRunning(w, m.Source)
		})
	case switchClients:
		return w.Outcome().Writes.Open
	case restoreAccess:
		return w.Outcome().Reads.Open
	case copyBack:
		return slices.ContainsFunc(w.Mirroring(), func(m world.Mirroring) bool {
			return !m.MirrorMaker
		})
	case readBoth, makerBack:
		return len(w.Makers) > 0
	}
	return true
}

// lostBy reports whether an elected leader had lost records from its disk in a way.
func lostBy(w *world.World, way string) bool {
	return slices.ContainsFunc(w.Damage(), func(d world.Damage) bool { return d.Cause.Disk == way })
}

func isRunning(w *world.World, index int) bool {
	isUp := func(b *broker.Broker) bool { return b.Up }
	return slices.ContainsFunc(cluster.BrokerList(w, index), isUp)
}

// number is 0 for a value that is none.
func number(value string) int64 {
	n, _ := strconv.ParseInt(value, 10, 64)
	return n
}

func byNumber(a, b string) int { return cmp.Compare(number(a), number(b)) }

// The standings of advice, in the order in which it is listed.
const (
	sound     = iota // it helps in most runs, or is not measured
	partial          // it helps in few runs, or at a more severe price
	weaker           // it gives up a guarantee
	unhelpful        // in this history
	harmful
)

func (a *Advice) standing() int {
	switch e := a.Effect; {
	case e != nil && e.Verdict == Worse:
		return harmful
	case e != nil && e.gain(a.Measure) == nil:
		return unhelpful
	case a.weakens:
		return weaker
	case e != nil && (e.Verdict != Better || 2*e.gain(a.Measure).Runs <= e.Runs):
		return partial
	}
	return sound
}

// Ranked is Ordered for a list that stands alone. A change that is worse is then listed only under
// one that is not.
func (s *Study) Ranked(advice []Advice) []Advice {
	list := s.Ordered(advice)
	if len(list) > 0 && list[0].standing() == harmful {
		return nil
	}
	return list
}

// Ordered gives advice the effects that are known, and orders it by standing and then by cause.
func (s *Study) Ordered(advice []Advice) []Advice {
	list := slices.Clone(advice)
	for i := range list {
		if list[i].Simulated() {
			list[i].Effect = s.Effect(list[i].Change)
		}
	}
	sorting.Stable(list, func(a, b Advice) int {
		return cmp.Or(a.standing()-b.standing(), a.cause-b.cause)
	})
	return list
}

// Changes are those of the advice that can be measured.
func Changes(advice []Advice) (changes []Change) {
	for _, a := range advice {
		if a.Simulated() {
			changes = append(changes, a.Change)
		}
	}
	return changes
}
