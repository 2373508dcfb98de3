package mirrormaker

import (
	"slices"

	"highwater/core/api"
)

// Worker is one life of a connect-mirror-maker process with its two tasks.
type Worker struct {
	Config Config
	// known are the partitions of the source that are copied; looks is when the connector looks for
	// others.
	known     []Partition
	looks     round
	hasLooked bool
	upkeep    upkeep
	source    sourceTask
	groups    checkpointTask
	calls     []call
	nextID    int64
	stopping  bool
	out       []Request
}

// call is a request that is out and what its answer is for.
type call struct {
	id   int64
	what purpose
	// copied are the records of the source that the request has sent.
	copied []Record
}

type purpose uint8

// What an answer is for: the source connector,
const (
	sawTopics purpose = iota
	sawConfigs
	// its task,
	fenced
	sawOffsets
	polled
	sent
	stored
	synced
	// the checkpoint task.
	sawGroups
	sawCheckpoints
	sawSyncs
	sawCommitted
	checkpointed
	sawTarget
)

func (p purpose) ofConnector() bool { return p < fenced }

// ofGroups tells the answers of the checkpoint task from those of the source task.
func (p purpose) ofGroups() bool { return p >= sawGroups }

// Start begins a process that knows nothing but its settings.
func Start(now api.Time, c Config) (Worker, []Request) {
	w := Worker{Config: c}
	internal := func(side Side, name string) {
		w.tell(side, &CreateTopic{Topic{Name: name, Partitions: 1, Settings: compacted}})
	}
	internal(Target, c.OffsetsTopic())
	internal(Target, c.CheckpointsTopic())
	internal(Source, c.SyncsTopic())
	w.source = newSourceTask(now, &w.Config)
	w.looks.begin(now)
	w.upkeep.configs.begin(now)
	w.ask(Source, sawTopics, &ListTopics{})
	w.groups = newCheckpointTask()
	w.ask(Source, sawGroups, &ListGroups{})
	return w, w.requests()
}

// Wake is when Tick has something to do.
func (w *Worker) Wake() api.Time {
	if w.stopping {
		return api.Never
	}
	return min(w.connectorWake(), w.source.store.wake(), w.groups.wake())
}

// Stir says that groups have committed offsets at a cluster: until then it was of no use to ask for
// them again.
func (w *Worker) Stir(now api.Time, at Side) {
	t := &w.groups
	if at == Target {
		t.sync.wanted(now, w.Config.SyncGroupsEvery)
		return
	}
	t.poll.wanted(now, w.Config.CheckpointEvery)
	t.refresh.wanted(now, w.Config.RefreshEvery)
}

// Tick does what is due.
func (w *Worker) Tick(now api.Time) []Request {
	if w.stopping {
		return nil
	}
	w.connectorDue(now)
	if w.source.store.begin(now) {
		w.flush(now)
	}
	w.checkpointsDue(now)
	return w.requests()
}

// Answer takes what came back for a request. An answer that nobody waits for any more is dropped.
func (w *Worker) Answer(now api.Time, id int64, body Body) []Request {
	i := slices.IndexFunc(w.calls, func(c call) bool { return c.id == id })
	if i < 0 {
		return nil
	}
	c := w.calls[i]
	w.calls = slices.Delete(w.calls, i, i+1)
	if !c.what.ofGroups() {
		w.sourceAnswered(now, &c, body)
	} else if !w.stopping {
		w.checkpointsAnswered(now, &c, body)
	}
	return w.requests()
}

// Stop ends the process in an orderly way, as SIGTERM does. It is over when Stopped says so.
func (w *Worker) Stop(now api.Time) []Request {
	w.stopping, w.source.stopping = true, true
	w.finish(now)
	return w.requests()
}

// Stopped tells that nothing is left to be done after Stop.
func (w *Worker) Stopped() bool { return w.stopping && w.source.finished && !w.waits(synced) }

// ask sends a request whose answer is waited for.
func (w *Worker) ask(side Side, what purpose, body Body) *call {
	w.tell(side, body)
	w.calls = append(w.calls, call{id: w.nextID, what: what})
	return &w.calls[len(w.calls)-1]
}

func (w *Worker) tell(side Side, body Body) {
	w.nextID++
	w.out = append(w.out, Request{ID: w.nextID, Side: side, Body: body})
}

func (w *Worker) requests() []Request {
	out := w.out
	w.out = nil
	return out
}

func (w *Worker) waits(what purpose) bool {
	return slices.ContainsFunc(w.calls, func(c call) bool { return c.what == what })
}

// forget drops the answers that a task of before waits for: the one of groups, or the other.
func (w *Worker) forget(groups bool) {
	w.calls = slices.DeleteFunc(w.calls, func(c call) bool {
		return c.what.ofGroups() == groups && !c.what.ofConnector()
	})
}

// put writes a record into an internal topic.
func (w *Worker) put(side Side, what purpose, topic string, key, value []byte) {
	w.ask(side, what, &Produce{Records: []Record{{Partition: Partition{Topic: topic},
		Timestamp: Now, Key: key, Value: value}}})
}

// Now stands for the timestamp of a record that is given the time of its sending.
const Now = -1

// Checkpoints are where groups of the source would go on at the target, as far as it was written
// down.
func (w *Worker) Checkpoints() []Checkpoint { return slices.Clip(w.groups.known) }
