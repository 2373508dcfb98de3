//go:build full

package app

import (
	"flag"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/trace"
	"highwater/viz/app/actionstest"
)

func TestTheCardNeverReassuresFalsely(t *testing.T) {
	const sevenKeys = "traffic shop orders keys=7; " // they load the partitions that these slow
	const groupAway = "alter orders retention.ms=60000 segment.ms=10000; close billing-1; " +
		"close billing-2; wait 30s; traffic shop orders stop; wait 3s; jump 1h"
	for name, c := range map[string]struct{ moves, headline, rest, tone string }{
		"an open stall comes first": {"poll billing-2 hang; wait 5s; kill b1; wait 200s",
			`^Reads stopped for 3 min`, "", "warn"},
		"slow writes are waits": {sevenKeys + "slow b1 by=2s; wait 5m",
			`writes waited up to 1\d s`, "a slow follower, broker 1", "warn"},
		"records die in a buffer": {underMinISR +
			"; wait 20s; restart shop; start b2; start b3; wait 1m",
			`^6\d records lost in a producer’s buffer`, "", "bad"},
		"records are deleted unread": {groupAway,
			`\d\d records deleted unread`, "not final", "bad"},
		"a deletion does not end a stall": {groupAway + "; restart billing-1; wait 30s",
			`reads waited 1 h`, "", "bad"},
		"failed records can be in the log": {"alter orders min.insync.replicas=3; kill b3; " +
			"wait 150s; start b3; wait 1m", `sends failed`, `\d+ failed, yet written`, "bad"},
		"a shutdown is pending": {"quorum down; wait 5s; stop b2; wait 30s",
			"", "not final.*no controller quorum", "warn"},
		"one replica is left": {"stop b2; stop b3; wait 30s",
			"^Nothing was lost", "new records have a single copy", "warn"},
		"a clean rolling restart": {sevenKeys + "wait 5s; rolling-restart async; wait 80s",
			"no write or read was held up", "", "good"},
		"a stall has a cause": {sevenKeys + "wait 5s; cut b1 b2; wait 10s; heal b1 b2; wait 80s",
			"writes waited", "Cause.*: a follower, broker ., was cut off", "warn"},
		"each cause has its share": {"split brokers=(b1); wait 45s", "writes waited",
			"7 s of that: broker 1 went silent.*23 s of that: a request got no response", "warn"},
	} {
		t.Run(name, func(t *testing.T) {
			card := operate(t, c.moves+"; pause").Status().Incident.Outcome
			assert.Regexp(t, c.headline, spaced(card.Headline))
			assert.Regexp(t, c.rest, spaced(card.Totals+" "+strings.Join(card.Causes, " ")))
			assert.Equal(t, c.tone, card.Tone)
		})
	}
}

var (
	cardSeed      = flag.Uint64("card-seed", 0, "the first seed of the random histories of cards")
	cardHistories = flag.Uint64("card-histories", 8, "how many of them to play")
)

func TestTheCardsWaitIsTheLongestFromASendToItsAcknowledgement(t *testing.T) {
	faults := []string{"slow b1 by=2s", "kill b2", "split brokers=(b3)", "drop-response shop",
		"cut b1 b2", "suspend b3", "stall shop b1 for=9s", "rolling-restart async"}
	for i := range *cardHistories {
		seed := *cardSeed + i
		random := rand.New(rand.NewPCG(seed, 3))
		fault := faults[seed%uint64(len(faults))]
		history := operate(t, "pause").run().Timeline
		p := trace.NewPlayer(history, history.Len())
		for _, command := range []string{"wait " + itoa(3000+random.IntN(5000)) + "ms", fault,
			"wait 70s", "traffic shop orders stop", "wait 40s"} {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
		var longest api.Span
		sentAt := map[int64]api.Time{}
		for n := history.Len() + 1; n <= p.Len(); n++ {
			step := p.Timeline().Step(n)
			for _, e := range step.Events {
				send := eventview.Send(&e).Number
				if at, sent := sentAt[send]; e.Kind == event.SendDone && sent {
					longest = max(longest, api.Span(step.At-at))
				} else if e.Kind == event.ClientAppended {
					sentAt[send] = step.At
				}
			}
		}
		if longest < 4*api.Second {
			longest = 0
		}
		assert.Equal(t, longest, p.World().Outcome().Writes.Length, "seed %d: %s", seed, fault)
	}
}

func TestAFinalCardStaysAndEveryStallHasACause(t *testing.T) {
	var finals int
	for i := range *cardHistories {
		seed := *cardSeed + i
		s, random := open(t, Options{Start: sandboxLesson}), rand.New(rand.NewPCG(seed, 2))
		var moves []string
		for range 3 {
			move := actionstest.Random(s.playhead.World(), random)
			wait := "wait " + itoa(1+random.IntN(20)) + "s"
			if s.Do(move) == nil {
				perform(t, s, wait+"; pause")
				moves = append(moves, move, wait)
			}
		}
		perform(t, s, "wait 20s; pause")
		o, card := s.playhead.World().Outcome(), s.Status().Incident.Outcome
		if o.Writes.Length+o.Reads.Length > 0 {
			assert.Contains(t, strings.Join(card.Causes, " "), "Cause: ",
				"seed %d: %q", seed, moves)
		}
		if card == nil || !o.Final {
			continue
		}
		finals++
		perform(t, s, "wait 6m; pause")
		assert.Equal(t, card.Headline, s.Status().Incident.Outcome.Headline,
			"seed %d: %q", seed, moves)
	}
	require.Positive(t, finals)
}
