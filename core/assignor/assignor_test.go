package assignor

import (
	"flag"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var recording = flag.String("recording", "testdata/assignments.txt",
	"rebalances by Kafka's assignors, from tests/record/controller")

// TestAssignorsMatchKafka repeats rebalances by Kafka 4.2's RangeAssignor and
// CooperativeStickyAssignor.
func TestAssignorsMatchKafka(t *testing.T) {
	text, err := os.ReadFile(*recording)
	require.NoError(t, err)
	groups := strings.Split(strings.TrimSpace(string(text)), "\n\n")
	var mismatches []string
	for _, group := range groups {
		lines := strings.Split(group, "\n")
		for _, want := range lines[1:] {
			got := repeatRebalance(t, want)
			if got != want {
				mismatches = append(mismatches, lines[0]+"\nKafka: "+want+"\nmodel: "+got)
				break
			}
		}
	}
	if len(mismatches) > 0 {
		t.Fatalf("%d of %d groups differ:\n%s", len(mismatches), len(groups),
			strings.Join(mismatches[:min(len(mismatches), 10)], "\n"))
	}
	t.Logf("%d groups are equal", len(groups))
}

// repeatRebalance returns a recorded line with the model's assignments in place of Kafka's.
func repeatRebalance(t *testing.T, line string) string {
	parts := strings.Split(line, " | ")
	header, members := strings.Fields(parts[0]), parts[1:]
	strategy := map[string]Strategy{"range": Range, "cooperative-sticky": CooperativeSticky}
	var group []Member
	for _, member := range members {
		words := strings.Fields(member)
		name, instance, _ := strings.Cut(words[0], "/")
		group = append(group, Member{Name: name, InstanceID: instance,
			Topic: int32(strings.Index("tu", words[1])), Owned: parsePartitions(t, words[2])})
	}
	strategy[header[0]].Assign(group, func(topic int32) int {
		count, err := strconv.Atoi(header[1+topic])
		require.NoError(t, err)
		return count
	})
	for i, member := range members {
		before, _, _ := strings.Cut(member, " > ")
		members[i] = before + " > " + formatPartitions(group[i].Target)
	}
	return strings.Join(parts, " | ")
}

func parsePartitions(t *testing.T, list string) (set Set) {
	if list == "-" {
		return 0
	}
	for word := range strings.SplitSeq(list, ",") {
		partition, err := strconv.Atoi(word)
		require.NoError(t, err)
		set |= 1 << partition
	}
	return set
}

func formatPartitions(set Set) string {
	if set == 0 {
		return "-"
	}
	var words []string
	for partition := int32(0); set>>partition != 0; partition++ {
		if set.Has(partition) {
			words = append(words, strconv.Itoa(int(partition)))
		}
	}
	return strings.Join(words, ",")
}
