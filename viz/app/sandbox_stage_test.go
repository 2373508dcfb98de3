package app

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestTheSandboxsPictureNamesTheCause(t *testing.T) {
	for name, c := range map[string]struct{ moves, shown string }{
		"blocked records": {shown: `\|open\|.*\|blocked\|`,
			moves: "producer t transactional.id=t; txn t init; txn t begin; " +
				"produce t orders partition=0 records=(x=1); " +
				"consumer rc orders group=g2 isolation.level=read_committed; 8s"},
		"a slow consumer": {moves: "processing-time billing-1 4s; 21s",
			shown: `s/record · falling behind\|`},
		"partitions of two topics": {shown: `\|pay-0, pay-1\|`,
			moves: "topic pay partitions=2; consumer p2 pay group=billing; 15s"},
		"unread partitions": {moves: "12s; crash billing-1; restart billing-1; 55s",
			shown: `\|Went unread\|P0: `},
		"an isolated broker": {moves: "cut b1 b2; cut b1 b3; 1s",
			shown: `Broker 1 – Brokers 2, 3\|`},
	} {
		assert.Regexp(t, c.shown, stageText(operate(t, c.moves), draw.P(1100, 560)), name)
	}
}

func TestTheStepsPassABrokerWithoutALog(t *testing.T) {
	s := operate(t, "add-broker; 2s; kill b1; 12s; steps to=3")
	assert.Empty(t, draw.Check(s.Frame(390, 470)))
}
