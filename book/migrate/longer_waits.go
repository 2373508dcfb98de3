package migrate

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// mayLengthenWaits finds the commands without which no wait takes longer.
var mayLengthenWaits = regexp.MustCompile(`^(outage|kill|stop|mirrormaker) `)

// takesMoreSteps reports whether a wait can take more steps than up to version 15. A producer
// retries for longer while all its brokers are down, and MirrorMaker 2 commits for a group that
// only consume has read for.
func takesMoreSteps(w *world.World) bool {
	isCutOff := func(p *world.Producer) bool { return !p.Client.Closed && w.IsDark(p.Cluster) }
	isSynced := func(c world.Consumer) bool { return c.Group != "" && c.Cluster > 0 && !c.Gone }
	return slices.ContainsFunc(w.Producers, isCutOff) ||
		len(w.Makers) > 0 && slices.ContainsFunc(w.Consumers, isSynced)
}

func isWait(e trace.Entry) bool { return strings.HasPrefix(e.Command(), "wait ") }

// untilLastDoubt is how many entries must be played to see every wait that may have got longer.
func untilLastDoubt(entries []trace.Entry) (count int) {
	isPossible := false
	for i, e := range entries {
		isPossible = isPossible || mayLengthenWaits.MatchString(e.Text)
		if isPossible && isWait(e) {
			count = i + 1
		}
	}
	return count
}

// withLongerWaits renumbers the steps after such a wait, whose stored end would cut it short. A
// link does not say whether its wait was interrupted. One that has most of today's steps was not.
func withLongerWaits(l link.Link, j trace.Journal) link.Link {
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
		if isWait(j.Lines[i]) && takesMoreSteps(p.World()) {
			whole := trace.NewPlayer(p.Timeline(), p.Len())
			err := whole.Again(j.Lines[i], trace.StepsMax)
			added := whole.Len() - end
			ahead += whole.Work() - p.Work()
			if err == nil && added > 0 && added*addedShare <= whole.Len()-p.Len() {
				l, end = withStepsAdded(l, j.Lines[i+1:], end, added), end+added
			}
		}
		err := p.Again(j.Lines[i], end) // the reader of links reports it
		if err != nil || p.Work()+p.Sent()/bytesPerWork+ahead > workMax {
			break
		}
	}
	return l.With("j", j.Link())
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
