package sim_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/sim"
	"highwater/sim/world"
)

// The recordings are described in testdata/kafka-failures/README.md.

func recordedLines(t *testing.T, file string) []string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return slices.DeleteFunc(strings.Split(strings.ReplaceAll(string(text), "\r", ""), "\n"),
		func(l string) bool { return l == "" || l[0] == '#' })
}

func TestLostQuorumMatchesKafka(t *testing.T) {
	files, err := filepath.Glob("testdata/kafka-failures/*.rec")
	require.NoError(t, err)
	require.Len(t, files, 5)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			r := sim.NewRun()
			for i, l := range recordedLines(t, file) {
				if !strings.HasPrefix(l, "observe") {
					endure(t, r, strings.Replace(l, "term ", "stop ", 1))
					continue
				}
				p := r.W.Partition(0, 0)
				seen := fmt.Sprintf("observe leader=%d isr=%s", p.Leader, numbers(p.ISR))
				if strings.Contains(l, "running=") {
					seen += probe(t, r, strconv.Itoa(i))
				}
				require.Equal(t, l, seen)
			}
		})
	}
}

func numbers(ids []api.NodeID) string {
	var list []string
	for _, id := range slices.Sorted(slices.Values(ids)) {
		list = append(list, strconv.Itoa(int(id)))
	}
	return strings.Join(list, ",")
}

// probe does what the recorder's observe does.
func probe(t *testing.T, r *sim.Run, suffix string) string {
	var running []api.NodeID
	for _, b := range r.W.Brokers() {
		if b.Up {
			running = append(running, b.ID)
		}
	}
	write := func(acks string) bool {
		name := "p" + acks + suffix
		endure(t, r, "producer "+name+" acks="+acks+" enable.idempotence=false retries=0 "+
			"linger.ms=0 request.timeout.ms=4000 max.block.ms=6000 delivery.timeout.ms=6000",
			"produce "+name+" t", "wait 100ms")
		return r.W.Producer(name).Acked == 1
	}
	one, leader := write("1"), r.W.LeaderReplica(0, 0)
	readable := one && leader.Log.HW == leader.Log.EndOffset
	all := write("all")
	_, err := begin(r, "topic probe"+suffix)
	return fmt.Sprintf(" running=%s acks1=%t readable=%t acksAll=%t admin=%t", numbers(running),
		one, readable, all, err == nil)
}

// Kafka places replicas at random, so the test compares what all its placements have in common.
func TestRackAwarePlacementMatchesKafka(t *testing.T) {
	var setup []string
	topics := 0
	for _, l := range recordedLines(t, "testdata/kafka-failures/placement.out") {
		placed, ok := strings.CutPrefix(l, "placed ")
		if !ok {
			if strings.HasPrefix(l, "cluster") {
				setup = nil
			}
			setup = append(setup, l)
			continue
		}
		var kafka, model [][]api.NodeID
		for text := range strings.FieldsSeq(placed) {
			var ids []api.NodeID
			for _, digit := range strings.ReplaceAll(text, ":", "") {
				ids = append(ids, api.NodeID(digit-'0'))
			}
			kafka = append(kafka, ids)
		}
		r := sim.NewRun()
		mustRun(t, r, setup...)
		mustRun(t, r, fmt.Sprint("topic t partitions=6 replicas=", len(kafka[0])),
			"alter t partitions=12")
		for _, p := range r.W.Topics()[0].Parts {
			model = append(model, p.Replicas)
		}
		require.Equal(t, placementTraits(r.W, kafka), placementTraits(r.W, model), l)
		round := len(r.W.Brokers()) / 3 * 3 // Kafka shuffles the racks after each round of brokers
		require.Equal(t, placementTraits(r.W, kafka[:round]), placementTraits(r.W, model[:round]))
		topics++
	}
	require.Equal(t, 12, topics)
}

// placementTraits counts the partitions by how many racks they span, and by the state and rack of
// their preferred leaders. Which rack stands in for one that is down is random in Kafka.
func placementTraits(w *world.World, partitions [][]api.NodeID) map[string]int {
	traits := map[string]int{}
	whole := !slices.ContainsFunc(w.Brokers(), func(b *broker.Broker) bool { return !b.Up })
	for _, ids := range partitions {
		leader := w.Broker(ids[0])
		traits[fmt.Sprint("racks=", racksOf(w, ids))]++
		traits[fmt.Sprint("leader running=", leader.Up)]++
		if whole && len(partitions) <= len(w.Brokers()) {
			traits["leader in "+leader.Rack]++
		}
	}
	return traits
}
