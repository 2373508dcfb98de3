package mirrormaker

import (
	"slices"

	"highwater/core/api"
)

// checkpointTask is MirrorCheckpointTask: it looks at the groups of the source again and again and
// writes where they would go on at the target.
type checkpointTask struct {
	// groups are those that the task was given, in the order in which it goes through them.
	groups []string
	// known are the last checkpoints (CheckpointStore), syncs what offsets are translated with.
	known  []Checkpoint
	syncs  syncStore
	loaded bool
	// hasFailed is set once a checkpoint has been refused. Then only its connector goes on.
	hasFailed bool
	// turn is the group that is looked at, fresh the checkpoints of this round.
	turn  int
	fresh []Checkpoint

	// poll translates offsets, sync writes them into the groups of the target, refresh looks for
	// new groups.
	poll, sync, refresh round
}

func newCheckpointTask() checkpointTask {
	never := round{at: api.Never}
	return checkpointTask{poll: never, sync: never, refresh: never}
}

func (t *checkpointTask) wake() api.Time {
	return min(t.poll.wake(), t.sync.wake(), t.refresh.wake())
}

// checkpointsDue does what is due in the checkpoint task and its connector.
func (w *Worker) checkpointsDue(now api.Time) {
	t := &w.groups
	if t.refresh.begin(now) {
		w.ask(Source, sawGroups, &ListGroups{})
	}
	if t.poll.begin(now) {
		if t.turn, t.fresh = 0, nil; t.loaded {
			w.look()
		} else {
			t.poll.at = now.Add(w.Config.CheckpointEvery) // it stays idle until it has loaded
		}
	}
	if t.sync.begin(now) {
		t.sync.at = now.Add(w.Config.SyncGroupsEvery)
		for _, name := range t.groups {
			w.ask(Target, sawTarget, &FetchOffsets{name})
		}
	}
}

// checkpointsAnswered goes on with the checkpoint task.
func (w *Worker) checkpointsAnswered(now api.Time, c *call, body Body) {
	t := &w.groups
	if t.hasFailed && c.what != sawGroups {
		return
	}
	switch c.what {
	case sawGroups:
		w.assign(now, body.(*Groups))
	case sawCheckpoints:
		w.loadCheckpoints(body.(*Fetched))
	case sawSyncs:
		w.learn(now, body.(*Fetched))
	case sawCommitted:
		w.translate(now, body.(*Group))
	case checkpointed:
		if t.poll.at = now.Add(w.Config.CheckpointEvery); len(t.fresh) > 0 {
			t.sync.wanted(now, w.Config.SyncGroupsEvery)
		}
	case sawTarget:
		w.syncGroup(body.(*Group))
	}
}

// assign begins a task anew when there are other groups than before (MirrorCheckpointConnector). A
// group counts if it has committed anything in a topic that is mirrored.
func (w *Worker) assign(now api.Time, at *Groups) {
	var names []string
	for _, g := range at.Groups {
		if w.Config.Groups.Takes(g.Name) && slices.ContainsFunc(g.Committed, w.mirrored) {
			names = append(names, g.Name)
		}
	}
	names = inHashOrder(names)
	if slices.Equal(names, w.groups.groups) {
		w.groups.refresh.at = now.Add(w.Config.RefreshEvery)
		return
	}
	w.forget(true)
	w.groups = newCheckpointTask()
	w.groups.groups, w.groups.refresh = names, later(now, w.Config.RefreshEvery)
	w.groups.poll = later(now, w.Config.CheckpointEvery)
	w.read(Target, sawCheckpoints, w.Config.CheckpointsTopic(), 0)
}

func (w *Worker) mirrored(p Position) bool { return w.Config.Mirrors(p.Topic) }

// loadCheckpoints reads the checkpoints of the task before, then the syncs.
func (w *Worker) loadCheckpoints(got *Fetched) {
	t := &w.groups
	for _, r := range got.Records {
		if c, err := DecodeCheckpoint(r.Key, r.Value); err == nil &&
			slices.Contains(t.groups, c.Group) {
			t.know(c)
		}
	}
	if !got.AtEnd {
		w.read(Target, sawCheckpoints, w.Config.CheckpointsTopic(), got.Next[0].Offset)
		return
	}
	w.read(Source, sawSyncs, w.Config.SyncsTopic(), 0)
}

// learn takes in syncs as they are written. Other flows to the same target have theirs in the same
// topic: those of a flow before this one count until its own come.
func (w *Worker) learn(now api.Time, got *Fetched) {
	t := &w.groups
	for _, r := range got.Records {
		if s, err := DecodeSync(r.Key, r.Value); err == nil {
			t.syncs.add(rung{s, r.Offset})
			t.poll.wanted(now, w.Config.CheckpointEvery)
		}
	}
	if got.AtEnd && !t.loaded {
		t.loaded = true
		t.poll.wanted(now, w.Config.CheckpointEvery)
		if w.Config.SyncGroups {
			t.sync = later(now, w.Config.SyncGroupsEvery)
		}
	}
	w.follow(Source, sawSyncs, got)
}

// look asks for what the next group has committed, or writes the checkpoints of the round.
func (w *Worker) look() {
	t := &w.groups
	if t.turn < len(t.groups) {
		w.ask(Source, sawCommitted, &FetchOffsets{t.groups[t.turn]})
		return
	}
	write := &Produce{}
	for _, c := range t.fresh {
		key, value := EncodeCheckpoint(c)
		write.Records = append(write.Records, Record{Timestamp: Now, Key: key, Value: value,
			Partition: Partition{Topic: w.Config.CheckpointsTopic()}})
	}
	w.ask(Target, checkpointed, write)
}

// translate makes the checkpoints of a group. One that would take it back while it stands still at
// the source is left out: what the syncs tell of an old offset gets worse with time.
func (w *Worker) translate(now api.Time, g *Group) {
	t := &w.groups
	for _, p := range g.Committed {
		to, since, ok := t.syncs.translate(p.Partition, p.Offset)
		if !ok || !w.mirrored(p) {
			continue
		}
		c := Checkpoint{Group: g.Name, Upstream: p.Offset, Downstream: to, Since: since,
			Partition: Partition{w.Config.Remote(p.Topic), p.Number}}
		last := t.find(&c)
		if last == nil || c.Upstream < last.Upstream || c.Downstream > last.Downstream {
			t.know(c)
			t.fresh = append(t.fresh, c)
		}
	}
	t.turn++
	w.look()
}

// find is the last checkpoint of the same group and partition.
func (t *checkpointTask) find(c *Checkpoint) *Checkpoint {
	for i := range t.known {
		if k := &t.known[i]; k.Group == c.Group && k.Partition == c.Partition {
			return k
		}
	}
	return nil
}

func (t *checkpointTask) know(c Checkpoint) {
	if last := t.find(&c); last != nil {
		*last = c
		return
	}
	t.known = append(t.known, c)
}

// syncGroup commits translated offsets for a group at the target, never one that lies behind what
// it has there (MirrorCheckpointTask.syncGroupOffset).
func (w *Worker) syncGroup(at *Group) {
	commit := &CommitOffsets{Group{Name: at.Name}}
	for _, c := range w.groups.known {
		has := slices.IndexFunc(at.Committed, func(p Position) bool {
			return p.Partition == c.Partition
		})
		if c.Group == at.Name && (has < 0 || at.Committed[has].Offset < c.Downstream) {
			commit.Committed = append(commit.Committed, Position{c.Partition, c.Downstream})
		}
	}
	if len(commit.Committed) > 0 {
		w.tell(Target, commit)
	}
}

// NextGroupSync is when translated offsets are next due in the target's groups, or api.Never.
func (w *Worker) NextGroupSync(now api.Time) api.Time {
	next := w.groups.sync
	next.wanted(now, w.Config.SyncGroupsEvery)
	return next.at
}

// Translate is the offset of the target that the syncs give for one of the source, or -1.
func (w *Worker) Translate(source Partition, offset int64) int64 {
	if downstream, _, ok := w.groups.syncs.translate(source, offset); ok {
		return downstream
	}
	return -1
}

// HasFound reports whether a group is among those whose offsets are translated.
func (w *Worker) HasFound(group string) bool { return slices.Contains(w.groups.groups, group) }
