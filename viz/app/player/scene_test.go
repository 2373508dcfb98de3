package player

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/story"
)

// twoScenes has a stop at every other step: a, b and c in one scene, and d in the next.
func twoScenes() *Run {
	first := subject.Scene{Name: "first", Control: "acks", Form: subject.Switch}
	second := subject.Scene{Name: "second", From: 7, Screen: "mirror"}
	r := &Run{Steps: []int{2, 4, 6, 8}, Plan: story.Plan{Total: 8},
		Lesson: &lesson.Lesson{Screen: "replicas",
			Params: []lesson.Param{{Name: "acks"}, {Name: "outage"}}},
		Stops: []lesson.Stop{
			{ID: "a", Scene: first, Slider: "acks", Say: lesson.Say{EN: "One"},
				Picture: lesson.Picture{Show: []string{"positions"}, Hide: []string{"outcome"}}},
			{ID: "b", Scene: first, Outcome: "lost", Say: lesson.Say{EN: "Longest", RU: "Да"}},
			{ID: "c", Scene: first, Say: lesson.Say{RU: "Третий"}},
			{ID: "d", Scene: second, Slider: "outage", Outcome: "lost"},
		}}
	for step := range 8 {
		r.Plan.Beats = append(r.Plan.Beats, story.Beat{Start: float32(step), Dur: 1})
	}
	return r
}

func TestAStopFollowsTheDeclarationsOfItsOwnScene(t *testing.T) {
	r := twoScenes()
	acks, outage := &r.Lesson.Params[0], &r.Lesson.Params[1]
	assert.Equal(t, []string{"first", "second"}, r.SceneNames())
	assert.Equal(t, "replicas", r.ScreenAt(2))
	assert.Equal(t, "mirror", r.ScreenAt(4), "the learner goes on in the last scene")
	assert.Equal(t, subject.Switch, r.FormOf(acks, 0))
	assert.Equal(t, subject.Handle, r.FormOf(outage, 0))
	assert.Equal(t, []string{"positions"}, r.partsAt(2, false).Shown)
	assert.Empty(t, r.partsAt(3, false).Shown)
	assert.Equal(t, []*lesson.Param{outage}, (&Figure{Control: "acks"}).Controls(r, "second"))
	assert.Equal(t, []*lesson.Param{acks},
		(&Figure{Layout: Bare, Control: "acks"}).Controls(r, "second"), "a figure has its own")
	assert.Equal(t, "One", r.Scenario(i18n.EN))
	assert.Equal(t, "Longest", r.LongestCaption(i18n.EN))
	assert.Equal(t, "Третий", r.LongestCaption(i18n.RU))
}

func TestAControlIsJudgedByItsScenesLastOutcome(t *testing.T) {
	r := twoScenes()
	assert.Equal(t, 1, r.Climax(2))
	r.Stops[0].Scene.Control = ""
	assert.Equal(t, 0, r.Climax(0), "without a control")
	r.Stops[0].Outcome, r.Stops[1].Outcome = "lost", ""
	assert.Equal(t, 0, r.Climax(2))
	r.Stops[0].Outcome = ""
	assert.Equal(t, 2, r.Climax(2), "without an outcome")
}

func TestAFigureLaysOutOnlyItsRangeAndEndsWithAnOutcome(t *testing.T) {
	for _, c := range []struct {
		name    string
		figure  Figure
		stops   []int
		outcome bool // at the stop b
	}{
		{"a lesson", Figure{To: "b"}, []int{0, 1, 2}, false},
		{"a figure that goes on", Figure{Layout: Bare, From: "b"}, []int{1, 2}, false},
		{"one that ends there", Figure{Layout: Bare, To: "b"}, []int{0, 1}, true},
	} {
		r := twoScenes()
		assert.Equal(t, c.stops, c.figure.ShownStops(r, "first"), c.name)
		parts := c.figure.Parts(r, r.StopBeat(1))
		assert.Equal(t, c.outcome, parts.Shows("outcome"), c.name)
	}
}

func TestAnOutcomeOfANewSceneWaitsForItsStop(t *testing.T) {
	r := twoScenes()
	r.Stops[2].Outcome = "lost"
	lost := []subject.Outcome{{Text: "Lost"}}
	r.derived.outcomes = map[outcomeKey][]subject.Outcome{}
	for stop, step := range r.Steps {
		r.derived.outcomes[outcomeKey{stop, step - 1, i18n.EN}] = lost
		r.derived.outcomes[outcomeKey{stop, step, i18n.EN}] = lost
	}
	for beat, want := range map[float32]string{3: "", 4: "Lost", 5: "Lost", 7: "", 8: "Lost"} {
		assert.Equal(t, want, r.OutcomeAt(beat, i18n.EN).Text, beat)
	}
}

func TestTheSetUpOfASceneTakesNoTime(t *testing.T) {
	r := twoScenes()
	r.skipSetUps(&r.Plan)
	for i, beat := range r.Plan.Beats {
		assert.Equal(t, i+1 == 7, beat.Dur < 0.5, "step %d", i+1)
	}
}

func TestTheRunUsedLongestAgoIsForgotten(t *testing.T) {
	runs := newPlayedRuns()
	runs.add("a", &Run{}, 2)
	runs.add("b", &Run{}, 2)
	assert.NotNil(t, runs.use("a"))
	runs.add("c", &Run{}, 2)
	assert.Nil(t, runs.use("b"))
	assert.NotNil(t, runs.use("a"))
}
