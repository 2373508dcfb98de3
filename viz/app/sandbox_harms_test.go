package app

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/book/migrate"
)

const missedTombstone = `cluster brokers=1
topic users cleanup.policy=compact segment.ms=3600000 min.cleanable.dirty.ratio=0.01
producer app
consumer cache users group.id=cache auto.offset.reset=earliest keep=table
produce app users records=(alice=Paris)
wait 10s
close cache
produce app users records=(alice)
jump 2h
produce app users records=(carol=Oslo)
jump 2d
produce app users records=(dave=Bern)
wait 1min
restart cache
wait 10s`

func TestADeletedKeyInAConsumersTableHasAVerdict(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, missedTombstone)
	assert.Contains(t, s.Status().Sandbox.Verdict, "still has `alice=Paris`")
	edit(t, s, strings.Replace(missedTombstone, "jump 2d", "jump 2h", 1))
	assert.Empty(t, s.Status().Sandbox.Verdict)
}

func TestAConsumersCopyOfAReorderedRecordHasNotComeBack(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=3 latency=20ms
topic orders replicas=3 min.insync.replicas=2
producer shop acks=all enable.idempotence=false linger.ms=0
consumer billing orders group.id=billing auto.offset.reset=earliest
produce shop orders records=(alice=created)
alter orders min.insync.replicas=3
stop b3
wait 1s
send shop orders records=(alice=paid)
wait 30ms
alter orders min.insync.replicas=2
send shop orders records=(alice=shipped)
wait 5s`)
	require.Contains(t, s.Status().Sandbox.Verdict, "out of order")
	words := drawnWords(s.Frame(1000, 640))
	assert.NotContains(t, words, "back")
	assert.NotContains(t, words, "came back")
}

func TestTheImageOfASandboxsLinkSkipsItsImpossibleLineAndDatesAnOutput(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "cluster brokers=1\ntopic orders\nstart b1\nwait 30s\nkafka-topics --list")
	exporter := open(t, Options{Sandbox: true, Chrome: Plate, Lang: "en"})
	require.NoError(t, exporter.OpenLink(s.Link()))
	image := exporter.HistoryImage(720)
	require.NotNil(t, image)
	assert.Regexp(t, `(?s)start b1.*30.s.+after.+the.+start`, strings.Join(drawnWords(image), " "))
}

func TestTheVerdictNamesAFailedSendThatWasWrittenAndOnlyAnOutboxRepeatsIt(t *testing.T) {
	const failed = `cluster brokers=1
topic pay
producer shop retries=0 enable.idempotence=false request.timeout.ms=5000
producer other
produce shop pay records=(bob=5)
drop-response shop
produce shop pay records=(alice=10)
`
	s := atSandbox(t)
	edit(t, s, strings.Replace(failed, "shop", "shop keep=outbox", 1)+"wait 20s")
	assert.Contains(t, spaced(s.Status().Sandbox.Verdict), "1 duplicate")

	edit(t, s, failed+"produce shop pay records=(alice=10)")
	assert.NotRegexp(t, "twice|duplicate", cardWords(s), "two typed records are distinct")
	assert.Contains(t, cardWords(s), "1 record reached the log despite the error")
	lostRequest := strings.Replace(failed, "drop-response", "drop-request", 1)
	edit(t, s, lostRequest+"produce shop pay records=(alice=10)")
	assert.NotRegexp(t, "twice|reached the log", cardWords(s))
}

func TestAnOpenTransactionsVerdictNamesItsProducerAndItsStepsTheConsumer(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, migrate.History(`cluster brokers=3 latency=300ms
topic orders replicas=3
producer shop
traffic shop orders every=2s
consumer billing orders group=b isolation.level=read_committed auto.offset.reset=earliest
consumer audit orders group=a auto.offset.reset=earliest
producer bank transactional.id=bank
txn bank init
txn bank begin
send bank orders records=(a=1)
clock 20s`))
	assert.Contains(t, s.Status().Sandbox.Text, "Producer bank has an open transaction")
	do(t, s, s.Status().Sandbox.Offers[0].Line)
	steps := spaced(s.HistoryMarkdown(""))
	assert.Contains(t, steps, "Consumer `billing` waits at offset 2, and gets nothing.")
	assert.NotContains(t, steps, "`audit` waits")
	for range 20 {
		do(t, s, "steps next")
	}
	result := s.Link()
	require.NoError(t, s.OpenLink(link.MustParse(result).With("steps", "24.2.1").String()))
	assert.Equal(t, result, s.Link(), "the result's address in released links")
}

func TestAfterAFailoverTheCardOffersNoneAndTheTableHasThePicturesDowntime(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=3 latency=300ms mirror.version=1
topic orders replicas=3
producer shop
add-mirror
jump 10s
traffic shop orders
clock 8s
outage begin on=1
clock 8s`)
	require.Contains(t, cardWords(s), "You can fail over")
	perform(t, s, "mirror a-to-b stop topics=(orders)")
	assert.NotContains(t, cardWords(s), "You can fail over")
	assert.Contains(t, cardWords(s), "not all clients have moved")
	perform(t, s, "restart shop on=2; 15s")
	drawn := spaced(strings.Join(drawnWords(s.Frame(1000, 560)), " "))
	downtime := regexp.MustCompile(`\d+ s without writes`).FindString(drawn)
	require.NotEmpty(t, downtime, drawn)
	assert.Contains(t, spaced(s.HistoryMarkdown("")), "There were "+downtime)
}
