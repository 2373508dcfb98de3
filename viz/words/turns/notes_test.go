package turns_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/i18n"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/turns"
)

// anyFinding stands for every note but that of what keeps the records.
const anyFinding = "!"

const (
	fromStart = " group.id=g auto.offset.reset=earliest"
	tiered    = "cluster remote.log.storage.system.enable=true; " +
		"topic t remote.storage.enable=true local.retention.ms=600000 segment.ms=600000; " +
		"producer p; produce p t records=(a=1); wait 20min; "
	readInA = "cluster; cluster; topic t; producer p; consumer c t" + fromStart + "; " +
		"produce p t records=(a=1, b=2); wait 10s; "
	copying = "mirrormaker m from=1 on=2 topics=(t)"
	copied  = "cluster; cluster; topic t; producer p; produce p t records=(a=1); " +
		copying + "; wait 5s; "
	syncing   = copying + " sync.group.offsets.enabled=true"
	movesToB  = "close c; consumer d A.t on=2" + fromStart + "; wait 20s"
	twoMirror = "cluster mirror.version=1; cluster mirror.version=1; topic t; producer p; " +
		"mirror m start from=1 on=2 topics=(t); "
	threeWritten = "cluster brokers=3; topic t replicas=3; producer p; produce p t count=1; "
	heldByMinISR = threeWritten + "producer q acks=1; consumer c t" + fromStart + "; wait 6s; " +
		"stop b3; alter t min.insync.replicas=3; produce q t records=(a=1); wait 10s; " +
		"alter t min.insync.replicas=2; wait 10s"
	static       = fromStart + " group.instance.id=one"
	lostResponse = "drop-response p; send p t records=(k=1); wait 1s; "
	outbox       = "cluster; topic t; producer p keep=outbox request.timeout.ms=2000 " +
		"delivery.timeout.ms=2500; produce p t count=1; drop-response p; send p t records=(a=1); "
	halfCommitted = "cluster brokers=2 transaction.state.log.replication.factor=1 " +
		"transaction.state.log.min.isr=1; topic t assignment=(b1, b2); " +
		"producer p transactional.id=x; txn p init; txn p begin; produce p t partition=1; " +
		"stop b2; txn p commit; txn p begin; send p t partition=0 records=(a=1); wait 30s"
	slowBatch = oneBroker + "produce p t count=3; consumer c t" + fromStart +
		" max.poll.interval.ms=5000 processing=3s group.protocol="
)

// Each of says must be in the notes or the cells, in that order. Several are parted by a bar.
var tables = []struct{ rule, commands, says, never string }{
	{rule: "a record above MirrorMaker's own limit ends its task",
		commands: "cluster; cluster; topic t; producer p; " + copying +
			" B.producer.max.request.size=500; produce p t key=big size=600; wait 5s; " +
			"produce p t records=(c=3); wait 1min",
		says:  "2 records|has failed with RecordTooLargeException|B.producer.max.request.size=500",
		never: "truncat"},
	{rule: "so does a timestamp that only the source accepts",
		commands: "cluster version=3.9; cluster; topic t; producer p; " + copying +
			"; produce p t records=(b=2) timestamps=(2h); wait 1min",
		says:  "failed with InvalidTimestampException|message.timestamp.after.max.ms",
		never: "sync.topic.configs"},
	{rule: "a copy that lacks its source's configs waits for their sync",
		commands: "cluster; cluster; topic t max.message.bytes=500; producer p; " + copying +
			"; wait 5s; alter t max.message.bytes=900; produce p t key=big size=600; wait 5s",
		says: "RecordTooLargeException|max.message.bytes|sync.topic.configs.interval.seconds"},
	{rule: "the abort of MirrorMaker's own transaction is no second outcome of the source's",
		commands: "cluster; cluster; topic t; topic u; producer p; produce p t records=(a=1); " +
			"produce p u records=(=2); alter u cleanup.policy=compact; " +
			"mirrormaker m from=1 on=2 B.exactly.once.source.support=enabled; wait 1min",
		says: "failed with InvalidRecordException|aborted", never: "two outcomes"},
	{rule: "a new partition waits for MirrorMaker's refresh",
		commands: copied + "alter t partitions=2; restart p; produce p t partition=1; wait 3min",
		says:     "new topics and partitions only every refresh.topics.interval.seconds=600"},
	{rule: "so does a deleted copy", commands: copied + "delete-topic A.t on=2; wait 1min",
		says: "B lacks 1 record|copy was deleted|refresh.topics.interval.seconds=600"},
	{rule: "and another topic behind it",
		commands: "cluster; cluster auto.create.topics.enable=false; topic t; topic u; " +
			"producer p; mirrormaker m from=1 on=2; " +
			"wait 5s; delete-topic A.t on=2; produce p t; wait 1s; produce p u; wait 1min",
		says: "waits for the deleted copy of another topic|refresh.topics.interval.seconds=600"},
	{rule: "the new copy lacks what the old one had",
		commands: copied + "delete-topic A.t on=2; wait 11min; produce p t records=(c=3); wait 5s",
		says:     "the earlier copy of the topic was deleted", never: "truncat"},
	{rule: "a recreated source is named as the cause of a gap",
		commands: copied + "close m; delete-topic t; topic t; produce p t records=(c=3, d=4); " +
			"restart m; wait 1min",
		says: "created again|its position in the old one", never: "truncat"},
	{rule: "MirrorMaker with read_committed waits for an open transaction",
		commands: "cluster; cluster; topic t; " + copying +
			" A.consumer.isolation.level=read_committed; " +
			"producer x transactional.id=x; txn x init; txn x begin; produce x t; wait 30s",
		says: "not been copied|an open transaction"},
	{rule: "a failing store is named as the cause",
		commands: tiered + "store fails; consumer c t" + fromStart + "; wait 1min",
		says:     "only in remote storage, which was failing", never: "position"},
	{rule: "so is a slow one",
		commands: tiered + "store works latency=2s; consumer c t" + fromStart + "; wait 1min",
		says:     "took longer than remote.fetch.max.wait.ms", never: "failing"},
	{rule: "a transaction that outlives its topic rests on a shortcut",
		commands: "cluster; topic t; producer x transactional.id=x; txn x init; txn x begin; " +
			"produce x t records=(a=1); delete-topic t; topic t; wait 3s; " +
			"produce x t records=(b=2); txn x commit; wait 2s",
		says: "In Kafka 4.2 it goes on counting"},
	{rule: "a read before an abort has stopped at the open transaction",
		commands: "cluster; topic t; producer x transactional.id=x; txn x init; txn x begin; " +
			"produce x t records=(a=1); consume c t isolation=read_committed; txn x abort; wait 2s",
		says: "a transaction was open", never: "hides an aborted"},
	{rule: "an aborted transaction has not committed its group's offset",
		commands: oneBroker + "produce p t records=(a=1); consumer c t" + fromStart +
			" enable.auto.commit=false; wait 5s; producer x transactional.id=x; txn x init; " +
			"txn x begin; txn x offsets of=c; txn x abort; restart c; wait 1min",
		says: "A transaction was to commit its offset, but was aborted"},
	{rule: "a failed upload is told",
		commands: tiered + "store fails; produce p t records=(b=1); wait 30min",
		says:     "segment of t-0 at offset 1 was to be uploaded"},
	{rule: "a late commit of KIP-848 throws nothing",
		commands: oneBroker + "produce p t records=(a=1, b=2, c=3); consumer c t" + fromStart +
			" processing=5s max.poll.interval.ms=10000 commit=after group.protocol=consumer; " +
			"wait 1min",
		says: "made 9 repeated reads|no offset was stored", never: "CommitFailedException"},
	{rule: "a late classic commit throws",
		commands: oneBroker + "produce p t records=(a=1, b=2, c=3); consumer c t" + fromStart +
			" processing=5s max.poll.interval.ms=10000 commit=after group.protocol=classic; " +
			"wait 1min",
		says: "got CommitFailedException", never: "no offset was stored"},
	{rule: "offsets are not synced by default",
		commands: readInA + "mirrormaker m from=1 on=2 topics=(t); wait 15min; " + movesToB,
		says:     "sync.group.offsets.enabled=false", never: "offset.lag.max"},
	{rule: "MirrorMaker has yet to find a new group",
		commands: "cluster; cluster; topic t; producer p; " + syncing + "; consumer c t" +
			fromStart + "; produce p t records=(a=1); wait 3min; " + movesToB,
		says: "refresh.groups.interval.seconds=600", never: "offset.lag.max"},
	{rule: "a commit is rounded down",
		commands: "cluster; cluster; topic t; producer p; consumer c t" + fromStart +
			"; produce p t count=5; wait 10s; close c; produce p t count=5; " + syncing +
			"; wait 15min; consumer d A.t on=2 group.id=g; wait 20s",
		says: "rounded it down: offset.lag.max=100"},
	{rule: "a group's last commit has yet to be mirrored",
		commands: twoMirror + "consumer c t" + fromStart + "; wait 2min; " +
			"produce p t records=(a=1); wait 10s; close c; mirror m stop topics=(t); wait 5s; " +
			"consumer d t on=2" + fromStart + "; wait 20s",
		says: "No Kafka release has cluster mirroring|latest commit had not been copied"},
	{rule: "markers and aborted records are not skipped records",
		commands: "cluster; topic t retention.ms=3600000; producer p transactional.id=x; " +
			"consumer c t group.id=g isolation.level=read_committed; wait 10s; close c; " +
			"txn p init; txn p begin; produce p t records=(a=1); txn p abort; txn p begin; " +
			"produce p t records=(b=1); txn p commit; wait 2h; restart c; wait 10s",
		says: "skipped 1 record of t-0: offset 2 (b=1)"},
	{rule: "nor are the markers that MirrorMaker writes",
		commands: "cluster; cluster; topic t retention.ms=3600000; producer p; " +
			"mirrormaker m from=1 on=2 topics=(t) B.exactly.once.source.support=enabled; " +
			"wait 10s; consumer c A.t on=2" + fromStart + "; wait 10s; close c; " +
			"produce p t records=(a=1); wait 2h; restart c; wait 10s",
		says: "skipped 1 record of A.t-0"},
	{rule: "a wait belongs to its own producer, and follows the records",
		commands: threeBrokers + "min.insync.replicas=2; producer fast acks=1; stop b2; stop b3; " +
			"producer safe request.timeout.ms=3000 delivery.timeout.ms=6000; " +
			"produce safe t records=(a=1); produce fast t records=(b=1, c=1) every=2s",
		says:  "No consumer can read b=1 and 1 more|Producer safe waited about 6 s",
		never: "so far"},
	{rule: "an abort does not rewind a consumer",
		commands: oneBroker + "topic out; producer x transactional.id=x; txn x init; consumer c t" +
			fromStart + " enable.auto.commit=false; produce p t records=(a=1); wait 5s; " +
			"txn x begin; txn x offsets of=c; txn x abort; produce p t records=(b=1); wait 5s; " +
			"txn x begin; txn x offsets of=c; txn x commit; wait 1s",
		says: "Group g read a=1 from t-0, and the transaction"},
	{rule: "input that is read again after an abort is not left behind",
		commands: oneBroker + "producer x transactional.id=x; txn x init; consumer c t" +
			fromStart + " enable.auto.commit=false; produce p t records=(a=1); wait 5s; " +
			"txn x begin; txn x offsets of=c; txn x abort; close c; restart c; wait 10s; " +
			"txn x begin; txn x offsets of=c; txn x commit; wait 1s",
		says: "read 2 times", never: "has not read it again"},
	{rule: "two errors with one code keep their own causes",
		commands: "cluster; topic t message.timestamp.before.max.ms=3600000; " +
			"producer p linger.ms=0; send p t records=(a=1) timestamps=(-86400000); wait 1ms; " +
			"produce p t records=(b=1) timestamps=(86400000)",
		says: "1 send|too old|1 send|too far in the future", never: "2 sends"},
	{rule: "linger.ms is no outage",
		commands: "cluster; topic t; producer p linger.ms=5000; send p t records=(a=1); wait 10s",
		says:     "offset 0", never: anyFinding},
	{rule: "a closed consumer does not wait",
		commands: oneBroker + "consumer c t" + fromStart + "; wait 10s; close c; " +
			"produce p t records=(a=1); wait 1min",
		says: "not running now", never: anyFinding},
	{rule: "nor does a paused one",
		commands: oneBroker + "consumer c t" + fromStart + "; wait 10s; poll c pause; " +
			"produce p t records=(a=1); wait 1min",
		says: "paused now", never: anyFinding},
	{rule: "a duplicate can leave the older value last",
		commands: "cluster; topic t; producer p enable.idempotence=false; " + lostResponse +
			"send p t records=(k=2); wait 1min",
		says: "2 duplicates|k=1 at offset 3 follows k=2|waited|duplicated; the older value"},
	{rule: "a duplicate of the latest value does not",
		commands: "cluster; topic t; producer p enable.idempotence=false; " + lostResponse +
			"wait 1min",
		says: "1 duplicate", never: "older"},
	{rule: "a recognised retry and a second send are told apart",
		commands: oneBroker + lostResponse + "wait 1min; produce p t records=(k=1)",
		says:     "recognised the retry|waited|sent twice, written once|another send of the same"},
	{rule: "a backfill goes by its own timestamp",
		commands: oneBroker + "produce p t records=(a=1) timestamps=(-2592000000); wait 6min",
		says:     "by retention.ms; its timestamp was 30 d old"},
	{rule: "a timestamp that the broker has replaced decides nothing",
		commands: "cluster; topic t retention.ms=1000 message.timestamp.type=LogAppendTime; " +
			"producer p; produce p t records=(a=1) timestamps=(-2592000000); wait 6min",
		says: "by retention.ms", never: "its timestamp"},
	{rule: "a failed send is looked up in the log",
		commands: "cluster; topic t; producer p retries=0; drop-response p; " +
			"produce p t records=(a=1)",
		says: "a=1 is in a log all the same", never: "may"},
	{rule: "a zombie's error names its successor",
		commands: inTransaction + "producer q transactional.id=x; txn q init; produce p t key=b",
		says:     "q had called initTransactions|aborted by a new", never: "timeout"},
	{rule: "a slow transaction's error names its timeout",
		commands: inTransaction + "wait 2min; produce p t key=b",
		says:     "had exceeded transaction.timeout.ms|aborted after", never: "initTransactions"},
	{rule: "the open transaction is the successor's",
		commands: inTransaction + "producer q transactional.id=x; txn q init; txn q begin; " +
			"produce q t records=(b=1); wait 20s",
		says: "Producer q has an open transaction"},
	{rule: "a copied transaction is open at its source",
		commands: twoMirror + "producer x transactional.id=x; txn x init; txn x begin; " +
			"produce x t records=(a=1); wait 30s",
		says: "in cluster B is blocked|Producer x has an open", never: "no running coordinator"},
	{rule: "a record can end with its producer",
		commands: "cluster; topic t; producer p linger.ms=60000; send p t records=(a=1); crash p",
		says:     "before it had a result for a=1, and no log has it"},
	{rule: "latest is the last stable offset",
		commands: inTransaction + "consumer c t group.id=g isolation.level=read_committed; " +
			"consumer d t group.id=h; wait 10s",
		says: "c started at offset 0|started after it: auto.offset.reset=latest"},
	{rule: "a join in milliseconds is a shortcut",
		commands: oneBroker + "consumer c t group.id=g group.protocol=consumer; wait 1s; " +
			"produce p t records=(a=1); wait 5s",
		says: "can take seconds to join"},
	{rule: "a later record does not rest on it",
		commands: oneBroker + "consumer c t group.id=g; wait 5s; " +
			"produce p t records=(a=1); wait 5s",
		says: "read", never: anyFinding},
	{rule: "a backlog is blamed on the member that is slow",
		commands: oneBroker + "produce p t count=30; consumer fast t group.id=h processing=1ms; " +
			"consumer slow t" + fromStart + " processing=5s; wait 30s",
		says: "pile up|slow takes 5 s", never: "fast takes"},
	{rule: "a record that two groups have missed is not two records",
		commands: "cluster; topic t retention.ms=60000; producer p; consumer c t group.id=g; " +
			"consumer d t group.id=h; wait 5s; close c; close d; produce p t records=(a=1); " +
			"wait 20min",
		says: "a=1 was deleted from t-0 before group g had read it. Deleted: by retention.ms|" +
			"before group h|removed while it was not running", never: "1 more"},
	{rule: "a group that has skipped a deleted record is told once",
		commands: oneBroker + "consumer c t group.id=g; consumer d t group.id=h; wait 6s; " +
			"close c; close d; produce p t records=(a=1, b=2); delete-records t before=1; " +
			"restart c; restart d auto.offset.reset=none; wait 5s",
		says: "Group g skipped|a=1 was deleted from t-0 before group h|by delete-records|" +
			"its poll has failed", never: "before group g"},
	{rule: "the value that a duplicate displaces can be another producer's",
		commands: "cluster; topic t; producer p enable.idempotence=false; producer q; " +
			lostResponse + "produce q t records=(k=2); wait 1min",
		says: "1 duplicate|k=1 at offset 2 follows k=2"},
	{rule: "a real producer drops its metadata at a random moment",
		commands: threeWritten + "kill b1; kill b2; kill b3; send p t count=1; wait 30s; " +
			"start b1; start b2; start b3; wait 1min",
		says: "drops its metadata at a random moment"},
	{rule: "suspended brokers are not down",
		commands: threeWritten + "suspend b1; suspend b2; suspend b3; send p t count=1; " +
			"wait 30s; resume b1; resume b2; resume b3; wait 1min",
		says: "waited", never: "have been down"},
	{rule: "a wait has its whole length, and each cause its share",
		commands: heldByMinISR + "; produce q t records=(b=1); wait 5s",
		says:     "for about 20 s|10 s of that: fewer in-sync|10 s of that: a leader recomputes"},
	{rule: "a lowered minimum leaves a record unreadable", commands: heldByMinISR,
		says: "No consumer can read a=1|not when min.insync.replicas is lowered"},
	{rule: "a wait is not rounded up",
		commands: oneBroker + "consumer c t" + fromStart + "; wait 6s; acl c deny t; " +
			"produce p t records=(a=1); wait 20s; acl c allow t; wait 5s",
		says: "from poll. The client was not authorized|for about 20 s"},
	{rule: "the minimum is named as the topic has it",
		commands: "cluster brokers=2; topic t replicas=2 min.insync.replicas=3; " +
			"producer p acks=1; stop b2; produce p t records=(a=1); wait 5s",
		says: "than min.insync.replicas=3"},
	{rule: "a static member that is closed has not gone silent",
		commands: oneBroker + "consumer c t" + static + "; wait 6s; consumer d t" + fromStart +
			"; wait 6s; close c; produce p t records=(a=1); wait 1min",
		says: "c was a static member", never: "silent"},
	{rule: "one that crashes has",
		commands: oneBroker + "consumer c t" + static + "; wait 6s; consumer d t" + fromStart +
			"; wait 6s; crash c; produce p t records=(a=1); wait 1min",
		says: "c went silent", never: "static"},
	{rule: "a rejected instance waits for no session",
		commands: oneBroker + "consumer c t" + static + " group.protocol=consumer; wait 6s; " +
			"consumer d t" + static + " group.protocol=consumer" +
			"; wait 6s; close c; produce p t records=(a=1); wait 1min",
		says:  "1 min|a fatal error|d got UNRELEASED_INSTANCE_ID from poll|was in the group then",
		never: "session"},
	{rule: "the initial delay of a group is no wait",
		commands: oneBroker + "produce p t count=1; consumer c t group.protocol=classic" +
			fromStart + "; consumer d t group.protocol=classic" + fromStart + "; wait 20s",
		says: "read", never: anyFinding},
	{rule: "a suspended broker is not gone",
		commands: oneBroker + "produce p t count=1; suspend b1; send p t count=1; wait 40s",
		says:     "the controller heard from none", never: "no broker left"},
	{rule: "a denied partition gets no marker",
		commands: "cluster; topic t; producer x transactional.id=x; producer p; acl x deny t; " +
			"txn x init; txn x begin; produce x t records=(a=1); txn x abort; wait 1s; " +
			"produce p t records=(b=1)",
		says: "b=1|offset 0", never: "offset 1"},
	{rule: "a record can expire before it is copied",
		commands: "cluster; cluster; topic t retention.ms=60000; producer p; " +
			"mirrormaker m from=1 on=2 topics=(t); produce p t records=(a=1); wait 20s; close m; " +
			"produce p t records=(b=1); wait 20min; restart m; wait 1min",
		says:  "Cluster B never got b=1, which|by retention.ms|MirrorMaker 2 was not running",
		never: "got a=1"},
	{rule: "the cleaner can remove a tombstone before it is copied",
		commands: "cluster; cluster; topic t cleanup.policy=compact segment.ms=1000 " +
			"delete.retention.ms=60000 min.cleanable.dirty.ratio=0.01; producer p; " +
			"mirrormaker m from=1 on=2 topics=(t); produce p t records=(a=1); wait 1m; close m; " +
			"produce p t records=(a, b=1, c=1) every=2m; wait 2m; restart m; wait 1m",
		says: "1 deleted key of A.t-0 in cluster B came back|delete.retention.ms=60000|" +
			"before it was copied to cluster B",
		never: "has not come"},
	{rule: "MirrorMaker 2 says why it has exited",
		commands: "cluster; cluster; topic t; producer p; produce p t records=(a=1); " +
			"outage begin on=2; mirrormaker m from=1 on=2; wait 2m; outage end on=2; wait 1m",
		says: "did not respond for a minute|default.api.timeout.ms", never: "source cluster"},
	{rule: "and which replication factor is too high",
		commands: "cluster; cluster; topic t; producer p; produce p t records=(a=1); " +
			"mirrormaker m from=1 on=2 B.offset.storage.replication.factor=3; wait 2m",
		says:  "B.offset.storage.replication.factor: The cluster has fewer brokers|exited",
		never: "no effect"},
	{rule: "a failover names the pause before it",
		commands: twoMirror + "wait 5s; mirror m pause topics=(t); wait 5s; " +
			"produce p t records=(a=1); mirror m stop topics=(t); wait 5s",
		says:  "is stranded in cluster A|came before it had copied|the mirror was paused",
		never: "lost"},
	{rule: "so does one from a dead source",
		commands: twoMirror + "wait 5s; mirror m pause topics=(t); wait 5s; " +
			"produce p t records=(a=1); kill b1; mirror m stop topics=(t); wait 5s",
		says: "was lost|the mirror was paused", never: "stranded"},
	{rule: "what a source serves again is no longer lost",
		commands: twoMirror + "wait 5s; network cut 1 2; produce p t records=(a=1); kill b1; " +
			"mirror m stop topics=(t); wait 15s; start b1; wait 15s",
		says: "is stranded in cluster A|the link between the clusters was cut", never: "lost"},
	{rule: "a purge between two retention checks deletes nothing",
		commands: oneBroker + "produce p t records=(a=1, b=2); wait 1min; " +
			"alter t retention.ms=1000; wait 1min; alter t delete=(retention.ms); wait 10min",
		says: "a=1 and 1 more|already due for deletion|2:00|" +
			"log.retention.check.interval.ms, here 5 min"},
	{rule: "another config saves no record",
		commands: oneBroker + "produce p t records=(a=1); wait 1min; alter t retention.ms=1000; " +
			"wait 1min; alter t max.message.bytes=5000; wait 10min",
		says: "deleted", never: "already due"},
	{rule: "a producer that has written says why it has no metadata",
		commands: oneBroker + "produce p t records=(a=1); stop b1; send p t records=(b=1); " +
			"wait 100s; send p t records=(c=1); wait 80s",
		says: "within max.block.ms|had dropped its earlier metadata|no broker left|" +
			"metadata.recovery.strategy=rebootstrap|max.block.ms=60000|delivery.timeout.ms"},
	{rule: "a new one has had none to drop",
		commands: "cluster; topic t; stop b1; producer p; send p t records=(a=1); wait 30s",
		says:     "had no metadata|max.block.ms=60000", never: "rebootstrap"},
	{rule: "a send waits for the markers of the previous transaction",
		commands: halfCommitted,
		says:     "previous transaction was unfinished|delivery.timeout.ms"},
	{rule: "or for a coordinator",
		commands: "cluster brokers=2 transaction.state.log.replication.factor=1 " +
			"transaction.state.log.min.isr=1; topic t assignment=(b2); " +
			"producer p transactional.id=x; txn p init; txn p begin; stop b1; send p t; wait 20s",
		says: "no running broker was the coordinator"},
	{rule: "or for a long backoff",
		commands: "cluster; topic t; producer p retry.backoff.ms=20000 " +
			"retry.backoff.max.ms=20000 request.timeout.ms=1000; produce p t; drop-response p; " +
			"send p t; wait 30s",
		says: "retry.backoff.max.ms=20000"},
	{rule: "the timeout of an open transaction ends its reader's wait",
		commands: inTransaction + "consumer c t isolation.level=read_committed" + fromStart +
			"; wait 20s",
		says: "aborts it after transaction.timeout.ms=60000"},
	{rule: "a deleted topic that is still in use comes back",
		commands: oneBroker + "produce p t records=(a=1); delete-topic t; wait 6min",
		says:     "came back, empty, because p asked|auto.create.topics.enable=true"},
	{rule: "but not one that its producer has left",
		commands: oneBroker + "produce p t records=(a=1); crash p; delete-topic t; wait 6min",
		says:     "deleted with the topic", never: "auto.create"},
	{rule: "acks=0 hides a rejection",
		commands: "cluster; topic t max.message.bytes=500; producer p acks=0; " +
			"produce p t key=big size=900 count=1; wait 1s",
		says: "was lost|with MESSAGE_TOO_LARGE|max.message.bytes"},
	{rule: "and a cut link",
		commands: "cluster; topic t; producer p acks=0; produce p t count=1; wait 1s; cut p b1; " +
			"produce p t records=(a=1); wait 1s",
		says: "was lost|a=1 never reached its broker. The link to the broker was cut"},
	{rule: "a retriable error names the retries",
		commands: "cluster brokers=2; topic t replicas=2 min.insync.replicas=2; " +
			"producer p retries=0; stop b2; produce p t count=1",
		says: "The ISR had 1 replica|With retries=0"},
	{rule: "a call after a failed send has a cause of its own",
		commands: "cluster transactional.id.expiration.ms=15000 " +
			"transaction.remove.expired.transaction.cleanup.interval.ms=2000; topic t; " +
			"producer x transactional.id=x; txn x init; wait 30s; txn x begin; " +
			"produce x t count=1; txn x commit",
		says: "had forgotten|from commitTransaction. The producer was in an error state"},
	{rule: "a send that has timed out is looked up in the log",
		commands: "cluster; topic t; producer p request.timeout.ms=3000 linger.ms=0 " +
			"delivery.timeout.ms=3000; drop-response p; produce p t records=(a=1)",
		says: "TimeoutException|a=1 is in a log all the same"},
	{rule: "a read has the high watermark of its own moment",
		commands: "cluster brokers=2; topic t replicas=2 min.insync.replicas=2; " +
			"producer p acks=1; stop b2; produce p t records=(a=1); consume c t; start b2; " +
			"wait 10s; produce p t records=(b=1)",
		says: "the high watermark had not passed it at the read|written after its last read"},
	{rule: "and the last stable offset",
		commands: inTransaction + "consume c t isolation.level=read_committed; txn p commit",
		says:     "the last stable offset had not passed it at the read"},
	{rule: "a paused consumer misses a tombstone",
		commands: "cluster; topic t cleanup.policy=compact segment.ms=60000 " +
			"delete.retention.ms=60000 min.cleanable.dirty.ratio=0.01; producer p; consumer c t" +
			fromStart + "; wait 6s; poll c pause; wait 1s; produce p t records=(a); wait 2min; " +
			"produce p t records=(b=1); wait 5min; produce p t records=(c=1); wait 5min; " +
			"poll c resume; wait 10s",
		says: "removed while it was paused"},
	{rule: "a group's members share its records",
		commands: oneBroker + "consumer c t" + fromStart + "; wait 6s; consumer d t" + fromStart +
			"; wait 6s; produce p t records=(a=1); wait 1s",
		says: "another consumer of its group read it"},
	{rule: "an outbox duplicates a send that has timed out",
		commands: outbox + "wait 100ms; cut p b1; wait 5s; heal p b1; wait 30s",
		says: "t-0 has 1 duplicate|got an error. Its outbox called send again|" +
			"resent by the outbox, as a new send; duplicated"},
	{rule: "a recognised retry is not called the only write if an outbox has made another",
		commands: "cluster brokers=2; topic t replicas=2; producer p keep=outbox " +
			"request.timeout.ms=2000 delivery.timeout.ms=9000; slow b2 by=12s; " +
			"send p t records=(a=1); wait 1m",
		says: "Its outbox called send again", never: "written only once"},
	{rule: "but not one that was never written",
		commands: outbox + "cut p b1; wait 5s; heal p b1; wait 30s",
		says:     "resent by the outbox", never: "duplicate"},
	{rule: "a record that a crash has left unprocessed is not called read",
		commands: oneBroker + "consumer c t" + fromStart + " processing=2s commit=first; " +
			"wait 6s; produce p t records=(a=1, b=2); wait 3s; crash c; restart c; wait 2m",
		says: "skipped 1 record|a=1|read|b=2|fetched, not processed"},
	{rule: "a split is the cause of a retry",
		commands: "cluster; topic t max.message.bytes=1000; producer p linger.ms=100; " +
			"produce p t count=4 key=k%d size=400",
		says: "sent 3 times, written once; its batch was split after MESSAGE_TOO_LARGE"},
	{rule: "a retry has its cause before it has a result",
		commands: "cluster brokers=2; topic t replicas=2 min.insync.replicas=2; producer p; " +
			"stop b2; send p t count=1; wait 5s",
		says: "nothing yet|retried after NOT_ENOUGH_REPLICAS"},
	{rule: "a timestamp in the future keeps a segment active",
		commands: "cluster; topic t cleanup.policy=compact segment.ms=5000; producer p; " +
			"produce p t records=(a=1) timestamps=(30m); produce p t records=(a=2); wait 8s; " +
			"produce p t records=(b=1); wait 40s",
		says: "in the active segment; segment.ms counts from|ahead"},
	{rule: "a slow member of KIP-848 reads its batch again and again",
		commands: slowBatch + "consumer; wait 35s", says: "repeated reads"},
	{rule: "so does a classic one",
		commands: slowBatch + "classic; wait 35s", says: "repeated reads"},
	{rule: "the rest of a wait is said to have no known cause",
		commands: oneBroker + "consumer c t group.id=g group.protocol=classic; wait 10s; " +
			"close c; produce p t count=2; delete-records t before=1; " +
			"restart c auto.offset.reset=none; wait 15s",
		says: "12 s of that|No cause is known for the rest, about 3 s"},
}

func oneLine(lines []string) string {
	return strings.Join(strings.Fields(strings.Join(lines, " ")), " ")
}

func TestANoteOrACellHasItsFact(t *testing.T) {
	for _, c := range tables {
		t.Run(c.rule, func(t *testing.T) {
			r, steps := history(t, c.commands)
			table := turns.ReadFates(texts(t), r, steps, nil)
			assert.NotRegexp(t, `[{}]|fate\.|damage\.|cost\.|obstacle\.`,
				oneLine(table.View(i18n.RU).Lines()))
			said := oneLine(table.View(i18n.EN).Lines())
			if c.never == anyFinding {
				findings, differences := notesOf(table), table.Differences(i18n.EN)
				assert.Empty(t, slices.Concat(findings, differences))
			} else if c.never != "" {
				assert.NotContains(t, said, c.never)
			}
			rest := said
			for part := range strings.SplitSeq(c.says, "|") {
				_, after, isSaid := strings.Cut(rest, part)
				require.True(t, isSaid, "%q is not, or too early, in %s", part, said)
				rest = after
			}
		})
	}
}

// notesOf has the findings of a table, without the remarks on a run that has no harm.
func notesOf(table *turns.Fates) (notes []fateview.Note) {
	for _, f := range table.Answer(i18n.EN) {
		if !f.IsRemark {
			notes = append(notes, f.Note())
		}
	}
	return notes
}
