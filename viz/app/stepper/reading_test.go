package stepper

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/conversation"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/fateview"
	"highwater/viz/parts/stepview"
	"highwater/viz/words/turns"
)

func TestOnlyALongConversationIsReadInPieces(t *testing.T) {
	const writes = "cluster; topic orders; producer shop; produce shop orders count="
	const lesson = "lesson id=test screen=replicas; en: Test; "
	for _, row := range []struct {
		rule, text                       string
		isOnlyLastStep, isBranch, isLong bool
	}{
		{rule: "Under five minutes are short.", text: "cluster; clock 299s"},
		{rule: "Five minutes are long.", text: "cluster; clock 5m", isLong: true},
		{rule: "Time before the range does not count.", text: "cluster; clock 5m; topic a",
			isOnlyLastStep: true},
		{rule: "In a branch it does.", text: "cluster; clock 5m; topic a", isBranch: true,
			isOnlyLastStep: true, isLong: true},
		{rule: "499 records are few.", text: writes + "499"},
		{rule: "500 are many.", text: writes + "500", isLong: true},
		{rule: "A lesson can have more.", text: lesson + writes + "500; say at=a why=none; en: A."},
		{rule: "99 commands are few.", text: "cluster" + strings.Repeat("; wait 1ms", 98)},
		{rule: "100 are many.", text: "cluster" + strings.Repeat("; wait 1ms", 99), isLong: true},
	} {
		head := playheadOf(t, row.text)
		steps := turns.Range{First: 1, Last: head.Run.Timeline.Len()}
		if row.isOnlyLastStep {
			steps.First = steps.Last
		}
		if row.isBranch {
			steps.Branch = new(conversation.Branch)
		}
		assert.Equal(t, row.isLong, unread(nil, head, steps).isLong(), row.rule)
	}
}

// slowly makes a stepper that has been read begin again, with a reading of ten calls.
func slowly(s *Stepper) *Stepper {
	slow, calls := unread(s.texts, s.Head, s.steps), 0
	slow.isTable, slow.sheet = s.isTable, s.sheet
	slow.reading = &reading{told: s.told, fates: s.steps.Fates,
		next: func() (int, bool) { calls++; return 10 * calls, calls < 10 }}
	return slow
}

func TestAReadingShowsItsProgressAndThenOpensThePlaceThatWaits(t *testing.T) {
	read := stepsOf(t, oneWrite)
	for place, want := range map[string]int{read.RestingAt(2).Place(): 2, "": 0, "nowhere": 0} {
		s := slowly(read)
		s.OpenWhenRead(place)
		assert.True(t, s.Advance(0))
		s.Toggle(stepview.Records)
		v := s.View(inputOf(s))
		assert.Equal(t, []string{"read 40", "40%"}, []string{v.Headline, v.Position})
		assert.True(t, v.Next.Off)
		assert.Equal(t, stepview.NoSheet, v.Sheet, "the table waits for the turns")
		assert.Nil(t, v.Follow)
		assert.Nil(t, s.Script(inputOf(s)))
		s.Finish()
		assert.Equal(t, read.Count(), s.Count())
		assert.Equal(t, want, s.at, place)
	}
}

func TestATableThatIsBeingReadShowsItsProgress(t *testing.T) {
	s := slowly(NewTable(briefTexts(t), playheadOf(t, oneWrite), nil))
	table := func() *fateview.Table { return s.View(inputOf(s)).Report().Fates.(*fateview.Table) }
	s.Advance(0)
	assert.Equal(t, "read 40", table().Title)
	require.NotNil(t, s.Fates())
	assert.Equal(t, 1, table().Count())
	assert.Equal(t, AtTable, s.Place())
	lines, err := s.Lines(i18n.EN)
	require.NoError(t, err)
	assert.Contains(t, strings.Join(lines, "\n"), s.Following("").RestingAt(1).Place())
}

func TestALongHistoryIsReadToItsEndUnlessItIsClosed(t *testing.T) {
	head := playheadOf(t, oneWrite+strings.Repeat("; produce shop orders count=1", manyCommands))
	s := New(briefTexts(t), head, &player.Figure{}, "nobody", player.Verdict{})
	_, err := s.Lines(i18n.EN)
	assert.Error(t, err, "no record has that key")
	assert.False(t, s.IsReading())
	s.Close()
	(*Stepper)(nil).Close()

	isStopped := false
	s.reading = &reading{stop: func() { isStopped = true }}
	s.Close()
	assert.True(t, isStopped)
}
