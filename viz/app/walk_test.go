package app

import (
	"testing"

	"highwater/viz/app/player"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestArrowsWalkTheStage: the down arrow visits everything on the stage once, in reading order, and
// comes round; the up arrow goes the same way back. Each thing is named.
func TestArrowsWalkTheStage(t *testing.T) {
	s := open(t, Options{Motion: "none", Chrome: Canvas})
	for _, lesson := range []string{"compaction", "retention", "idempotence"} {
		do(t, s, "lesson "+lesson, "next")
		s.Frame(1000, 640)
		n := len(s.things())
		require.Greater(t, n, 3, lesson)
		seen := map[string]bool{}
		var order []string
		for range n {
			require.True(t, s.Key("ArrowDown"))
			st := s.Status()
			require.NotNil(t, st.Selected, s.selectedName)
			assert.NotEmpty(t, st.Selected.Title)
			assert.NotContains(t, st.Said, "{")
			assert.Greater(t, len(st.Said), 4)
			seen[s.selectedName] = true
			order = append(order, s.selectedName)
		}
		assert.Len(t, seen, n, lesson)
		require.True(t, s.Key("ArrowUp"))
		assert.Equal(t, order[n-2], s.selectedName)
		s.Key("ArrowDown")
		s.Key("ArrowDown")
		assert.Equal(t, order[0], s.selectedName, "it comes round")
	}
}

// TestReadingOrder: the broker, then its segments from the left, each before its records.
func TestReadingOrder(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson compaction", "seek stop=before")
	s.Frame(1440, 900)
	var names []string
	for _, x := range s.things() {
		names = append(names, x.name)
	}
	assert.Equal(t, []string{"b1",
		"accounts-0/b1/0.log", "accounts-0/b1/0", "accounts-0/b1/1",
		"accounts-0/b1/2", "accounts-0/b1/3", "accounts-0/b1/4", "accounts-0/b1/5",
		"accounts-0/b1/6", "accounts-0/b1/7"}, names)
}

// TestEnterOpensTheVerbs: Enter lists what can be done, the arrows walk the list, a verb that
// cannot act says why, Enter performs the other, Escape leaves the list and then the thing.
func TestEnterOpensTheVerbs(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson retention", "seek stop=joined")
	s.Frame(1440, 900)
	assert.False(t, s.Key("Escape"), "nothing to leave")
	do(t, s, "select orders-0/b1/0.log")
	s.Key("Enter")
	require.Equal(t, "verbs", s.Status().Panel)
	for range 4 {
		s.Key("ArrowDown")
	}
	s.Key("Enter")
	assert.Contains(t, s.Status().Said, "Delete earlier records")
	assert.Equal(t, "verbs", s.Status().Panel, "it cannot act, so the list stays")
	before := s.Status().Steps
	s.Key("Home")
	s.Key("ArrowDown")
	s.Key("Enter")
	settle(t, s)
	st := s.Status()
	assert.Empty(t, st.Panel)
	require.NotNil(t, st.Fork, "one hundred records were written")
	assert.Less(t, st.Step, before)
	s.Key("Enter")
	assert.True(t, s.Key("Escape"))
	assert.Empty(t, s.Status().Panel)
	require.NotNil(t, s.Status().Selected)
	assert.True(t, s.Key("Escape"))
	assert.Nil(t, s.Status().Selected)
	assert.False(t, s.Key("Escape"))
}

// TestNextEventOfAThing: N goes through the life of a tombstone: written, kept with a horizon,
// removed; Shift N goes back. At the end it says so.
func TestNextEventOfAThing(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson compaction", "begin", "seek 5", "select accounts-0/b1/6")
	var kinds []string
	for range 5 {
		s.Key("KeyN")
		if s.Status().Console.Error != "" {
			break
		}
		for _, e := range s.run().Timeline.Step(s.Status().Step).Events {
			if sel := s.selection(); player.Concerns(&sel, &e) {
				kinds = append(kinds, e.Kind.String())
			}
		}
		assert.NotEmpty(t, s.Status().Said)
	}
	assert.Equal(t, []string{"append", "keep", "horizon", "drop"}, kinds)
	assert.Contains(t, s.Status().Console.Error, "no later events")
	last := s.Status().Step
	s.Key("Shift+KeyN")
	assert.Less(t, s.Status().Step, last)
	assert.Len(t, s.eventBeats(), 3, "the timeline marks the steps")
	do(t, s, "select")
	assert.Empty(t, s.eventBeats())
	require.Error(t, s.Do("follow next"))
}

// TestWalkWithoutAPicture: a shell that has not drawn yet can walk all the same.
func TestWalkWithoutAPicture(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson segments", "seek stop=full", "walk next")
	assert.Equal(t, "b1", s.selectedName)
	do(t, s, "lesson segments", "begin")
	assert.Error(t, s.Do("walk next"), "there is nothing yet")
}

// TestHoverPointsAtAThing: the picture says of it what it says to a pointer that rests there.
func TestHoverPointsAtAThing(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson segments", "seek stop=full")
	s.Frame(1280, 800)
	do(t, s, "hover events-0/b1/0.log")
	at, tip := s.pointer.at, s.hovered.tip
	require.Contains(t, tip, "00000000000000000000.log")
	require.Greater(t, len(s.Frame(1280, 800).Ops), 0)
	do(t, s, "hover")
	require.Empty(t, s.hovered.tip)
	s.Pointer(at.X, at.Y, PointerMove)
	require.NotEmpty(t, s.hovered.tip, "there it is")
	require.Error(t, s.Do("hover m99"))
}
