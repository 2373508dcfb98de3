package sim_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
)

// TestGroupsMatchKafka replays the recordings described in testdata/kafka-groups/README.md.
func TestGroupsMatchKafka(t *testing.T) {
	t.Run("4.2", func(t *testing.T) {
		replayObserved(t, "testdata/kafka-groups/*.rec", observeGroup,
			asRecorded("cluster brokers=2"))
	})
	t.Run("4.4", func(t *testing.T) {
		replayObserved(t, "testdata/kafka-groups/4.4/*.rec", observeGroup,
			asRecorded("cluster brokers=2 version=4.4"))
	})
}

// TestMetricsMatchKafka replays the recording described in testdata/kafka-metrics/README.md.
func TestMetricsMatchKafka(t *testing.T) {
	replayObserved(t, "testdata/kafka-metrics/*.rec", func(w *world.World, _ []event.Event) string {
		text := "observe"
		for _, m := range w.Metrics(0).Named() {
			text += fmt.Sprintf(" metric.%s=%d", m.Name, m.Value)
		}
		return text
	})
}

// replayObserved runs the commands of recordings and compares each observe line.
func replayObserved(t *testing.T, pattern string, observe func(*world.World, []event.Event) string,
	setup ...string) {
	files, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Contains(t, string(text), "\nobserve ")
			r := sim.NewRun()
			var events []event.Event
			if !strings.Contains(string(text), "\ncluster ") {
				events = mustRun(t, r, setup...)
			}
			for i, l := range strings.Split(string(text), "\n") {
				l = strings.TrimSpace(l)
				switch {
				case l == "" || l[0] == '#' || l[0] == '@':
				case strings.HasPrefix(l, "observe"):
					require.Equal(t, l, fieldsOf(l, observe(r.W, events)), "line %d", i+1)
				default:
					events = append(events, mustRun(t, r, asRecorded(l))...)
				}
			}
		})
	}
}

// observeGroup returns all fields of an observe line.
func observeGroup(w *world.World, events []event.Event) string {
	var epochs, sizes, owned []int
	var committed []string
	var assigned, records, failed int64
	g := w.Group(0, "g")
	for _, s := range g.Sessions {
		epochs, sizes = append(epochs, int(s.Epoch)), append(sizes, w.Described(g, &s).Len())
	}
	for _, o := range g.Offsets { // from the log's bytes, not from the cache
		if stored, _ := w.Broker(g.Coordinator).CommittedOffset("g", o.TP); stored.Offset >= 0 {
			committed = append(committed, fmt.Sprintf("%d=%d", o.Partition, stored.Offset))
		}
	}
	generation := int64(0) // Kafka reports it only to the members
	for _, m := range w.Members {
		records, generation = records+m.Records, max(generation, int64(m.Epoch))
		if m.Throws() || m.Rejected || m.Running && !g.Accepts(&m) {
			failed++
		}
		if m.Running {
			owned = append(owned, len(m.Owned)+lostUnawares(&m, events))
		}
	}
	for _, e := range events {
		if e.Kind == event.PartitionAssigned {
			assigned, generation = assigned+1, max(generation, eventview.Member(&e).Epoch)
		}
	}
	if !g.Classic.On {
		generation = int64(g.Epoch)
	}
	slices.Sort(epochs)
	slices.Sort(sizes)
	slices.Sort(owned)
	return fmt.Sprintf("observe state=%s epoch=%d epochs=%v sizes=%v owned=%v assigned=%d "+
		"records=%d failed=%d committed=%v", g.State(), generation, epochs, sizes, owned, assigned,
		records, failed, committed)
}

// lostUnawares counts the partitions of a member that was fenced, of which the application never
// hears.
func lostUnawares(m *world.Member, events []event.Event) (lost int) {
	for _, e := range events {
		if m.Rejected && e.Node == m.ID && e.Kind == event.PartitionRevoked &&
			e.Why == why.InstanceFenced {
			lost++
		}
	}
	return lost
}

var observedField = regexp.MustCompile(`(\S+?=)(\[.*?]|\S*)`)

// fieldsOf keeps the fields of an observation that a recorded line has.
func fieldsOf(recorded, observed string) string {
	kept := []string{"observe"}
	for _, field := range observedField.FindAllStringSubmatch(observed, -1) {
		if strings.Contains(recorded, " "+field[1]) {
			kept = append(kept, field[0])
		}
	}
	return strings.Join(kept, " ")
}

// asRecorded adds to a command what the recorders set where it says nothing.
func asRecorded(command string) string {
	switch {
	case strings.HasPrefix(command, "cluster "):
		return command + " offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1"
	case strings.HasPrefix(command, "consumer ") && !strings.Contains(command, "group.protocol"):
		return asRecorded(command + kip848)
	case strings.HasPrefix(command, "consumer "):
		return command + " highwater.rebalance.listener=true"
	}
	return command
}
