//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestChallengesSayWhyAnAttemptFailed(t *testing.T) {
	for _, c := range []struct{ challenge, moves, feedback string }{
		{"loss", "20s", ""},
		{"loss", "1s; kill b1; 3s", ""},
		{"loss", "1s; kill b1; 14s", "broker 2 already had every acknowledged record"},
		{"loss", "1s; kill b1; 14s; start b1", ""},
		{"loss", "1s; " + isolateLeader, "is cut off from the leader"},
		{"loss", "1s; " + isolateLeader + "; kill b1; 14s", "over its cut link to broker 1"},
		{"loss", "restart shop acks=all; 3s; cut b1 b2; cut b1 b3; 3s; kill b1; 14s",
			"with `acks=all` the leader waits"},
		{"loss", "stop b2; stop b3; 3s; kill b1; 14s", "has no leader"},

		{"duplicate", "2s; drop shop>b1; 9s", "was a request, not a response"},
		{"duplicate", "drop-response shop; 3s", "A response went missing"},
		{"duplicate", "restart shop retries=0; 3s; drop-response shop; 40s", "never repeats"},
		{"duplicate", "restart shop enable.idempotence=true; 3s; drop-response shop; 40s",
			"is now idempotent"},

		{"reorder", "stop b3; start b3; 10s", "happened to arrive in order"},
		{"reorder", "restart shop enable.idempotence=false " +
			"max.in.flight.requests.per.connection=1; " + solutions["reorder"],
			"one batch at a time"},
		{"reorder", "restart shop enable.idempotence=true; " + solutions["reorder"],
			"is now idempotent"},

		{"deleted-key", missDelete + "; 1s; jump 1h", "at offset 5 is in the active segment"},
		{"deleted-key", missDelete + "; 6s", "waiting for the first cleaner pass"},
		{"deleted-key", missDelete + "; 20s", "has marked the tombstone"},
		{"deleted-key", missDelete + "; 20s; jump 1h", "The tombstone has expired"},
		{"deleted-key", missDelete + "; 20s; start b3; 5s", "came back while the tombstone"},
		{"deleted-key", deleteCarol + "; 3s", "Every replica has received the tombstone"},
		{"deleted-key", deleteCarol + "; 3s; stop b3", "Every replica has received the tombstone"},
		{"deleted-key", deleteCarol + "; 3s; stop b3; 20s; jump 1h; 20s; start b3; 10s",
			"the key is back on none"},

		{"lso", "traffic shop orders stop; 3s; " + openTransaction + "; 30s", "behind the LSO: 1."},
		{"lso", openTransaction + "; txn bank commit; 5s", "was committed"},
		{"lso", openTransaction + "; txn bank abort; 5s", "was aborted"},
		{"lso", openTransaction + "; restart bank; txn bank init; 5s", "`initTransactions` aborts"},

		{"failover", "traffic shop orders stop; 3s; restart shop on=2; send shop orders; 5s",
			"read-only while it is being mirrored"},
		{"failover", failOverCaughtUp + "; 1s; restart shop on=2; send shop orders; 2s",
			"STOPPING"},
		{"failover", failOverCaughtUp + "; 1s; restart shop on=2; send shop orders; 15s",
			"send again"},
		{"failover", failOverCaughtUp + "; 3s; drop-response shop; send shop orders; 15s",
			"stopped copying at offset 9"},
	} {
		t.Run(c.challenge+" "+c.moves, func(t *testing.T) {
			s := operate(t, "variant challenge-"+c.challenge+"; "+c.moves)
			goal := openGoal(t, s)
			assert.Empty(t, goal.UndoLine)
			assert.Equal(t, goal, openGoal(t, requireLinkReopens(t, s)))
			if c.feedback == "" {
				assert.Empty(t, goal.Feedback)
				return
			}
			assert.Contains(t, strings.ReplaceAll(goal.Feedback, "\u00a0", " "), c.feedback)
			perform(t, s, "lang ru")
			assert.Regexp(t, "^[^{—]*[а-я][^{—]*$", openGoal(t, s).Feedback)
		})
	}
}
