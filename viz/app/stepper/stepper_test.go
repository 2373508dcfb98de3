package stepper

import (
	"io/fs"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/explain/conversation"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/words/turns"
)

var shipped = sync.OnceValues(func() (*i18n.Texts, error) { return i18n.Parse(assets.Texts) })

// atScene opens the steps of LESSON/SCENE as the general rules choose them.
func atScene(t *testing.T, name string) *Stepper {
	return atSceneWithout(t, name, "tell", "fold")
}

// atSceneWithout leaves out the blocks of some verbs. With none, it opens what a reader gets.
func atSceneWithout(t *testing.T, name string, verbs ...string) *Stepper {
	id, scene, _ := strings.Cut(name, "/")
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(id+".lesson", text)
	require.NoError(t, err)
	l.Blocks = slices.DeleteFunc(l.Blocks,
		func(b lesson.Block) bool { return slices.Contains(verbs, b.Verb) })
	played, err := l.Play("", nil)
	require.NoError(t, err)
	texts, err := shipped()
	require.NoError(t, err)
	head := player.NewPlayhead(&player.Figure{})
	head.Run = player.RunOf(played)
	head.Rest(head.Run.StopBeat(head.Run.StopsOf(scene)[0]))
	return open(texts, head, turns.SceneRange(head.Run, scene))
}

func (s *Stepper) goToFirst(t *testing.T, name conversation.Name) {
	i := slices.IndexFunc(s.toldTurns, func(p *toldTurn) bool { return p.Name == name })
	require.Positive(t, i, name)
	s.GoTo(i)
}

func (s *Stepper) ending() string { return s.RestingAt(s.Count()).Caption(i18n.EN) }

func TestAWhatIfPlaysTheRestOfItsSceneAndStartsTheBrokerAgain(t *testing.T) {
	s := atScene(t, "high-watermark/slow-follower")
	s.goToFirst(t, conversation.Append)
	branch, err := s.WhatIf(1)
	require.NoError(t, err)
	var commands []string
	for _, entry := range branch.Head.Run.Timeline.Journal().Lines {
		if entry.At >= branch.steps.First-1 {
			commands = append(commands, entry.Text)
		}
	}
	assert.Regexp(t, `^kill b1;.*slow b3 by=0s;.*start b1;`, strings.Join(commands, ";"))
	assert.Same(t, s, branch.Back(true))

	again, err := atScene(t, "high-watermark/slow-follower").WithFault(branch.Faults()[0])
	require.NoError(t, err)
	assert.Equal(t, branch.ending(), again.ending())
	_, err = s.WithFault(s.Place() + ":flood")
	assert.ErrorIs(t, err, ErrNoFault)
}

func TestEveryStepOfAWhatIfNamesItsFaults(t *testing.T) {
	s := atScene(t, "high-watermark/slow-follower")
	s.goToFirst(t, conversation.Append)
	branch, err := s.WhatIf(1)
	require.NoError(t, err)
	s.GoTo(0)
	assert.Regexp(t, `^What if broker.1 is switched off\?`, branch.Caption(i18n.EN))
	assert.Regexp(t, `^Что, если брокер.1 выключится\?`, branch.Caption(i18n.RU))
	for _, p := range branch.toldTurns[1:] {
		assert.Regexp(t, `^What if broker.1 is`, branch.sentencesOf(p, i18n.EN).Heading)
	}

	branch.GoTo(slices.IndexFunc(branch.toldTurns,
		func(p *toldTurn) bool { return p.Faults != nil }))
	second, err := branch.WhatIf(1)
	require.NoError(t, err)
	assert.Regexp(t, `^What if broker.1 is switched off, and .+\?`, second.Caption(i18n.EN))
}

func TestAWhatIfEndsOnWhatDiffersAndSaysThatItSkipsCommands(t *testing.T) {
	s := atScene(t, "leader-change/early-ok")
	s.goToFirst(t, conversation.FetchDiverging)
	late, err := s.WhatIf(1)
	require.NoError(t, err)
	assert.Contains(t, late.ending(), "Same result.")
	assert.NotContains(t, late.ending(), "bob=paid", "it is lost in both")

	s.goToFirst(t, conversation.Append)
	early, err := s.WhatIf(1)
	require.NoError(t, err)
	assert.Regexp(t, "one record changes. Now, `bob=paid`: in the log once.* Before, .*lost",
		early.ending())
	assert.Contains(t, early.Caption(i18n.EN), "made impossible are left out")
}

func TestAFoldOpensByGroupsAndCloses(t *testing.T) {
	s := atScene(t, "when-it-fails/patience")
	s.goToFirst(t, conversation.Pause)
	count, place := s.Count(), s.Place()
	require.Greater(t, len(s.current().Folded), 100)
	for range 2 {
		before := s.Count()
		s.Unfold()
		assert.LessOrEqual(t, s.Count()-before, 8)
		linked := atScene(t, "when-it-fails/patience")
		require.NoError(t, linked.Open(s.Place()))
		assert.Equal(t, s.Place(), linked.Place())
	}
	s.Fold()
	s.Fold()
	assert.Equal(t, count, s.Count())
	assert.Equal(t, place, s.Place())
}

func TestWhyHasTwoCausesAndLeadsBackOneByOne(t *testing.T) {
	s := atScene(t, "deleted-comes-back/key-returns")
	s.goToFirst(t, conversation.FetchedGap)
	gap := s.at
	s.Why(2)
	assert.Equal(t, conversation.Down, s.current().Name)
	s.GoTo(s.wayBack())
	s.Why(1)
	s.Why(1)
	assert.Equal(t, conversation.Keep, s.current().Name)
	s.GoTo(s.wayBack())
	assert.Equal(t, conversation.Drop, s.current().Name)
	assert.Equal(t, gap, s.wayBack())
}

func TestTheWayToTheEndWaitsForALongReading(t *testing.T) {
	s := atScene(t, "basics/log")
	s.toldTurns = s.toldTurns[:1]
	s.reading = &reading{told: s.told, next: func() (int, bool) { return 100, false }}
	s.GoToEnd()
	s.Advance(1)
	assert.Positive(t, s.at)
	assert.True(t, s.isAtEnd())
}
