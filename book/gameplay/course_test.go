package gameplay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/api"
)

const smallMachine = `lesson id=small screen=cluster clock=running
en: Small

cluster latency=500ms
topic orders
producer shop enable.idempotence=false linger.ms=0 request.timeout.ms=3000
clock 5s
traffic shop orders every=4s keys=3 customers
clock 1s

outcome harm tone=bad given=(total.duplicated>0)
en: The same words for any number

sandbox at=free subject=all card=harm
en: Play.

move lose on=response do=(drop @)
en: Lose it

move blink on=b1 do=(kill @, 5s, start @ async)
en: Restart it

task grow until=(b1.leo>2)
en: Let the log grow.
`

func scriptOf(t *testing.T, items string) (Script, api.Span) {
	script, length, err := ParseScript(strings.Split(items, ", "))
	require.NoError(t, err)
	return script, length
}

func courseAfter(t *testing.T, items string) *Course {
	l, err := lesson.Parse("small", []byte(smallMachine))
	require.NoError(t, err)
	run, err := l.Play("", nil)
	require.NoError(t, err)
	c := NewCourse(&run.Stops[0], run.Timeline, 100*api.Millisecond)
	script, length := scriptOf(t, items)
	c.Follow(script)
	momentAt(t, c, length)
	return c
}

func momentAt(t *testing.T, c *Course, at api.Span) Moment {
	moment, err := c.At(at)
	require.NoError(t, err)
	return moment
}

func timesOf(c *Course, kind NoteKind) (times []api.Span) {
	for _, n := range c.Notes() {
		if n.Kind == kind {
			times = append(times, n.At)
		}
	}
	return times
}

func TestAPressWaitsTenSecondsForARecordThatNobodyHasSentYet(t *testing.T) {
	assert.Len(t, timesOf(courseAfter(t, "lose bob=#2, 12s"), Made), 1)
	assert.Equal(t, []api.Span{10 * api.Second},
		timesOf(courseAfter(t, "lose bob=#8, 40s"), Missed))
}

func TestADareIsNotMetBeforeAMove(t *testing.T) {
	assert.Equal(t, []api.Span{30 * api.Second}, timesOf(courseAfter(t, "30s, blink, 1s"), Met))
}

func TestAHarmIsNotedWheneverItsNumberGrows(t *testing.T) {
	c := courseAfter(t, "lose next, 20s, lose next, 20s")
	require.EqualValues(t, 2, c.player.World().Counters().Duplicated)
	assert.Len(t, timesOf(c, Damaged), 2)
}

func TestTheClockRunsInAMovesPauseUntilAnotherMoveCutsItShort(t *testing.T) {
	c := courseAfter(t, "blink, 6s")
	start := momentAt(t, c, 0).World.Now
	assert.False(t, momentAt(t, c, 4*api.Second).World.Broker(1).Up)
	assert.True(t, momentAt(t, c, 5*api.Second).World.Broker(1).Up)

	hurried := momentAt(t, courseAfter(t, "blink, 1s, lose next"), api.Second).World
	assert.True(t, hurried.Broker(1).Up)
	assert.Equal(t, start.Add(5*api.Second), hurried.Now)
}

func TestAnOldMomentIsPlayedAgainFromFewStoredWorlds(t *testing.T) {
	c := courseAfter(t, "50s, blink, 20m")
	stored := 0
	c.player.Timeline().FoldClock(c.player.Len(), 0).Thinned(func(int) bool {
		stored++
		return true
	})
	assert.Less(t, stored, 25, "of 84 kept places; a fold must not play the others again")
	for _, after := range []api.Span{api.Second, 200 * api.Second} {
		fresh := courseAfter(t, "50s, blink, "+after.String())
		assert.Equal(t, fresh.player.World().Hash(), momentAt(t, c, fresh.at).World.Hash())
	}
}

func TestACloneOutlivesABranch(t *testing.T) {
	c := courseAfter(t, "lose next, 20s, lose next, 20s")
	clone, hash, harms := c.Clone(), c.player.World().Hash(), timesOf(c, Damaged)
	branch, length := scriptOf(t, "lose next, 16s, blink, 30s")
	c.Follow(branch)
	momentAt(t, c, length)
	assert.Equal(t, hash, momentAt(t, clone, 40*api.Second).World.Hash())
	assert.Equal(t, harms, timesOf(clone, Damaged))
}
