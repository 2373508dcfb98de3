package turns_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/sim/trace"
	"highwater/tests/support/suite"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/words/turns"
)

// history plays commands, with semicolons between them.
func history(t testing.TB, commands string) (*player.Run, turns.Range) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(commands, ";") {
		require.NoError(t, p.Do(strings.TrimSpace(command), trace.StepsMax), command)
	}
	return player.RunOf(&lesson.Run{Lesson: &lesson.Lesson{}, Timeline: p.Timeline()}),
		turns.Range{First: 1, Last: p.Len()}
}

const (
	oneBroker    = "cluster; topic t; producer p; "
	threeBrokers = "cluster brokers=3; topic t assignment=(b1:b2:b3) "
	compacted    = "cluster; topic t cleanup.policy=compact min.cleanable.dirty.ratio=0.01 " +
		"max.compaction.lag.ms=1; producer p; produce p t records=(k=1); " +
		"produce p t records=(k=2); "
	inTransaction = "cluster; topic t; producer p transactional.id=x; txn p init; txn p begin; " +
		"produce p t records=(a=1); "
)

var longKey = strings.Repeat("k", 70)

var sentences = []struct{ rule, commands, follow, says, never string }{
	{rule: "a send has not failed while it blocks", never: "failed to write",
		commands: oneBroker + "kill b1; produce p t records=(a=1)",
		says:     "The application hands a=1 to producer p"},
	{rule: "nor has a transactional call", never: "failed in",
		commands: "cluster; producer p transactional.id=x; kill b1; txn p init",
		says:     "gets TimeoutException from initTransactions"},
	{rule: "an earlier error keeps the application's name for it", never: "MESSAGE_TOO_LARGE",
		commands: inTransaction + "produce p t size=1048576; txn p commit",
		says:     "RecordTooLargeException"},
	{rule: "a batch that never left is named", says: "gives up on b=2",
		commands: inTransaction + "txn p commit; stop b1; txn p begin; produce p t records=(b=2)"},
	{rule: "two lost requests are not one", says: "Several requests never reached a broker",
		commands: "cluster; topic t; producer p acks=0; drop-request p; produce p t key=a; " +
			"wait 1m; restart p; drop-request p; produce p t key=b; wait 1m"},
	{rule: "a key keeps its backtick", commands: oneBroker + "produce p t key=a`b value=v",
		says: "appends a`b=v at", never: "x60"},
	{rule: "the client measures a record before compression",
		commands: "cluster; topic t; producer p compression.type=gzip max.request.size=800; " +
			"produce p t size=900",
		says: "takes 986 B before compression, and max.request.size is 800 B"},
	{rule: "the numbers of one rejection do not stand for another",
		commands: "cluster; topic t; producer p buffer.memory=800 batch.size=0; " +
			"produce p t size=900; produce p t size=1900",
		says: "The first time: The producer rejected the record: its batch needs 986 B, " +
			"and the whole buffer.memory is 800 B"},
	{rule: "MirrorMaker's rejection has its own limit",
		commands: "cluster; cluster; topic t; producer p; produce p t size=900; " +
			"mirrormaker m from=1 on=2 topics=(t) B.producer.max.request.size=800; wait 1m",
		says: "before compression, and max.request.size of its own producer is 800 B"},
	{rule: "the session that expires after a restart is the earlier process's",
		commands: oneBroker + "consumer c t group=g; wait 8s; crash c; restart c; wait 2m",
		says:     "removes the earlier process of consumer c", never: "no longer in group"},
	{rule: "without a restart, there is no earlier process",
		commands: oneBroker + "consumer c t group=g; wait 8s; crash c; wait 2m",
		says:     "no longer in group", never: "earlier process"},
	{rule: "a rejection names the unfinished commit", commands: halfCommitted, follow: "a",
		says: "previous transaction is unfinished"},
	{rule: "a blocked send names the rebootstrap", says: "has dropped its metadata",
		commands: oneBroker + "produce p t records=(a=1); stop b1; send p t records=(b=1); " +
			"wait 100s; send p t records=(c=1); wait 5s"},
	{rule: "an ISR below its minimum stops writes",
		commands: threeBrokers + "min.insync.replicas=3; producer p; kill b3; " +
			"send p t records=(a=1); wait 20s",
		says: "now below min.insync.replicas", never: "is enough"},
	{rule: "a forced election does not blame the config",
		commands: threeBrokers + "; stop b2; stop b3; kill b1; wait 15s; start b2; wait 5s; " +
			"elect t unclean",
		says: "operator has forced", never: "unclean.leader.election.enable"},
	{rule: "a crash counts what is pending at that moment",
		commands: oneBroker + "produce p t count=5; wait 10s; crash p",
		says:     "No send was waiting", never: "unacknowledged"},
	{rule: "a commit that the power failure took is not blamed on the consumer",
		commands: "cluster; topic t flush.messages=1; producer p; " +
			"consumer c t group=g auto.offset.reset=earliest; " +
			"produce p t key=a; produce p t key=b; wait 10s; close c; kill b1 losing=2; " +
			"start b1; wait 60s; restart c; wait 20s",
		says: "lost that commit", never: "without committing"},
	{rule: "a restarted broker waits for its own session, and no leader changes",
		commands: oneBroker + "produce p t key=a; kill b1; start b1; produce p t key=b",
		says:     "fences it only after", never: "a change of leader"},
	{rule: "a power failure takes nothing that flush.messages has forced to the disk",
		commands: "cluster; topic t flush.messages=1; producer p; produce p t records=(a=1); " +
			"produce p t records=(b=2); kill b1 losing=1 torn; start b1; wait 20s; consume c t",
		says: "reads a=1 and b=2", never: "were lost"},
	{rule: "a busy member does not wait for a heartbeat",
		commands: "cluster; topic t partitions=2; producer p; " +
			"consumer c t group=g processing=30s commit=after group.protocol=consumer; " +
			"consumer d t group=g group.protocol=consumer; wait 11s; " +
			"produce p t partition=0 count=1; close d; produce p t partition=1 count=1; wait 90s",
		says: "still busy with an earlier batch", never: "at its next heartbeat"},
	{rule: "a timeout names the error of its attempts",
		commands: threeBrokers + "min.insync.replicas=3; stop b3; " +
			"producer p delivery.timeout.ms=8000 request.timeout.ms=3000; produce p t key=a",
		says: "last attempt that finished got NOT_ENOUGH_REPLICAS"},
	{rule: "the last step gives each of its notes its cause",
		commands: oneBroker + lostResponse + "wait 1min",
		says:     "request.timeout.ms=30000. The table of records"},
	{rule: "a zombie is called fenced",
		commands: inTransaction + "topic u; producer q transactional.id=x; txn q init; " +
			"produce p u key=b",
		says: "so it is fenced"},
	{rule: "a consumer's own table can keep a deleted key",
		commands: "cluster; topic t cleanup.policy=compact segment.ms=1000 " +
			"delete.retention.ms=1000 min.cleanable.dirty.ratio=0.001; producer p; " +
			"consumer c t group=g auto.offset.reset=earliest keep=table; " +
			"produce p t records=(a=1); wait 10s; close c; produce p t records=(a); wait 1m; " +
			"produce p t records=(b=1); wait 1m; produce p t records=(c=1); wait 1m; " +
			"restart c; wait 20s",
		says: "still has a=1, although the key was deleted"},
	{rule: "a tombstone in another partition deletes nothing",
		commands: "cluster; topic t partitions=2 cleanup.policy=compact; producer p; " +
			"produce p t partition=0 records=(a=1); produce p t partition=1 records=(a)",
		says: "a=1 stays in t-0, because the tombstone of its key went to t-1"},
	{rule: "a later tombstone in its own partition does",
		commands: "cluster; topic t partitions=2 cleanup.policy=compact; producer p; " +
			"produce p t partition=0 records=(a=1); produce p t partition=1 records=(a); " +
			"produce p t partition=0 records=(a)",
		says: "appends", never: "stays in t-0"},
	{rule: "a transaction's timeout is named at the end",
		commands: inTransaction + "wait 2m",
		says:     "aborted 1 transaction that exceeded transaction.timeout.ms"},
	{rule: "a key in two partitions has no order",
		commands: "cluster; topic t partitions=2; producer p; " +
			"produce p t partition=0 records=(a=1); produce p t partition=1 records=(b=1, a=2)",
		says: "a=1 went to t-0, but a=2, which has the same key, went to t-1", never: "more key"},
	{rule: "a member that has left its group cannot commit",
		commands: oneBroker + "produce p t count=1; consumer c t group=g processing=6m " +
			"group.protocol=classic auto.offset.reset=earliest; wait 330s; commit c",
		says: "CommitFailedException"},
	{rule: "under KIP-848, that commit throws nothing",
		commands: oneBroker + "produce p t count=1; consumer c t group=g processing=6m " +
			"auto.offset.reset=earliest group.protocol=consumer; wait 330s; commit c",
		says: "no offset was stored", never: "CommitFailedException"},
	{rule: "a marker is no gap",
		commands: inTransaction + "txn p commit; consume c t group=g; commit c; txn p begin; " +
			"produce p t records=(b=2); txn p commit; consume c t group=g",
		says: "reads b=2", never: "compaction"},
	{rule: "all segments of a check are counted",
		commands: "cluster; topic t segment.ms=100 retention.ms=60000; producer p; " +
			"produce p t count=60 every=200ms; wait 10m",
		says: "deletes 60 segments"},
	{rule: "a missed tombstone is found behind many records",
		commands: "cluster brokers=2; topic t assignment=(b1:b2) cleanup.policy=compact " +
			"segment.ms=1000 delete.retention.ms=1000 min.cleanable.dirty.ratio=0.001; " +
			"producer p; " +
			"produce p t records=(a=1); stop b2; produce p t count=20 key=k%d value=v; " +
			"produce p t records=(a); wait 1m; produce p t records=(b=1); wait 1m; " +
			"produce p t records=(c=1); wait 1m; start b2; wait 20s",
		says: "Offset 21 was the tombstone"},
	{rule: "acks=0 has no acknowledgement",
		commands: "cluster; topic t; producer p acks=0; produce p t records=(a=1); wait 1s",
		says:     "waits for no response", never: "OK"},
	{rule: "a slow member is not called silent",
		commands: oneBroker + "produce p t count=3; " +
			"consumer c t group=g auto.offset.reset=earliest max.poll.interval.ms=10000 " +
			"processing=8s; " +
			"wait 20s",
		says: "max.poll.interval.ms", never: "no heartbeat"},
	{rule: "MirrorMaker names what it skips",
		commands: oneBroker + "produce p t records=(a=1, b=2); cluster; " +
			"mirrormaker mm from=1 on=2 topics=(t) replication.factor=1; wait 70s; close mm; " +
			"delete-topic t on=1; topic t on=1; producer q on=1; " +
			"produce q t records=(c=3, d=4, e=5); restart mm; wait 20s",
		says: "skipped c=3 and d=4", never: "has found no"},
	{rule: "a task that fails names its record and its exception, and skips nothing",
		commands: oneBroker + "cluster; mirrormaker mm from=1 on=2 " +
			"B.producer.max.request.size=99; " +
			"produce p t key=big size=200; produce p t records=(c=3); wait 20s",
		says:  "cannot write a record of big, and its task fails with RecordTooLargeException",
		never: "skipped"},
	{rule: "a stored offset past the end of a new topic is no truncation",
		commands: oneBroker + "produce p t records=(a=1, b=2); cluster; " +
			"mirrormaker mm from=1 on=2; wait 5s; close mm; delete-topic t; topic t; " +
			"produce p t records=(c=3); restart mm; wait 5s",
		says: "so MirrorMaker goes back to its start", never: "truncated"},
	{rule: "a lost record's OK is told beside other writes",
		commands: threeBrokers + "; producer p acks=1; produce p t records=(a=1); stop b3; " +
			"start b3; wait 10s; slow b2 by=20s; produce p t records=(b=2); kill b1; wait 15s",
		says: "gets its OK for b=2"},
	{rule: "an old value waits for the active segment",
		commands: compacted + "produce p t records=(k=3); wait 1m", follow: "k=2",
		says: "has not seen k=3"},
	{rule: "a removed record can be followed",
		commands: compacted + "produce p t records=(k=3); wait 1m", follow: "k=1",
		says: "no broker has k=1"},
	{rule: "a tombstone can be followed",
		commands: compacted + "produce p t records=(k); produce p t records=(x=1); wait 1m",
		follow:   "k=null", says: "horizon has not come"},
	{rule: "a log above its size limit shows the test",
		commands: "cluster; topic t internal.segment.bytes=200 retention.bytes=150; producer p; " +
			"produce p t count=3 every=1s; wait 10m",
		says: "< retention.bytes 150"},
	{rule: "a roll by age names the setting that set its limit",
		commands: "cluster; topic t cleanup.policy=compact max.compaction.lag.ms=60000; " +
			"producer p; produce p t records=(a=1); wait 2m; produce p t records=(a=2)",
		says: "> max.compaction.lag.ms 1 min"},
	{rule: "an abort is told with its reason", commands: inTransaction + "crash p; wait 2m",
		follow: "a", says: "exceeded transaction.timeout.ms"},
	{rule: "an open transaction hides its record", commands: inTransaction + "wait 1s",
		follow: "a=1@0", says: "last stable offset 0 < high watermark 1"},
	{rule: "commands are told, and not the background traffic",
		commands: oneBroker + "topic busy; producer noise; traffic noise busy every=500ms; " +
			"wait 5s; produce p t records=(a=1); wait 5s",
		says: "appends a=1", never: "noise gets"},
	{rule: "a power failure that loses nothing stays out of a record's story",
		commands: "cluster brokers=3; topic t assignment=(b1:b2:b3); producer p acks=1; " +
			"produce p t records=(a=1); wait 1s; split brokers=(b1); produce p t records=(b=1); " +
			"wait 15s; split brokers=(); wait 40s; kill b3 losing=1; start b3; wait 5s",
		follow: "b", says: "and loses b=1", never: "Broker 3 loses"},
	{rule: "a timestamp from the future holds retention up",
		commands: "cluster; topic t retention.ms=1000; producer p; " +
			"produce p t records=(a=1) timestamps=(3000000); wait 10m",
		says: "timestamp in the future"},
	{rule: "what ends a record's wait is told",
		commands: "cluster brokers=2; topic t replicas=2 min.insync.replicas=2; producer p; " +
			"stop b2; send p t records=(a=1); wait 5s; start b2; wait 10s",
		follow: "a", says: "adds broker 2 to the ISR"},
	{rule: "another producer's transaction belongs to the record behind it",
		commands: inTransaction + "producer q; produce q t records=(b=2); crash p; wait 2m",
		follow:   "b", says: "appends the ABORT marker"},
	{rule: "a key means its latest record, in however large a batch",
		commands: oneBroker + "produce p t count=50 key=k value=v%d", follow: "k",
		says: "Now broker 1 has k=v49"},
	{rule: "an equal record is another one",
		commands: compacted + "produce p t records=(k=1, z=1) every=1s; wait 1m",
		follow:   "k=1@0", says: "Now no broker has k=1", never: "gets it."},
	{rule: "a long key is shortened only in its label",
		commands: oneBroker + "produce p t records=(" + longKey + "a=1, " + longKey + "b=2)",
		follow:   longKey + "a", says: "Now broker 1 has kkkkkkkkkkkk…kkkkkkka=1"},
	{rule: "an open transaction holds the cleaner",
		commands: compacted + "producer x transactional.id=x; txn x init; txn x begin; " +
			"produce x t records=(o=1); produce p t records=(k=3, z=1) every=1s; wait 30s",
		follow: "k=2", says: "where an open transaction starts", never: "is the latest"},
	{rule: "a commit's error is told", commands: inTransaction + "wait 2m; txn p commit",
		says: "gets INVALID_TXN_STATE from commitTransaction"},
	{rule: "a call that fails in its producer blames no request",
		commands: "cluster; topic t; producer p transactional.id=x; produce p t count=1; wait 10s",
		says:     "initTransactions must come first", never: "had to retry"},
	{rule: "an expired record waits for the check",
		commands: oneBroker + "alter t retention.ms=3000; wait 1m; produce p t count=1; wait 1m",
		says:     "log.retention.check.interval.ms; stays for at least 3 min 29 s"},
	{rule: "a copy that has missed a tombstone stands above the table",
		commands: compacted + "alter t delete.retention.ms=1000; cluster; " +
			"mirrormaker mm from=1 on=2 topics=(t); wait 10s; close mm; " +
			"produce p t records=(k, b=1, c=1, d=1) every=1m; wait 1m; restart mm; wait 1m",
		says: "! 1 deleted key of A.t-0 in cluster B came back"},
	{rule: "a rejected send displaces no harm",
		commands: "cluster; topic t max.message.bytes=200; producer p enable.idempotence=false; " +
			"produce p t count=1 size=500; drop-response p; produce p t records=(a=1)",
		says: "! t-0 has 1 duplicate"},
	{rule: "a follower that starts anew has got an error",
		commands: threeBrokers + "; producer p; produce p t count=1; stop b3; " +
			"produce p t count=3; delete-records t before=3; start b3; wait 5s",
		says: "OFFSET_OUT_OF_RANGE"},
	{rule: "a protocol without one of its rules is not called safe",
		commands: strings.Replace(compacted, "cluster",
			"cluster compaction=coordinated without=(counts-absent)", 1) +
			"produce p t records=(k=3); wait 1m",
		says: "need not be safe", never: "on every replica"},
}

func TestASentenceHasItsCondition(t *testing.T) {
	for _, c := range sentences {
		t.Run(c.rule, func(t *testing.T) {
			r, steps := history(t, c.commands)
			steps.Follow = c.follow
			said := strings.Join(strings.Fields(strings.Join(checkRange(t, r, steps).Lines(), " ")),
				" ")
			assert.Contains(t, said, c.says)
			if c.never != "" {
				assert.NotContains(t, said, c.never)
			}
		})
	}
}

func TestAnUnknownRecordGetsSomeKnownOnes(t *testing.T) {
	r, steps := history(t, oneBroker+"produce p t records=(a=1)")
	steps.Follow = "a=2"
	assert.ErrorContains(t, tell(t, r, steps).Check(steps.Follow), "a=1@0")
}

// randomHistory keeps those of some random commands that the cluster accepts.
func randomHistory(seed uint64) string {
	const length = 18
	random := rand.New(rand.NewPCG(seed, 0))
	one := func(list string) string {
		choices := strings.Split(list, "|")
		return choices[random.IntN(len(choices))]
	}
	commands := []string{"cluster brokers=3" + one("| compaction=coordinated"),
		"topic t replicas=3 segment.ms=5000 min.insync.replicas=" + one("1|2|3") +
			one("| retention.ms=60000| cleanup.policy=compact delete.retention.ms=10000"),
		"producer p " + one("acks=all|acks=1|acks=0|enable.idempotence=false"),
		"producer x transactional.id=x", "txn x init", "consumer c t group=g"}
	for i := range length {
		record := fmt.Sprintf(" t records=(%s%s)", one("a|b"),
			one(fmt.Sprint("=", i, "|=", i, "|")))
		commands = append(commands, one("send p|send p|send x")+record,
			one(strings.ReplaceAll("kill B|stop B|start B|start B|start B|slow B by=5s|suspend B|"+
				"resume B|cut p B|heal p B|drop-response p|crash p|restart p|crash c|restart c|"+
				"txn x begin|txn x commit|txn x abort|elect t unclean|consume r t", "B",
				one("b1|b2|b3"))), "wait "+one("2ms|100ms|3s|15s|40s")+" brief")
	}
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	var accepted []string
	for _, command := range commands {
		if p.Do(command, trace.StepsMax) == nil {
			accepted = append(accepted, command)
		}
	}
	return strings.Join(accepted, "; ")
}

// seeds is how many random cases a property draws in the quick suite, the full one, or explore.
func seeds(quick, full, all uint64) uint64 {
	if suite.AllCombinations() {
		return all
	} else if suite.Full {
		return full
	}
	return quick
}

func TestRandomHistories(t *testing.T) {
	for seed := range seeds(2, 10, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			commands := randomHistory(seed)
			t.Log(commands)
			r, steps := history(t, commands)
			table := checkRange(t, r, steps).Table
			steps.Follow = table.NameOfRow(1 + int(seed)%table.View(i18n.EN).Count())
			assert.NotNil(t, checkRange(t, r, steps).Followed)
		})
	}
}
