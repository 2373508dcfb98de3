package answer

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/parts/fateview"
)

// waits has the longest times for which a client has made no progress, or still makes none.
func (r Run) waits(o *world.Outcome) (list []Finding) {
	const listedMax = 4
	delays := r.delays()
	for _, m := range []*world.Measure{world.MeasureOf("writes"), world.MeasureOf("reads")} {
		s := m.Stall(o)
		if m.ID == "writes" && !s.Open && s.Length > 0 && !slices.ContainsFunc(delays, isOfWrites) {
			list = append(list, r.slowWrites(s)...)
		}
		if !s.Open || s.Length == 0 || m.ID == "writes" && r.hasGivenUp(s.Client) {
			continue
		}
		f := Finding{Text: r.say("outcome.where-"+m.ID, "client", s.Client,
			"parts", r.incident().Partitions(s.Partitions), "clock", r.incident().Time(s.From)),
			Cause: r.because(s.Obstacle)}
		if i := slices.IndexFunc(delays, func(d delay) bool {
			first := d.parts[0]
			return first.Reads == (m.ID == "reads") && first.Client == s.Client &&
				r.World.Now < first.Whole.To.Add(2*api.Second)
		}); i >= 0 {
			f = r.delayed(delays[i])
			f.Text += " " + r.say("answer.goes-on")
			delays = slices.Delete(delays, i, i+1)
		} else if len(r.Rows) > 0 && m.ID == "reads" {
			continue // no consumer is waiting, and the table says why each has no record
		}
		f.Harm, f.Tone, f.GoesOn = m.ID, fateview.Warn, true
		f.Short = r.say("answer.short-"+m.ID, "client", s.Client)
		f.Without = r.say("answer.without-"+m.ID, "client", s.Client)
		f.Reason, f.Config = string(s.Obstacle.Reason), s.Obstacle.Config
		f.topic, f.client = r.topicOf(s.Partitions), s.Client
		list = append(list, f)
	}
	if len(list) == 2 && o.Reads.Length > 2*o.Writes.Length {
		slices.Reverse(list)
	}
	for _, d := range delays[:min(len(delays), listedMax)] {
		list = append(list, r.delayed(d))
	}
	return list
}

func isOfWrites(d delay) bool { return !d.parts[0].Reads }

// slowWrites tells of records that waited long, although acknowledgements kept coming.
func (r Run) slowWrites(s *world.Stall) []Finding {
	time := r.roughly(s.Length)
	f := Finding{Harm: "writes", Cause: r.because(s.Obstacle), client: s.Client,
		Reason: string(s.Obstacle.Reason), Config: s.Obstacle.Config,
		topic: r.topicOf(s.Partitions), Short: r.say("outcome.writes-often", "time", time),
		Text: r.say("cost.slow-writes", "client", s.Client, "time", time,
			"parts", r.incident().Partitions(s.Partitions))}
	if s.From.Add(s.Length) <= r.since() || r.isOffStage(f) || len(r.Errors) > 0 {
		return nil
	}
	return []Finding{f}
}

// hasGivenUp reports whether a producer has no record left to write, after errors that tell why.
func (r Run) hasGivenUp(producer string) bool {
	p := r.World.Producer(producer)
	return len(r.Errors) > 0 && (p == nil || p.Pending() == 0)
}

// offline names the partitions that end without a leader, unless a client's wait tells of them.
// Between two clusters, the failover does.
func (r Run) offline(found []Finding, sections []fate.Section) []Finding {
	isWait := func(f Finding) bool { return f.GoesOn && (f.Harm == "writes" || f.Harm == "reads") }
	if len(r.World.Clusters) != 1 || slices.ContainsFunc(found, isWait) {
		return nil
	}
	var partitions []api.TP
	for _, s := range sections {
		for _, l := range s.Logs {
			leader, _ := r.World.ActiveLeader(l.Cluster, l.TP)
			exists := r.World.Home().Partition(l.Topic, l.Partition) != nil
			if leader == 0 && exists && !slices.Contains(partitions, l.TP) {
				partitions = append(partitions, l.TP)
			}
		}
	}
	if partitions == nil {
		return nil
	}
	args := []any{"parts", r.incident().Partitions(partitions), "n", min(len(partitions), 2)}
	return []Finding{{Harm: "writes", Tone: fateview.Warn, GoesOn: true,
		topic: r.topicOf(partitions),
		Text:  r.say("answer.offline", args...), Short: r.say("answer.offline-short", args...),
		Without: r.say("answer.offline-without", args...)}}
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
func (r Run) wholeWaits() (list []delay) {
	for _, wait := range r.World.Waits() {
		if wait.Whole.To <= r.since() ||
			r.isOffStage(Finding{topic: r.TopicName(wait.TP.Topic), client: wait.Client}) {
			continue
		}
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

func (r Run) delays() (list []delay) {
	for _, next := range r.wholeWaits() {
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

func (r Run) roughly(span api.Span) string {
	return i18n.Duration(r.Lang, ((span + api.Second/2) / api.Second * api.Second).MS())
}

// delayCause gives each obstacle its share, unless one has lasted all the time.
func (r Run) delayCause(d delay) string {
	const precision = 2 * api.Second
	if first := d.parts[0]; length(first.Whole)-length(first.Period) < precision {
		return r.because(first.Obstacle)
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
			r.say("cost.part", "time", r.roughly(shares[o]), "cause", r.obstacle(o)))
	}
	if rest >= precision {
		sentences = append(sentences, r.say("cost.rest", "time", r.roughly(rest)))
	}
	return strings.Join(sentences, " ")
}

// downtimeAround is the time without writes of the switchover in which a producer has waited. That
// is the time in the picture of two clusters, and goes on while sends fail at once.
func (r Run) downtimeAround(d delay) (down world.Period, isPart bool) {
	const precision = 4 * api.Second
	for _, s := range r.World.Switchovers() {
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

func (r Run) delayed(d delay) Finding {
	first, words := d.parts[0], r.incident()
	longest := slices.MaxFunc(d.parts,
		func(a, b world.Wait) int { return cmp.Compare(length(a.Period), length(b.Period)) })
	f, key := Finding{Harm: "writes", Cause: r.delayCause(d), client: first.Client,
		Reason: string(longest.Obstacle.Reason), Config: longest.Obstacle.Config}, "cost.write-wait"
	if first.Reads {
		f.Harm, key = "reads", "cost.read-wait"
	} else if slices.ContainsFunc(d.parts, hasNoLimit) {
		f.Cause += " " + r.say("cost.write-limit")
	}
	sorting.Stable(d.partitions, api.TP.Compare)
	parts, time := words.Partitions(d.partitions), r.roughly(length(d.whole()))
	f.Short = r.say("outcome."+f.Harm, "time", time)
	f.Text = r.say(key, "client", first.Client, "parts", parts, "time", time,
		"clock", words.Time(d.whole().From))
	if down, isPart := r.downtimeAround(d); isPart {
		f.Text = r.say("cost.downtime", "time", r.roughly(length(down)),
			"clock", words.Time(down.From), "client", first.Client,
			"own", r.roughly(min(length(d.whole()), length(down))), "parts", parts)
	}
	if d.hasOthers {
		f.Text += " " + r.say("cost.other-waits")
	}
	return f
}
