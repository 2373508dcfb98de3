package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
)

func recountRetries(t *testing.T, c *recount, card machine.Card, link string) {
	require.Equal(t, c.number("total.duplicated"), countOn(card, 0), link)
	require.EqualValues(t, countLate(c.all(cluster.Log(c.world, 1, 0, 0))), countOn(card, 1), link)
}

// countLate counts the orders that were first written after one with a higher number.
func countLate(records []storedRecord) (late int) {
	var highest int64
	for _, r := range distinct(records) {
		if numberIn(r.value) < highest {
			late++
		}
		highest = max(highest, numberIn(r.value))
	}
	return late
}

func recountBookmark(t *testing.T, c *recount, card machine.Card, link string) {
	require.Equal(t, c.reread, countOn(card, 0), link)
	require.Equal(t, c.appended-c.committed, countOn(card, 2), link)
}

// isAbout reports whether a move on a message means a record, in a run that began at a time.
func (m timedMove) isAbout(r record.Record, start api.Time) bool {
	return m.record == string(r.Key)+"="+string(r.Value) ||
		m.record == gameplay.Next && r.Timestamp >= start.Add(m.at).MS()
}

// dropByHand drops the oldest message that a move means. It gives up on one that nobody will send.
func dropByHand(t *testing.T, s *Session, move timedMove) (isOver, isRefused bool) {
	const patience = 10 * api.Second
	w := s.playhead.World()
	isMeant := func(r record.Record) bool { return move.isAbout(r, w.Now.Add(-clocked(s))) }
	for _, m := range cluster.MessageList(w) {
		if m.Request.Kind != api.Produce || m.Arrived || m.Lost != why.None ||
			m.Answer != strings.HasSuffix(move.line, "response") {
			continue
		}
		records, err := m.Request.Parts[0].Data.Records()
		require.NoError(t, err)
		if slices.ContainsFunc(records, isMeant) {
			require.NoError(t, s.performAll([]string{"drop " + network.MessageName(m.ID)}))
			return true, false
		}
	}
	isKept := slices.ContainsFunc(w.Producers[0].Client.Batches, func(b producer.Batch) bool {
		return slices.ContainsFunc(b.Records,
			func(r producer.Sent) bool { return isMeant(r.Record) })
	})
	isRefused = move.record != gameplay.Next && !isKept && clocked(s) >= move.at+patience
	return isRefused, isRefused
}

func TestTheProducersMachineShowsWhatBecomesOfARequest(t *testing.T) {
	const lostOK = "move send; move lose-response; "
	const twoLost = "move lose-request; 30s; move send; 300ms; move send; "
	for _, c := range []struct{ name, world, moves, want, wrong string }{
		{name: "a press waits", world: "1", moves: "move lose-response; 1m", want: "will act on"},
		{name: "a lost response", world: "1", moves: lostOK + "2s", want: "response lost"},
		{name: "lost requests", world: "1", moves: twoLost + "1s", want: "request lost",
			wrong: "response lost"},
		{name: "a duplicate", world: "1", moves: lostOK + "8s", want: "took the retry of #2"},
		{name: "a known retry", world: "2", moves: lostOK + "8s", want: "seen before"},
		{name: "its lost response", world: "2", moves: lostOK + "2s; move lose-response; 5s",
			want: "response lost"},
		{name: "a lost retry", world: "2", moves: lostOK + "2s; move lose-request; 5s",
			want: "request lost", wrong: "seen before"},
		{name: "overtaking", world: "1", moves: twoLost + "8s", want: "so they are out of order",
			wrong: "came back"},
		{name: "five batches", world: "2", moves: strings.Repeat("move send; 3s; ", 6) + "1s",
			want: "remembers seq 2–6"},
		{name: "harm stays", world: "1", want: "dup.",
			moves: lostOK + "9s" + strings.Repeat("; move send; 3s", 9)},
		{name: "a stranger", world: "2", moves: lostOK + "2s; move crash; 3s", want: "a new PID"},
		{name: "a harmless crash", world: "2", moves: twoLost + "1s; move crash; 5s",
			want: "0 Duplicates 0 Out of order", wrong: "dup"},
	} {
		s := openMachine(t, "machine-retries")
		perform(t, s, "machine world="+c.world+"; "+c.moves)
		words := spaced(strings.Join(drawnWords(figureFrame(s, phoneFigure)), " "))
		assert.Contains(t, words, c.want, c.name)
		if c.wrong != "" {
			assert.NotContains(t, words, c.wrong, c.name)
		}
	}
}

func TestAnEarlyPressNamesItsOrder(t *testing.T) {
	s := openMachine(t, "machine-retries")
	perform(t, s, "move send; 200ms; move send; move lose-response")
	assert.Equal(t, "alice=#2", s.run().Following.Script[2].Object)
	assert.True(t, isHeld(s, "move lose-response"))
	perform(t, s, "2s")
	assert.False(t, isHeld(s, "move lose-response"))
}

func TestALongLogKeepsItsStartAndItsBookmarkInReach(t *testing.T) {
	s := openMachine(t, "machine-bookmark")
	perform(t, s, "move off"+strings.Repeat("; move send-bob; 1s", 20))
	assert.Subset(t, drawnWords(figureFrame(s, phoneFigure)), []string{"#1", "#3", "#22"})
	assert.True(t, isOffered(s, "move reset on=0"))
}

func TestNoRecordFliesOverAButton(t *testing.T) {
	s := openMachine(t, "machine-acks")
	perform(t, s, "move off on=b1; 6s; move slow on=b3")
	for range 60 {
		perform(t, s, "100ms")
		frame := figureFrame(s, phoneFigure)
		for _, button := range frame.Groups {
			for _, tile := range frame.Groups {
				if strings.HasPrefix(button.ID, "move ") && tile.Role == draw.RoleRecord {
					require.True(t, tile.Box.Meet(button.Box).Empty(), s.Link())
				}
			}
		}
	}
}

func TestAMistakeInAnOrderOrAResendIsNamed(t *testing.T) {
	s := openMachine(t, "machine-bookmark")
	for command, want := range map[string]string{
		"send shop orders customers=(bob) value=paid": "customers",
		"restart billing resend":                      "billing",
		"restart shop resend after=1s":                "resend",
	} {
		assert.ErrorContains(t, s.Do(command), want, command)
	}
}

func TestALowWindowKeepsAMachinesMoves(t *testing.T) {
	s := open(t, Options{Start: "machine-retries", Lang: "en"})
	assert.Contains(t, drawnWords(s.Frame(760, 460)), "Lose a response")
}
