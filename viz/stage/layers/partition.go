package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// PartitionsMost is how many a picture has.
const PartitionsMost = 12

// partition is one moment of one partition, as the layers read it.
type partition struct {
	in          *view.Input
	play        strip.Play
	topic, part int32
	at          int // the cluster
	leader      api.NodeID
	// lanes is empty while the partition does not exist.
	lanes  []lane
	copies *view.Copies // of this cluster
	lost   []promise
	rounds []round
	// isTransactional says that some replica has had a record of a transaction, and marked that the
	// picture then has the MXRO.
	isTransactional, marked bool
	// forgot is a producer ID whose epoch is shown for each replica, or -1.
	forgot int64
	keyComparison

	// index is its place among the partitions of the picture.
	index       int
	isOneOfMany bool
	// isFiled is set if the picture has the files of its logs, and isAlone if only those of one.
	isFiled, isAlone bool
	// The rest is set while a model is built. columns is nil for one that is only planned from.
	*cast
	columns *stage.Axis

	// flow is set if its logs scroll. It then has the brokers that are assigned its replicas, the
	// end of its columns, and the offsets of the records that a change has saved.
	flow     *flow
	replicas []api.NodeID
	end      int64
	saved    []int64
}

// read finds the replicas of a partition in a cluster.
func read(in *view.Input, at int, tp api.TP) *partition {
	s := &partition{in: in, play: strip.Playing(in), topic: tp.Topic, part: tp.Partition, at: at,
		copies: in.Copies, forgot: -1}
	if cluster.Clusters(in.After) > 1 {
		type key struct {
			all     *view.Copies
			cluster int
		}
		s.copies = view.Memo(in.Cache, key{all: s.copies, cluster: at},
			func() *view.Copies { return in.Copies.In(at) })
	}
	p := cluster.PartitionIn(in.After, at, s.topic, s.part)
	if p == nil {
		return s
	}
	s.leader = p.Leader
	for r := range cluster.AssignedIn(in.After, at, s.topic, s.part) {
		s.lanes = append(s.lanes, s.laneOf(&r))
	}
	if s.lanes == nil {
		return s
	}
	s.lost, s.isTransactional = s.lostRecords(), s.transactional()
	s.marked = in.Cue.Parts.Shows(partMXRO) && s.isTransactional
	s.rounds = slices.DeleteFunc([]round{tombstoneRound, markerRound},
		func(r round) bool { return !r.isShown(s, &s.lanes[0]) })
	if in.Cue.Parts.Shows(partTable) {
		s.compare()
	}
	if in.Cue.Parts.Shows(partProducerEpochs) {
		s.forgot = s.forgetful()
	}
	return s
}

// Chosen is the partition that is looked at: that of the selected record, else the first one.
func Chosen(in *view.Input) api.TP {
	if q := &in.Select; q.Kind == view.SelectRecord || q.Kind == view.SelectSegment {
		return api.TP{Topic: q.Topic, Partition: q.Part}
	}
	topics := in.Cue.Scene.Cast.Topics
	topic, part, ok := in.Cue.Partition(in.After)
	if ok && topics.Allows(cluster.TopicName(in.After, topic)) {
		return api.TP{Topic: topic, Partition: part}
	}
	if topic, ok := cluster.TopicNamed(in.AtStop().After, cmp.Or(topics...)); ok {
		return api.TP{Topic: topic}
	}
	return api.TP{Topic: cluster.FirstTopic(in.After)}
}

// shownPartitions are the first that the cast's topics have at some stop of a scene that asks for
// them, and otherwise the chosen one.
func shownPartitions(in *view.Input, at int) (list []api.TP) {
	if topics := in.Cue.Scene.Cast.Topics; len(topics) > 1 && in.Cue.Parts.HidesFollowers() {
		for _, name := range topics {
			if topic, ok := cluster.TopicNamed(in.Stops()[len(in.Stops())-1].After, name); ok {
				list = append(list, api.TP{Topic: topic})
			}
		}
		if list != nil {
			return list[:min(len(list), PartitionsMost)]
		}
	} else if asksForPartitions(in) {
		for _, stop := range in.Stops() {
			list = append(list, partitionsOfCast(stop, at)...)
		}
	}
	if list == nil {
		return []api.TP{Chosen(in)}
	}
	sorting.Stable(list, api.TP.Compare)
	list = slices.Compact(list)
	return list[:min(len(list), PartitionsMost)]
}

func asksForPartitions(in *view.Input) bool {
	return slices.ContainsFunc(in.Stops(),
		func(stop *view.Input) bool { return stop.Cue.Parts.Names(partPartitions) })
}

// partitionsOfCast lists those that the cast's topics have at a moment.
func partitionsOfCast(in *view.Input, at int) (list []api.TP) {
	if at >= cluster.Clusters(in.After) {
		return nil
	}
	for id, topic := range cluster.TopicList(in.After, at) {
		isShown := topic.Exists() && !topic.Internal() &&
			in.Cue.Scene.Cast.Topics.Allows(cluster.TopicName(in.After, int32(id)))
		for n := 0; isShown && n < len(topic.Parts); n++ {
			list = append(list, api.TP{Topic: int32(id), Partition: int32(n)})
		}
	}
	return list
}

// leading is the lane of the leader, nil if there is none.
func (s *partition) leading() *lane {
	for i := range s.lanes {
		if s.lanes[i].state == leads {
			return &s.lanes[i]
		}
	}
	return nil
}

// laneAt is the index of a broker's lane, or -1.
func (s *partition) laneAt(node api.NodeID) int {
	for i := range s.lanes {
		if s.lanes[i].Node == node {
			return i
		}
	}
	return -1
}

// span is the offsets that some replica has, or has had a moment ago, or that a producer was told.
func (s *partition) span() (lo, hi int64) {
	lo = -1
	for i := range s.lanes {
		l := &s.lanes[i]
		hi = max(hi, l.Before.EndOffset, l.After.EndOffset)
		if start := l.After.LogStart; lo < 0 || start < lo {
			lo = start
		}
	}
	for i := range s.copies.Acks {
		a := &s.copies.Acks[i]
		if a.Step <= s.in.Step.N && a.Topic == s.topic && a.Part == s.part {
			hi = max(hi, a.Offset+1)
		}
	}
	for _, p := range s.lost {
		hi = max(hi, p.offset+1)
	}
	return max(lo, hi-strip.RecordsMost, 0), hi
}

// offsets is what a stop asks of the axis.
func (s *partition) offsets() stage.Offsets {
	if s.lanes == nil {
		return stage.Offsets{HasSubject: !s.in.Cue.Subject.HasAll()}
	} else if s.isFiled {
		return s.filedOffsets()
	}
	return s.plainOffsets()
}

// plainOffsets is that without regard to segments.
func (s *partition) plainOffsets() stage.Offsets {
	y := strip.Layout{In: s.in, Keep: s.unfolded(), CloseUp: s.isCloseUp(),
		AlsoNamed: s.namedTombstones(), Bound: s.bound}
	y.Lo, y.Hi = s.span()
	for i := range s.lanes {
		l := &s.lanes[i]
		y.Logs = append(y.Logs, &l.Log)
		for _, r := range l.Has {
			if r.Kind == view.KindTombstone && s.in.Cue.About(s.topic, s.part, r) {
				y.Notes = append(y.Notes, s.fate(l, r))
			}
		}
	}
	return y.Offsets()
}

// Elapsed is the share of the simulated time between two stops that has passed.
func Elapsed(in *view.Input) float32 {
	start, end := in.Cue.Start, in.Cue.End
	if start == nil || end == nil || end.Now <= start.Now {
		return 1
	}
	return float32(max(in.Clock()-start.Now, 0)) / float32(end.Now-start.Now)
}
