package lesson

// part is an optional part of a picture, by its name in show= and hide=.
type part struct{ name, draws string }

// partsByScreen has the parts of each group of screens; all screens have those of the first.
// The table in LESSONS.md is generated from it, and explains † and ‡.
var partsByScreen = []struct {
	screens []string
	parts   []part
}{
	{nil, []part{
		{"legend", "the symbols on the stage"},
		{"outcome", "a stop's outcome, unless hidden"},
		{"notes", "a stop's note, unless hidden"},
		{"timers", "countdowns of the waits that follow a fault; hiding it hides all countdowns"},
		{"removal-timer", "‡ the countdown of `delete.retention.ms`"},
		{"retention-timer", "‡ the countdown of `retention.ms` or `local.retention.ms`"},
		{"producer-id-timer", "‡ the countdown of `producer.id.expiration.ms`"},
		{"transaction-timer", "‡ the countdown of `transaction.timeout.ms`"},
		{"delivery-timer", "‡ the countdown of `delivery.timeout.ms`"},
	}},
	{[]string{"replicas", "mirror"}, []part{
		{"epochs", "each replica's leader epochs"},
		{"producer-epochs", "the producer epoch of each replica and batch"},
		{"watermarks", "† HW and LEO, even where they are equal"},
		{"coordinator", "the card of the transaction coordinator"},
		{"clients", "the cards of all clients"},
		{"fetches", "fetch requests and responses in flight"},
	}},
	{[]string{"replicas"}, []part{
		{"table", "what a consumer would see"},
		{"acks", "acknowledgements and lost records"},
		{"configs", "† the topic's configs of compaction, or else of replication"},
		{"isr", "the tag of a replica in the ISR"},
		{"leader", "the leader's tag, unless hidden"},
		{"transactions", "a bar for each transaction, as each replica knows it"},
		{"mtro", "the limit for tombstones"},
		{"mxro", "the limit for markers"},
		{"reports", "with those, each replica's report and the leader's minimum"},
		{"tombstones", "† tombstones, unfolded"},
		{"page-cache", "† the records that are not flushed"},
	}},
	{[]string{"mirror"}, []part{
		{"epoch-ruler", "the distance between the two clusters' leader epochs"},
		{"mirror-states", "the mirror's states"},
		{"retries", "the attempts, on the time strip"},
		{"mirror-end", "where the mirror stopped"},
		{"losses", "the records that only one site has, and the lost ones"},
		{"followers", "followers in trouble"},
		{"positions", "consumers' pointers"},
		{"costs", "‡ a failover's loss and downtime on one strip; with both tools, a table"},
		{"translation", "‡ the last commit that MirrorMaker 2 has translated, as a tie"},
		{"offset-syncs", "†‡ MirrorMaker 2's offset syncs, as ties between the logs"},
		{"mirror-components", "†‡ a diagram of the fetcher threads"},
		{"state-graph", "‡ the state machine, whose arrows are buttons"},
		{"next-command", "†‡ what the lesson's next command would delete, if an arrow gives it"},
		{"tiles", "‡ the logs to scale, in tiles with the letter of their first site"},
		{"replicas", "‡ a log for each replica, in the sites of the cast's brokers"},
		{"group-sync", "‡ when the groups' offsets are next copied"},
		{"site-epochs", "‡ each site's leader epoch, and the one that a consumer has seen"},
		{"cluster-ids", "‡ each site's cluster ID, as a number"},
		{"weakened-rules", "the notice of rules that are off, unless hidden"},
		{"mirror-metadata", "†‡ a diagram of topics, configs and ACLs"},
		{"mirror-batches", "†‡ a segment's codec and size on its way"},
	}},
	{[]string{"stage", "calendar", "checklist", "index", "settings", "start"}, []part{
		{"file-names", "each segment's file name"},
		{"sizes", "each segment's size"},
		{"configs", "the topic's configs"},
		{"ages", "the age of each segment's first record"},
		{"horizon", "† the delete horizon"},
		{"size-limit", "the `segment.bytes` line; under equal cells, the fill level"},
		{"codecs", "to scale, the codecs"},
		{"batches", "to scale, what a wide batch holds"},
	}},
	{[]string{"stage", "calendar", "checklist", "settings"}, []part{
		{"positions", "consumers' positions and committed offsets"},
		{"dirty-ratio", "† the gauge of the dirty ratio"},
		{"byte-scale", "† batches as long as their bytes; a compacted topic only where named"},
	}},
	{[]string{"stage", "calendar", "settings"}, []part{
		{"table", "what a consumer would see"},
		{"zoom", "the zoom box"},
		{"retention-size", "the size against `retention.bytes`"},
		{"log-start", "a tiered log's start"},
	}},
	{[]string{"calendar"}, []part{
		{"time-axis", "the segments' ages or, on the time strip, a tombstone's life"},
		{"downtime", "how long a consumer was offline"},
	}},
	{[]string{"checklist"}, []part{
		{"checklist", "the usual obstacles; with `all`, every condition and the first remedy"},
	}},
	{[]string{"index"}, []part{
		{"offset-index", "the entries of the offset index"},
		{"time-index", "the entries of the time index"},
	}},
	{[]string{"settings"}, []part{
		{"sources", "where a config can be set"},
		{"source-notes", "how each source is stored"},
	}},
	{[]string{"start"}, []part{
		{"startup", "the startup table"},
		{"page-cache", "the recovery point, in that table and on the log"},
		{"snapshot", "its row of the producer snapshot"},
	}},
	{[]string{"producer"}, []part{
		{"producer", "the producer and its requests, unless hidden"},
		{"order", "how the log differs from what was sent"},
		{"producer-state", "the batches that the leader remembers"},
		{"next-sequence", "the PID, and the sequence that the leader expects, unless hidden"},
		{"in-flight", "‡ a column for each batch, under the limit of requests in flight"},
		{"followers", "the other replicas"},
		{"clients", "the consumers"},
		{"requests", "‡ the diagram, even where the scene would be a flow"},
		{"outbox", "‡ the application's last two events"},
		{"round-trips", "†‡ only two producers' requests of the scene, to scale"},
	}},
	{[]string{"cluster"}, []part{
		{"followers", "every replica, in up to six rows, or else a line of brokers"},
		{"client-details", "the clients' configs, state and lag; what was read twice"},
		{"positions", "consumers' pointers"},
		{"commits", "committed offsets"},
		{"acks", "acknowledgements"},
		{"controller", "the controller"},
		{"partition-names", "the labels of the partitions' rows"},
		{"leader", "the broker that leads each partition"},
		{"transactions", "‡ the LSO in place of the offsets; transactions and isolation levels"},
		{"table", "‡ in a consumer, only the last value that it has read for each key"},
	}},
}
