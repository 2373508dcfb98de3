package migrate

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/maintenance"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// mayChangeWaits finds the commands without which every wait takes the steps that it took.
var mayChangeWaits = regexp.MustCompile(
	`^(outage|kill|stop|mirrormaker|cut|network|quorum|zone|rolling-restart)\b`)

// takesMoreSteps reports whether a wait can take more steps than up to version 15. A producer
// retries for longer while all its brokers are down, and MirrorMaker 2 commits for a group that
// only consume has read for.
func takesMoreSteps(w *world.World) bool {
	isCutOff := func(p *world.Producer) bool { return !p.Client.Closed && w.IsDark(p.Cluster) }
	isSynced := func(c world.Consumer) bool { return c.Group != "" && c.Cluster > 0 && !c.Gone }
	return slices.ContainsFunc(w.Producers, isCutOff) ||
		len(w.Makers) > 0 && slices.ContainsFunc(w.Consumers, isSynced)
}

// mayRegister reports whether a broker can register during a wait. Up to version 16, a clean stop
// ended its session, and it tried more often after a crash.
func mayRegister(w *world.World) bool {
	isStarting := func(b *broker.Broker) bool { return b.Up && b.Life.Phase == broker.Starting }
	return slices.ContainsFunc(w.Clusters, func(c world.Cluster) bool {
		return c.Maintenance.Phase != maintenance.Idle || slices.ContainsFunc(c.Brokers, isStarting)
	})
}

// newSteps counts the steps of a timeline, after the first ones, that an earlier version may have
// lacked: a refused registration, and what a member has done at once up to version 17.
func newSteps(t *trace.Timeline, after int) (count int) {
	isNew := func(e event.Event) bool { return e.Why == why.SessionStillValid || e.Group != "" }
	for n := after + 1; n <= t.Len(); n++ {
		if slices.ContainsFunc(t.Step(n).Events, isNew) {
			count++
		}
	}
	return count
}

func isWait(e trace.Entry) bool { return strings.HasPrefix(e.Command(), "wait ") }

// untilLastDoubt is how many entries must be played to see every one that may have changed.
func untilLastDoubt(entries []trace.Entry) (count int) {
	isPossible, hasMembers := false, false
	for i, e := range entries {
		isPossible = isPossible || mayChangeWaits.MatchString(e.Text)
		hasMembers = hasMembers || strings.HasPrefix(e.Text, "consumer ")
		if isPossible && isWait(e) || hasMembers && !e.IsClock() ||
			strings.HasPrefix(e.Text, "drop-re") {
			count = i + 1
		}
	}
	return count
}

// withTodaysSteps plays a journal, and makes its entries meet the moments that they met.
//
// It renumbers the steps after a wait that has got longer, whose stored end would cut it short. A
// link does not say whether its wait was interrupted. One that has most of today's steps was not.
// It also does so after a long wait, which up to version 16 had a step for every repeated failure,
// and after any command in a world with a group's members.
func withTodaysSteps(l link.Link, version int) link.Link {
	j, damage := trace.ParseLink(l.Get("j"))
	if damage != nil || untilLastDoubt(j.Lines) == 0 { // the reader of links reports the damage
		return l
	}
	const (
		addedShare   = 3 // at most one step in so many is new
		bytesPerWork = 32
		workMax      = 1_000_000 // about a second; the later waits keep their numbers
	)
	p, ahead := trace.NewPlayer(trace.Empty(j), 0), int64(0)
	for i := range untilLastDoubt(j.Lines) {
		end, _ := strconv.Atoi(l.Get("at"))
		if i+1 < len(j.Lines) {
			end = j.Lines[i+1].At
		}
		hasEveryRetry := version <= lastWithEveryRetry
		registers := hasEveryRetry && isWait(j.Lines[i]) && mayRegister(p.World())
		retries := version < lastWithEveryRetry && isWait(j.Lines[i]) && takesMoreSteps(p.World())
		hasMembers := len(p.World().Members) > 0 && !j.Lines[i].IsClock()
		if registers || retries || hasMembers {
			whole := trace.NewPlayer(p.Timeline(), p.Len())
			err := whole.Again(j.Lines[i], trace.StepsMax)
			added := whole.Len() - end
			ahead += whole.Work() - p.Work()
			unexplained := added - newSteps(whole.Timeline(), p.Len())
			if err == nil && added > 0 && unexplained*addedShare <= whole.Len()-p.Len() {
				l, end = withStepsAdded(l, j.Lines[i+1:], end, added), end+added
			}
		}
		if hasEveryRetry {
			j.Lines[i].Text = withFormerDrop(p.World(), j.Lines[i].Text)
		}
		lullAt := p.World().Now.Add(sim.LullTime)
		err := p.Again(j.Lines[i], end) // the reader of links reports it
		mayBeShorter := registers || hasMembers || hasEveryRetry && p.World().Now > lullAt
		if err == nil && p.Len() < end && end < trace.StepsMax && mayBeShorter {
			l = withStepsAdded(l, j.Lines[i+1:], end, p.Len()-end)
		}
		if err != nil || p.Work()+p.Sent()/bytesPerWork+ahead > workMax {
			break
		}
	}
	return l.With("j", j.Link())
}

// withFormerDrop names the message in flight that drop-request or drop-response took up to
// version 16, if there is one.
func withFormerDrop(w *world.World, text string) string {
	parsed, _ := line.Parse(text)
	c, err := parsed.Command()
	if err != nil || c.Verb != world.DropRequest && c.Verb != world.DropResponse ||
		w.Producer(c.Who) == nil {
		return text
	}
	net := w.Net.Clone()
	fault := network.Pending{Client: w.Producer(c.Who).ID, Broker: c.Node,
		IsRequest: c.Verb == world.DropRequest}
	net.Await(fault)
	for _, m := range net.Messages {
		if met, _ := net.TakePending(m); met == fault {
			return "drop " + network.MessageName(m.ID)
		}
	}
	return text
}

// withStepsAdded moves the later entries, and the link's moment if it is not before a step.
func withStepsAdded(l link.Link, later []trace.Entry, step, added int) link.Link {
	for i := range later {
		later[i].At = min(later[i].At+added, trace.StepsMax)
	}
	if at, _ := strconv.Atoi(l.Get("at")); at >= step {
		return l.With("at", strconv.Itoa(at+added))
	}
	return l
}
