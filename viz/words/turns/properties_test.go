package turns_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/sim/world"
	"highwater/tests/support/suite"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/words/turns"
)

// checkRange checks what holds of every conversation.
func checkRange(t *testing.T, r *player.Run, steps turns.Range) *turns.Told {
	require.LessOrEqual(t, steps.First, steps.Last)
	told := tell(t, r, steps)
	checkOrder(t, r, told)
	for _, told.Lang = range []i18n.Lang{i18n.RU, i18n.EN} {
		checkWords(t, told)
	}
	checkResult(t, r.World(told.Last), told)
	return told
}

func checkOrder(t *testing.T, r *player.Run, told *turns.Told) {
	require.NotEmpty(t, told.Turns)
	for i, turn := range told.Turns {
		assert.Equal(t, i, told.Find(turn.Address), turn.Address)
		for _, cause := range turn.Causes {
			assert.Equal(t, cause, told.Turns[min(told.Find(cause), i-1)].Address,
				"an earlier press")
		}
		if i > 0 {
			assert.Same(t, told.Turns[i-1].After, turn.Before)
		}
		for _, sent := range append([]*conversation.Turn{turn}, turn.Folded...) {
			if sent.Kind == conversation.Message && sent.Leg != conversation.Arrival {
				assert.True(t, runs(sent.Before, sent.From) || runs(sent.World, sent.From),
					"%s: a node that is down sends", sent.Address)
			}
		}
		if i > 0 && turn.Kind == conversation.Message && turn.Leg == conversation.Whole &&
			told.Turns[i-1].Kind != conversation.Time && told.Turns[i-1].Kind != conversation.Fold {
			assert.LessOrEqual(t, told.Turns[i-1].At, turn.Wire.Sent, "%s had left", turn.Address)
		}
	}
	assert.Equal(t, r.World(told.Last).Hash(), told.Turns[len(told.Turns)-1].After.Hash())
}

func runs(w *world.World, id api.NodeID) bool {
	if id.IsBroker() {
		return w.Broker(id) != nil && w.Broker(id).Up
	}
	p := w.Producer(w.Name(id))
	return p == nil || !p.Client.Closed
}

// raw matches a missing text, an unfilled placeholder, a trace's name of a node, a timestamp, a
// number that stands for none, and bytes that are no text.
var raw = regexp.MustCompile(
	"\\[[a-z]+\\.|\\{[a-z]|(^|[^\\\\])``|<nil>|[ ^]\\d?b\\d\\b|\\b[1-9]\\d{12}|" +
		" [-−]\\d|[\\x00-\\x08]")

func checkWords(t *testing.T, told *turns.Told) {
	var check func(*conversation.Turn)
	check = func(turn *conversation.Turn) {
		w := told.Words(turn)
		assert.NotEmpty(t, w.Label, turn.Name)
		assert.Regexp(t, `[.?]$`, w.Headline, turn.Name)
		questions := told.Offers(turn)
		assert.NotRegexp(t, raw, strings.Join(append(questions, w.Headline, w.Explanation,
			w.Label, w.Formula, w.Reached, w.Origin, w.Folded), " "), "%s %s", turn.Address,
			turn.Name)
		assert.True(t, holds(w.Formula), "%s: %s", turn.Address, w.Formula)
		if turn.Message != nil {
			for _, field := range turn.Fields() {
				assert.NotContains(t, told.Meaning(field.Name), "[meaning.")
			}
		}
		for _, inner := range turn.Opened() {
			check(inner)
		}
	}
	for _, turn := range told.Turns {
		check(turn)
	}
}

var comparison = regexp.MustCompile(`^\D+(\d+) ([<>≤≥=≠]) \D+(\d+)$`)

// holds is false for a comparison of two plain numbers that is untrue.
func holds(formula string) bool {
	m := comparison.FindStringSubmatch(strings.Join(strings.Fields(formula), " "))
	if m == nil {
		return true
	}
	x, _ := strconv.Atoi(m[1])
	y, _ := strconv.Atoi(m[3])
	return map[string]bool{"<": x < y, ">": x > y, "≤": x <= y, "≥": x >= y, "=": x == y,
		"≠": x != y}[m[2]]
}

// checkResult compares the last words with the world's own account of its damage.
func checkResult(t *testing.T, end *world.World, told *turns.Told) {
	last, say := told.Turns[len(told.Turns)-1], func(key string) string {
		return texts(t).Say(i18n.EN, key)
	}
	require.Equal(t, conversation.Result, last.Kind)
	w := told.Words(last)
	for _, harm := range last.Outcome.Harm {
		assert.Contains(t, end.Damage(), harm)
	}
	switch w.Headline {
	case say("turn.result"):
		assert.Empty(t, end.Damage())
	case say("ending.same"):
		checkSameDamage(t, told, end)
	}
	if c := told.Question.Record; c != nil && c.Harm != nil && told.Question.Branch == nil {
		assert.NotEmpty(t, last.Outcome.Harm)
	}
}

// checkSameDamage asks the audit whether a fault has really added no harm to the told partitions.
func checkSameDamage(t *testing.T, told *turns.Told, end *world.World) {
	original := told.Question.Branch.Original
	for _, d := range end.Damage() {
		isTold := slices.ContainsFunc(told.Turns,
			func(turn *conversation.Turn) bool { return turn.Partition() == d.TP })
		if isTold && len(end.Traffic) == 0 {
			assert.Equal(t, conversation.DamageLike(original.World(original.Len()), &d),
				conversation.DamageLike(end, &d), d.Kind)
		}
	}
}

// checkBranches tries the first fault of each kind, or with suite.AllCombinations every one.
func checkBranches(t *testing.T, r *player.Run, told *turns.Told) {
	tried := map[conversation.Fault]bool{}
	for _, turn := range told.Turns {
		for _, fault := range turn.Faults {
			kind := conversation.Fault{Name: fault.Name}
			if suite.AllCombinations() {
				kind.Step, kind.Node = fault.Step, fault.Node
			}
			if !tried[kind] {
				tried[kind] = true
				t.Run(turn.Address.String()+" "+fault.Command,
					func(t *testing.T) { checkBranch(t, r, told, fault) })
			}
		}
	}
}

func checkBranch(t *testing.T, r *player.Run, parent *turns.Told, fault conversation.Fault) {
	head := player.NewPlayhead(&player.Figure{})
	head.Run = r
	head, steps, err := parent.Branch(head, fault)
	require.NoError(t, err)
	told := checkRange(t, head.Run, steps)
	if scene := parent.Question.Scene; scene != nil {
		assert.Equal(t, scene.Name, head.Run.SceneAt(head.Run.StopAhead(head.Beat)).Name)
	}
	assert.True(t, slices.ContainsFunc(told.Turns, func(turn *conversation.Turn) bool {
		return turn.Name == conversation.Down && turn.From == fault.Node ||
			turn.Name == conversation.Lost && turn.To == fault.Node
	}), "the fault is not told")
}
