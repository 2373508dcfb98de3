package damage_test

import "strings"

const (
	cluster = "cluster brokers=3 latency=300ms mirror.version=1 " +
		"log.retention.check.interval.ms=5000;"
	orders = cluster + "topic orders replicas=3;"
	first  = "produce app orders records=(alice=v1); wait 2s;"
	two    = "produce app orders records=(bob=v2, carol=v3); wait 2s;"
	// alone leaves broker 1 as the only in-sync replica, and writes two records to it.
	alone   = "producer app;" + first + "stop b2; stop b3; wait 2s;" + two
	reading = "producer app; consumer c1 orders group=billing auto.offset.reset=earliest"
	// unread leaves the group's offset before two records.
	unread   = "; wait 2s;" + first + "wait 6s; close c1;" + two
	mirrored = orders + "producer app; add-mirror;" + first + "wait 20s;"
	copied   = orders + reading +
		"; cluster brokers=1; mirrormaker mm from=1 on=2 topics=(orders);" +
		first + "wait 20s;"

	// slow leaves a consumer in its second batch, of offsets 3 to 5, before it has finished any.
	slow = " processing=10s max.poll.records=3; wait 5s;" +
		"produce app orders count=6 key=k%d; wait 35s;"
	// latest is a consumer that has read one record, and then fails to read two.
	latest = "producer app; consumer c1 orders group=billing enable.auto.commit=false; wait 5s;" +
		first + "poll c1 pause;" + two
	// diverged truncates offsets 1 and 2, which a closed consumer has read.
	diverged = orders + "topic __consumer_offsets assignment=(b2) cleanup.policy=compact;" +
		reading +
		"; wait 2s;" + first + "reassign orders replicas=(b1, b3); wait 5s; stop b3; wait 2s;" +
		two +
		"close c1; kill b1; wait 12s; start b3; wait 5s; elect orders unclean; wait 5s;"

	skippedTwo = "Group billing skipped 2 records of orders-0: offsets 1–2 (`bob=v2`, `carol=v3`)."
	lostTwo    = "2 acknowledged records of orders-0 were lost: offsets 1–2 (`bob=v2`, `carol=v3`)."
)

// incidents has one for each kind and cause, with parts of its English description. Some change
// the deciding config afterwards, which must not show.
var incidents = []struct {
	name, script string
	want         []string
}{
	{"acks=0", orders + "producer app acks=0;" + first + "cut app b1;" +
		"send app orders records=(bob=v2, carol=v3); wait 40s",
		[]string{"2 records sent to orders-0 were lost: `bob=v2`, `carol=v3`.",
			"Producer app used `acks=0`", "reached no log"}},
	{"acks=0, not replicated", orders + "producer app acks=0;" + first +
		"cut b1 b2; cut b1 b3;" + two + "kill b1; wait 15s",
		[]string{"2 records sent to orders-0 were lost: offsets 1–2",
			"`acks=0`: broker 1 wrote", "broker 2 became the leader"}},
	{"acks=1", orders + "producer app acks=1;" + first + "cut b1 b2; cut b1 b3;" + two +
		"restart app acks=all; kill b1; wait 15s",
		[]string{lostTwo, "Producer app used `acks=1`: broker 1 acknowledged",
			"broker 2 became the leader"}},
	{"acks=1, stale leader", orders + "producer app acks=1;" + first +
		"cut b1 ctl; wait 12s;" + two + "wait 1s",
		[]string{lostTwo, "`acks=1`: broker 1 accepted", "broker 2 had taken over"}},
	{"acks=1, before and after the election", orders + "producer app acks=1;" + first +
		"split brokers=(b1);" + two + "wait 12s;" + two + "wait 1s",
		[]string{"4 acknowledged records of orders-0 were lost", "`acks=1`: the old leader"}},
	{"acks=1, power loss", orders + "producer app acks=1;" + first +
		"alter orders min.insync.replicas=2; stop b2; stop b3; wait 2s;" + two +
		"kill b1 losing=1; wait 12s; start b1; wait 5s; elect orders unclean; wait 5s",
		[]string{lostTwo, "`acks=1`", "broker 1, had lost the data in a power failure"}},
	{"only copy, wiped", orders + alone + "kill b1; wipe b1 orders; wait 12s; start b1; wait 5s",
		[]string{lostTwo, "`min.insync.replicas=1`, broker 1 alone", "`acks=all`", "wiped disk"}},
	{"only copy, power loss", orders + alone + "kill b1 losing=1; wait 12s; start b1; wait 5s",
		[]string{lostTwo, "`min.insync.replicas=1`, broker 1 alone", "power failure"}},
	{"one replica", cluster + "topic orders replicas=1; producer app;" + first +
		"kill b1; wipe b1 orders; wait 12s; start b1; wait 5s",
		[]string{"1 acknowledged record of orders-0 was lost: offset 0 (`alice=v1`).",
			"`replication.factor=1`"}},
	{"unclean by config", orders + "alter orders unclean.leader.election.enable=true;" +
		alone + "kill b1; wait 12s; start b2; wait 5s; " +
		"alter orders unclean.leader.election.enable=false",
		[]string{lostTwo, "`unclean.leader.election.enable=true` made broker 2",
			"`min.insync.replicas=1`"}},
	{"unclean by the operator", orders + alone +
		"kill b1; wait 12s; start b2; wait 5s; elect orders unclean; wait 2s",
		[]string{lostTwo, "operator forced an unclean election of broker 2"}},
	{"last known leader", orders + "producer app;" + first +
		"stop b2; stop b3; kill b1; wipe b1 orders; wait 12s; start b1; wait 5s",
		[]string{"offset 0 (`alice=v1`)", "last known leader, broker 1, which had a wiped disk"}},
	{"in sync without ELR",
		"cluster brokers=3 version=3.9; topic orders replicas=3; producer app;" + first +
			"stop b2; stop b3; kill b1; wipe b1 orders; wait 12s; start b1; wait 5s",
		[]string{"offset 0 (`alice=v1`)",
			"Broker 1 had a wiped disk, but still counted as in sync"}},
	{"failover", mirrored + "network cut 1 2;" + two +
		"outage begin on=1; mirror a-to-b stop; wait 20s",
		[]string{"orders-0 were lost: offsets 1–2", "failover to cluster B",
			"from cluster A"}},
	{"failback", mirrored + "mirror a-to-b stop; wait 20s;" + two +
		"mirror b-to-a start from=2 on=1 topics=(orders); wait 30s",
		[]string{lostTwo, "Cluster A became a mirror"}},
	{"MirrorMaker restarts", copied + "crash mm; restart mm; wait 20s",
		[]string{"A.orders-0 in cluster B has 1 duplicate", "resumed from its stored offsets"}},
	{"MirrorMaker retries", copied + "suspend 2b1;" + two + "wait 70s; resume 2b1; wait 30s",
		[]string{"A.orders-0 in cluster B has", "its producer is not idempotent"}},
	{"offsets not synced", copied + "close c1;" + two +
		"wait 5s; consumer c2 A.orders group=billing on=2; wait 9s",
		[]string{"skipped 2 records of A.orders-0", "sync.group.offsets.enabled=false"}},
	{"other offsets", copied + "close c1; consumer c2 A.orders group=billing on=2 " +
		"auto.offset.reset=earliest; wait 9s",
		[]string{"read 1 record of A.orders-0 in cluster B again",
			"sync.group.offsets.enabled=false"}},
	{"other cluster", orders + reading +
		" auto.commit.interval.ms=60000; add-mirror; wait 2s;" + first +
		"wait 20s; outage begin; mirror a-to-b stop; wait 20s; restart c1 on=2; " +
		"wait 9s",
		[]string{"read 1 record of orders-0 in cluster B again: offset 0", "moved to cluster B"}},
	{"retry", orders + "producer app enable.idempotence=false request.timeout.ms=3000;" +
		first +
		"send app orders records=(bob=v2, carol=v3); wait 400ms; disconnect app b1; " +
		"wait 10s",
		[]string{"2 duplicates: offsets 3–4 (`bob=v2`, `carol=v3`) repeat offsets 1–2.",
			"With `enable.idempotence=false`"}},
	{"late request", orders + "producer app acks=1 retries=0 request.timeout.ms=2000;" +
		first +
		"send app orders records=(bob=v2); wait 100ms; delay last by=8s; wait 3s;" + two +
		"wait 9s",
		[]string{"offset 3 (`bob=v2`) was sent before offset 1.", "arrived after a later one",
			"`acks=1`"}},
	{"overtaken", cluster + "topic orders replicas=3 min.insync.replicas=3;" +
		"producer app enable.idempotence=false;" + first + "stop b3; wait 2s;" +
		"send app orders records=(bob=v2); wait 400ms; alter orders min.insync.replicas=2;" +
		"wait 150ms; send app orders records=(carol=v3); wait 5s",
		[]string{"offset 2 (`bob=v2`) was sent before offset 1.",
			"`enable.idempotence=false` and `max.in.flight.requests.per.connection=5`"}},
	{"retention", cluster + "topic orders replicas=3 segment.ms=1000;" + reading + unread +
		"alter orders retention.ms=1000; wait 40s; alter orders retention.ms=99000; " +
		"restart c1; wait 9s",
		[]string{
			"Group billing skipped 2 records of orders-0: offsets 1–2 (`bob=v2`, `carol=v3`).",
			"`retention.ms=1000`"}},
	{"delete-records and latest", orders + reading + unread +
		"delete-records orders before=2; restart c1 auto.offset.reset=latest; wait 9s",
		[]string{"offset 1 (`bob=v2`). The operator deleted",
			"offset 2 (`carol=v3`). The group's position", "`auto.offset.reset=latest`"}},
	{"crash after an early commit", orders + reading + " group.protocol=consumer" + slow +
		"crash c1",
		[]string{"skipped 3 records of orders-0: offsets 3–5", "c1 crashed before it had processed",
			"`group.protocol=consumer`"}},
	{"crash after a commit", orders + reading + " group.protocol=classic" + slow +
		"wait 10s; commit c1; crash c1",
		[]string{"skipped 2 records of orders-0: offsets 4–5", "c1 fetched the data and crashed"}},
	{"never committed", orders + latest + "restart c1; wait 9s",
		[]string{skippedTwo, "had no committed offset", "`auto.offset.reset=latest`"}},
	{"seek to the end", orders + latest + "poll c1 skip; wait 2s",
		[]string{skippedTwo, "consumer c1 to the end of the log"}},
	{"offsets reset forward", orders + reading + unread +
		"reset-offsets billing orders to=3; restart c1; wait 9s",
		[]string{skippedTwo, "offset forward (`--reset-offsets`)"}},
	{"beyond the end", strings.Replace(diverged, two+"close c1;",
		"close c1;"+two+"reset-offsets billing orders to=3;", 1) +
		"produce app orders records=(dave=v4); wait 2s; restart c1 auto.offset.reset=latest;" +
		"wait 9s", []string{"skipped 1 record", "beyond the end of the log"}},
	{"moved without an offset", orders + latest +
		"add-mirror; wait 20s; mirror a-to-b stop; wait 20s; restart c1 on=2; wait 9s",
		[]string{"skipped 2 records of orders-0 in cluster B: offsets 1–2", "moved to cluster B"}},
	{"recreated topic", orders + "producer app; consumer c1 orders group=billing; wait 5s;" +
		first + "close c1; delete-topic orders; topic orders replicas=3; wait 2s;" + two +
		"restart c1; wait 9s",
		[]string{"skipped 2 records of orders-0: offsets 0–1", "deleted and created again"}},
	{"rewritten log", diverged + "produce app orders records=(dave=v4, erin=v5); wait 2s;" +
		"reset-offsets billing orders to=3; restart c1; wait 9s",
		[]string{"skipped 2 records of orders-0: offsets 1–2 (`dave=v4`, `erin=v5`)",
			"when they held other records"}},
	{"crash", orders + reading + " auto.commit.interval.ms=60000; wait 2s;" + first + two +
		"crash c1; restart c1 auto.commit.interval.ms=1000; wait 55s",
		[]string{"read 3 records of orders-0 again: offsets 0–2 (`alice=v1`, `bob=v2`, …).",
			"c1 crashed", "`auto.commit.interval.ms=60000`"}},
	{"no commit", orders + reading + " enable.auto.commit=false; wait 7s;" + first +
		"restart c1; wait 9s",
		[]string{"again: offset 0", "c1 gave up the partition", "`enable.auto.commit=false`"}},
	{"session timeout", orders + reading + " auto.commit.interval.ms=60000; wait 7s;" + first +
		"network cut c1;" +
		"consumer c2 orders group=billing auto.offset.reset=earliest; wait 60s",
		[]string{"again: offset 0", "c1 lost its coordinator"}},
	{"no coordinator", orders + reading + " auto.commit.interval.ms=60000; wait 7s;" + first +
		"network cut c1; restart c1; network heal c1; wait 60s",
		[]string{"again: offset 0", "the coordinator was unavailable"}},
	{"poll timeout", orders + reading +
		" max.poll.interval.ms=5000 enable.auto.commit=false;" + "wait 7s;" + first +
		"poll c1 hang; wait 9s; poll c1 resume; wait 9s",
		[]string{"again: offset 0", "c1 hung for longer than `max.poll.interval.ms`"}},
	{"seek", orders + reading + "; wait 2s;" + first + two + "poll c1 rewind; wait 2s",
		[]string{"again: offsets 0–2", "rewound consumer c1"}},
	{"offsets reset", orders + reading + unread + "reset-offsets billing orders to=0;" +
		"restart c1; wait 9s",
		[]string{"again: offset 0", "`--reset-offsets`"}},
	{"deleted key", cluster +
		"topic orders replicas=3 cleanup.policy=compact segment.ms=10000 " +
		"min.cleanable.dirty.ratio=0.01 delete.retention.ms=60000; producer app;" + first +
		two + "stop b3; produce app orders records=(alice);" + "wait 20s;" + two +
		"wait 2m;" + two + "wait 2m;" + two + "wait 1m; start b3; wait 9s",
		[]string{"1 deleted key of orders-0 came back on broker 3: offset 0 (`alice=v1`).",
			"`delete.retention.ms=60000`"}},
	{"open transaction", orders + reading + " isolation.level=read_committed;" + first +
		"producer bank transactional.id=pay; txn bank init; txn bank begin;" +
		"produce bank orders records=(dave=t1);" + two + "wait 2s",
		[]string{"3 records of orders-0 are blocked", "offsets 1–3 (`dave=t1`, `bob=v2`, …)",
			"Producer bank", "`transaction.timeout.ms=60000`"}},
}
