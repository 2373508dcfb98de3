package player

import (
	"sort"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/trace"
)

// PlaceOf names step n for a link. A link that carries its history can use the number itself. The
// time that the clock has run after the last command is written as ~DURATION.
func (r *Run) PlaceOf(n int) string {
	if first := r.Timeline.ClockStart(r.Timeline.Len()); n > first && first > 0 {
		return "~" + api.Span(r.Timeline.Step(n).At-r.Timeline.Step(first).At).String()
	}
	if r.Forked || n == 0 {
		return strconv.Itoa(n)
	}
	return relativePlace(r.Stops, n)
}

// relativePlace names step n as STOP~STEPS, counted from the last stop before it, so that edits
// elsewhere in the lesson do not move it. STOP is empty before the first stop.
func relativePlace(stops []lesson.Stop, n int) string {
	var from lesson.Stop
	for _, stop := range stops {
		if stop.Step <= n {
			from = stop
		}
	}
	return from.ID + "~" + strconv.Itoa(n-from.Step)
}

// BeatOf finds a stop, a step number or STOP~STEPS. For a step number past the end, it returns the
// end and false.
func (r *Run) BeatOf(place string) (float32, bool) {
	if place == "" {
		return 0, false
	}
	if i := r.FindStop(place); i >= 0 {
		return r.StopBeat(i), true
	}
	stop, count, relative := strings.Cut(place, "~")
	if !relative {
		stop, count = "", place
	}
	n, err := strconv.Atoi(count)
	if err != nil || n < 0 {
		return 0, false
	}
	if stop != "" {
		i := r.FindStop(stop)
		if i < 0 {
			return 0, false
		}
		n = min(n, r.Timeline.Len()) + r.Steps[i]
	}
	// An edit may have shortened the lesson.
	return r.Plan.Beat(min(n, r.Timeline.Len())), relative || n <= r.Timeline.Len()
}

// Place names the moment for a link: a stop if the playhead rests on one, and otherwise the step.
func (p *Playhead) Place() string {
	n, still := p.Step()
	if i := p.Run.StopAt(p.Beat); still && i >= 0 && p.Run.Stops[i].Step == n {
		return p.Run.Stops[i].ID
	}
	return p.Run.PlaceOf(n)
}

// GoToPlace moves to a place, or near it, and reports whether it exists. While the clock runs,
// ~DURATION is a place too.
func (p *Playhead) GoToPlace(place string) bool {
	beat, ok := p.Run.BeatOf(place)
	if ok || beat > 0 {
		p.Rest(beat)
		return ok
	}
	text, relative := strings.CutPrefix(place, "~")
	span, err := api.ParseSpan(text)
	return relative && p.ClockRuns() && err == nil && p.SkipAhead(span) == nil
}

// StepAsTime names step n, which is at least 1, as ENTRY~ELAPSED: a journal entry, counted from 1,
// and the time since. Unlike a number, this survives a correction that changes how many steps a
// command takes.
func StepAsTime(tl *trace.Timeline, n int) string {
	entries := tl.Journal().Lines
	count := sort.Search(len(entries), func(i int) bool { return entries[i].At >= n })
	elapsed := api.Span(tl.Step(n).At - tl.Step(entries[count-1].At+1).At)
	return strconv.Itoa(count) + "~" + elapsed.String()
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

// CorrectStep adapts a link's step number to what its history takes today. Other places are
// returned as they are.
func CorrectStep(tl *trace.Timeline, place, after string) string {
	n, err := strconv.Atoi(place)
	if err != nil || n < 1 || n <= tl.Len() && StepAsTime(tl, n) == after {
		return place
	}
	if moved, ok := stepOfTime(tl, after); ok {
		return strconv.Itoa(moved)
	}
	return strconv.Itoa(min(n, tl.Len()))
}
