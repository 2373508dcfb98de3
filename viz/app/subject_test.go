package app

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
	"highwater/viz/parts/timestrip"
	"highwater/viz/theme"
)

// openSubjectLesson opens testdata/subject.lesson at a stop.
func openSubjectLesson(t *testing.T, o Options, stop string) *Session {
	text, err := os.ReadFile("testdata/subject.lesson")
	require.NoError(t, err)
	o.Lessons, o.Texts, o.Lang = []Source{{Name: "subject", Text: string(text)}}, assets.Texts, "en"
	s, err := New(o)
	require.NoError(t, err)
	do(t, s, "seek stop="+stop)
	return s
}

// largestFirst returns the texts of a 760×400 stage, the largest first.
func largestFirst(s *Session) (texts []string) {
	ops := slices.Clone(s.Frame(760, 400).Ops)
	slices.SortStableFunc(ops, func(a, b draw.Op) int { return int(b.Px - a.Px) })
	for _, op := range ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op.Text)
		}
	}
	return texts
}

func TestOnlyTheSubjectHasLabels(t *testing.T) {
	s := openSubjectLesson(t, Options{Chrome: Canvas}, "setting")
	assert.Contains(t, largestFirst(s), "alice")
	assert.NotContains(t, largestFirst(s), "bob")
	assert.Contains(t, s.hitOf("orders-0/b1/1").Tip, "bob = 250", "a tile tells it on hover")
	assert.Contains(t, s.Status().Tables[0].Rows[1].Cells, "bob", "the tables stay complete")
	assert.Equal(t, [][2]string{{"alice", theme.Light().Key(0).Edge.String()},
		{"bob", theme.Light().Key(1).Edge.String()}}, s.Status().KeyColours)

	do(t, s, s.Status().Picture.Line)
	assert.Contains(t, largestFirst(s), "bob")
	assert.Contains(t, largestFirst(reopenLink(t, s)), "bob")
	do(t, s, s.Status().Picture.Line)
	assert.NotContains(t, largestFirst(reopenLink(t, s)), "bob")
}

func TestTheOutcomeIsTheLargestTextOnceItsStopIsReached(t *testing.T) {
	s := openSubjectLesson(t, Options{Chrome: Canvas}, "setting")
	assert.Equal(t, "alice = 100", s.Status().Outcome)
	do(t, s, "next")
	assert.Empty(t, s.Status().Outcome, "at the question")
	do(t, s, "step")
	assert.Empty(t, s.Status().Outcome, "on the way")
	do(t, s, "next")
	assert.Equal(t, "2 lost", largestFirst(s)[0])
	assert.True(t, strings.HasPrefix(s.Status().Description, "Outcome: 2 lost."))
}

func TestSliderTrackComesFromTheSimulation(t *testing.T) {
	s := openSubjectLesson(t, Options{}, "guess")
	require.Nil(t, s.Status().Slider)
	require.Error(t, s.Do("slide more"))
	do(t, s, "next")
	var track []string
	for _, position := range s.Status().Slider.Positions {
		track = append(track, position.Outcome+" "+position.Tone)
	}
	assert.Equal(t, []string{"1 lost warn", "2 lost warn", "3 lost bad", "4 lost bad"}, track)
	assert.Empty(t, s.Status().Choices, "the parameter is offered once")

	s.Key("BracketRight")
	assert.Equal(t, "3 lost", s.Status().Outcome)
	assert.Equal(t, "3 lost", reopenLink(t, s).Status().Outcome)

	rail := hitOf(t, s, timestrip.SlideLine)
	s.Pointer(rail.X, rail.Y, PointerDown)
	s.Pointer(0, rail.Y, PointerMove)
	assert.Equal(t, "1 lost", s.Status().Outcome, "while it is dragged")
	s.Pointer(0, rail.Y, PointerUp)
	assert.Equal(t, "lost", s.Status().Stop)
	assert.False(t, s.Status().Experimenting)
}

func TestAnsweringStartsTheAnimation(t *testing.T) {
	s := openSubjectLesson(t, Options{Motion: "full"}, "guess")
	require.NoError(t, s.Do(s.Status().Question.Answers[0].Line))
	assert.True(t, s.Status().Playing)
	settle(t, s)
	st := s.Status()
	assert.Equal(t, "lost", st.Stop)
	assert.Contains(t, st.Verdict,
		"The follower lacks the last records. *The right answer:* Records are lost.")
	assert.Equal(t, "Only the leader had them.", st.Why[0].Text)
	assert.Contains(t, st.Visit.Visited, "guess")
	do(t, s, "next")
	assert.Empty(t, s.Status().Verdict)

	do(t, s, "seek stop=guess", "answer guess 2")
	assert.Equal(t, "guess", s.Status().Stop, "without play, the command only answers")
}

func TestAdviceIsOneClickOffThePath(t *testing.T) {
	s := openSubjectLesson(t, Options{Motion: "full"}, "lost")
	require.NoError(t, s.Do("next"))
	for !s.Idle() {
		require.NotContains(t, s.Status().Caption, "acks=all")
		s.Tick(1e7)
	}
	assert.Equal(t, "free", s.Status().Stop)
	assert.NotContains(t, s.Status().Visit.Stops, "production")
	do(t, s, s.Status().Advice.Line)
	assert.Equal(t, "Use `acks=all`.", s.Status().Caption)
	do(t, s, "next", "prev")
	assert.Equal(t, "lost", s.Status().Stop)
}

func TestATaskOffersItsActionsInThePicture(t *testing.T) {
	s := openSubjectLesson(t, Options{Chrome: Canvas}, "free")
	for clicks := 0; !s.Status().Solved; clicks++ {
		st := s.Status()
		require.Less(t, clicks, 5, st.TaskActions)
		require.False(t, st.Experimenting)
		require.Equal(t, "Bring both replicas back in sync.", st.Headline)
		require.NotContains(t, largestFirst(s), "bob", "acting keeps the subject")
		click(s, hitOf(t, s, st.TaskActions[0].Line))
		settle(t, s)
	}
	do(t, s, "wait 1s")
	assert.Equal(t, "Both replicas are in sync.", s.Status().Headline)
	assert.True(t, s.Status().TaskActions[0].Off)
	assert.True(t, s.Status().Visit.Solved)
	do(t, s, "experiment on", "experiment off")
	assert.True(t, s.Status().Solved, "hiding the controls keeps the work")
}
