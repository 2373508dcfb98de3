package lesson

// part is an optional part of a picture, by its name in show= and hide=.
type part struct {
	name  string
	shape shape
	draws string
}

// shape is what draws a part: one of the stage's few, or something that is not a cluster. It keeps
// a part from getting a look of its own.
type shape string

const (
	asCell      shape = "a cell"
	asLine      shape = "a line"
	asSpan      shape = "a span"
	asPointer   shape = "a pointer"
	asChip      shape = "a chip"
	asTie       shape = "a tie"
	asTable     shape = "a table"
	asGauge     shape = "a gauge"
	asWords     shape = "words"
	asActor     shape = "an actor"
	asMessage   shape = "a message"
	asDiagram   shape = "a diagram"
	aroundStage shape = "around the picture"
)

// partsByScreen has the parts of each group of screens; all screens have those of the first.
// The table in docs/reference/screens.md is generated from it, and explains † and ‡.
var partsByScreen = []struct {
	screens []string
	parts   []part
}{
	{nil, []part{
		{"legend", aroundStage, "the symbols on the stage"},
		{"outcome", asWords, "a stop's outcome, unless hidden"},
		{"notes", aroundStage, "the notes of a stop and of a scene, unless hidden"},
		{"notice", aroundStage,
			"the sentence that names Redpanda or KIP-1279; hiding it leaves a badge"},
		{"moves", aroundStage, "in a figure, a stop's moves, unless hidden"},
		{"timers", aroundStage,
			"the countdowns that a fault starts, such as the time until a broker is " +
				"fenced. Hiding this part hides every other countdown too, and the lanes " +
				"`fencing` and `until-cleaner` of the time strip"},
		{"removal-timer", aroundStage, "‡ the countdown of `delete.retention.ms`"},
		{"retention-timer", aroundStage,
			"‡ the countdown of `retention.ms` or `local.retention.ms`"},
		{"producer-id-timer", aroundStage, "‡ the countdown of `producer.id.expiration.ms`"},
		{"transaction-timer", aroundStage, "‡ the countdown of `transaction.timeout.ms`"},
		{"delivery-timer", aroundStage, "‡ the countdown of `delivery.timeout.ms`"},
	}},
	{[]string{"replicas", "mirror"}, []part{
		{"epochs", asSpan,
			"the leader epochs of each log. If the part is named, `replicas` also marks " +
				"where a diverged follower is truncated, and where that epoch ends on the leader"},
		{"producer-epochs", asChip,
			"the producer epoch of each replica and batch. If the part is " +
				"named, also that of each transactional producer, in its card, with a " +
				"`transactional.id` that two instances share"},
		{"watermarks", asLine,
			"the HW. A LEO beyond it is drawn only in the full picture, or at a stop " +
				"that names this part"},
		{"coordinator", asActor,
			"the card of the transaction coordinator; on `mirror` only if named"},
		{"clients", asActor, "the cards of all clients; on `mirror` unless hidden"},
		{"fetches", asMessage, "fetch requests and responses in flight"},
	}},
	{[]string{"replicas"}, []part{
		{"table", asTable, "what a consumer would see"},
		{"acks", asChip, "acknowledgements and lost records"},
		{"configs", asWords,
			"† the topic's compaction configs if it is compacted, and otherwise its " +
				"replication configs"},
		{"isr", asChip, "the tag that says that a running follower is in the ISR"},
		{"leader", asChip, "the leader's tag, unless hidden"},
		{"transactions", asSpan, "a bar for each transaction, as each replica knows it"},
		{"mtro", asLine, "the MTRO, the offset below which tombstones may be removed"},
		{"disks", asDiagram, "‡ in place of the logs, the leader's disk in each cluster"},
		{"mxro", asLine, "the MXRO, the offset below which transaction markers may be removed"},
		{"reports", asTie,
			"together with `mtro` or `mxro`: the offset that each replica has reported, " +
				"and the minimum that the leader takes of them"},
		{"tombstones", asCell,
			"† each tombstone as a record of its own. Outside the subject, more than six may " +
				"form piles"},
		{"page-cache", asSpan, "† the records that are not flushed"},
		{"segments", asSpan,
			"‡ each segment as a file under its label. A rolled one has its age, from an hour on"},
		{"cleaner", asPointer, "‡ the cleaner of a compacted log, and how far that is compacted"},
		{"producer-state", asChip,
			"‡ each record's sequence number, which is pale once the replica no " +
				"longer remembers its batch"},
		{"positions", asPointer,
			"‡ every consumer's position, its committed offset, and one that an open " +
				"transaction is committing"},
		{"partition-names", asWords,
			"‡ all partitions of the cast's topics, each under its name; at most 12"},
	}},
	{[]string{"mirror"}, []part{
		{"segments", asSpan, "‡ each segment of each log, with an age of an hour or more"},
		{"cleaner", asSpan, "‡ how far each compacted log is compacted"},
		{"transactions", asSpan, "‡ a bar for each transaction, as each log has it"},
		{"producer-state", asChip, "‡ each record's sequence number, in each log that has one"},
		{"table", asTable, "‡ what a new consumer would read from each log"},
		{"epoch-ruler", asSpan, "the distance between the two clusters' leader epochs"},
		{"mirror-states", asChip, "the mirror's states"},
		{"retries", aroundStage, "a failed mirror's attempts to go on, on the time strip"},
		{"mirror-end", asLine, "where the mirror stopped"},
		{"losses", asSpan, "the records that only one site has, and the lost ones"},
		{"followers", asChip, "followers in trouble"},
		{"positions", asPointer,
			"consumers' pointers; in the steps, MirrorMaker 2's on a log that has no " +
				"other"},
		{"costs", asTable,
			"‡ what a failover has cost in lost records and downtime. If the lesson has " +
				"both a mirror and MirrorMaker 2, a table compares them, also in the full picture"},
		{"translation", asTie,
			"‡ a line from a group's last synced commit to the offset that it has " +
				"got in the copy"},
		{"offset-syncs", asTie,
			"†‡ MirrorMaker 2's offset syncs, each as a line between an offset in " +
				"the source and one in the copy"},
		{"mirror-components", asDiagram, "†‡ a diagram of the fetcher threads"},
		{"state-graph", asDiagram,
			"‡ the state machine. In the player, an arrow is a button while its " +
				"command is possible"},
		{"life-cycle", asDiagram,
			"‡ all nine states of a mirror, with marks on the present one and on " +
				"those that it has passed"},
		{"stop-steps", asDiagram,
			"‡ the five things that a mirror does when it is stopped, each with its " +
				"result"},
		{"next-command", asSpan,
			"†‡ the records that the lesson's next command would delete, if that " +
				"command is one of the arrows of `state-graph`"},
		{"tiles", asCell,
			"‡ every record as a tile under its offset. Where there are too many, a run of " +
				"records is drawn by its length"},
		{"replicas", asActor, "‡ a log for each replica, in the sites of the cast's brokers"},
		{"group-sync", asChip, "‡ when the groups' offsets are next copied"},
		{"site-epochs", asChip,
			"‡ each site's leader epoch, and the one that a consumer has seen"},
		{"cluster-ids", asChip, "‡ each site's cluster ID, as a number"},
		{"weakened-rules", asWords, "the notice of rules that are off, unless hidden"},
		{"mirror-metadata", asDiagram, "†‡ a diagram of topics, configs and ACLs"},
		{"mirror-batches", asDiagram,
			"†‡ the codec and the size of a segment's data on its way from one " +
				"site to the other. It needs both a mirror and MirrorMaker 2"},
	}},
	{[]string{"stage", "calendar", "checklist", "index", "settings", "start"}, []part{
		{"file-names", asSpan, "each segment's file name"},
		{"sizes", asSpan, "each segment's size"},
		{"configs", asWords, "the topic's configs"},
		{"ages", asSpan, "the age of each segment's first record, unless the topic is compacted"},
		{"horizon", asChip, "† the delete horizon"},
		{"size-limit", asLine,
			"the line at `segment.bytes`. Where records are drawn as equal cells, a " +
				"gauge shows how full the active segment is instead, if the part is named"},
		{"codecs", asDiagram,
			"each segment's codecs, where the log is drawn to the scale of its bytes"},
		{"batches", asCell,
			"the contents of each batch that is wide enough, where the log is drawn to " +
				"the scale of its bytes"},
	}},
	{[]string{"stage", "calendar", "checklist", "settings"}, []part{
		{"positions", asPointer, "consumers' positions and committed offsets"},
		{"dirty-ratio", asGauge,
			"the gauge of the dirty ratio. If the part is named, each rolled " +
				"segment says whether it is compacted, and all records are equally wide"},
		{"byte-scale", asCell,
			"the log to the scale of its bytes, so that a larger batch is wider. A " +
				"compacted topic is drawn so only at a stop that names this part"},
	}},
	{[]string{"stage", "calendar", "settings"}, []part{
		{"table", asTable, "what a consumer would see"},
		{"zoom", asDiagram,
			"a box that magnifies a piece of a log that is drawn to the scale of its bytes"},
		{"offset-map", asTable, "‡ the cleaner, with the keys and offsets of its latest pass"},
		{"retention-size", asGauge, "the size against `retention.bytes`"},
		{"log-start", asLine, "the log start offset of a tiered topic"},
	}},
	{[]string{"calendar"}, []part{
		{"time-axis", asDiagram,
			"the segments along an axis of their age. For a compacted topic, the time " +
				"strip shows a tombstone's life instead"},
		{"downtime", asDiagram,
			"with `time-axis`, how long a compacted topic's consumer was offline"},
	}},
	{[]string{"checklist"}, []part{
		{"checklist", asDiagram,
			"the usual obstacles to compaction, and any other that blocks it now. With " +
				"`subject=all`, it lists every condition and the first remedy"},
	}},
	{[]string{"index"}, []part{
		{"indexes", asDiagram,
			"files in bytes with the marks of their indexes and what a search has read, unless " +
				"hidden. The next two parts need it"},
		{"offset-index", asDiagram, "the entries of the offset index"},
		{"time-index", asDiagram, "the entries of the time index"},
	}},
	{[]string{"settings"}, []part{
		{"sources", asDiagram, "where a config can be set"},
		{"source-notes", asDiagram, "how each source is stored"},
	}},
	{[]string{"start"}, []part{
		{"recovery", asDiagram,
			"files in bytes with a ring around those that a start checks, unless hidden. " +
				"`startup` needs it"},
		{"startup", asDiagram, "the table of what a starting broker goes by to recover its log"},
		{"page-cache", asDiagram, "the recovery point, in the table of `startup` and on the log"},
		{"snapshot", asDiagram, "the row for the producer snapshot in the table of `startup`"},
	}},
	{[]string{"producer"}, []part{
		{"producer", asDiagram, "the producer and its requests, unless hidden"},
		{"order", asDiagram, "how the log differs from what was sent"},
		{"producer-state", asDiagram, "the batches that the leader remembers"},
		{"next-sequence", asDiagram,
			"the producer's ID, unless hidden. With `producer-state`, also the " +
				"sequence number that the leader expects next"},
		{"in-flight", asDiagram,
			"‡ a column for each batch, under the limit of requests in flight"},
		{"followers", asDiagram, "the other replicas"},
		{"clients", asDiagram, "the consumers"},
		{"requests", asDiagram,
			"‡ the diagram of requests, even if the scene has so many producers or " +
				"partitions that it would be drawn as on `cluster`"},
		{"isr", asDiagram, "‡ the size of the ISR, beside the leader's name"},
		{"outbox", asDiagram, "‡ the last two events in the outbox of the producer's application"},
		{"round-trips", asDiagram,
			"‡ in place of the usual diagram, the requests of the scene's first two " +
				"producers on one time scale"},
	}},
	{[]string{"cluster"}, []part{
		{"followers", asActor,
			"a row for every replica. If that would take more than six rows, one line " +
				"lists the brokers instead"},
		{"client-details", asWords,
			"the clients' configs, state and lag, and the records that were read " +
				"twice"},
		{"positions", asPointer, "consumers' pointers"},
		{"commits", asPointer,
			"committed offsets, and those that an open transaction is committing"},
		{"acks", asChip,
			"acknowledgements. If the part is named, it also marks lost records, and in a " +
				"machine it shows each record's OK and the ISR"},
		{"controller", asActor, "the controller"},
		{"partition-names", asWords, "the labels of the partitions' rows"},
		{"leader", asWords, "the broker that leads each partition"},
		{"transactions", asLine,
			"‡ the producers' transactions, the consumers' isolation levels, and " +
				"the LSO in place of a log's offsets"},
		{"table", asCell, "‡ in a consumer, only the last value that it has read for each key"},
		{"requests", asMessage,
			"‡ in a machine, the request of each batch, and the sequence numbers that " +
				"the leader remembers"},
		{"hash", asWords, "‡ in a producer, how the hash of its latest key picks the partition"},
		{"segments", asSpan,
			"‡ each segment as a file, with its age or the room that it has left for " +
				"records"},
		{"cleaner", asSpan,
			"‡ how far each log is compacted, the MTRO, and in a machine the cleaner's " +
				"passes"},
		{"ledgers", asCell,
			"‡ in a machine whose producer and consumer have `keep=`, three aligned " +
				"rows: what the producer's application has sent, the log, and what the " +
				"consumer's has saved"},
		{"fresh-table", asCell,
			"‡ in a machine's consumer, the values that it would get if it read the " +
				"log from the start now"},
		{"coordinator", asWords,
			"‡ what the transaction coordinator has stored. It needs the picture " +
				"that draws all logs in one box, without a box for each broker"},
		{"isr", asWords, "‡ the size of the first partition's ISR, and `min.insync.replicas`"},
		{"watermarks", asLine, "‡ the leader's high watermark, as one line through all replicas"},
	}},
}
