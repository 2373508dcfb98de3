package mirror

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/viz/cluster"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
)

// lane is the partition in one cluster: the log of its leader, and how far the others are.
type lane struct {
	strip.Log
	at         int
	made, up   bool // the cluster has the topic; its leader lives
	was, epoch int32
	copy       *cluster.Mirror // what makes a copy of it, nil if nothing ever did
	followers  []follower
	readers    []logrow.Reader
	// cutFrom and cutTo are where the log ended before it was cut, and where it was cut.
	cutFrom, cutTo int64
}

type follower struct {
	node api.NodeID
	up   bool
	end  int64
}

// noLog stands for that of a cluster which does not have the topic.
var noLog log.Log

func (s *scene) laneOf(at int) lane {
	l := lane{at: at}
	w, before := s.in.After, s.in.Before
	if s.in.Phase >= 1 {
		before = w
	}
	p := cluster.PartitionIn(w, at, s.topic, s.part)
	if p == nil {
		l.Log = s.play.Log(api.Broker(at, 1), s.topic, s.part, &noLog, &noLog)
		return l
	}
	node := p.Leader
	l.made, l.up, l.was, l.epoch = true, cluster.Up(s.in.Current(), node), p.Epoch, p.Epoch
	if node == 0 && len(p.Replicas) > 0 {
		node = p.Replicas[0]
	}
	if old := cluster.PartitionIn(before, at, s.topic, s.part); old != nil {
		l.was = old.Epoch
	}
	now, then := &noLog, &noLog
	if x := cluster.Log(w, node, s.topic, s.part); x != nil {
		now, then = x, x
	}
	if x := cluster.Log(before, node, s.topic, s.part); x != nil {
		then = x
	}
	l.Log = s.play.Log(node, s.topic, s.part, then, now)
	l.copy = cluster.MirrorIn(s.in.Current(), at, s.topic, s.part)
	s.others(&l)
	if s.in.Mirrors != nil {
		l.cutFrom, l.cutTo = s.in.Mirrors.CutOff(node, s.topic, s.part, s.in.Step.N)
	}
	return l
}

// others reads how far the followers are, and the consumers.
func (s *scene) others(l *lane) {
	for r := range cluster.AssignedIn(s.in.After, l.at, s.topic, s.part) {
		if r.Node != l.Node {
			l.followers = append(l.followers, follower{r.Node, r.Up, r.Log.EndOffset})
		}
	}
	l.readers = slices.DeleteFunc(logrow.Readers(s.in, l.at, s.topic, s.part),
		func(r logrow.Reader) bool {
			return !r.Committed() && !logrow.FollowsAll(s.in) &&
				!s.in.Cue.Subject.HasClient(s.in.After.Name(r.Client))
		})
}

// writer is the cluster that has written what a lane has at an offset.
func (s *scene) writer(l *lane, o int64) int {
	if s.in.Mirrors == nil {
		return l.at
	}
	return s.in.Mirrors.Writer(l.Node, s.topic, s.part, o, s.in.Step.N)
}

// ended is where a copy was stopped: what is behind it is each cluster's own.
type ended struct {
	name string
	mirror.Position
}

// endOf is the latest end of a copy that is still known, nil if there is none.
func (s *scene) endOf() *ended {
	var e *ended
	for i := range s.lanes {
		m := s.lanes[i].copy
		if m == nil || m.Copy == nil || m.Copy.Last == mirror.Nowhere {
			continue
		}
		if e == nil || m.Copy.Last.Offset >= e.Offset {
			e = &ended{m.Name, m.Copy.Last}
		}
	}
	return e
}

// marksEnd reports whether the picture has a line where a copy was stopped.
func (s *scene) marksEnd() bool { return s.ends != nil && s.in.Cue.Parts.Shows("mirror-end") }

// span is the offsets that some cluster has, or has had a moment ago, or has cut off.
func (s *scene) span() (lo, hi int64) {
	lo = -1
	for i := range s.lanes {
		l := &s.lanes[i]
		hi = max(hi, l.Before.EndOffset, l.After.EndOffset)
		if l.cutTo >= l.After.EndOffset {
			hi = max(hi, l.cutFrom)
		}
		if start := l.After.LogStart; l.After.EndOffset > start && (lo < 0 || start < lo) {
			lo = start
		}
	}
	return max(lo, hi-strip.RecordsMost, 0), hi
}

// bound tells that something ends before an offset, or begins to be written by another cluster.
func (s *scene) bound(o int64) bool {
	if s.ends != nil && s.ends.Offset == o {
		return true
	}
	for i := range s.lanes {
		l := &s.lanes[i]
		if o == l.Before.EndOffset || o == l.After.EndOffset || o == l.After.HW ||
			o == l.cutFrom ||
			o == l.Before.HW || o < l.After.EndOffset && s.writer(l, o) != s.writer(l, o-1) ||
			slices.ContainsFunc(l.readers,
				func(r logrow.Reader) bool { return r.Committed() && r.Offset == o }) {
			return true
		}
	}
	return false
}
