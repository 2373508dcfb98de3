package line

import (
	"slices"
	"strings"

	"highwater/core/coordinate"
	"highwater/core/metadata"
	"highwater/core/mirror"
)

// Limits of what a line may ask for.
const (
	// BrokersMax is how many brokers a cluster may have.
	BrokersMax = 9
	// ClustersMax is how many clusters a world may have.
	ClustersMax = 3
	// PartitionsMax is how many partitions a topic may have.
	PartitionsMax = 24
	// RecordsMax is how many records one line may produce.
	RecordsMax = 10_000
	// ValueBytesMax is how large a value may be.
	ValueBytesMax = 1 << 20
)

const offsetMax = 1<<62 - 1

func must(name string, kind ValueKind) Spec { return Spec{Name: name, Kind: kind, Must: true} }

func place(name string, kind ValueKind) Spec {
	return Spec{Name: name, Kind: kind, Must: true, Place: true}
}

func number(name string, low, high int64) Spec {
	return Spec{Name: name, Kind: IsNumber, Min: low, Max: high}
}

func choice(name string, of ...string) Spec {
	return Spec{Name: name, Kind: IsChoice, Choices: of}
}

func optional(s Spec) Spec {
	s.Must = false
	return s
}

func at(s Spec) Spec {
	s.Place = true
	return s
}

func oneOf(name string, of ...string) Spec {
	return Spec{Name: name, Kind: IsChoice, Choices: of, Must: true, Place: true}
}

// on names a cluster by its number: it is left out for the first one.
func on() Spec { return number("on", 1, ClustersMax) }

func partition() Spec { return number("partition", 0, PartitionsMax-1) }

// records are the arguments that say what is sent.
func records() []Spec {
	return []Spec{
		partition(),
		{Name: "records", Kind: IsList},
		{Name: "timestamps", Kind: IsList},
		number("count", 1, RecordsMax),
		number("first", 0, offsetMax),
		{Name: "key", Kind: IsText},
		{Name: "value", Kind: IsText},
		number("size", 0, ValueBytesMax),
		choice("fill", "letter", "json", "noise", "uniform"),
		{Name: "tombstone", Kind: IsFlag},
		{Name: "every", Kind: IsSpan},
		{Name: "for", Kind: IsSpan},
	}
}

func worldVerbs() []Verb {
	return slices.Concat(clusterVerbs(), liveVerbs(),
		mirrorVerbs(), adminVerbs(), brokerVerbs(), networkVerbs(), outageVerbs(),
		failureVerbs())
}

func clusterVerbs() []Verb {
	return []Verb{
		{Name: "cluster", Help: "Creates a cluster; every scenario starts with it. " +
			"racks= gives the brokers their broker.rack in turn. " +
			"shown=(101, 102) gives them other numbers on screen, but not in commands. " +
			"compaction=coordinated (not in Kafka) makes replicas agree before removing " +
			"tombstones and markers; proposed does so through fetch requests. without= " +
			"disables rules of compaction or mirroring. Compaction rules: " +
			strings.Join(coordinate.RuleNames(), ", ") + ". Mirroring rules: " +
			strings.Join(mirror.RuleNames(), ", ") + ".",
			Args: []Spec{number("brokers", 1, BrokersMax), number("seed", 0, offsetMax),
				choice("version", metadata.Old, "3.9", "4.0", "4.1", "4.2", "4.3", "4.4", "4.5"),
				{Name: "latency", Kind: IsSpan}, {Name: "racks", Kind: IsList},
				choice("compaction", coordinate.ProfileNames()...),
				{Name: "without", Kind: IsList,
					Choices: slices.Concat([]string{"nothing"}, coordinate.RuleNames(),
						mirror.RuleNames())},
				{Name: "shown", Kind: IsList}},
			Settings: true},
		{Name: "topic", Help: "Creates a topic with the given configs. assignment=(b2:b3:b1, " +
			"b3:b1:b2) lists each partition's brokers, preferred leader first. " +
			"shown=(4, 37) gives the partitions other numbers on screen, but not in commands.",
			Settings: true,
			Args: []Spec{place("topic", IsName), number("partitions", 1, PartitionsMax),
				number("replicas", 1, BrokersMax), {Name: "assignment", Kind: IsList},
				on(), {Name: "shown", Kind: IsList}}},
		{Name: "producer", Help: "Creates a producer with the given configs. keep= says where " +
			"its application keeps a record until it is acknowledged. With keep=outbox, the " +
			"application sends the record again after a failed send or a restart.",
			Settings: true,
			Args:     []Spec{place("client", IsName), on(), choice("keep", "memory", "outbox")}},
		{Name: "produce", Help: "Sends records and waits for all the results, in a single step. " +
			"timestamps= counts from the start of the history, in milliseconds or as in " +
			"(-30d, 2h).",
			Args: append([]Spec{place("client", IsName), place("topic", IsName)}, records()...)},
		{Name: "send", Help: "Calls send without waiting for the result. brief hides the " +
			"output. customers= sends the next order numbers, with these keys in turn.",
			Args: append([]Spec{place("client", IsName), place("topic", IsName),
				{Name: "brief", Kind: IsFlag}, {Name: "customers", Kind: IsList}}, records()...)},
		{Name: "txn", Help: "Calls initTransactions, beginTransaction, sendOffsetsToTransaction " +
			"(with the position of=CONSUMER), commitTransaction or abortTransaction. Waits " +
			"for the result unless async is given.",
			Args: []Spec{place("client", IsName), oneOf("call", "init", "begin", "offsets",
				"commit", "abort"), {Name: "of", Kind: IsName}, {Name: "async", Kind: IsFlag}}},
		{Name: "abort-transaction", Help: "Aborts a hanging transaction, like " +
			"kafka-transactions abort. With if-open, does nothing if none is open.",
			Args: []Spec{place("topic", IsName), partition(), {Name: "if-open", Kind: IsFlag},
				on()}},
		{Name: "consume", Help: "Reads one partition (0 by default) to the end, once, from the " +
			"beginning or from the group's committed offset. It takes no part in rebalances.",
			Args: []Spec{place("client", IsName), place("topic", IsName), partition(),
				choice("isolation", "read_uncommitted", "read_committed"),
				{Name: "group", Kind: IsName}, choice("auto.offset.reset", "earliest", "latest"),
				on()}},
		{Name: "commit", Help: "Commits a consumer's current offset for its group.",
			Args: []Spec{place("client", IsName)}},
		{Name: "reset-offsets", Help: "Sets a group's committed offset, like " +
			"kafka-consumer-groups --reset-offsets, which keeps it within the log.",
			Args: []Spec{place("group", IsName), place("topic", IsName), partition(),
				{Name: "to", Kind: IsNumber, Must: true, Max: offsetMax}, on()}},
	}
}

// mirrorVerbs copy from one cluster to another.
func mirrorVerbs() []Verb {
	return []Verb{
		{Name: "mirror", Help: "Manages a cluster mirror, like kafka-cluster-mirrors in " +
			"KIP-1279 (unreleased); requires mirror.version=1. create links the source cluster, " +
			"from=, to the destination cluster, on=. start does that too if it is given both. " +
			"connect changes the source, delete removes the mirror, and the other actions apply " +
			"to topics. topics= takes regular expressions; those given to create are matched " +
			"every minute. groups= selects the offsets to sync. topics.exclude and " +
			"groups.exclude list exceptions.",
			Args: []Spec{place("mirror", IsName), oneOf("action", "create", "connect", "start",
				"pause", "resume", "stop", "recover", "delete"), number("from", 1, ClustersMax),
				on(), {Name: "topics", Kind: IsList}, {Name: "groups", Kind: IsList}},
			Settings: true},
		{Name: "mirrormaker", Help: "Starts MirrorMaker 2 with mm2.properties configs. Cluster " +
			"aliases are A, B and C unless set with clusters=(SOURCE, TARGET).",
			Args: []Spec{place("client", IsName),
				{Name: "from", Kind: IsNumber, Must: true, Min: 1, Max: ClustersMax}, on(),
				{Name: "topics", Kind: IsList}, {Name: "groups", Kind: IsList},
				{Name: "clusters", Kind: IsList}}, Settings: true},
	}
}

// adminVerbs are what an administrator asks of topics and brokers.
func adminVerbs() []Verb {
	return []Verb{
		{Name: "offsets", Help: "Lists a partition's earliest and latest offsets and, with " +
			"tiered storage, its earliest local and latest remote offsets.",
			Args: []Spec{place("topic", IsName), partition(), on()}},
		{Name: "lookup", Help: "Finds a record by offset, or the first record at or after a " +
			"simulation time.",
			Args: []Spec{place("topic", IsName), partition(), number("offset", 0, offsetMax),
				{Name: "time", Kind: IsSpan}, on()}},
		{Name: "alter", Help: "Changes topic configs, like kafka-configs --alter. delete=(A, B) " +
			"removes overrides; partitions= increases the partition count.",
			Args: []Spec{place("topic", IsName), number("partitions", 1, PartitionsMax),
				{Name: "delete", Kind: IsList}, on()},
			Settings: true},
		{Name: "delete-topic", Help: "Deletes a topic, like kafka-topics --delete. Its files " +
			"are removed after log.segment.delete.delay.ms.",
			Args: []Spec{place("topic", IsName), on()}},
		{Name: "configure", Help: "Changes dynamic configs of one or all brokers, like " +
			"kafka-configs --entity-type brokers. delete=(A, B) removes overrides.",
			Args: []Spec{optional(place("broker", IsBroker)), {Name: "delete", Kind: IsList},
				on()},
			Settings: true},
		{Name: "delete-records",
			Help: "Advances the log start offset, and waits up to a minute for the live " +
				"followers; before=-1 means the high watermark.",
			Args: []Spec{place("topic", IsName), partition(),
				{Name: "before", Kind: IsNumber, Must: true, Min: -1, Max: offsetMax}, on()}},
		{Name: "clean", Help: "Runs a broker's log cleaner without waiting for its backoff.",
			Args: []Spec{place("broker", IsBroker), optional(at(must("topic", IsName))),
				partition()}},
	}
}

// brokerVerbs act on brokers and on the replicas of a partition.
func brokerVerbs() []Verb {
	return []Verb{
		{Name: "stop", Help: "Shuts a broker down cleanly.",
			Args: []Spec{place("broker", IsBroker)}},
		{Name: "kill",
			Help: "Kills a broker without a flush or clean shutdown. losing=N simulates a power " +
				"failure that loses the last N batches of each log; torn leaves the last batch " +
				"half written; both spare what a roll, a clean stop or flush.messages has " +
				"flushed. cleaning= interrupts compaction of the dirtiest log when its " +
				"files have that suffix.",
			Args: []Spec{place("broker", IsBroker), number("losing", 0, RecordsMax),
				choice("cleaning", "cleaned", "swap", "deleted"),
				{Name: "torn", Kind: IsFlag}}},
		{Name: "start", Help: "Starts a stopped or killed broker. Unless async is given, waits " +
			"until it can lead. It cannot while its old session lasts, which is waited out only " +
			"after a clean stop.",
			Args: []Spec{place("broker", IsBroker), {Name: "async", Kind: IsFlag}}},
		{Name: "wipe", Help: "Deletes a partition directory on a broker that is down, as a " +
			"lost disk does. On startup, the broker replicates it from the leader.",
			Args: []Spec{place("broker", IsBroker), place("topic", IsName), partition()}},
		{
			Name: "suspend",
			Help: "Freezes a broker, like a long JVM pause.",
			Args: []Spec{place("broker", IsBroker)},
		},
		{Name: "resume", Help: "Resumes a suspended broker.",
			Args: []Spec{place("broker", IsBroker)}},
		{
			Name: "elect",
			Help: "Elects a leader, like kafka-leader-election: preferred picks the first " +
				"replica, unclean any live replica of a leaderless partition. next moves " +
				"leadership to the next in-sync replica, count times. to= first makes " +
				"that broker the preferred replica.",
			Args: []Spec{place("topic", IsName), oneOf("type", "preferred", "unclean", "next"),
				number("count", 1, 1000), {Name: "to", Kind: IsBroker}, partition(), on()},
		},
		{Name: "reassign", Help: "Changes or reorders a partition's replicas, like " +
			"kafka-reassign-partitions. The first is the preferred leader.",
			Args: []Spec{place("topic", IsName), must("replicas", IsList), partition(),
				on()}},
		{Name: "wait", Help: "Advances time by a duration, until idle (quiet) or until the next " +
			"event (change). brief prints only the step count.",
			Args: []Spec{{Name: "brief", Kind: IsFlag}, optional(place("time", IsSpan)),
				choice("until", "quiet", "change")}},
		{Name: "isr", Help: "Removes a follower from the ISR (out), lets it rejoin (in), or " +
			"stops its fetches so that it drops out after lagging for replica.lag.time.max.ms " +
			"(slow).",
			Args: []Spec{place("broker", IsBroker), oneOf("change", "out", "in", "slow"),
				optional(at(must("topic", IsName))), partition()}},
		{Name: "acl", Help: "Denies or allows a client's access to a topic, like kafka-acls.",
			Args: []Spec{place("client", IsName), oneOf("change", "deny", "allow"),
				place("topic", IsName), on()}},
		{Name: "store", Help: "Fails or restores remote storage; requires " +
			"remote.log.storage.system.enable=true. latency= is the time to first byte, " +
			"rate= is bytes per second.",
			Args: []Spec{oneOf("state", "fails", "works"), {Name: "latency", Kind: IsSpan},
				number("rate", 1, 1<<40), on()}},
		{Name: "raw",
			Help: "Sends a hand-built, possibly invalid batch to the leader or to broker to=, " +
				"and shows the response.",
			Args: []Spec{place("topic", IsName), partition(), number("pid", -1, offsetMax),
				number("epoch", -1, 1<<15-1), number("seq", -1, 1<<31-1),
				number("count", 1, RecordsMax), {Name: "txn", Kind: IsFlag},
				choice("marker", "commit", "abort"), {Name: "to", Kind: IsBroker},
				{Name: "records", Kind: IsList}, {Name: "timestamps", Kind: IsList}, on()}},
	}
}

// networkVerbs act on messages, connections and clients.
func networkVerbs() []Verb {
	return []Verb{
		{Name: "drop",
			Help: "Drops an in-flight message and all later ones on its connection.",
			Args: append([]Spec{place("message", IsMessage)}, ofRecord()...)},
		{Name: "drop-request", Help: "Drops a producer's next Produce request, to one broker or " +
			"to any, and all later requests on its connection.",
			Args: []Spec{place("client", IsName), optional(place("broker", IsBroker))}},
		{Name: "drop-response", Help: "Drops the next Produce response to a producer, from one " +
			"broker or from any, and all later responses on its connection.",
			Args: []Spec{place("client", IsName), optional(place("broker", IsBroker))}},
		{Name: "delay", Help: "Delays a message and all later ones on its connection.",
			Args: append([]Spec{place("message", IsMessage), must("by", IsSpan)}, ofRecord()...)},
		{Name: "cut", Help: "Cuts the network link between two nodes until heal restores it.",
			Args: []Spec{place("from", IsName), place("to", IsName)}},
		{Name: "heal", Help: "Restores a link that was cut.",
			Args: []Spec{place("from", IsName), place("to", IsName)}},
		{Name: "stall", Help: "Stalls a producer's connection to a broker for a duration.",
			Args: []Spec{place("client", IsName), place("broker", IsBroker), must("for", IsSpan)}},
		{Name: "disconnect", Help: "Closes a producer's connection to a broker; the producer " +
			"can reconnect.",
			Args: []Spec{place("client", IsName), place("broker", IsBroker)}},
		{Name: "flush", Help: "Sends a producer's buffered records without waiting for " +
			"linger.ms.",
			Args: []Spec{place("client", IsName)}},
		{Name: "crash", Help: "Kills a client; its unsent records are lost.",
			Args: []Spec{place("client", IsName)}},
		{Name: "close", Help: "Shuts a group member or MirrorMaker down cleanly.",
			Args: []Spec{place("client", IsName)}},
		{Name: "restart", Help: "Restarts a client or MirrorMaker, discarding its in-memory " +
			"state. A group member stays down for the time in after. With resend, a running " +
			"producer's application sends the records without a result again.",
			Settings: true,
			Args: []Spec{place("client", IsName), {Name: "after", Kind: IsSpan},
				{Name: "resend", Kind: IsFlag}, on()}},
	}
}
