package advice

import (
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/sim/trace"
)

func atStop(lesson, stop string) func() string {
	return func() string { return link.To(lesson).With("at", stop).String() }
}

// inSandbox is the link to a history in the sandbox. Both texts have a command on each line, or a
// time to wait. The reader sees the mistake's commands as the actions taken, and the setup's not.
func inSandbox(setup, mistake string) string {
	const lesson = "sandbox"
	journal := trace.Journal{Lesson: lesson}
	for line := range strings.SplitSeq(setup+"\n"+mistake, "\n") {
		text, waits := strings.CutPrefix(strings.TrimSpace(line), "wait ")
		journal.Lines = append(journal.Lines,
			trace.Entry{At: len(journal.Lines), Text: text, RunOn: waits})
	}
	return link.To(lesson).With("j", journal.Link()).
		With("own", strconv.Itoa(strings.Count(setup, "\n")+1)).
		With("v", strconv.Itoa(migrate.Version)).With("at", "~1s").String()
}

// shop has a producer and a consumer, and has written for a while.
func shop(topicSettings string) string {
	return `cluster brokers=3 latency=300ms
		topic orders replicas=3 ` + topicSettings + `
		producer shop acks=all
		consumer billing orders group=billing auto.offset.reset=earliest
		traffic shop orders every=1s
		wait 10s`
}

func emptiedReplicaIsElected() string {
	return inSandbox(shop("min.insync.replicas=2"), `stop b3
		wait 6s
		stop b2
		wait 3s
		wipe b2 orders
		kill b1
		wait 12s
		start b2
		wait 10s
		start b1
		start b3
		wait 10s`)
}

func emptyBrokerIsElected() string {
	return inSandbox(shop(""), `stop b3
		stop b2
		wait 3s
		kill b1
		wipe b1 orders
		start b2
		start b3
		wait 15s
		start b1
		wait 10s`)
}

func unreadRecordsAreDeleted() string {
	return inSandbox(shop(""), `close billing
		wait 15s
		delete-records orders before=20
		restart billing
		wait 10s`)
}

func unreadRecordsAreSkipped() string {
	return inSandbox(shop(""), `close billing
		wait 15s
		reset-offsets billing orders to=24
		restart billing
		wait 10s`)
}
