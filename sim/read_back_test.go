package sim_test

import (
	"fmt"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// tableOfC lists the last value of each key that the consumer c has read, in the order of the log.
func tableOfC(w *world.World) (table string) {
	for _, row := range w.Consumer("c").Reading.Rows {
		table += fmt.Sprintf("%s=%s;", row.Key, row.Value)
	}
	return table
}

func TestAPowerFailureSparesWhatWasFlushed(t *testing.T) {
	const (
		back    = "start b1; wait 30s; "
		read    = back + "consume c t"
		stopped = "stop b1; " + back
	)
	scenario.Check(t, "cluster; topic t; producer p; produce p t records=(a=1, b=2) every=1s",
		tableOfC, []scenario.Row{
			{Rule: "nothing flushes by default", Commands: "kill b1 losing=1; " + read,
				Want: "a=1;"},
			{Rule: "a clean stop flushes", Commands: stopped + "kill b1 losing=2; " + read,
				Want: "a=1;b=2;"},
			{Rule: "a flushed batch is not torn", Commands: stopped + "kill b1 torn; " + read,
				Want: "a=1;b=2;"},
			{Rule: "what came after the stop is lost",
				Commands: stopped + "produce p t records=(c=3); kill b1 losing=3; " + read,
				Want:     "a=1;b=2;"},
			{Rule: "a roll flushes the closed segment",
				Commands: "alter t segment.ms=1000; wait 2s; produce p t records=(c=3); wait 1s; " +
					"kill b1 losing=3; " + read, Want: "a=1;b=2;"},
			{Rule: "a crash forgets the recovery point, and the disk keeps the records",
				Commands: "alter t flush.messages=1; produce p t records=(c=3); kill b1; " + back +
					"kill b1 losing=3; " + read, Want: "a=1;b=2;c=3;"},
		})
}

func TestConsumeWaitsForAnElectedLeader(t *testing.T) {
	scenario.Check(t, "cluster brokers=3; topic t replicas=3; producer p; "+
		"produce p t records=(a=1)", tableOfC, []scenario.Row{
		{Rule: "the new leader serves all that was committed",
			Commands: "elect t next; consume c t", Want: "a=1;"},
		{Rule: "also for a group", Commands: "elect t next; consume c t group=g", Want: "a=1;"},
	})
}

func TestDropRequestLosesOneProduceRequest(t *testing.T) {
	const two = "send p t records=(a=1); wait 1s; send p t records=(b=2); wait 1min; consume c t"
	scenario.Check(t, "cluster brokers=2; topic t assignment=(b1)", tableOfC, []scenario.Row{
		{Rule: "without idempotence, the retries change places",
			Commands: "producer p enable.idempotence=false; drop-request p; " + two,
			Want:     "b=2;a=1;"},
		{Rule: "idempotence keeps their order", Commands: "producer p; drop-request p; " + two,
			Want: "a=1;b=2;"},
		{Rule: "the broker never sees the request",
			Commands: "producer p enable.idempotence=false retries=0; drop-request p; " +
				"produce p t records=(a=1); produce p t records=(b=2); consume c t", Want: "b=2;"},
		{Rule: "a request to another broker arrives",
			Commands: "producer p enable.idempotence=false; drop-request p b2; " + two,
			Want:     "a=1;b=2;"},
	})
}

func TestATimestampCanBeADuration(t *testing.T) {
	scenario.Check(t, "cluster; topic t; producer p", tableOfC, []scenario.Row{
		{Rule: "1970 is past retention.ms", Want: "",
			Commands: "produce p t records=(a=1) timestamps=(-19000d); wait 6min; consume c t"},
		{Rule: "6 days are not", Want: "a=1;",
			Commands: "produce p t records=(a=1) timestamps=(-6d); wait 6min; consume c t"},
	})
}
