package lesson

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const smallLevel = `lesson id=small screen=cluster clock=running
en: Small

param flight is=5 values=(5, 10)
en: In flight

param delay is=1ms values=(1ms, 1s)
en: Latency

variant first
en: First

cluster latency=$delay
topic orders
producer shop enable.idempotence=true max.in.flight.requests.per.connection=$flight

outcome lost tone=bad given=(total.lost>0)
en: Lost

outcome news breaks=lost given=(b1.up=0)
en: It is down.

sandbox at=free subject=all card=lost account=news
en: Play.

move crash on=b1 do=(kill @) given=(@.up=1)
en: Crash

move start on=b1 do=(start @) given=(@.up=0)
en: Start

move stop on=b1 do=(stop @)
en: Stop

round first dials=(flight)
en: Choose.

promise lost moves=(crash, start) limits=(crash<=1) steps=2 pauses=(1s, shop.acked) aftermath=5s
en: Nothing is lost
note en: in one crash

`

func playLevel(text string, own ...Setting) (*Run, error) {
	l, err := Parse("small", []byte(text))
	if err != nil {
		return nil, err
	}
	return l.Play("", own)
}

func TestAPromiseCoversItsMovesWithinTheirLimits(t *testing.T) {
	run, err := playLevel(smallLevel)
	require.NoError(t, err)
	promise := run.Round().Promises[0]
	assert.True(t, promise.Covers([]string{"crash", "start"}))
	assert.False(t, promise.Covers([]string{"crash", "start", "crash"}))
	assert.False(t, promise.Covers([]string{"stop"}))
	assert.Len(t, run.Stops[0].Moves, 2, "a round offers only the moves of its promises")
}

func TestARefusedDesignHasKafkasReason(t *testing.T) {
	_, err := playLevel(smallLevel, Setting{Name: "flight", Value: "10"})
	var refusal *Refusal
	require.ErrorAs(t, err, &refusal)
	assert.Contains(t, refusal.Reason, "max.in.flight.requests.per.connection")
}

func TestAVerdictCountsOnlyForTheRulesThatWereSearched(t *testing.T) {
	run, err := playLevel(smallLevel)
	require.NoError(t, err)
	searched := smallLevel + run.Round().VerdictLine(&run.Round().Promises[0], Verdict{Attacks: 7})
	holds := func(old, edited string, own ...Setting) bool {
		run, err := playLevel(strings.ReplaceAll(searched, old, edited), own...)
		require.NoError(t, err)
		return run.Round().Holds(Design{"5"})
	}
	assert.True(t, holds("\n", " \r\n"))
	assert.True(t, holds("en: Choose.", "en: Pick one."))
	assert.True(t, holds("\nen: Choose.", " price=(lost) trial=(1s)\nen: Choose.\nnote en: idle"))
	assert.True(t, holds("breaks=lost given=(b1.up=0)", "breaks=lost given=(b1.up=1)"))
	assert.True(t, holds("", "", Setting{Name: "rename", Value: "shop=app"}))
	assert.True(t, holds("en: Choose.", "en: Choose the\nconfigs with acks=all."))
	assert.True(t, holds("round first",
		"configs client=shop add=(linger.ms=5)\nen: Free.\n\nround first",
		Setting{Name: "rename", Value: "shop=app"}))
	assert.False(t, holds("crash<=1", "crash<=2"))
	assert.False(t, holds("total.lost>0", "total.duplicated>0"))
	assert.False(t, holds("kill @", "kill @ losing=1"))
	assert.False(t, holds("", "", Setting{Name: "delay", Value: "1s"}))
}

func TestARoundHasTheSettingsOfItsConfigsBlocksAndNoneOfItsCommands(t *testing.T) {
	run, err := playLevel(strings.Replace(smallLevel, "\noutcome lost", `
topic bills retention.ms=5000
configure min.insync.replicas=1
consumer billing orders group=bills commit=after
configs client=shop add=(linger.ms=5, batch.size=100)
en: Batches.

configs client=shop
en: Check each send.

outcome lost`, 1))
	require.NoError(t, err)
	var got []string
	for _, c := range run.Round().Configs {
		got = append(got, strings.Join(strings.Fields(c.Scope+" "+c.Name+" "+c.Commit), " "))
		for _, advice := range c.Advice {
			got = append(got, fmt.Sprint(advice.Reason.EN, advice.Settings))
		}
	}
	assert.Equal(t, []string{"broker", "topic orders", "producer shop",
		"Batches.[{linger.ms 5} {batch.size 100}]", "Check each send.[]", "topic bills",
		"consumer billing after"}, got)
}

func TestMistakesInALevel(t *testing.T) {
	for _, c := range []struct{ old, edited, message string }{
		{"round first", "configs add=(acks)\n\nround first", "expected NAME=VALUE"},
		{"round first", "configs client=till\n\nround first", "no command above creates till"},
		{"round first", "configs topic=orders client=shop\n\nround first", "not both"},
		{"promise lost", "configs topic=orders\n\npromise lost", "before its first round"},
		{"round first", "round second", "no variant of that name"},
		{"dials=(flight)", "dials=(speed)", `no param "speed"`},
		{"dials=(flight)", "dials=(flight, flight)", "named twice"},
		{"promise lost", "promise late", "no row of that name"},
		{"(crash, start)", "(crash, burn)", `"burn" is not declared`},
		{"crash<=1", "crash<2", "expected a sum of its moves="},
		{"steps=2", "steps=16", "the search is too large"},
		{"steps=2", "", "in steps="},
		{"shop.acked", "shop.mood", "pauses=: fact"},
		{"aftermath=5s", "aftermath=1d", "aftermath=: expected"},
		{"note en: in one crash", "", "which faults it must survive"},
		{"total.lost>0", "total.lost=0", "broken before the clock starts"},
		{"breaks=lost", "breaks=late", "breaks=late needs"},
	} {
		_, err := playLevel(strings.Replace(smallLevel, c.old, c.edited, 1))
		assert.ErrorContains(t, err, c.message, c.edited)
	}
}

func TestAPriceNeedsItsTrialAndItsBasis(t *testing.T) {
	const basis = "\nnote en: in a crash"
	for arguments, want := range map[string]string{
		"price=(lost)" + basis:               "need each other",
		"price=(lost) trial=(1s)":            "needs a note",
		"price=(gold) trial=(1s)" + basis:    `no outcome "gold"`,
		"price=(lost) trial=(stop)" + basis:  `trial=: "stop"`,
		"price=(lost) trial=(2m)" + basis:    "trial=: it may take at most",
		"price=(a, b, c) trial=(1s)" + basis: "at most 2",
	} {
		_, err := playLevel(strings.Replace(smallLevel, "(flight)", "(flight) "+arguments, 1))
		assert.ErrorContains(t, err, want)
	}
}
