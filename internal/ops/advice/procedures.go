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
	setConfigs   = topicConfigs + " --alter --add-config "
	resetOffset  = groups + ` --group "$GROUP" --topic "$TOPIC:$PARTITION" --reset-offsets` +
		` --to-offset "$OFFSET"`
	onePartition = ` --topic "$TOPIC" --partition "$PARTITION"`
	partitionDir = `"$LOG_DIR/$TOPIC-$PARTITION"`
	makeBackup   = `mkdir -p "$BACKUP" && `

	// These two tools know --command-config only since Kafka 4.2.
	clusterServer = address + ` -c "$CLIENT"`
	election      = "kafka-leader-election.sh" + address + ` --admin.config "$CLIENT"`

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

// writePlan writes a file for one of Kafka's tools, about the partition and one more field.
func writePlan(file, field, value string) string {
	return `printf '{"version":1,"partitions":[{"topic":"%s","partition":%s,` + field + `}]}'` +
		` "$TOPIC" "$PARTITION" "` + value + `" > ` + file
}

// assign gives the partition the replicas in a variable.
func assign(file, replicas string) []string {
	return []string{writePlan(file, `"replicas":[%s]`, replicas),
		reassign + " --reassignment-json-file " + file + " --execute"}
}

func step(key string, commands ...string) Step { return Step{Key: key, Commands: commands} }

// access stands before every command from whose output Kafka silently omits what ACLs hide.
var access = step("access",
	"kafka-acls.sh"+server+` --list --principal "$PRINCIPAL" --principal 'User:*'`)

// Procedures are in the order of the manual. A changed command must be recorded again.
var Procedures = []*Procedure{
	{
		Name:    "rebuild-replica",
		TriedOn: []Cluster{BothRoles},
		Checks:  []Step{step("in-sync", describeTopic), step("intact", audit+` -o "$BACKUP"`)},
		Steps: []Step{
			step("remove", assign("remove.json", "$INTACT")...),
			step("removed", describeSizes+` --broker-list "$BROKER"`),
			step("add", assign("add.json", "$REPLICAS")...),
		},
		Proofs: []Step{step("caught-up", describeTopic), step("equal", audit)},
	},
	{
		Name:    "rebuild-in-place",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			step("majority", describeQuorum),
			step("in-sync", describeTopic),
			step("intact", audit),
		},
		Steps: []Step{
			step("stop", describeTopic),
			step("move", makeBackup+"mv "+partitionDir+` "$BACKUP/"`),
			step("start"),
		},
		Proofs: []Step{step("caught-up", describeTopic), step("equal", audit)},
		Scene:  emptiedReplicaIsElected,
	},
	{
		Name:    "replace-broker",
		TriedOn: []Cluster{SeparateController},
		Checks: []Step{
			step("only-broker", `grep process.roles "$CONFIG"`),
			step("fenced", listBrokers),
			access,
			step("leaders", listLeaderless),
		},
		Steps: []Step{
			step("format", "kafka-storage.sh format --config \"$CONFIG\" --cluster-id="+
				`"$(kafka-cluster.sh cluster-id`+clusterServer+` | sed -n 's/^Cluster ID: //p')"`),
			step("start"),
		},
		Proofs: []Step{step("caught-up", listLagging)},
		Scene:  emptyBrokerIsElected,
	},
	{
		Name:    "elect-unclean",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			step("quorum", describeQuorum),
			step("lost", describeTopic),
			step("best", "highwater inspect "+partitionDir+" | head -20"),
		},
		Steps: []Step{
			step("back-up", makeBackup+"cp -a "+partitionDir+` "$BACKUP/"`),
			step("order", assign("order.json", "$SURVIVORS")...),
			step("ordered", describeTopic),
			step("elect", election+" --election-type unclean"+onePartition),
		},
		Proofs: []Step{step("led", describeTopic)},
		Scene:  atStop("unclean-election", "repaired"),
	},
	{
		Name:    "reset-offsets",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			step("stopped", describeGroup+" --state"),
			step("range", getOffsets+" --time earliest", getOffsets+" --time latest"),
			step("plan", resetOffset+" --dry-run"),
		},
		Steps: []Step{
			step("save", describeGroup+" | tee -a offsets-before.txt"),
			step("reset", resetOffset+" --execute"),
		},
		Proofs: []Step{step("moved", describeGroup)},
		Scene:  unreadRecordsAreSkipped,
	},
	{
		Name:    "delete-records",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			access,
			step("coordinators", listLeaderless),
			step("read", describeGroups),
			step("policy", showRetention),
		},
		Steps: []Step{
			step("allow", setConfigs+
				"'cleanup.policy=[compact,delete],retention.ms=-1,retention.bytes=-1'"),
			step("delete", writePlan("delete.json", `"offset":%s`, "$OFFSET"),
				"kafka-delete-records.sh"+server+" --offset-json-file delete.json"),
			step("restore", setConfigs+"cleanup.policy=compact"),
		},
		Proofs: []Step{step("start", getOffsets+" --time earliest")},
		Scene:  unreadRecordsAreDeleted,
	},
	{
		Name:    "shorten-retention",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			step("policy", showRetention),
			step("online", describeSizes),
			access,
			step("coordinators", listLeaderless),
			step("read", describeGroups),
		},
		Steps: []Step{
			step("set", setConfigs+`"retention.ms=$RETENTION_MS,retention.bytes=$RETENTION_BYTES"`),
		},
		Proofs: []Step{step("smaller", describeSizes)},
		Scene:  atStop("retention", "skipped"),
	},
	{
		Name:    "abort-transaction",
		TriedOn: []Cluster{BothRoles},
		Checks: []Step{
			access,
			step("coordinators", listLeaderless),
			step("hanging", transactions+" find-hanging"+onePartition),
		},
		Steps: []Step{
			step("abort", transactions+" abort"+onePartition+` --start-offset "$OFFSET"`),
		},
		Proofs: []Step{step("closed", transactions+" describe-producers"+onePartition)},
	},
	{
		Name:    "lower-min-isr",
		TriedOn: []Cluster{BothRoles, SeparateController},
		Checks:  []Step{step("quorum", describeQuorum), step("leaders", describeTopic)},
		Steps: []Step{
			step("lower", setConfigs+`"min.insync.replicas=$LOWERED"`),
			step("repair", describeTopic),
			step("restore", setConfigs+`"min.insync.replicas=$ORIGINAL"`),
		},
		Proofs: []Step{step("restored", describeTopic)},
	},
	{
		Name:    "small-cluster",
		TriedOn: []Cluster{OneNode},
		Checks:  []Step{step("brokers", listBrokers), access, step("missing", topics+" --list")},
		Steps: []Step{
			step("configure", `printf '\n%s\n' "offsets.topic.replication.factor=$BROKERS"`+
				` "transaction.state.log.replication.factor=$BROKERS"`+
				` transaction.state.log.min.isr=1 >> "$CONFIG"`),
			step("restart"),
		},
		Proofs: []Step{step("created", topics+" --describe --topic '__.*' | grep PartitionCount")},
	},
	{
		Name:    "rebuild-controller",
		TriedOn: []Cluster{ThreeControllers},
		Checks: []Step{
			step("only-controller", `grep process.roles "$CONFIG"`),
			step("majority", describeQuorum),
		},
		Steps: []Step{
			step("stop"),
			step("move", makeBackup+`mv "$LOG_DIR/__cluster_metadata-0" "$BACKUP/"`),
			step("start"),
		},
		Proofs: []Step{step("caught-up", describeQuorum)},
	},
	{
		Name:    "remove-checkpoint",
		TriedOn: []Cluster{BothRoles},
		Checks:  []Step{step("stopped"), step("inspect", `highwater inspect "$LOG_DIR"`)},
		Steps: []Step{
			step("move", makeBackup+`mv "$LOG_DIR/$FILE" "$BACKUP/"`),
			step("start"),
		},
		Proofs: []Step{access, step("caught-up", listLagging, listLeaderless)},
	},
}
