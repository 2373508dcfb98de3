package kafkaconfig

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// Counts are a topic's partitions and its replication factor; 0 if the files do not say.
type Counts struct{ Partitions, Replicas int }

// describedCount matches a count in the output of kafka-topics.sh or rpk.
var describedCount = regexp.MustCompile(
	`(PartitionCount|ReplicationFactor|^PARTITIONS|^REPLICAS):?\s*(\d+)`)

// or fills in the counts that are unknown.
func (c Counts) or(other Counts) Counts {
	return Counts{Partitions: cmp.Or(c.Partitions, other.Partitions),
		Replicas: cmp.Or(c.Replicas, other.Replicas)}
}

// count records a field or option of a topic, if it is one of its counts in any tool's spelling.
func (f *File) count(topic, name, value string) {
	n, err := strconv.Atoi(exactInteger(strings.Trim(value, `"`)))
	if topic == "" || err != nil || n <= 0 { // -1 asks for the broker's default
		return
	}
	switch fold(name) {
	case "partitions", "partitioncount", "partitionscount", "numpartitions", "p":
		f.counts[topic] = Counts{Partitions: n}.or(f.counts[topic])
	case "replicas", "replication", "replicationfactor", "replicafactor", "r":
		f.counts[topic] = Counts{Replicas: n}.or(f.counts[topic])
	}
}

func (r *lineReader) describedCounts(line string) {
	for _, m := range describedCount.FindAllStringSubmatch(line, -1) {
		r.count(r.section.topic, m[1], m[2])
	}
}
