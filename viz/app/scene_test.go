package app

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/explain/subject"
	"highwater/viz/draw"
)

const twoScenes = `lesson id=x screen=replicas
en: Two scenes

param copies is=1 values=(1, 2)
en: Replicas

cluster brokers=2
topic orders replicas=$copies
producer shop
produce shop orders records=(alice=paid)
wait 1s
scene copies control=copies as=%s
say at=first subject=(key:alice) show=(watermarks)
en: First.

wait 3h
produce shop orders records=(bob=paid)
wait 1s
outcome safety given=(b1.isr=1) tone=bad
en: One copy

outcome safety given=(b1.isr=2) tone=good
en: Two copies

say at=climax subject=(key:bob) outcome=safety owner=b1
en: Climax.

produce shop orders records=(dave=paid)
scene other play=(down)
produce shop orders records=(carol=paid)
kill b2
say at=last subject=(key:carol)
en: Last.
`

func openScenes(t *testing.T, form subject.Form) *Session {
	s, err := New(Options{Texts: assets.Texts, Chrome: Canvas, Lang: "en", Motion: "full",
		Lessons: []Source{{Name: "x", Text: fmt.Sprintf(twoScenes, form)}}})
	require.NoError(t, err)
	return s
}

func groupsWithRole(f *draw.Frame, role draw.Role) []draw.Group {
	return slices.DeleteFunc(slices.Clone(f.Groups),
		func(g draw.Group) bool { return g.Role != role })
}

func TestARecordKeepsItsNameUntilTheSceneEnds(t *testing.T) {
	s := openScenes(t, subject.Handle)
	alice := groupsWithRole(s.Frame(760, 460), draw.RoleRecord)[0]
	require.Equal(t, "alice paid", alice.Say)
	require.NoError(t, s.Do("seek stop=climax"))
	assert.Equal(t, alice.Box, groupsWithRole(s.Frame(760, 460), draw.RoleRecord)[0].Box)
	assert.Contains(t, s.Status().Description, "alice paid, bob paid")
	assert.Contains(t, s.Status().Description, "HW")
	require.NoError(t, s.Do("seek stop=last"))
	assert.NotRegexp(t, "alice|HW", s.Status().Description)
}

func TestAControlWorksFromTheFirstStopAndIsJudgedAtTheClimax(t *testing.T) {
	for _, form := range []subject.Form{subject.Handle, subject.Switch, subject.Buttons} {
		s := openScenes(t, form)
		var last draw.Box
		for _, hit := range s.Frame(760, 460).Hits {
			if strings.HasPrefix(hit.Line, "slide ") {
				last = hit.Box
			}
		}
		s.Pointer(last.Right()-2, last.Mid().Y, PointerDown)
		s.Pointer(last.Right()-2, last.Mid().Y, PointerUp)
		assert.Equal(t, "first", s.Status().Stop, form)
		assert.Equal(t, 1, s.Status().Slider.At, form)
		assert.Empty(t, s.Status().Slider.Positions[0].Outcome, form)
		require.NoError(t, s.Do("seek stop=climax"))
		assert.Equal(t, "Two copies", s.Status().Outcome, form)
		assert.Equal(t, "One copy", s.Status().Slider.Positions[0].Outcome, form)
	}
}

func TestOnlyWhatASceneShowsTakesTime(t *testing.T) {
	r := openScenes(t, subject.Handle).run()
	for n := r.Steps[0] + 1; n <= r.Steps[2]; n++ {
		step, beat := r.Timeline.Step(n), r.Plan.Beats[n-1]
		assert.Zero(t, beat.Clock, "no strip shows the three hours")
		if n > r.Steps[1] {
			assert.Equal(t, step.Cause.Line == "kill b2", beat.Dur > 0.1, step.Cause)
		}
	}
}

func TestALinkNamesAScene(t *testing.T) {
	s := openScenes(t, subject.Switch)
	require.NoError(t, s.OpenLink("#lesson=x&scene=other"))
	assert.Equal(t, "last", s.Status().Stop)

	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&scene=copies"))
	s.Frame(360, s.FigureHeight(360))
	assert.Equal(t, []string{"first", "climax"}, s.Status().Figure.Stops)
	assert.Equal(t, "buttons", s.Status().Figure.Control.Handle.Form)

	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&scene=copies&control=none"))
	assert.Nil(t, s.Status().Figure.Control)
	assert.ErrorContains(t, s.OpenLink("#lesson=x&scene=copy"), "copies, other")
}

func TestAStageThatIsTooLowSaysWhatItLeavesOut(t *testing.T) {
	s := openScenes(t, subject.Handle)
	assert.Empty(t, s.DroppedParts(760, 460))
	assert.Contains(t, s.DroppedParts(760, 120), "control")
}

func TestAButtonThatDecidesTheFuturePlaysOn(t *testing.T) {
	s := builtinLesson(t, "transactions")
	for position, want := range []string{"COMMIT", "ABORT"} {
		do(t, s, "seek stop=undecided")
		assert.NotContains(t, groupsWithRole(s.Frame(900, 600), draw.RoleControl)[0].Say, ":")
		do(t, s, fmt.Sprint("slide ", position))
		assert.Equal(t, "decided", s.Status().Stop)
		assert.Contains(t, s.Status().Description, want)
	}
}

func builtinLesson(t *testing.T, id string) *Session {
	t.Helper()
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	s, err := New(Options{Lessons: []Source{{Name: id + ".lesson", Text: string(text)}},
		Texts: assets.Texts, Chrome: Canvas})
	require.NoError(t, err)
	return s
}
