package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/sim/audit"
)

// clusterTopic is a topic of one cluster. The topic is -1 if there is none.
type clusterTopic struct {
	cluster int
	topic   int32
}

// route is a topic that a mirror or MirrorMaker 2 copies, or that a mirror has copied.
type route struct {
	name           string
	maker          *MirrorMaker // nil for a mirror
	source, target clusterTopic
	// own is the target's topic with the source's name, unless a route begins or ends there.
	own clusterTopic
	// returns is set if another route copies the target back to the source's cluster.
	returns bool
	// loops is set if that route leads to the source itself, and both MirrorMakers run.
	loops bool
}

func (r *route) makerRuns() bool { return r.maker != nil && r.maker.Up }

func (w *World) routes() []route {
	if len(w.Clusters) < 2 {
		return nil
	}
	list := append(w.mirrorRoutes(), w.makerRoutes()...)
	for i := range list {
		r := &list[i]
		r.own = w.findTopic(r.target.cluster, w.Topics()[r.source.topic].Name)
		for _, other := range list {
			if other.source == r.own || other.target == r.own {
				r.own.topic = -1
			}
			if other.source == r.target && other.target.cluster == r.source.cluster {
				r.returns = true
				r.loops = r.loops || other.target == r.source && r.makerRuns() && other.makerRuns()
			}
		}
	}
	return list
}

func (w *World) mirrorRoutes() (list []route) {
	mirrors := w.observed.audit.Mirrors()
	for cluster := range w.Clusters {
		image := w.Clusters[cluster].Image()
		for i := range image.Topics { // the audit knows a mirror only once a leader has started it
			t := &image.Topics[i]
			if link := image.Mirror(t.Mirror); link != nil && t.Exists() && copies(t.Desired) {
				mirrors = audit.Mirror{Name: link.Name, Topic: int32(i), Source: link.Source,
					Target: cluster}.Replacing(mirrors)
			}
		}
	}
	for _, m := range mirrors {
		r := route{name: m.Name, source: clusterTopic{cluster: m.Source, topic: m.Topic},
			target: clusterTopic{cluster: m.Target, topic: m.Topic}}
		if w.partitionsOf(r.target) > 0 {
			list = append(list, r)
		}
	}
	return list
}

func copies(d mirror.Desired) bool { return d == mirror.Started || d == mirror.Held }

func (w *World) makerRoutes() (list []route) {
	for _, m := range w.Makers {
		from, config := m.Ends[mirrormaker.Source], &m.Worker.Config
		for i, t := range w.Clusters[from].Image().Topics {
			if t.Exists() && !t.Internal() && config.Mirrors(t.Name) {
				list = append(list, route{name: m.Name, maker: m,
					source: clusterTopic{cluster: from, topic: int32(i)},
					target: w.findTopic(m.Ends[mirrormaker.Target], config.Remote(t.Name))})
			}
		}
	}
	return list
}

func (w *World) findTopic(cluster int, name string) clusterTopic {
	return clusterTopic{cluster: cluster, topic: w.Clusters[cluster].Image().TopicIndex(name)}
}

func (w *World) partitionsOf(t clusterTopic) int32 {
	c := &w.Clusters[t.cluster]
	if c.Partition(t.topic, 0) == nil {
		return 0
	}
	return int32(len(c.Image().Topics[t.topic].Parts))
}

// The obstacles of copying that the counts depend on.
const (
	mirrorStopped   audit.Reason = "mirror-stopped"
	mirrorThrottled audit.Reason = "mirror-throttled"
)

// endsByItself reports whether an obstacle only delays the copies.
func endsByItself(o Obstacle) bool {
	return o.Reason == mirrorThrottled || o.Reason == audit.OpenTransaction ||
		o.Config == refreshTopics
}

// copyObstacle is why a partition is not being copied. first is the first record that the target
// lacks, if it lacks any.
func (w *World) copyObstacle(r *route, p *MirroredPartition, first audit.Origin) Obstacle {
	source, copier := w.leaderOf(p.Source), w.leaderOf(p.Target)
	state := mirror.Mirroring
	if r.maker == nil {
		state = w.mirrorState(p.Target)
	} else {
		copier = r.maker.ID
	}
	switch {
	case state == mirror.Stopped:
		return Obstacle{Reason: mirrorStopped}
	case w.isOffline(p.Source):
		return Obstacle{Reason: "source-offline"}
	case w.isOffline(p.Target):
		return Obstacle{Reason: "target-offline"}
	case r.maker != nil && !r.maker.Up:
		return Obstacle{Reason: "maker-down", Client: r.name}
	case r.maker != nil && r.maker.Worker.Failure() != "":
		return Obstacle{Reason: "maker-failed", Client: r.name, Exception: r.maker.Worker.Failure()}
	case state == mirror.Paused:
		return Obstacle{Reason: "mirror-paused"}
	case w.Net.IsCut(copier, source), w.Net.IsCut(copier, w.leaderOf(p.Target)):
		return Obstacle{Reason: "clusters-cut"}
	case r.maker != nil:
		return w.makerObstacle(r.maker, p, first)
	case p.Age < unmirroredAfter: // the rest also happens for a moment when all is well
	case state == mirror.Failed:
		return Obstacle{Reason: "mirror-failed"}
	case copier.IsBroker() && w.Broker(copier).Throttled(w.Now.Add(-unmirroredAfter)):
		return Obstacle{Reason: mirrorThrottled, Config: "mirror.replication.throttled.rate",
			Value: w.Broker(copier).Config.Mirror.Rate}
	}
	return Obstacle{}
}

// mirrorState is the state that the operator has asked for, unless a leader is still short of it. A
// stop counts at once, because nothing is copied after it.
func (w *World) mirrorState(at audit.Place) mirror.State {
	desired := w.Clusters[at.Cluster].Image().Topics[at.Topic].Desired
	_, r := w.ActiveLeader(at.Cluster, at.TP)
	switch {
	case !copies(desired):
		return mirror.Stopped
	case r != nil && r.Mirror != nil && r.Mirror.State != mirror.Stopped:
		return r.Mirror.State
	}
	return desired.State()
}

func (w *World) leaderOf(at audit.Place) api.NodeID {
	id, _ := w.ActiveLeader(at.Cluster, at.TP)
	return id
}

// isOffline reports whether a partition has no leader, or no running replica that could take over.
func (w *World) isOffline(at audit.Place) bool {
	p := w.Clusters[at.Cluster].Partition(at.Topic, at.Partition)
	return p != nil && (p.Leader == 0 ||
		!slices.ContainsFunc(p.Replicas, func(id api.NodeID) bool { return w.Broker(id).Up }))
}

// Uncopied returns the log that a partition of a cluster is a copy of, and the offsets in that log
// whose records the copy lacks. The log is nil if there is none, and must not be changed.
func (w *World) Uncopied(cluster int, tp api.TP) (source *log.Log, offsets []int64) {
	for _, r := range w.routes() {
		from, to := w.side(r.source, tp.Partition), w.side(r.target, tp.Partition)
		if to.Cluster == cluster && to.TP == tp && from.Log != nil {
			return from.Log, w.observed.audit.Uncopied(from, to)
		}
	}
	return nil, nil
}
