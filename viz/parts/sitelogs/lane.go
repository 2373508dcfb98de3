package sitelogs

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// Lane is a log in a site: that of a partition's leader, or of one replica.
type Lane struct {
	strip.Log
	// ID tells it from the other logs of its site.
	ID string
	// IsReplica is set if each broker has a lane, and Follows for all but the leader's.
	IsReplica, Follows bool
	// Runs are its records after the step that plays, and Earlier those before it.
	Runs, Earlier []Run
	// Relay is the MirrorMaker that writes it, and Source what that reads; both may be nil.
	Relay  *cluster.Relay
	Source *Lane
	// Family is the site whose offsets its axis has. Its own are lower by Shift.
	Family int
	Shift  int64
	// Surplus is how many columns after their originals the latest copies stand in the sandbox.
	Surplus int64

	Site               int
	IsMade, IsUp       bool // the cluster has the topic; its leader lives
	EpochBefore, Epoch int32
	Copy               *cluster.Mirror // what makes a copy of it, nil if nothing ever did
	Followers          []Follower
	Readers            []logrow.Reader
	// CutFrom and CutTo are where the log ended before it was cut, and where it was cut.
	CutFrom, CutTo int64
}

// Follower is a replica that may have no lane of its own.
type Follower struct {
	Node api.NodeID
	IsUp bool
	End  int64
}

// noLog stands for that of a cluster which does not have the topic.
var noLog log.Log

// LaneOf reads the partition of a topic in a site.
func (s *Sites) LaneOf(at int, topic int32) Lane {
	w := s.In.After
	l := Lane{Site: at, ID: cluster.TopicName(w, topic)}
	p := cluster.PartitionIn(w, at, topic, s.Part)
	if p == nil {
		l.Log = s.Play.Log(api.Broker(at, 1), topic, s.Part, &noLog, &noLog)
		return l
	}
	node, end := p.Leader, int64(-1)
	for r := range cluster.AssignedIn(w, at, topic, s.Part) {
		if p.Leader == 0 && r.Log.EndOffset > end {
			node, end = r.Node, r.Log.EndOffset
		}
		if r.Node != p.Leader {
			l.Followers = append(l.Followers, Follower{r.Node, r.Up, r.Log.EndOffset})
		}
	}
	l.IsMade, l.IsUp, l.EpochBefore, l.Epoch = true, cluster.Up(s.In.Current(), p.Leader), p.Epoch,
		p.Epoch
	if old := cluster.PartitionIn(s.Told(), at, topic, s.Part); old != nil {
		l.EpochBefore = old.Epoch
	}
	s.readLog(&l, cmp.Or(node, api.Broker(at, 1)), topic)
	if at < cluster.Clusters(s.In.Current()) {
		l.Copy = cluster.MirrorIn(s.In.Current(), at, topic, s.Part)
	}
	l.Readers = slices.DeleteFunc(logrow.Readers(s.In, at, topic, s.Part),
		func(r logrow.Reader) bool {
			return !r.Committed() && w.MemberByID(r.Client) == nil && !logrow.FollowsAll(s.In) &&
				!s.In.Cue.Subject.HasClient(w.Name(r.Client))
		})
	return l
}

// readLog gives a lane a broker's log.
func (s *Sites) readLog(l *Lane, node api.NodeID, topic int32) {
	now := cmp.Or(cluster.Log(s.In.After, node, topic, s.Part), &noLog)
	then := cmp.Or(cluster.Log(s.Told(), node, topic, s.Part), now)
	if s.IsLive() { // tiles need no list of the records
		l.Log = strip.Log{Node: node, Topic: topic, Part: s.Part,
			Before: then, After: now, Now: then}
	} else {
		l.Log = s.Play.Log(node, topic, s.Part, then, now)
		l.CutFrom, l.CutTo = s.In.Mirrors.CutOff(node, topic, s.Part, s.In.Step.N)
	}
	l.Runs, l.Earlier = s.RunsOf(s.In.After, l), s.RunsOf(s.Told(), l)
}

// listLogs lists what the sites show: in each, the copies by MirrorMaker 2, and then its own topic.
// That is left out while it is empty, if the scene's cast names a copy.
func (s *Sites) listLogs() {
	for i := range s.Relays {
		r := &s.Relays[i]
		l := &s.Lanes[r.To]
		if r.Copy != s.Topic {
			if s.Link == nil {
				l.Family = r.To
			}
			remote := s.LaneOf(r.To, r.Copy)
			l = &remote
			s.Logs = append(s.Logs, l)
		}
		l.Relay, l.Source = r, &s.Lanes[r.From]
		l.Family, l.Shift = l.Source.Family, l.Source.After.LogStart
		for _, copied := range l.Runs {
			// A copy closes its source's gaps. Except in a game, one that has outgrown it stays in
			// place, and so is seen to be longer.
			switch shift := copied.SourceOffset - copied.From; {
			case copied.SourceOffset < 0 || l.Source.IsCompacted():
			case shift >= 0 || s.In.Machine != nil:
				l.Shift, l.Surplus = shift, 0
			case s.IsLive():
				l.Surplus = l.Shift - shift
			}
		}
	}
	for i := range s.Lanes {
		switch l := &s.Lanes[i]; {
		case l.IsMade && s.opensReplicas(i):
			s.Logs = append(s.Logs, s.replicasOf(l)...)
		case l.After.EndOffset == 0 && slices.ContainsFunc(s.LogsIn(i), s.isInCast):
		case l.IsMade || s.LogsIn(i) == nil:
			s.Logs = append(s.Logs, l)
		}
	}
}

func (s *Sites) isInCast(l *Lane) bool { return slices.Contains(s.In.Cue.Scene.Cast.Topics, l.ID) }

// opensReplicas reports whether a site shows a log for each broker: the reader has selected one of
// them, or the scene has one in its cast.
func (s *Sites) opensReplicas(site int) bool {
	if q := &s.In.Select; q.Kind == view.SelectBroker && q.Node.Cluster() == site {
		return true
	}
	for r := range cluster.AssignedIn(s.In.After, site, s.Topic, s.Part) {
		if s.In.Cue.Parts.Names(PartReplicas) &&
			s.In.Cue.Scene.Cast.Brokers.Allows(r.Node.String()) {
			return true
		}
	}
	return false
}

func (s *Sites) replicasOf(leader *Lane) (list []*Lane) {
	for r := range cluster.AssignedIn(s.In.After, leader.Site, s.Topic, s.Part) {
		l := leader
		if r.Node != leader.Node {
			l = &Lane{Site: leader.Site, Family: leader.Family, Shift: leader.Shift, IsMade: true,
				Follows: true, IsUp: cluster.Up(s.In.Current(), r.Node)}
			s.readLog(l, r.Node, s.Topic)
		}
		l.ID, l.IsReplica = r.Node.String(), true
		list = append(list, l)
	}
	return list
}

// LogsIn lists the logs of a site, from the top.
func (s *Sites) LogsIn(site int) (list []*Lane) {
	for _, l := range s.Logs {
		if l.Site == site {
			list = append(list, l)
		}
	}
	return list
}

// IsCompacted is false for a log that does not exist.
func (l *Lane) IsCompacted() bool { return l.After.Config != nil && l.After.Config.Compact }

// IsReadOnly reports whether a mirror still writes it.
func (l *Lane) IsReadOnly() bool { return l.Copy != nil && !l.Copy.Ended() }

// SourceOf is the log that a lane copies, or nil.
func (s *Sites) SourceOf(l *Lane) *Lane {
	switch {
	case l.Follows:
		return &s.Lanes[l.Site]
	case l.IsReadOnly() && l.Copy.Desired != mirror.Ended:
		return &s.Lanes[l.Copy.From]
	}
	return l.Source
}

// Writer is the site that first took what a lane has at an offset, or has just had.
func (s *Sites) Writer(l *Lane, offset int64) int {
	for _, runs := range [][]Run{l.Runs, l.Earlier} {
		for _, r := range runs {
			if r.From <= offset && offset < r.To {
				return r.Site
			}
		}
	}
	return l.Site
}

// End is where a copy was stopped: what is behind it is each cluster's own.
type End struct {
	Name string
	mirror.Position
}

// endOf is the latest end of a copy that is still known, nil if there is none.
func (s *Sites) endOf() *End {
	if s.Link != nil && s.In.Cue.Parts.Names(PartStopSteps) {
		if _, saved := s.LatestStop(); saved != nil { // the leader hears of it a step later
			at := mirror.Position{Epoch: int32(eventview.MirrorEnds(&saved.Event).LeaderEpoch),
				Offset: eventview.MirrorEnds(&saved.Event).Offset}
			return &End{Name: s.Link.Name, Position: at}
		}
	}
	var e *End
	for i := range s.Lanes {
		m := s.Lanes[i].Copy
		if m == nil || m.Copy == nil || m.Copy.Last == mirror.Nowhere {
			continue
		}
		if e == nil || m.Copy.Last.Offset >= e.Offset {
			e = &End{m.Name, m.Copy.Last}
		}
	}
	return e
}

// EmptyLog stands for a log that a broker does not have yet.
func (s *Sites) EmptyLog(node api.NodeID) strip.Log {
	return s.Play.Log(node, s.Topic, s.Part, &noLog, &noLog)
}
