//go:build full

package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFirstScreenWritesARecord(t *testing.T) {
	s := open(t, Options{Start: "basics", Motion: "none"})
	next := s.Status().Navigation[1]
	require.Equal(t, "Write a record", next.Label)
	do(t, s, next.Line)
	require.EqualValues(t, 1, s.playhead.World().Counters().Acknowledged)
	do(t, s, "next")
	require.Equal(t, "Next", s.Status().Navigation[1].Label)
}

func TestControlsAppearWhenTheReaderActsOrAsks(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	for _, step := range []struct {
		line string
		want bool
	}{
		{"lesson deleted-comes-back", false}, {"next", false}, {"select b1", false},
		{"experiment on", true}, {"next", true}, {"experiment", false},
		{"wait 10s", true}, {"undo", true}, {"redo", true}, {"experiment off", false},
		{"seek stop=free", false}, {"experiment", true}, {"back", true}, {"experiment off", false},
		{"compare", true}, {"experiment off", false},
		{"experiment", true}, {"lesson segments", false}, {"lesson sandbox", true},
		{"ui figure", true}, {"lesson segments", false}, {"experiment", true},
		{"experiment off", false}, {"ui lab", true},
	} {
		do(t, s, step.line)
		require.Equal(t, step.want, s.Status().Experimenting, step.line)
		require.Equal(t, !step.want, s.panelOf().Reading, step.line)
		require.True(t, step.want || s.Status().Fork == nil, step.line)
	}
}

func TestAChoiceIsNotOfferedAsBothVariantAndParameter(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	for id, want := range map[string][]string{
		"compaction":         {"", "cleaner"},
		"consumer-groups":    {"", "uptime"},
		"segments":           {"codec", "written"},
		"retention":          {"roll"},
		"deleted-comes-back": {"", "retain", "outage"},
	} {
		do(t, s, "lesson "+id, "experiment on")
		var got []string
		for _, o := range s.reader.offers {
			if o.param == nil || !s.run().Lesson.Ignores(s.run().Variant, o.param.Name) {
				got = append(got, s.choiceGroup(o.param).ID)
			}
		}
		assert.Equal(t, want, got, id)
	}
}

func TestEachChoiceHasOneStopAndSurvivesItsOwnUse(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	for _, l := range sampleLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		if s.run().Live() {
			continue
		}
		seen := map[string]int{}
		for _, stop := range s.Status().Stops {
			do(t, s, "lesson "+l.ID, stop.Line)
			if s.Status().Experimenting {
				continue
			}
			if slider := s.slider(); slider != nil && len(slider.Positions) > 0 {
				seen[slider.Name] = 1
			}
			groups := s.choiceGroups()
			require.LessOrEqual(t, len(groups), 1, "%s/%s", l.ID, stop.ID)
			for _, group := range groups {
				seen[group.ID]++
				assert.NotEmpty(t, group.Label, l.ID)
				do(t, s, group.Options[len(group.Options)-1].Line)
				assert.True(t, slices.ContainsFunc(s.choiceGroups(),
					func(g ChoiceGroup) bool { return g.ID == group.ID }), "%s/%s", l.ID, stop.ID)
			}
		}
		for _, o := range s.reader.offers {
			if o.param == nil || !l.Ignores(s.run().Variant, o.param.Name) {
				group := s.choiceGroup(o.param)
				assert.Equal(t, 1, seen[group.ID], "%s: %s", l.ID, group.Label)
			}
		}
	}
}

func TestAdviceIsHeadedByDeclaration(t *testing.T) {
	const text = "lesson id=x part=storage screen=stage\nen: X\n----\n\ncluster\n----\n\n" +
		"say at=production\nen: One.\n----\n\nsay at=last advice\nen: Two.\n----\n"
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLesson(Source{Name: "x.lesson", Text: text}))
	assert.Empty(t, s.Status().Heading)
	do(t, s, "next")
	assert.Equal(t, "In production", s.Status().Heading)
	assert.Equal(t, "In production", s.panelOf().Heading)
}

func TestTheSearchIsOfferedAtTheLastStop(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	do(t, s, "lesson deleted-comes-back")
	assert.Empty(t, s.Status().Quests)
	assert.Empty(t, s.Status().QuestTitle)
	do(t, s, "end")
	assert.Empty(t, s.Status().Quests, "it waits behind Experiment")
	do(t, s, "experiment on")
	assert.NotEmpty(t, s.Status().Quests)
}
