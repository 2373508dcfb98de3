package trace

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

var retracedStory = []string{"cluster brokers=3", "topic orders replicas=3", "producer shop",
	"produce shop orders records=(alice=placed)", "kill b1", "wait 20s", "start b1", "wait 5s"}

// retraced plays lines after an earlier timeline, each up to a step, and counts those taken over.
func retraced(t *testing.T, earlier *Timeline, lastStep int, lines ...string) (*Timeline, int) {
	p := NewPlayer(Empty(Journal{Lesson: "test"}), 0)
	if earlier != nil {
		p.Retrace(earlier)
	}
	for _, l := range lines {
		if l == "clock" {
			require.NoError(t, p.RunClock(api.Second))
		} else {
			require.NoError(t, p.Do(l, lastStep), l)
		}
	}
	return p.Timeline(), p.retracing.entries
}

func assertSameHistory(t *testing.T, want, got *Timeline) {
	require.Equal(t, want.Journal(), got.Journal())
	require.Equal(t, want.Len(), got.Len())
	for n := 1; n <= want.Len(); n++ {
		assert.Equal(t, want.Step(n), got.Step(n), "step %d", n)
		assert.Equal(t, want.World(n).Hash(), got.World(n).Hash(), "world %d", n)
	}
}

func TestRetracingGivesTheHistoryThatPlayingGives(t *testing.T) {
	const wait = 5 // the index of the first one
	with := func(line string) []string {
		return slices.Replace(slices.Clone(retracedStory), wait, wait+1, line)
	}
	plain := played(t, retracedStory...)
	inWait := plain.Journal().Lines[wait].At + 2
	for name, c := range map[string]struct {
		earlier, lines           []string
		earlierLast, last, taken int
	}{
		"the same commands":  {retracedStory, retracedStory, StepsMax, StepsMax, 8},
		"a shorter outage":   {retracedStory, with("wait 2s"), StepsMax, StepsMax, wait},
		"further commands":   {retracedStory[:3], retracedStory, StepsMax, StepsMax, 3},
		"a wait cut short":   {retracedStory, retracedStory, StepsMax, inWait, wait + 1},
		"a wait played out":  {retracedStory, retracedStory, inWait, StepsMax, wait + 1},
		"a clock in between": {with("clock"), with("clock"), StepsMax, StepsMax, wait},
	} {
		t.Run(name, func(t *testing.T) {
			earlier, taken := retraced(t, plain, c.earlierLast, c.earlier...)
			require.Less(t, taken, wait, "a plain timeline keeps too few worlds")
			got, taken := retraced(t, earlier, c.last, c.lines...)
			assert.Equal(t, c.taken, taken)
			want, _ := retraced(t, nil, c.last, c.lines...)
			assertSameHistory(t, want, got)
			untouched, _ := retraced(t, nil, c.earlierLast, c.earlier...)
			assertSameHistory(t, untouched, earlier)
		})
	}
}

func TestRetracingTakesOverTheCommonPartOfTwoWaits(t *testing.T) {
	story := func(wait string) []string {
		return []string{"cluster brokers=3", "topic orders replicas=3", "producer shop",
			"traffic shop orders every=1s", wait, "kill b1", "wait 1s"}
	}
	earlier, _ := retraced(t, Empty(Journal{}), StepsMax, story("wait 4s")...)
	inWait := earlier.Journal().Lines[4].At + 5
	untilStep := "wait " + api.Span(earlier.Step(inWait).At-earlier.Step(4).At).String()
	for _, wait := range []string{"wait 2500ms", "wait 9s", untilStep} {
		for _, last := range []int{inWait, StepsMax} {
			got, _ := retraced(t, earlier, last, story(wait)...)
			want, _ := retraced(t, nil, last, story(wait)...)
			assertSameHistory(t, want, got)
			assert.True(t, earlier.snaps[inWait].run.W == got.snaps[inWait].run.W, wait)
			assert.Equal(t, want.run(inWait).Wait, got.run(inWait).Wait, "a fork ends the new wait")
		}
	}
	untouched, _ := retraced(t, nil, StepsMax, story("wait 4s")...)
	assertSameHistory(t, untouched, earlier)
}

func TestRetracingDoesNotKeepEveryCopyOfABacklog(t *testing.T) {
	p := NewPlayer(Empty(Journal{}), 0)
	p.Retrace(Empty(Journal{}))
	for _, command := range []string{"cluster", "topic t", "producer p batch.size=1",
		"send p t count=400", "wait 10s"} {
		require.NoError(t, p.Do(command, StepsMax))
	}
	require.Less(t, len(p.t.snaps), p.Len())
}
