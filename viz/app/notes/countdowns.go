package notes

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// timerParts names the part that a stop must show for a kind of deadline to be drawn. The other
// kinds follow a fault, and are the part "timers".
var timerParts = map[world.DeadlineKind]string{
	world.DeliveryTimeout: "delivery-timer", world.TransactionTimeout: "transaction-timer",
	world.TombstoneRemoval: "removal-timer", world.MarkerRemoval: "removal-timer",
	world.ProducerIDExpiry: "producer-id-timer", world.SegmentRetention: "retention-timer",
}

// countdownsMax is how many countdowns a picture has at most.
const countdownsMax = 3

// expiredProducers are the deadlines of those that have expired on the way to a stop, while their
// batches are still in the log.
func (m *Moment) expiredProducers(in *view.Input) (list []world.Deadline) {
	if in.Told() >= in.Cue.To {
		return nil
	}
	for _, d := range m.Run.State(in.Cue.From).Deadlines() {
		if d.Kind != world.ProducerIDExpiry || d.At > in.Clock() {
			continue
		}
		l := cluster.Log(in.Before, d.Node, d.TP.Topic, d.TP.Partition)
		if l != nil && l.Holding(d.Offset) != nil {
			in.Cache.Each(l.Holding(d.Offset), d.Offset, d.Offset+1,
				func(*view.Record) { list = append(list, d) })
		}
	}
	return list
}

// drawnDeadlines picks the earliest deadline of each kind that is asked for, those after a fault
// first. A broker that will be fenced before it can lag needs only one of the two. A marker's
// timer is shown before its producer's.
func drawnDeadlines(all []world.Deadline, p *subject.Parts) (picked []world.Deadline) {
	if slices.Contains(p.Hidden, "timers") {
		return nil
	}
	all = slices.Clone(all)
	sorting.Stable(all, func(a, b world.Deadline) int {
		routine := func(d world.Deadline) int { return min(len(timerParts[d.Kind]), 1) }
		return cmp.Or(routine(a)-routine(b), cmp.Compare(a.At, b.At))
	})
	for _, d := range all {
		part, routine := timerParts[d.Kind]
		covered := slices.ContainsFunc(picked, func(o world.Deadline) bool {
			isSameKind := o.Kind == d.Kind && d.Kind != world.BrokerFencing
			markerGoesFirst := o.Kind == world.MarkerRemoval && d.Kind == world.ProducerIDExpiry &&
				o.TP == d.TP
			isFencedFirst := o.Kind == world.BrokerFencing && o.Node == d.Node &&
				d.Kind == world.ISRShrink
			return isSameKind || markerGoesFirst || isFencedFirst
		})
		// Some routine wait is always pending, so even the full picture has only the named ones.
		asked := routine && p.Names(part) || !routine && p.Shows("timers")
		if asked && !covered && len(picked) < countdownsMax {
			picked = append(picked, d)
		}
	}
	return picked
}

func (m *Moment) countdown(d world.Deadline, now api.Time) view.Callout {
	left := max(api.Span(d.At-now), 0)
	what := m.say("countdown."+string(d.Kind), "ms", roundedUp(left).MS())
	if left == 0 {
		what = m.say("countdown." + string(d.Kind) + "-due")
	}
	config := d.Config + " = " + m.say("countdown.time", "ms", d.Length.MS())
	if d.Kind == world.MirrorRetry { // the backoff grows from the config's value
		config = d.Config
	}
	forms := [][]string{{what}, {m.say("countdown.time", "ms", roundedUp(left).MS())}, nil}
	if m.Run.IsMachine() && (d.Kind == world.RequestTimeout || d.Kind == world.DeliveryTimeout) {
		// No line speaks of these, so their name matters more than their time.
		forms = slices.Insert(forms, 1, []string{m.say("countdown.timeout")})
	}
	if d.Kind != world.PreferredElection { // it stays for minutes, so it is kept small
		forms = append([][]string{{what, config}, {what, d.Config}, {what + " · " + d.Config},
			append(halves(what), d.Config)}, forms...)
	}
	return view.Callout{Objects: m.waitingObjects(d), Countdown: true, Forms: forms,
		Left: min(float32(left)/float32(max(d.Length, 1)), 1)}
}

// roundedUp rounds a time to one unit, so that a running countdown can be read.
func roundedUp(left api.Span) api.Span {
	unit := unitOf(left)
	return (left + unit - 1) / unit * unit
}

// unitOf is the largest unit of which a time has two.
func unitOf(span api.Span) api.Span {
	for _, unit := range []api.Span{api.Day, api.Hour, api.Minute, api.Second} {
		if span >= 2*unit {
			return unit
		}
	}
	return 100 * api.Millisecond
}
