package box

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
	"highwater/text/amount"
)

func TestEveryTroubleHasARemedyAndEveryRemedyIsUsed(t *testing.T) {
	const prefix = "explain.remedy-"
	used := map[string]bool{}
	use := func(remedies []string) {
		for _, remedy := range remedies {
			used[prefix+remedy] = true
			assert.True(t, explanations().Has(prefix+remedy), remedy)
		}
	}
	for _, kind := range pasted.Kinds() {
		for _, cause := range kind.Causes {
			remedies := kind.RemediesFor(cause)
			assert.Equal(t, kind.Weight != pasted.Usual, len(remedies) > 0, kind.Key)
			use(remedies)
		}
	}
	for _, c := range detailedMessages {
		f := paste(t, c.text).log.lead()
		use(f.RemediesFor(f.LikelyCauses()[0]))
	}
	for _, key := range explanations().Keys() {
		if strings.HasPrefix(key, prefix) {
			assert.True(t, used[strings.TrimSuffix(key, sourceSuffix)], key)
		}
	}
}

const (
	failedDelete = "ERROR Error while deleting segments for orders-0 in dir "
	consoleExit  = "ERROR Error processing message, terminating consumer process:\n"
)

// detailedMessages pair a message with a part of the advice that its details call for.
var detailedMessages = []struct{ text, want string }{
	{failedDelete + "/data\nIOException: No space left on device", "enlarge it first"},
	{"Member m fenced from the group because the member session expired", "cannot set this"},
	{"UNCLEAN partition change for t-0: leader: -1 -> 2, lastKnownElr: [2] -> []", "fail together"},
	{failedDelete + `D:\data`, "Run Kafka on Linux"},
	{failedDelete + "/data\nNoSuchFileException: /data/orders-0", "clean-up jobs"},
	{failedDelete + "/data\nAccessDeniedException: /data/orders-0", "fsGroup"},
	{failedDelete + "/data\nIOException: Invalid argument", "block volume"},
	{"java.nio.file.NoSuchFileException: /etc/kafka/ca.pem", "the named path exists"},
	{"ERROR [ReplicaFetcher replicaId=1] x\nUnknownTopicOrPartitionException", "own address"},
	{"Error getting request for apiKey: 3 and apiVersion: 9", "Upgrade the older side"},
	{"Error while attempting to create/find topic(s) 'connect-offsets'", "status topics"},
	{"Broker: Message size too large", "If small records fail"},
	{"Broker: Message size too large", "client's limit is not enough"},
	{"No transaction is in process; possible solutions: run", "remove the ID"},
	{"Producer factory does not support transactions", "setTransactionIdPrefix"},
	{"`message.timeout.ms` must be set <= `transaction.timeout.ms`", "60 seconds"},
	{"`message.timeout.ms` must be greater than `linger.ms`", "Raise the delivery timeout"},
	{"`fetch.max.bytes` must be >= `message.max.bytes`", "512 higher"},
	{"`max.poll.interval.ms`must be >= `session.timeout.ms`", "raise only the first"},
	{"orders - marked for deletion", "delete.topic.enable=true"},
	{"InvalidTxnStateException", "commits an empty transaction"},
	{"Application maximum poll interval (9000ms) exceeded by 3ms", "not fatal"},
	{"Commit cannot be completed due to group rebalance", "from outside the group"},
	{"Local: Erroneous state", "pass it to `assign`"},
	{"rdkafka#consumer-1 Local: Erroneous state", "pass it to `assign`"},
	{"[Producer clientId=p] NOT_LEADER_OR_FOLLOWER", "raise `retries`"},
	{consoleExit, "--timeout-ms"},
	{"Local: Message timed out", "security.protocol"},
	{"Broker: Unknown topic or partition", "allow.auto.create.topics"},
	{"ClusterAuthorizationException: Cluster authorization failed.", "WriteDataIdempotently"},
	{"[Runner] The group is rebalancing, re-joining", "sessionTimeout"},
	{"Failed to acquire lock on file .lock in /data", "outlive a crash"},
	{failedDelete + "/data\nIOException: Disk quota exceeded", "only whole segments"},
	{failedDelete + "/data", "first I/O error"},
	{"REBALANCE_IN_PROGRESS", "poll and commit again"},
	{"UNKNOWN_MEMBER_ID", "handler stops heartbeats"},
	{"Topic orders not present in metadata after 60000 ms.", "does not apply"},
	{`{"error_code":500,"message":"Request timed out"}`, "config.storage.replication.factor"},
}

func TestTheRemedyFitsTheDetailsOfTheMessage(t *testing.T) {
	for _, c := range detailedMessages {
		assert.Contains(t, partLines(paste(t, c.text)), c.want, c.text)
	}
}

func TestOnlyAProducerIsToldHowToSend(t *testing.T) {
	for _, text := range []string{
		"ERROR [ReplicaFetcher replicaId=1] x\nNotLeaderOrFollowerException",
		"ERROR [ReplicaFetcher replicaId=1] x\nUnknownTopicOrPartitionException",
		"[Consumer clientId=c] NOT_LEADER_OR_FOLLOWER",
		"FENCED_LEADER_EPOCH",
		"rdkafka#consumer-1 Local: Erroneous state",
	} {
		advice := partLines(paste(t, text))
		assert.Regexp(t, "find the new leader|pass it to `assign`", advice, text)
		assert.NotRegexp(t, "`retries`|`transactional.id`", advice, text)
	}
}

func TestTheConsoleConsumersTotalIsNoPartOfItsException(t *testing.T) {
	const exception = "java.lang.ArithmeticException: / by zero"
	b := paste(t, consoleExit+exception+"\nProcessed a total of 12 messages")
	assert.Equal(t, exception, b.log.lead().RootCause)
	assert.Equal(t, "nothing-consumed", paste(t, "Processed a total of 0 messages").log.lead().Key)
}

func TestOnlyABareTimeoutIsTheConsoleConsumersUsualExit(t *testing.T) {
	const timeout = "org.apache.kafka.common.errors.TimeoutException"
	for _, exception := range []string{timeout, timeout + " \r\nProcessed a total of 12 messages",
		"kafka.consumer.ConsumerTimeoutException"} {
		log := paste(t, consoleExit+exception).log
		assert.Equal(t, "idle-exit", log.lead().Key, exception)
		assert.Zero(t, log.UnrecognisedLines, exception)
		assert.Equal(t, log.TextLines, log.Recognised, exception)
	}
	for _, text := range []string{
		consoleExit + timeout + ": the formatter is slow",
		consoleExit + "java.util.concurrent.TimeoutException",
		consoleExit + timeout + "\n" + consoleExit + "java.lang.ArithmeticException",
	} {
		assert.True(t, paste(t, text).log.isTrouble(), text)
	}
}

func TestWhatDoesNotPassByItselfLeads(t *testing.T) {
	for line, want := range map[string]string{
		"consumer poll timeout has expired": "poll-too-slow",
		"Cached zkVersion [5] not equal":    "isr-version-stale",
		"kafka.errors.NoBrokersAvailable":   "unreachable",
	} {
		lead := paste(t, "INFO Shrinking ISR from 1,2 to 1\nINFO "+line).log.lead()
		assert.Equal(t, want, lead.Key)
		assert.Equal(t, pasted.Stuck, lead.Weight, line)
	}
}

func TestAMessageThatNamesItsReasonLeads(t *testing.T) {
	vague := strings.Repeat("ERROR Failed to construct kafka producer\n", 2)
	assert.Equal(t, "too-many-files", paste(t, vague+"ERROR Too many open files").log.lead().Key)
}

func TestASharedRemedyIsSaidOnce(t *testing.T) {
	b := paste(t, "WARN NOT_ENOUGH_REPLICAS\nWARN FENCED_LEADER_EPOCH\nWARN UNKNOWN_LEADER_EPOCH")
	assert.Equal(t, 1, strings.Count(partLines(b), "enough retries find the new leader"))
}

func TestOnlyUnexplainedErrorsCountAsUnknown(t *testing.T) {
	for text, want := range map[string]int{
		"from shop import OrderError, OrderException":   0,
		"from shop import (\n  OrderException\n)":       0,
		"if type(e) is OrderError:":                     0,
		"case e: OrderException => log(ERROR)":          0,
		"rescue Shop::OrderException":                   0,
		"const level = logLevel.ERROR":                  0,
		"ERROR No sale\nProducerFencedException: old":   0,
		"ERROR No sale\n\nProducerFencedException: old": 1,
		"ERROR No sale\nshop.OrderException: no stock":  2,

		`{"message":"No sale","level":"ERROR","stack_trace":"ProducerFencedException: old"}`: 0,
	} {
		log, err := readLog(text)
		assert.NoError(t, err)
		assert.Equal(t, want, log.UnrecognisedLines, text)
	}
}

func partLines(b *Box) string {
	var lines []string
	for _, part := range b.View(amount.EN).Answer.Parts {
		lines = append(lines, part.Lines...)
	}
	return strings.Join(lines, "\n")
}

func TestALinkOpensTheSameRemedy(t *testing.T) {
	for _, c := range detailedMessages {
		var opened Box
		require.NoError(t, opened.Open(paste(t, c.text).link()), c.text)
		assert.Contains(t, partLines(&opened), c.want, c.text)
	}
}

func TestALinkKeepsWhatTheLineShowedButNotItsText(t *testing.T) {
	for text, summary := range map[string]string{
		"NOT_LEADER_OR_FOLLOWER":                          "not-leader",
		"[Consumer clientId=hush] NOT_LEADER_OR_FOLLOWER": "not-leader,detail:consumer",
		"FATAL hush: NOT_LEADER_OR_FOLLOWER":              "not-leader,weight:stuck,gave-up",
		"WARN Error connecting to node hush:9092":         "unreachable,likely:dns",
	} {
		b := paste(t, text)
		assert.Equal(t, "#setup=log&values="+summary, b.link())
		var opened Box
		require.NoError(t, opened.Open(b.link()))
		want, got := *b.View(amount.EN).Answer, *opened.View(amount.EN).Answer
		got.Conditions, got.Warnings = want.Conditions, want.Warnings // about the line's values
		assert.Equal(t, want, got, text)
	}
}

func TestADamagedLogLinkIsRefused(t *testing.T) {
	for _, field := range []string{"", "detail:cons", "detail:bootstrap", "proven:disk-full",
		"likely:<b>", "weight:usual", "gave-up:no", "colour:red"} {
		var b Box
		assert.ErrorContains(t, b.Open("#setup=log&values=not-leader,"+field), "no answer", field)
	}
}
