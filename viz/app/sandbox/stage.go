package sandbox

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/choice"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/cast"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
)

// The games' picture has room for this many partitions, brokers with replicas, and clients. A
// larger cluster is drawn as the grid.
const partitionsMax, brokersMax, clientsMax = 2, 4, 3

// Stage is what the picture of a run is laid out for. It changes only with the cast (see castOf) or
// the deleted keys, so that other presses do not move the buttons under the reader's pointer.
type Stage struct {
	// Layout is the state that has the whole cast. It is nil if the cast needs the grid.
	Layout *player.State
	// Parts are the optional parts of the picture, by their names in show=.
	Parts []string
	// Key is the key of a compacted topic that stays in view, and that a button deletes.
	Key string
	// SentKey is the key that a Send button writes. It is neither Key nor any that was deleted.
	SentKey string
}

// Holds reports whether the games' picture can show a world of the stage's run. A world from early
// in the run may have no topic yet, or one that has since been deleted.
func (s *Stage) Holds(w *world.World) bool {
	partitions := cluster.Partitions(w)
	lacksRow := func(tp api.TP) bool {
		return !slices.Contains(s.Layout.Summary().Partitions, tp)
	}
	return s.Layout != nil && len(partitions) > 0 && !slices.ContainsFunc(partitions, lacksRow)
}

// Stages keeps the latest stage, because every frame needs it. Its zero value is ready to use.
type Stages struct {
	stage *Stage
	of    stageKey
	// casts are those of the worlds after some steps, by the steps' hashes.
	casts map[uint64]string
	// Commands also serves the run's time bar.
	Commands Commands
}

// stageKey is all that a stage depends on.
type stageKey struct {
	home, written *player.Run
	layoutStep    uint64 // its hash; 0 if the cast has changed since the last command
	cast          string
	deleted       string // the keys, the latest first, with spaces between them
}

// Of returns the stage of a run. The caller must not change it.
func (s *Stages) Of(r *player.Run) *Stage {
	source := cmp.Or(r.Written, r.Home())
	key := stageKey{home: r.Home(), written: r.Written,
		deleted: s.deletedKeys(r.Timeline) + s.deletedKeys(source.Timeline),
		cast:    castOf(r.World(r.Timeline.Len()))}
	if key.home != s.of.home {
		s.casts = map[uint64]string{}
	}
	step := source.Timeline.Len()
	if s.castAfter(source.Timeline, step) != key.cast {
		source, step = r, s.castSince(r.Timeline, key.cast)
	}
	if step > 0 && source.Timeline.ClockSpan(step) == 0 {
		key.layoutStep = source.Timeline.Step(step).Hash
	}
	if key != s.of {
		layout := source.StateOf(step, source.Timeline.World(step))
		latest, _, _ := strings.Cut(key.deleted, " ")
		s.stage, s.of = newStage(layout, latest), key
		s.stage.SentKey = spareKey(strings.Fields(key.deleted + s.stage.Key))
		if declared := r.AnswerParts(subject.Flow); declared != nil {
			s.stage.Parts = declared
		}
	}
	return s.stage
}

// castSince returns the end of the first command after which a timeline has kept its last cast. If
// the clock has changed that cast since the last command, it returns the last step.
func (s *Stages) castSince(timeline *trace.Timeline, cast string) int {
	since, end := timeline.Len(), timeline.Len()
	for _, entry := range slices.Backward(timeline.Journal().Lines) {
		if !entry.IsClock() {
			if s.castAfter(timeline, end) != cast {
				break
			}
			since = end
		}
		end = entry.At
	}
	return since
}

func (s *Stages) castAfter(timeline *trace.Timeline, step int) string {
	if step == 0 {
		return ""
	}
	hash := timeline.Step(step).Hash
	if s.casts[hash] == "" {
		s.casts[hash] = castOf(timeline.World(step))
	}
	return s.casts[hash]
}

// castOf describes a world's cast: its clusters, clients, partitions and replicas, whether it has
// traffic, and the parts of its picture. Two worlds that need different layouts have different
// descriptions.
func castOf(w *world.World) string {
	var cast strings.Builder
	fmt.Fprint(&cast, cluster.Clusters(w), clientsOf(w), len(w.Traffic) > 0)
	for _, tp := range cluster.Partitions(w) {
		if p := cluster.PartitionOf(w, tp.Topic, tp.Partition); p != nil {
			fmt.Fprint(&cast, tp, p.Replicas, partsOf(w, tp.Topic))
		}
	}
	return cast.String()
}

func clientsOf(w *world.World) (names []string) {
	for _, producer := range w.Producers {
		names = append(names, producer.Client.Name)
	}
	for i := range w.Members {
		names = append(names, w.Members[i].Name)
	}
	for _, consumer := range cluster.ConsumerList(w) {
		names = append(names, consumer.Name)
	}
	return names
}

func newStage(state *player.State, deletedKey string) *Stage {
	w, partitions := state.World, cluster.Partitions(state.World)
	isTooLarge := cluster.Clusters(w) > 1 || len(partitions) > partitionsMax ||
		len(brokersOf(w)) > brokersMax || len(clientsOf(w)) > clientsMax
	if isTooLarge || len(partitions) == 0 {
		return &Stage{}
	}
	tp := partitions[0]
	stage := &Stage{Layout: state, Parts: partsOf(w, tp.Topic), Key: deletedKey}
	if layerOf(w, tp.Topic) != layerOf(w, partitions[len(partitions)-1].Topic) {
		return &Stage{} // the logs share their rows
	}
	if stage.Key == "" && slices.Contains(stage.Parts, partCleaner) {
		stage.Key = quietestKey(w, tp)
	}
	return stage
}

// brokersOf lists those that have replicas of the users' topics, in ascending order.
func brokersOf(w *world.World) (brokers []api.NodeID) {
	for _, tp := range cluster.Partitions(w) {
		if p := cluster.PartitionOf(w, tp.Topic, tp.Partition); p != nil {
			brokers = append(brokers, p.Replicas...)
		}
	}
	slices.Sort(brokers)
	return slices.Compact(brokers)
}

const partCleaner, partFollowers = "cleaner", "followers"

// partsOf has the layer of what a topic is set up to decide. That of a harm would move the
// buttons under the reader's finger.
func partsOf(w *world.World, topic int32) []string {
	parts := slices.DeleteFunc(choice.Parts(subject.Flow, layerOf(w, topic)),
		func(name string) bool { return name == partFollowers })
	return append([]string{partFollowers, "timers"}, parts...)
}

// layerOf is that of what a topic is set up to decide. It asks the first partition, because one
// that was added may have no log yet.
func layerOf(w *world.World, topic int32) *choice.Layer {
	for replica := range cluster.Assigned(w, topic, 0) {
		return choice.OfSetUp(w, replica.Log, len(cluster.PartitionOf(w, topic, 0).Replicas))
	}
	return choice.Replication
}

// quietestKey is the key whose latest record is the oldest, and so the least likely to be written
// again after its delete. It is empty for a log without keys.
func quietestKey(w *world.World, tp api.TP) (key string) {
	const batchesMax = 256
	l := cluster.Log(w, cluster.LeaderOf(w, tp.Topic, tp.Partition), tp.Topic, tp.Partition)
	if l == nil {
		return ""
	}
	seen, read := map[string]bool{}, 0
	for i := len(l.Segments) - 1; i >= 0; i-- {
		batches := l.Segments[i].Batches
		for j := len(batches) - 1; j >= 0 && read < batchesMax; j, read = j-1, read+1 {
			records, _ := batches[j].Records() // a batch that cannot be read offers no key
			for _, record := range slices.Backward(records) {
				name := string(record.Key)
				if !seen[name] && record.Value != nil && isWord(name) {
					key = name
				}
				seen[name] = true
			}
		}
	}
	return key
}

// isWord reports whether a key can stand in a command and on a button as it is.
func isWord(key string) bool {
	const lengthMax = 16
	isSign := func(r rune) bool {
		isLetter := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z'
		isDigit := '0' <= r && r <= '9'
		return !isLetter && !isDigit && r != '-' && r != '_'
	}
	return key != "" && len(key) <= lengthMax && !strings.ContainsFunc(key, isSign)
}

// spareKey is the first customer from bob on who is not among some keys.
func spareKey(taken []string) string {
	index := int64(1)
	for slices.Contains(taken, cast.Key(index)) {
		index++
	}
	return cast.Key(index)
}

// deletedKeys lists the keys of the tombstones that commands have named, each before a space.
func (s *Stages) deletedKeys(timeline *trace.Timeline) (keys string) {
	for _, entry := range slices.Backward(timeline.Journal().Lines) {
		if entry.RunOn || !strings.Contains(entry.Text, "records=") {
			continue
		}
		for _, record := range s.Commands.of(entry).Records {
			if record.Null && isWord(record.Key) {
				keys += record.Key + " "
			}
		}
	}
	return keys
}
