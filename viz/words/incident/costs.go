package incident

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// Costs lists the records that a world's outcome counts besides its damage and its errors, such as
// those that only one cluster has. Each entry has a sentence, and its cause if one is known.
func Costs(w Words) iter.Seq2[string, string] {
	return func(yield func(cost, cause string) bool) {
		o := w.World.Outcome()
		var list []cost
		if o.Deleted > 0 {
			list = append(list, cost{text: w.sentence("cost.deleted", "n", w.real(o.Deleted))})
		}
		for i := range o.Mirroring {
			list = append(list, w.uncopied(&o.Mirroring[i])...)
		}
		if behind := o.Behind.Partitions; behind != nil { // its count includes markers
			list = append(list, cost{cause: w.slowMember(&o.Behind),
				text: w.say("outcome.where-behind", "parts", w.partitions(behind))})
		}
		for _, c := range list {
			if !yield(c.text, c.cause) {
				return
			}
		}
	}
}

type cost struct{ text, cause string }

// Because is the sentence that names an obstacle. It is empty if there is none.
func (w Words) Because(o world.Obstacle) string {
	if o.Reason == "" {
		return ""
	}
	return w.obstacle(o)
}

// slowMember names the member whose time for a record is a backlog's obstacle.
func (w Words) slowMember(b *world.Backlog) (text string) {
	for _, m := range w.World.Members {
		isOwn := slices.ContainsFunc(b.Partitions,
			func(tp api.TP) bool { return tp.Topic == m.Topic })
		isAtWork := m.Running && (m.Behind || m.Busy())
		if isOwn && isAtWork && m.Processing.MS() == b.Obstacle.Value {
			return w.say("cost.processing", "client", m.Name, "time", m.Processing.MS())
		}
	}
	return ""
}

// lateCopy is the age from which a record that a copy lacks is told without an obstacle.
const lateCopy = 10 * api.Second

// afterCopying are the obstacles of records that the target may once have had.
var afterCopying = []string{"maker-no-copy", "maker-copy-lost", "maker-copy-deleted"}

// uncopied has one cost for each obstacle between two clusters.
func (w Words) uncopied(m *world.Mirroring) (list []cost) {
	var backlogs []world.Backlog
	for _, p := range m.Partitions {
		n := max(p.Lag, p.StrandedInSource)
		if n == 0 || p.Obstacle.Reason == "" && p.Age < lateCopy {
			continue
		}
		i := slices.IndexFunc(backlogs,
			func(b world.Backlog) bool { return b.Obstacle == p.Obstacle })
		if i < 0 {
			i, backlogs = len(backlogs), append(backlogs, world.Backlog{Obstacle: p.Obstacle})
		}
		backlogs[i].Records += n
		backlogs[i].Partitions = append(backlogs[i].Partitions, p.Source.TP)
	}
	say := func(key string, args ...any) string {
		return w.say(key, append(args, "source", cluster.Letter(m.Source),
			"target", cluster.Letter(m.Target))...)
	}
	areStranded := !slices.ContainsFunc(m.Partitions,
		func(p world.MirroredPartition) bool { return p.Lag > p.StrandedInSource })
	for _, b := range backlogs {
		key := "cost.uncopied"
		if slices.Contains(afterCopying, string(b.Obstacle.Reason)) {
			key = "cost.missing"
		} else if areStranded {
			key = "cost.stranded"
		}
		c := cost{text: say(key, "n", w.real(b.Records),
			"parts", w.partitions(b.Partitions))}
		if b.Obstacle.Reason != "" {
			c.cause = w.say("cost.holds", "cause", w.obstacleName(b.Obstacle))
		}
		list = append(list, c)
	}
	if m.StrandedInTarget > 0 {
		list = append(list, cost{text: say("cost.left", "n", w.real(m.StrandedInTarget)),
			cause: say("outcome.no-way-back")})
	}
	for _, group := range m.Uncounted {
		list = append(list, cost{text: say("outcome.uncounted", "group", group)})
	}
	return list
}

// delay is the times without progress of one client behind the same obstacles. Its parts are those
// of the longest, and share one Whole.
type delay struct {
	parts []world.Wait
	// partitions are those that have waited together with the longest.
	partitions []api.TP
	hasOthers  bool
}

func (d delay) whole() world.Period { return d.parts[0].Whole }

func (d delay) isLike(other delay) bool {
	return slices.EqualFunc(d.parts, other.parts, func(a, b world.Wait) bool {
		return a.Client == b.Client && a.Reads == b.Reads && a.Obstacle == b.Obstacle
	})
}

func length(p world.Period) api.Span { return api.Span(p.To - p.From) }

// wholeWaits has one delay for each time without progress in one partition, the longest first.
func (w Words) wholeWaits() (list []delay) {
	for _, wait := range w.World.Waits() {
		i := slices.IndexFunc(list, func(d delay) bool {
			first := d.parts[0]
			return first.Client == wait.Client && first.Reads == wait.Reads &&
				first.TP == wait.TP && first.Whole == wait.Whole
		})
		if i < 0 {
			i, list = len(list), append(list, delay{partitions: []api.TP{wait.TP}})
		}
		list[i].parts = append(list[i].parts, wait)
	}
	sorting.Stable(list, func(a, b delay) int {
		return cmp.Compare(length(b.whole()), length(a.whole()))
	})
	return list
}

func (w Words) delays() (list []delay) {
	for _, next := range w.wholeWaits() {
		i, own := slices.IndexFunc(list, next.isLike), next.whole()
		switch {
		case i < 0:
			list = append(list, next)
		case own.From <= list[i].whole().From.Add(api.Second) &&
			list[i].whole().To <= own.To.Add(api.Second):
			list[i].partitions = append(list[i].partitions, next.partitions...)
		default:
			list[i].hasOthers = true
		}
	}
	return list
}

func (w Words) about(span api.Span) string {
	return w.seconds(int64((span + api.Second/2) / api.Second))
}

// delayCause gives each obstacle its share, unless one has lasted all the time.
func (w Words) delayCause(d delay) string {
	const precision = 2 * api.Second
	if first := d.parts[0]; length(first.Whole)-length(first.Period) < precision {
		return w.obstacle(first.Obstacle)
	}
	var obstacles []world.Obstacle
	shares := map[world.Obstacle]api.Span{}
	for _, part := range d.parts {
		if shares[part.Obstacle] == 0 {
			obstacles = append(obstacles, part.Obstacle)
		}
		shares[part.Obstacle] += length(part.Period)
	}
	var sentences []string
	rest := length(d.whole())
	for _, o := range obstacles {
		rest -= shares[o]
		sentences = append(sentences,
			w.say("cost.part", "time", w.about(shares[o]), "cause", w.obstacleName(o)))
	}
	if rest >= precision {
		sentences = append(sentences, w.say("cost.rest", "time", w.about(rest)))
	}
	return strings.Join(sentences, " ")
}

// downtimeAround is the time without writes of the switchover in which a producer has waited. That
// is the time in the picture of two clusters, and goes on while sends fail at once.
func (w Words) downtimeAround(d delay) (down world.Period, isPart bool) {
	const precision = 4 * api.Second
	for _, s := range w.World.Switchovers() {
		down.From = cmp.Or(s.FailedAt, s.LastWrite)
		down.To = down.From.Add(s.Downtime)
		own := d.whole()
		isWithin := down.From.Add(-precision) < own.From && own.To < down.To.Add(precision)
		if isWithin && !d.parts[0].Reads && s.Downtime >= precision {
			return down, true
		}
	}
	return down, false
}

// hasNoLimit reports whether a wait's obstacle names no time after which it ends.
func hasNoLimit(wait world.Wait) bool {
	expires := wait.Obstacle.Reason != "no-producer-id" // Sender.runOnce gets no further
	return expires && !strings.HasSuffix(wait.Obstacle.Config, ".ms")
}

// Delays lists the longest times for which a client has made no progress, in the order of their
// beginnings. Each has a sentence and its causes.
func Delays(w Words) iter.Seq2[string, string] {
	const listedMax = 4
	return func(yield func(wait, cause string) bool) {
		list := w.delays()
		list = list[:min(len(list), listedMax)]
		sorting.Stable(list,
			func(a, b delay) int { return cmp.Compare(a.whole().From, b.whole().From) })
		for _, d := range list {
			key := "cost.write-wait"
			if d.parts[0].Reads {
				key = "cost.read-wait"
			}
			sorting.Stable(d.partitions, api.TP.Compare)
			text := w.say(key, "client", d.parts[0].Client, "parts", w.partitions(d.partitions),
				"time", w.about(length(d.whole())), "clock", w.clock(d.whole().From))
			if down, isPart := w.downtimeAround(d); isPart {
				text = w.say("cost.downtime", "time", w.about(length(down)),
					"clock", w.clock(down.From), "client", d.parts[0].Client,
					"own", w.about(min(length(d.whole()), length(down))),
					"parts", w.partitions(d.partitions))
			}
			if d.hasOthers {
				text += " " + w.say("cost.other-waits")
			}
			cause := w.delayCause(d)
			if !d.parts[0].Reads && slices.ContainsFunc(d.parts, hasNoLimit) {
				cause += " " + w.say("cost.write-limit")
			}
			if !yield(text, cause) {
				return
			}
		}
	}
}
