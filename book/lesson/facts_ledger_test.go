package lesson_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// checkLedger describes billing by its saved, doubled, known and missed records, and a cause.
func checkLedger(t *testing.T, clients, cause string, rows map[string][2]string) {
	describe := func(w *world.World) string {
		var values []string
		for _, name := range []string{"saved", "doubled", "known", "missed", cause} {
			value, err := lesson.Fact(w, "billing."+name)
			require.NoError(t, err)
			values = append(values, value)
		}
		return strings.Join(values, " ")
	}
	for rule, row := range rows {
		scenario.Check(t, "cluster latency=1s; topic orders; "+clients, describe,
			[]scenario.Row{{Rule: rule, Commands: row[0], Want: row[1]}})
	}
}

const (
	ledgerReader = "consumer billing orders group=g processing=2s group.protocol=classic " +
		"group.instance.id=b auto.offset.reset=earliest "
	oneOrder = "; wait 20s; send shop orders customers=(alice); "
)

func TestAnOutboxSendsUntilTheOK(t *testing.T) {
	const (
		memory  = "producer shop keep=memory linger.ms=0 "
		outbox  = "producer shop keep=outbox linger.ms=0 "
		lost    = oneOrder + "drop shop>b1; "
		restart = "crash shop; wait 2s; restart shop; wait 20s"
	)
	checkLedger(t, ledgerReader+"commit=after keep=results", "missed-cause", map[string][2]string{
		"memory dies with its process": {memory + lost + restart, "0 0 0 1 forgotten"},
		"a request outlives it":        {memory + oneOrder + "crash shop", "0 0 0 0 no-damage"},
		"so does an outbox": {outbox + lost + restart,
			"1 0 0 0 no-damage"},
		"which waits for a restart": {outbox + lost + "crash shop; wait 1m",
			"0 0 0 0 no-damage"},
		"and repeats without an OK": {outbox + oneOrder + restart,
			"2 1 0 0 no-damage"},
		"but not after one": {outbox + oneOrder + "wait 3s;" + restart,
			"1 0 0 0 no-damage"},
		"a failure ends a send": {memory + "retries=0" + lost + "wait 2m", "0 0 0 1 failed"},
		"unless it is in an outbox": {outbox + "retries=0" + lost + "wait 2m",
			"1 0 0 0 no-damage"},
		"a hopeless one lets time pass": {outbox + "max.request.size=1" + oneOrder + "jump 300d",
			"0 0 0 0 no-damage"},
	})
}

func TestACrashFallsBetweenTheResultAndTheCommit(t *testing.T) {
	const (
		shop    = "producer shop keep=memory linger.ms=0"
		first   = ledgerReader + "commit=first keep=results" + oneOrder
		after   = ledgerReader + "commit=after keep=results" + oneOrder
		withIDs = ledgerReader + "commit=after keep=ids" + oneOrder
		crash   = "; crash billing; restart billing; wait 20s"
	)
	checkLedger(t, shop, "missed-cause", map[string][2]string{
		"work in hand is not missed": {first + "wait 3s", "0 0 0 0 no-damage"},
		"an early commit skips":      {first + "wait 3s" + crash, "0 0 0 1 passed"},
		"and never repeats":          {first + "wait 6500ms" + crash, "1 0 0 0 no-damage"},
	})
	checkLedger(t, shop, "repeat-cause", map[string][2]string{
		"a late commit never skips": {after + "wait 3s" + crash, "1 0 0 0 no-damage"},
		"but repeats":               {after + "wait 4500ms" + crash, "2 1 0 0 reread"},
		"until it has arrived":      {after + "wait 6s" + crash, "1 0 0 0 no-damage"},
		"an ID stops a reread":      {withIDs + "wait 4500ms" + crash, "1 0 1 0 reread"},
		"and a copy": {withIDs + "send shop orders records=(alice=#1); wait 20s",
			"1 0 1 0 copy"},
		"but not unfinished work": {withIDs + "wait 3s" + crash, "1 0 0 0 no-damage"},
	})
}
