package mirror

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// lane is a log in a site: that of a partition's leader, or of one replica.
type lane struct {
	strip.Log
	// id tells it from the other logs of its site.
	id string
	// replica is set if each broker has a lane, and follows for all but the leader's.
	replica, follows bool
	// runs are its records after the step that plays, and earlier those before it.
	runs, earlier []run
	// relay is the MirrorMaker that writes it, and source what that reads; both may be nil.
	relay  *cluster.Relay
	source *lane
	// family is the site whose offsets its axis has. Its own are lower by shift.
	family int
	shift  int64
	// surplus is how many columns after their originals the latest copies stand in the sandbox.
	surplus int64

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

// laneOf reads the partition of a topic in a site.
func (s *scene) laneOf(at int, topic int32) lane {
	w := s.in.After
	l := lane{at: at, id: cluster.TopicName(w, topic)}
	p := cluster.PartitionIn(w, at, topic, s.part)
	if p == nil {
		l.Log = s.play.Log(api.Broker(at, 1), topic, s.part, &noLog, &noLog)
		return l
	}
	node, end := p.Leader, int64(-1)
	for r := range cluster.AssignedIn(w, at, topic, s.part) {
		if p.Leader == 0 && r.Log.EndOffset > end {
			node, end = r.Node, r.Log.EndOffset
		}
		if r.Node != p.Leader {
			l.followers = append(l.followers, follower{r.Node, r.Up, r.Log.EndOffset})
		}
	}
	l.made, l.up, l.was, l.epoch = true, cluster.Up(s.in.Current(), p.Leader), p.Epoch, p.Epoch
	if old := cluster.PartitionIn(s.told(), at, topic, s.part); old != nil {
		l.was = old.Epoch
	}
	s.readLog(&l, cmp.Or(node, api.Broker(at, 1)), topic)
	if at < cluster.Clusters(s.in.Current()) {
		l.copy = cluster.MirrorIn(s.in.Current(), at, topic, s.part)
	}
	l.readers = slices.DeleteFunc(logrow.Readers(s.in, at, topic, s.part),
		func(r logrow.Reader) bool {
			return !r.Committed() && w.MemberByID(r.Client) == nil && !logrow.FollowsAll(s.in) &&
				!s.in.Cue.Subject.HasClient(w.Name(r.Client))
		})
	return l
}

// readLog gives a lane a broker's log.
func (s *scene) readLog(l *lane, node api.NodeID, topic int32) {
	now := cmp.Or(cluster.Log(s.in.After, node, topic, s.part), &noLog)
	then := cmp.Or(cluster.Log(s.told(), node, topic, s.part), now)
	if s.isLive() { // tiles need no list of the records
		l.Log = strip.Log{Node: node, Topic: topic, Part: s.part,
			Before: then, After: now, Now: then}
	} else {
		l.Log = s.play.Log(node, topic, s.part, then, now)
		l.cutFrom, l.cutTo = s.in.Mirrors.CutOff(node, topic, s.part, s.in.Step.N)
	}
	l.runs, l.earlier = s.runsOf(s.in.After, l), s.runsOf(s.told(), l)
}

// listLogs lists what the sites show: in each, the copies by MirrorMaker 2, and then its own topic.
// That is left out while it is empty, if the scene's cast names a copy.
func (s *scene) listLogs() {
	for i := range s.relays {
		r := &s.relays[i]
		l := &s.lanes[r.To]
		if r.Copy != s.topic {
			if s.link == nil {
				l.family = r.To
			}
			remote := s.laneOf(r.To, r.Copy)
			l = &remote
			s.logs = append(s.logs, l)
		}
		l.relay, l.source = r, &s.lanes[r.From]
		l.family, l.shift = l.source.family, l.source.After.LogStart
		for _, copied := range l.runs {
			// A copy closes its source's gaps. Except in a game, one that has outgrown it stays in
			// place, and so is seen to be longer.
			switch shift := copied.sourceOffset - copied.From; {
			case copied.sourceOffset < 0 || l.source.isCompacted():
			case shift >= 0 || s.in.Machine != nil:
				l.shift, l.surplus = shift, 0
			case s.isLive():
				l.surplus = l.shift - shift
			}
		}
	}
	for i := range s.lanes {
		switch l := &s.lanes[i]; {
		case l.made && s.opensReplicas(i):
			s.logs = append(s.logs, s.replicasOf(l)...)
		case l.After.EndOffset == 0 && slices.ContainsFunc(s.logsIn(i), s.isInCast):
		case l.made || s.logsIn(i) == nil:
			s.logs = append(s.logs, l)
		}
	}
}

func (s *scene) isInCast(l *lane) bool { return slices.Contains(s.in.Cue.Scene.Cast.Topics, l.id) }

// opensReplicas reports whether a site shows a log for each broker: the reader has selected one of
// them, or the scene has one in its cast.
func (s *scene) opensReplicas(site int) bool {
	if q := &s.in.Select; q.Kind == view.SelectBroker && q.Node.Cluster() == site {
		return true
	}
	for r := range cluster.AssignedIn(s.in.After, site, s.topic, s.part) {
		if s.in.Cue.Parts.Names(partReplicas) &&
			s.in.Cue.Scene.Cast.Brokers.Allows(r.Node.String()) {
			return true
		}
	}
	return false
}

func (s *scene) replicasOf(leader *lane) (list []*lane) {
	for r := range cluster.AssignedIn(s.in.After, leader.at, s.topic, s.part) {
		l := leader
		if r.Node != leader.Node {
			l = &lane{at: leader.at, family: leader.family, shift: leader.shift, made: true,
				follows: true, up: cluster.Up(s.in.Current(), r.Node)}
			s.readLog(l, r.Node, s.topic)
		}
		l.id, l.replica = r.Node.String(), true
		list = append(list, l)
	}
	return list
}

// logsIn lists the logs of a site, from the top.
func (s *scene) logsIn(site int) (list []*lane) {
	for _, l := range s.logs {
		if l.at == site {
			list = append(list, l)
		}
	}
	return list
}

func (l *lane) isCompacted() bool { return l.After.Config != nil && l.After.Config.Compact }

func (l *lane) isReadOnly() bool { return l.copy != nil && !l.copy.Ended() }

// sourceOf is the log that a lane copies, or nil.
func (s *scene) sourceOf(l *lane) *lane {
	switch {
	case l.follows:
		return &s.lanes[l.at]
	case l.isReadOnly() && l.copy.Desired != mirror.Ended:
		return &s.lanes[l.copy.From]
	}
	return l.source
}

// writer is the site that first took what a lane has at an offset, or has just had.
func (s *scene) writer(l *lane, offset int64) int {
	for _, runs := range [][]run{l.runs, l.earlier} {
		for _, r := range runs {
			if r.From <= offset && offset < r.To {
				return r.site
			}
		}
	}
	return l.at
}

// ended is where a copy was stopped: what is behind it is each cluster's own.
type ended struct {
	name string
	mirror.Position
}

// endOf is the latest end of a copy that is still known, nil if there is none.
func (s *scene) endOf() *ended {
	if s.link != nil && s.in.Cue.Parts.Names(partStopSteps) {
		if _, saved := s.latestStop(); saved != nil { // the leader hears of it a step later
			at := mirror.Position{Epoch: int32(saved.A), Offset: saved.B}
			return &ended{name: s.link.Name, Position: at}
		}
	}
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
