package migrate

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/sim/trace"
)

var readsForAGroupElsewhere = regexp.MustCompile(`^consume .* group=.* on=`)

// longerWaits lists the entries that can take more steps than up to version 15. A producer retries
// for longer while all brokers are down, and MirrorMaker 2 commits for a group that only consume
// has read for.
func longerWaits(entries []trace.Entry) (indexes []int) {
	isOutage, hasMaker, isSynced := false, false, false
	for i, e := range entries {
		hasMaker = hasMaker || strings.HasPrefix(e.Text, "mirrormaker ")
		isSynced = isSynced || hasMaker && readsForAGroupElsewhere.MatchString(e.Text)
		if how, isOfOutage := strings.CutPrefix(e.Text, "outage "); isOfOutage {
			isOutage = strings.HasPrefix(how, "begin")
		}
		if (isOutage || isSynced) && strings.HasPrefix(e.Command(), "wait ") {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// withLongerWaits renumbers the steps after such a wait, whose stored end would cut it short. A
// link does not say whether its wait was interrupted. One that has most of today's steps was not.
func withLongerWaits(l link.Link, j trace.Journal) link.Link {
	const addedShare = 3 // at most one step in so many is new
	waits := longerWaits(j.Lines)
	p := trace.NewPlayer(trace.Empty(j), 0)
	for i := 0; len(waits) > 0 && i <= waits[len(waits)-1]; i++ {
		end, _ := strconv.Atoi(l.Get("at"))
		if i+1 < len(j.Lines) {
			end = j.Lines[i+1].At
		}
		if _, isLonger := slices.BinarySearch(waits, i); isLonger {
			whole := trace.NewPlayer(p.Timeline(), p.Len())
			err := whole.Again(j.Lines[i], trace.StepsMax)
			added := whole.Len() - end
			if err == nil && added > 0 && added*addedShare <= whole.Len()-p.Len() {
				l, end = withStepsAdded(l, j.Lines[i+1:], end, added), end+added
			}
		}
		if p.Again(j.Lines[i], end) != nil {
			break // the reader of links reports that command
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
