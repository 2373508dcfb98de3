package mirrormaker

import (
	"slices"
	"strings"

	"highwater/text/sorting"
)

// SyncsTopic is the topic of the source that says which offset has become which. Its name holds
// only the target: two flows to one target share it.
func (c *Config) SyncsTopic() string { return "mm2-offset-syncs." + c.Target + ".internal" }

// OffsetsTopic is the topic of the target in which Connect stores how far the source task is.
func (c *Config) OffsetsTopic() string { return "mm2-offsets." + c.Source + ".internal" }

// CheckpointsTopic is the topic of the target that holds translated offsets.
func (c *Config) CheckpointsTopic() string { return c.Source + ".checkpoints.internal" }

// transactionalID is the one of the source task when it copies exactly once
// (Worker.taskTransactionalId).
func (c *Config) transactionalID() string { return c.Source + "-mm2-MirrorSourceConnector-0" }

// keepsName says that a topic's name carries no alias. IdentityReplicationPolicy makes an exception
// for heartbeats.
func (c *Config) keepsName(topic string) bool {
	return c.identity && !strings.HasSuffix(topic, "heartbeats")
}

// Remote is the name of a source topic at the target (ReplicationPolicy.formatRemoteTopic).
func (c *Config) Remote(topic string) string {
	if c.keepsName(topic) {
		return topic
	}
	return c.Source + "." + topic
}

// Original is the topic of the source whose copy has a name at the target.
func (c *Config) Original(remote string) string {
	if c.keepsName(remote) {
		return remote
	}
	return strings.TrimPrefix(remote, c.Source+".")
}

// Mirrors tells whether a topic of the source is copied. One that came from the target is not: it
// would go round for ever. Only its name can tell (MirrorSourceConnector.isCycle).
func (c *Config) Mirrors(topic string) bool {
	cycle := !c.keepsName(topic) && strings.HasPrefix(topic, c.Target+".")
	return c.Topics.Takes(topic) && !cycle && !strings.HasSuffix(topic, ".checkpoints.internal")
}

// inHashOrder puts names into the order in which Java's HashSet hands them out; a task goes through
// its groups in it.
func inHashOrder(names []string) []string {
	buckets := 16
	for buckets < len(names)*4/3+1 {
		buckets *= 2
	}
	out := slices.Clone(names)
	sorting.Stable(out, func(a, b string) int {
		return Bucket(a, buckets) - Bucket(b, buckets)
	})
	return out
}

// Bucket is where a Java hash table of so many buckets has a name.
func Bucket(name string, of int) int {
	var h uint32 // String.hashCode
	for i := range len(name) {
		h = 31*h + uint32(name[i])
	}
	return int(h^h>>16) & (of - 1)
}
