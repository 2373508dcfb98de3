package app

import (
	"sort"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/trace"
)

// A correction of the simulator can change how many steps a command takes. So beside the number of
// a step, a link names it as ENTRY~ELAPSED: a journal entry, counted from 1, and the time since.

// afterKey is the link key of that name.
const afterKey = "after"

// stepAsTime names step n, which is at least 1, as ENTRY~ELAPSED.
func stepAsTime(tl *trace.Timeline, n int) string {
	entries := tl.Journal().Lines
	count := sort.Search(len(entries), func(i int) bool { return entries[i].At >= n })
	elapsed := api.Span(tl.Step(n).At - tl.Step(entries[count-1].At+1).At)
	return itoa(count) + "~" + elapsed.String()
}

// stepOfTime returns the last step of an entry that is no later than ENTRY~ELAPSED.
func stepOfTime(tl *trace.Timeline, name string) (n int, ok bool) {
	entries := tl.Journal().Lines
	countText, elapsedText, _ := strings.Cut(name, "~")
	count, countErr := strconv.Atoi(countText)
	elapsed, elapsedErr := api.ParseSpan(elapsedText)
	if countErr != nil || elapsedErr != nil || count < 1 || count > len(entries) {
		return 0, false
	}
	last := tl.Len()
	if count < len(entries) {
		last = entries[count].At
	}
	n = entries[count-1].At + 1
	until := tl.Step(n).At.Add(elapsed)
	for n < last && tl.Step(n+1).At <= until {
		n++
	}
	return n, true
}

// correctStep adapts a link's step number to what its history takes today. Other places are
// returned as they are.
func correctStep(tl *trace.Timeline, place, after string) string {
	n, err := strconv.Atoi(place)
	if err != nil || n < 1 || n <= tl.Len() && stepAsTime(tl, n) == after {
		return place
	}
	if moved, ok := stepOfTime(tl, after); ok {
		return itoa(moved)
	}
	return itoa(min(n, tl.Len()))
}
