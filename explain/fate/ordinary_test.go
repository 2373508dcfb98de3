package fate_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/txn"
	"highwater/explain/fate"
	"highwater/sim/check"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// testdata/ordinary/README.md describes the recordings. Only Kafka may change them, so there is no
// -rewrite.
func TestOrdinaryHistoriesAgreeWithKafka(t *testing.T) {
	files, err := filepath.Glob("testdata/ordinary/*.history")
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(files), 10)
	for _, file := range files {
		name := strings.TrimSuffix(file, ".history")
		t.Run(filepath.Base(name), func(t *testing.T) {
			assert.Equal(t, withoutComments(t, name+".recorded"),
				asRecorded(t, withoutComments(t, file)))
		})
	}
}

func withoutComments(t *testing.T, file string) []string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return slices.DeleteFunc(strings.Split(strings.TrimSpace(string(text)), "\n"),
		func(line string) bool { return strings.HasPrefix(line, "#") })
}

// asRecorded plays a history, and writes down what the recorder would.
func asRecorded(t *testing.T, commands []string) (lines []string) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	ends := []int{0}
	for _, command := range commands {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
		ends = append(ends, p.Len())
	}
	table := fate.Read(p.Timeline(), 1, p.Len(), nil)
	require.Empty(t, check.All(table.World))
	var assigned []string
	for i, command := range commands {
		lines = append(lines, toldBetween(table, ends[i], ends[i+1])...)
		after := p.Timeline().World(ends[i+1])
		switch words := strings.Fields(command); {
		case strings.Contains(command, " assignment="):
			assigned = append(assigned, words[1])
		case words[0] == "wait" && words[1] != "brief" && !after.IsDark(0):
			lines = append(lines, leadersOf(after, assigned)...)
		case words[0] == "reset-offsets":
			lines = append(lines, words[1]+" committed:"+offsetsOf(&after.Clusters[0], words[1]))
		}
	}
	return slices.Concat(lines, thrownIn(table), gotIn(table), committedIn(table.World),
		[]string{topicsIn(table.World)})
}

// toldBetween has the results of the sends after one step and up to another.
func toldBetween(table *fate.Table, after, last int) (lines []string) {
	for _, row := range table.Rows {
		if row.Marker != "" || row.Step <= after || row.Step > last {
			continue
		}
		told := string(row.Answer.Told)
		switch row.Answer.Told {
		case fate.OK:
			tp := row.TP()
			told = fmt.Sprintf("%s-%d@%d", table.World.Topics()[tp.Topic].Name, tp.Partition,
				row.Offset)
		case fate.Failed:
			told = eventview.Exception(row.Answer.Code, row.Answer.Why)
		}
		lines = append(lines, row.Key+" told: "+told)
	}
	return lines
}

func leadersOf(w *world.World, topics []string) (lines []string) {
	image := w.Clusters[0].Image()
	for _, name := range slices.Sorted(slices.Values(topics)) {
		line := name + " leaders:"
		for _, partition := range image.Topics[image.TopicIndex(name)].Parts {
			leader := "none"
			if partition.Leader != 0 {
				leader = w.Name(partition.Leader)
			}
			line += " " + leader
		}
		lines = append(lines, line)
	}
	return lines
}

func thrownIn(table *fate.Table) (lines []string) {
	for _, failure := range table.Errors {
		e, who := failure.Event, "admin"
		if failure.Command == "" {
			who = table.World.Name(e.Node)
		}
		if e.Kind != event.SendDone {
			line := who + " threw: " + eventview.Exception(e.Code, e.Why)
			lines = append(lines, slices.Repeat([]string{line}, failure.Count)...)
		}
	}
	return lines
}

// gotIn has each consumer's records in the order of their sends.
func gotIn(table *fate.Table) (lines []string) {
	got := map[string]string{}
	for _, member := range table.World.Members {
		got[member.Name] = ""
	}
	for _, consumer := range table.World.Consumers {
		got[consumer.Name] = ""
	}
	for _, row := range table.Rows {
		if row.Marker != "" {
			continue
		}
		for _, column := range table.SectionOf(row).Readers {
			name := table.World.Name(column.Client)
			if times := column.Times(row); times == 1 {
				got[name] += " " + row.Key
			} else if times > 1 {
				got[name] += fmt.Sprintf(" %s*%d", row.Key, times)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(got)) {
		lines = append(lines, name+" got:"+got[name])
	}
	return lines
}

func committedIn(w *world.World) (lines []string) {
	var groups []string
	for _, member := range w.Members {
		groups = append(groups, member.Group)
	}
	for _, consumer := range w.Consumers {
		groups = append(groups, consumer.Group)
	}
	slices.Sort(groups)
	for _, name := range slices.Compact(groups) {
		if name != "" {
			lines = append(lines, name+" committed:"+offsetsOf(&w.Clusters[0], name))
		}
	}
	return lines
}

// offsetsOf reads a group's offsets from __consumer_offsets.
func offsetsOf(c *world.Cluster, name string) (text string) {
	internal := c.Image().TopicIndex(metadata.ConsumerOffsets)
	parts := int32(len(c.Image().Topics[internal].Parts))
	stored := c.LeaderReplica(internal, txn.PartitionFor(name, parts)).Log
	for _, topic := range userTopics(c) {
		for part := range topic.Parts {
			if last, _, _ := group.Latest(stored, name, topic.Name, int32(part)); last.Offset >= 0 {
				text += fmt.Sprintf(" %s-%d@%d", topic.Name, part, last.Offset)
			}
		}
	}
	return text
}

func topicsIn(w *world.World) string {
	text := "topics:"
	for _, topic := range userTopics(&w.Clusters[0]) {
		text += fmt.Sprintf(" %s(partitions=%d replicas=%d)", topic.Name, len(topic.Parts),
			len(topic.Parts[0].Replicas))
	}
	return text
}

func userTopics(c *world.Cluster) []metadata.Topic {
	topics := slices.DeleteFunc(slices.Clone(c.Image().Topics),
		func(t metadata.Topic) bool { return !t.Exists() || metadata.IsInternal(t.Name) })
	slices.SortFunc(topics,
		func(a, b metadata.Topic) int { return strings.Compare(a.Name, b.Name) })
	return topics
}
