package advice

// Kafka's tools, as the procedures call them.
const (
	address      = ` --bootstrap-server "$BOOTSTRAP"`
	server       = address + ` --command-config "$CLIENT"`
	topics       = "kafka-topics.sh" + server
	groups       = "kafka-consumer-groups.sh" + server
	transactions = "kafka-transactions.sh" + server
	reassign     = "kafka-reassign-partitions.sh" + server
	getOffsets   = "kafka-get-offsets.sh" + server + ` --topic-partitions "$TOPIC:$PARTITION"`
	topicConfigs = "kafka-configs.sh" + server + ` --entity-type topics --entity-name "$TOPIC"`
	previewReset = groups + ` --group "$GROUP" --topic "$TOPIC:$PARTITION"` +
		` --reset-offsets --to-offset "$OFFSET" --dry-run`
	onePartition = ` --topic "$TOPIC" --partition "$PARTITION"`
	partitionDir = `"$LOG_DIR/$TOPIC-$PARTITION"`

	// This tool knows --command-config only since Kafka 4.2.
	clusterServer = address + ` -c "$CLIENT"`

	listLeaderless = topics + " --describe --unavailable-partitions"
	listLagging    = topics + " --describe --under-replicated-partitions"
	describeTopic  = topics + ` --describe --topic "$TOPIC"`
	describeGroup  = groups + ` --describe --group "$GROUP"`
	describeGroups = groups + " --describe --all-groups"
	describeSizes  = "kafka-log-dirs.sh" + server + ` --describe --topic-list "$TOPIC"`
	describeQuorum = "kafka-metadata-quorum.sh" + server + " describe --replication"
	listBrokers    = "kafka-cluster.sh list-endpoints" + clusterServer + " --include-fenced-brokers"
	showRetention  = topicConfigs + " --describe --all" +
		` | grep -oE '^ +(cleanup.policy|retention\.[a-z]+|remote.storage.enable)=[^ ]*'`
	audit = `highwater audit -bootstrap-server "$BOOTSTRAP" -command-config "$CLIENT"` +
		` -topic "$TOPIC"`
)

// assign gives the partition the replicas in a variable.
func assign(file, replicas string) []string {
	return []string{
		`printf '{"version":1,"partitions":[{"topic":"%s","partition":%s,"replicas":[%s]}]}'` +
			` "$TOPIC" "$PARTITION" "` + replicas + `" > ` + file,
		reassign + " --reassignment-json-file " + file + " --execute",
	}
}

func step(key string, commands ...string) Step { return Step{Key: key, Commands: commands} }

// access stands before every command from whose output Kafka silently omits what ACLs hide.
var access = step("access",
	"kafka-acls.sh"+server+` --list --principal "$PRINCIPAL" --principal 'User:*'`)

// Procedures are in the order of the manual. A changed command of the first must be recorded again.
var Procedures = []*Procedure{
	{
		Name:   "rebuild-replica",
		Checks: []Step{step("in-sync", describeTopic), step("intact", audit+` -o "$BACKUP"`)},
		Steps: []Step{
			step("remove", assign("remove.json", "$INTACT")...),
			step("removed", describeSizes+` --broker-list "$BROKER"`),
			step("add", assign("add.json", "$REPLICAS")...),
		},
		Traps:  []string{"stale-leader", "skipped"},
		Proofs: []Step{step("caught-up", describeTopic), step("equal", audit)},
	},
	{
		Name: "rebuild-in-place",
		Checks: []Step{
			step("majority", describeQuorum),
			step("in-sync", describeTopic),
			step("intact", audit),
		},
		Traps:  []string{"skipped", "revives", "renamed"},
		Proofs: []Step{step("equal", describeTopic, audit)},
		Scene:  emptiedReplicaIsElected,
	},
	{
		Name: "replace-broker",
		Checks: []Step{
			step("roles", `grep process.roles "$CONFIG"`),
			step("fenced", listBrokers),
			access,
			step("leaders", listLeaderless),
		},
		Traps:  []string{"skipped"},
		Proofs: []Step{step("lagging", listLagging, listLeaderless)},
		Scene:  emptyBrokerIsElected,
	},
	{
		Name: "elect-unclean",
		Checks: []Step{
			step("quorum", describeQuorum),
			step("lost", describeTopic),
			step("best", "highwater inspect "+partitionDir+" | head -20"),
		},
		Traps:  []string{"order", "skipped", "empty"},
		Proofs: []Step{step("led", describeTopic)},
		Scene:  atStop("unclean-election", "repaired"),
	},
	{
		Name: "reset-offsets",
		Checks: []Step{
			step("stopped", describeGroup+" --state", describeGroup),
			step("range", getOffsets+" --time earliest", getOffsets+" --time latest"),
			step("plan", previewReset),
			step("reset-policy"),
		},
		Traps:  []string{"earliest", "skipped"},
		Proofs: []Step{step("moved", describeGroup)},
		Scene:  unreadRecordsAreSkipped,
	},
	{
		Name: "delete-records",
		Checks: []Step{
			access,
			step("coordinators", listLeaderless),
			step("read", describeGroups),
			step("reset-policy"),
			step("policy", showRetention),
		},
		Traps:  []string{"behind", "marker", "compacted"},
		Proofs: []Step{step("start", getOffsets+" --time earliest")},
		Scene:  unreadRecordsAreDeleted,
	},
	{
		Name: "shorten-retention",
		Checks: []Step{
			step("policy", showRetention),
			step("online", describeSizes),
			access,
			step("coordinators", listLeaderless),
			step("read", describeGroups),
			step("reset-policy"),
		},
		Traps:  []string{"behind", "marker"},
		Proofs: []Step{step("smaller", describeSizes)},
		Scene:  atStop("retention", "skipped"),
	},
	{
		Name: "abort-transaction",
		Checks: []Step{
			access,
			step("coordinators", listLeaderless),
			step("hanging", transactions+" find-hanging"+onePartition),
		},
		Traps:  []string{"skipped"},
		Proofs: []Step{step("closed", transactions+" describe-producers"+onePartition)},
	},
	{
		Name:   "lower-min-isr",
		Checks: []Step{step("quorum", describeQuorum), step("leaders", describeTopic)},
		Traps:  []string{"skipped", "internal"},
		Proofs: []Step{step("restored", describeTopic)},
	},
	{
		Name:   "small-cluster",
		Checks: []Step{step("brokers", listBrokers), access, step("missing", topics+" --list")},
		Traps:  []string{"skipped", "share", "container"},
		Proofs: []Step{step("created", topics+" --describe --topic '__.*' | grep PartitionCount")},
	},
	{
		Name: "rebuild-controller",
		Checks: []Step{
			step("roles", `grep process.roles "$CONFIG"`),
			step("majority", describeQuorum),
		},
		Traps:  []string{"skipped", "renamed"},
		Proofs: []Step{step("caught-up", describeQuorum)},
	},
	{
		Name:   "remove-checkpoint",
		Checks: []Step{step("disk"), step("inspect", `highwater inspect "$LOG_DIR"`)},
		Traps:  []string{"skipped"},
		Proofs: []Step{access, step("lagging", listLagging, listLeaderless)},
	},
}
