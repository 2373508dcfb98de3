//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/story"
)

// watchedStep is a step that takes long enough to be seen, on the way to a stop.
type watchedStep struct {
	*Session
	where string
	step  event.Step
	beat  story.Beat
	stop  int
}

// textsAt are the words on the stage at a phase of the step. At 0, it has not begun.
func (w watchedStep) textsAt(phase float32) []draw.Op {
	w.rest(w.beat.Start + max(phase*w.beat.Dur, 0))
	return slices.DeleteFunc(slices.Clone(w.Frame(760, 460).Ops),
		func(op draw.Op) bool { return op.Kind != draw.KindText })
}

func (w watchedStep) has(kinds ...event.Kind) bool {
	return slices.ContainsFunc(w.step.Events,
		func(e event.Event) bool { return slices.Contains(kinds, e.Kind) })
}

func TestEveryTransitionKeepsTheRulesOfMotion(t *testing.T) {
	const seen = 0.2 // seconds
	s := open(t, Options{Chrome: Canvas, Lang: "en", Theme: "light", Motion: "full"})
	for _, l := range sampleLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		r := s.run()
		for stop := 1; stop < len(r.Stops) && !r.Live(); stop++ {
			var places map[string]draw.Pt
			for n := r.Steps[stop-1] + 1; n <= r.Steps[stop]; n++ {
				w := watchedStep{Session: s, step: r.Timeline.Step(n), beat: r.Plan.Beats[n-1],
					stop: stop, where: fmt.Sprintf("%s/%s, step %d", l.ID, r.Stops[stop].ID, n)}
				if w.beat.Dur < seen {
					continue
				}
				checkNoVerdictBeforeItsCause(t, w)
				midway := w.textsAt(0.5)
				checkOneActiveSegment(t, w, midway)
				checkFetchedRecordsStayWhole(t, w, midway)
				places = checkNamesHoldStill(t, w, midway, places)
			}
		}
	}
}

// Red words and the outcome are verdicts. None may appear in the first instant of its step.
func checkNoVerdictBeforeItsCause(t *testing.T, w watchedStep) {
	const instant = 3 * player.Reached
	if w.step.N == w.run().Steps[w.stop-1]+1 { // the layout of the stop ahead has its own parts
		return
	}
	before, outcome := w.textsAt(0), w.Status().Outcome
	red := w.display.colours().Gone.Edge
	for _, op := range w.textsAt(instant / w.beat.Dur) {
		known := slices.ContainsFunc(before, func(o draw.Op) bool { return o.Text == op.Text })
		assert.True(t, known || op.Fill != red, "%s: %q comes too early", w.where, op.Text)
	}
	assert.Equal(t, outcome, w.Status().Outcome, w.where)
}

func checkOneActiveSegment(t *testing.T, w watchedStep, texts []draw.Op) {
	active := slices.DeleteFunc(slices.Clone(texts), func(op draw.Op) bool {
		return op.Text != "active" && op.Text != "active segment"
	})
	logs := 1
	if r := w.run(); lesson.ScreenParts(r.ScreenAt(w.stop)).Hidden != nil { // one for each topic
		logs = max(len(r.Stops[w.stop].Scene.Cast.Topics), 1)
	}
	assert.LessOrEqual(t, len(active), logs, "%s: active segments", w.where)
}

// A record that a replica fetches travels there. It does not fade in.
func checkFetchedRecordsStayWhole(t *testing.T, w watchedStep, texts []draw.Op) {
	const opaque = 250
	if !w.has(event.Fetched) || w.has(event.Appended, event.Truncated, event.RecordRemoved) {
		return
	}
	for _, op := range texts {
		if _, isKey := w.run().Overview().Keys[op.Text]; isKey {
			assert.GreaterOrEqual(t, int(op.Fill.A), opaque, "%s: %q fades", w.where, op.Text)
		}
	}
}

// The names of brokers and clusters keep their columns throughout a transition. Only while one
// scene gives way to the next do the clusters glide to their new places.
func checkNamesHoldStill(t *testing.T, w watchedStep, texts []draw.Op,
	earlier map[string]draw.Pt) map[string]draw.Pt {
	places := map[string]draw.Pt{}
	_, _, restages := w.run().Restaging(w.playhead.Beat)
	for _, op := range texts {
		isName := strings.HasPrefix(op.Text, "Broker ") ||
			strings.HasPrefix(op.Text, "Cluster ") && !restages
		if _, twice := places[op.Text]; isName && !twice && len(strings.Fields(op.Text)) == 2 {
			places[op.Text] = draw.P(op.X, op.Y)
			if at, known := earlier[op.Text]; known && w.run().Lesson.Screen != "producer" {
				assert.InDelta(t, at.X, op.X, 1, "%s: %q shifts", w.where, op.Text)
			}
		}
	}
	return places
}

func TestWordsComeInTheOrderOfTheirEvents(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Theme: "light", Motion: "full"})
	for _, c := range []struct{ lesson, stop, first, then string }{
		{"failover", "billed", "moving", "reads from B"},
		{"lost-response", "lost", "response lost", "waits for a response"},
		{"new-leader", "agreed", "removed", "MCCO 3"},
		{"rolling", "closed", "offset 3", "rolled segment"},
		{"crash-while-cleaning", "killed", "…0000.log.cleaned", "offline"},
	} {
		do(t, s, "lesson "+c.lesson, "seek stop="+c.stop)
		first, then := firstSeen(t, s, c.stop, c.first), firstSeen(t, s, c.stop, c.then)
		assert.Less(t, first, then, "%s/%s: %q, then %q", c.lesson, c.stop, c.first, c.then)
	}
}

func TestALinkIsSaidToBeHeldOnlyAfterItHasUsedUpItsQuota(t *testing.T) {
	s := atTheEnd(t, "mirror", twoSites+`topic orders replicas=3
producer shop linger.ms=0
mirror a-to-b start from=1 on=2 topics=(orders)
wait 5s
configure on=2 mirror.replication.throttled.rate=100

say at=start subject=(offset:0..3)
en: The mirror is throttled.

produce shop orders count=4 key=#%d value=new every=100ms
wait 100ms`, "")
	do(t, s, "motion full")
	assert.Less(t, firstSeen(t, s, "end", "#1"), firstSeen(t, s, "end", "throttled at offset 2"))
}

func TestALinkIsThrottledFromTheFirstFrame(t *testing.T) {
	s := open(t, Options{Start: "pause-resume", Chrome: Canvas, Lang: "en", Motion: "full"})
	do(t, s, "variant stop", "seek stop=slowed")
	assert.Equal(t, 1, firstSeen(t, s, "slowed", "throttled"))
}

// firstSeen is the first frame of the transition to a stop with a text that starts with some words.
func firstSeen(t *testing.T, s *Session, stopID, words string) int {
	const frames = 80
	r := s.run()
	stop := slices.IndexFunc(r.Stops, func(stop lesson.Stop) bool { return stop.ID == stopID })
	require.Positive(t, stop, stopID)
	last := r.Plan.Beats[r.Steps[stop]-1]
	from, to := r.Plan.Beats[r.Steps[stop-1]].Start, last.Start+last.Dur
	for frame := 1; frame <= frames; frame++ {
		s.rest(from + (to-from)*float32(frame)/frames)
		if slices.ContainsFunc(s.Frame(760, 460).Ops, func(op draw.Op) bool {
			return op.Kind == draw.KindText && strings.HasPrefix(op.Text, words)
		}) {
			return frame
		}
	}
	require.Failf(t, "never drawn", "%q on the way to %s", words, stopID)
	return 0
}

func TestAnOutcomeGoesOnceItsStepBeginsToUndoIt(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Theme: "light", Motion: "full"})
	require.NoError(t, s.OpenLesson(figure("stage", `cluster
topic t cleanup.policy=compact segment.ms=1000 delete.retention.ms=1 min.cleanable.dirty.ratio=0
producer p enable.idempotence=false
produce p t records=(alice, bob=1) every=2s
wait 1m
outcome kept given=(b1.tombstone!=none)
en: tombstone still there

say at=kept outcome=kept
en: The first pass keeps the tombstone.

produce p t records=(carol=1)
wait 1m`, "outcome=kept")))
	do(t, s, "seek stop=end")
	r := s.run()
	for n := r.Steps[s.playhead.StopNow()]; n > 0; n-- {
		w := watchedStep{Session: s, step: r.Timeline.Step(n), beat: r.Plan.Beats[n-1]}
		if w.has(event.RecordRemoved) {
			isStale := func(op draw.Op) bool { return op.Text == "tombstone still there" }
			assert.True(t, slices.ContainsFunc(w.textsAt(0), isStale))
			assert.False(t, slices.ContainsFunc(w.textsAt(0.9), isStale))
			return
		}
	}
	t.Fatal("the tombstone was never removed")
}

func TestATransactionsRecordIsUndecidedAsItLands(t *testing.T) {
	const frames = 40
	s := bareScene(t, "lesson=tombstones-and-markers&scene=clean-transfer")
	do(t, s, "motion full")
	r, seen := s.run(), 0
	from, to := r.StopBeat(r.FindStop("funded")), r.StopBeat(r.FindStop("undecided"))
	for frame := range frames {
		s.rest(from + (to-from)*float32(frame)/frames)
		for _, group := range figureFrame(s, wideFigure).Groups {
			if group.Role == draw.RoleRecord && strings.Contains(group.Say, "bob") {
				seen++
				assert.Contains(t, group.Say, s.say("describe.undecided"), "frame %d", frame)
			}
		}
	}
	assert.Positive(t, seen)
}
