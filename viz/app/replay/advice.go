package replay

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/core/broker"
	"highwater/core/configs"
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
	Measure *world.Measure
	// Effect is nil until it has been measured.
	Effect *Effect

	cause   int // 0 for the gravest
	weakens bool
}

// Simulated reports whether a history can run again with it.
func (a *Advice) Simulated() bool { return a.Change.Setting != nil }

// Promising reports whether it can be run, keeps every guarantee, and has not proved useless.
func (a *Advice) Promising() bool { return a.Simulated() && a.standing() <= partial }

// CuresGravest reports whether replays have shown that a setting reduces the first of some harms,
// without a worse one. It is false for advice on a lesser harm, or on an earlier moment's.
func CuresGravest(a *Advice, causes []configs.Cause) bool {
	isProven := a.Simulated() && a.Effect != nil && a.standing() == sound
	return isProven && len(causes) > 0 && a.Measure.ID == causes[0].Harm
}

// Advise returns the changes for the gravest of a world's causes, and the likeliest one for each
// other cause. It leaves out those that are in effect already.
func Advise(w *world.World, causes []configs.Cause) (list []Advice) {
	for rank, c := range causes {
		first := len(list) == 0
		for _, cure := range c.Cures() {
			change, applies := changeOf(cure, w, subject.Cast{})
			if !applies {
				continue
			}
			if !slices.ContainsFunc(list, func(a Advice) bool { return a.ID == cure.ID }) {
				list = append(list, Advice{ID: cure.ID, Change: change, cause: rank,
					Measure: world.MeasureOf(c.Harm), weakens: change.weakens(w)})
			}
			if !first {
				break
			}
		}
	}
	return list[:min(len(list), adviceMost)]
}

// changeOf returns what a cure sets for a cast. It is the zero value if it cannot be simulated.
func changeOf(c configs.Cure, w *world.World, cast subject.Cast) (change Change, applies bool) {
	if c.Config == nil {
		return change, suits(c.ID, w)
	}
	current, values := inEffect(w, c.Config, cast), valuesIn(w, c.Config)
	if len(current) == 0 {
		return change, false
	}
	least := number(slices.MinFunc(current, byNumber))
	most := number(slices.MaxFunc(current, byNumber))
	change = Change{Setting: c.Config, Value: c.Value}
	switch c.Value {
	case configs.Lowest:
		change.Value = values[0]
		return change, number(change.Value) < most
	case configs.Highest:
		change.Value = values[len(values)-1]
		return change, number(change.Value) > least
	case configs.OneLess:
		change.Value = strconv.FormatInt(most-1, 10)
	case configs.OneMore:
		change.Value = strconv.FormatInt(least+1, 10)
	default:
		if c.Config.IsScale() { // a least value
			return change, number(c.Value) > least
		}
	}
	differs := slices.ContainsFunc(current, func(v string) bool { return v != change.Value })
	return change, differs && slices.Contains(values, change.Value)
}

// suits reports whether a world has what a cure without a setting needs.
func suits(id string, w *world.World) bool {
	switch id {
	case "check-before-wipe":
		return lostBy(w, "wiped")
	case "separate-power", "flush":
		return !lostBy(w, "wiped") || lostBy(w, "power")
	case "drain-mirror":
		return slices.ContainsFunc(w.Mirroring(), func(m world.Mirroring) bool {
			return isRunning(w, m.Source)
		})
	case "switch-clients":
		return w.Outcome().Writes.Open
	case "restore-access":
		return w.Outcome().Reads.Open
	case "copy-back":
		return slices.ContainsFunc(w.Mirroring(), func(m world.Mirroring) bool {
			return !m.MirrorMaker
		})
	case "read-both", "maker-back":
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
