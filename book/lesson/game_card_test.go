package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/sim/trace"
)

const twoPolicies = `lesson id=policies screen=cluster clock=running
en: Policies

param policy is=delete values=(delete, compact)
en: Policy

cluster
topic balances cleanup.policy=$policy
producer shop
produce shop balances records=(alice=1, bob=2)

outcome lost tone=good
en: none
note en: Lost

outcome lost tone=bad given=(b1.forgotten>0)
en: some

outcome price
en: {b1.records}
note en: On disk

outcome news saves=lost given=(b1.compacted=1)
en: It has kept @.
note en: kept

sandbox at=free subject=all worlds=policy card=(lost, price) account=news
en: Wait.

move wait do=(jump 8d)
en: Wait
`

func policyAfterAWeek(t *testing.T, policy string) (*Game, *trace.Player) {
	l, err := Parse("policies", []byte(twoPolicies))
	require.NoError(t, err)
	run, err := l.Play("", []Setting{{Name: "policy", Value: policy}})
	require.NoError(t, err)
	p := trace.NewPlayer(run.Timeline, run.Timeline.Len())
	require.NoError(t, p.Do("jump 8d", trace.StepsMax))
	return run.Stops[0].Game, p
}

func TestARowKeepsItsLabelAndCountsItsFirstCondition(t *testing.T) {
	g, p := policyAfterAWeek(t, "delete")
	assert.Equal(t, []subject.Harm{{Tone: subject.Bad, Count: 2, Fact: "b1.forgotten"}, {}},
		g.Harms(p.World(), p.Timeline()))
	rows := g.Rows(p.World(), p.Timeline(), "en")
	require.Len(t, rows, 2)
	assert.Equal(t, "Lost: some", rows[0].Labelled())
	assert.Equal(t, "On disk: 0", rows[1].Labelled())
}

func TestARescueNamesItsRecordsOnlyWhileTheyCanBeRead(t *testing.T) {
	_, harmed := policyAfterAWeek(t, "delete")
	g, p := policyAfterAWeek(t, "compact")
	rescue := func() subject.Rescue {
		return g.Rescue(0, "b1.forgotten", harmed.World(), p.World(), p.Timeline(), "en")
	}
	assert.Equal(t, "It has kept alice, bob.", rescue().Text)
	assert.Equal(t, []subject.RecordName{{Key: "alice"}, {Key: "bob"}}, rescue().Records)
	line, _, _ := g.Account(p.World(), p.Timeline(), p.Len(), "en")
	assert.Empty(t, line, "only a replay tells it")

	require.NoError(t, p.Do("kill b1", trace.StepsMax))
	assert.Equal(t, subject.Rescue{Row: "lost", IsAwaited: true}, rescue())
}
