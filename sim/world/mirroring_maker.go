package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirrormaker"
	"highwater/sim/audit"
)

// refreshTopics is the config that ends MirrorMaker's waits for a topic.
const refreshTopics = "refresh.topics.interval.seconds"

// makerObstacle is why a MirrorMaker that runs, and reaches both clusters, has not copied a record.
func (w *World) makerObstacle(m *MirrorMaker, p *MirroredPartition, first audit.Origin) Obstacle {
	if p.OnlyInSource == 0 {
		return Obstacle{}
	}
	config := &m.Worker.Config
	source := mirrormaker.Partition{Topic: w.Topics()[p.Source.Topic].Name,
		Number: p.Source.Partition}
	untilRefresh := func(reason audit.Reason) Obstacle {
		return Obstacle{Reason: reason, Client: m.Name, Config: refreshTopics,
			Value: int64(config.RefreshTopicsEvery / api.Second)}
	}
	hasCopy := w.Clusters[p.Target.Cluster].Partition(p.Target.Topic, p.Target.Partition) != nil
	deletedCopies := w.deletedNamesakes(p.Target, config.Remote(source.Topic))
	sourceLog := w.Clusters[p.Source.Cluster].BestLog(p.Source.TP)
	switch {
	case m.Worker.Overlooks(source):
		return untilRefresh("maker-not-found")
	case !hasCopy && deletedCopies != nil:
		return untilRefresh("maker-no-copy")
	case m.Worker.HasPassed(source, first.Offset):
		return Obstacle{Reason: w.whyPassed(p, first, deletedCopies), Client: m.Name}
	case p.Age < unmirroredAfter: // the rest also happens for a moment when all is well
	case w.awaitsDeletedCopy(m):
		return untilRefresh("maker-blocked")
	case config.ReadCommitted && sourceLog.LastStableOffset() <= first.Offset &&
		first.Offset < sourceLog.HW:
		return Obstacle{Reason: audit.OpenTransaction}
	default:
		position, _ := m.Worker.Position(source)
		return w.remoteObstacle(m, p.Source, position)
	}
	return Obstacle{}
}

// remoteObstacle is empty unless remote storage keeps an offset of its source from a MirrorMaker.
func (w *World) remoteObstacle(m *MirrorMaker, source audit.Place, offset int64) Obstacle {
	leader, r := w.ActiveLeader(source.Cluster, source.TP)
	if r == nil {
		return Obstacle{}
	}
	if wait := w.RemoteWait(leader, r.Log, max(offset, r.Log.LogStart)); wait != "" {
		return Obstacle{Reason: audit.Reason(wait), Client: m.Name}
	}
	return Obstacle{}
}

// whyPassed is the recorded cause for which a target lacks a record that MirrorMaker 2 has gone
// past. Without one, the reason says only that it has.
func (w *World) whyPassed(p *MirroredPartition, first audit.Origin,
	deletedCopies []audit.Place) audit.Reason {
	a := &w.observed.audit
	hadIt := func(target audit.Place) bool { return a.WasCopied(p.Source, target, first) }
	wasCopiedPast := func(source audit.Place) bool {
		return slices.ContainsFunc(append(deletedCopies, p.Target), func(target audit.Place) bool {
			return a.CopiedEnd(source, target) > first.Offset
		})
	}
	atSameOffset := audit.Origin{Offset: first.Offset, Epoch: log.UndefinedEpoch}
	switch {
	case hadIt(p.Target):
		return "maker-copy-lost"
	case slices.ContainsFunc(deletedCopies, hadIt):
		return "maker-copy-deleted"
	case a.WasCopied(p.Source, p.Target, atSameOffset):
		return "maker-source-truncated"
	case slices.ContainsFunc(w.deletedNamesakes(p.Source, w.Topics()[p.Source.Topic].Name),
		wasCopiedPast):
		return "maker-source-recreated"
	}
	return "maker-passed"
}

// deletedNamesakes lists a partition in each topic of a name that its cluster has deleted.
func (w *World) deletedNamesakes(at audit.Place, name string) (list []audit.Place) {
	topics := w.Clusters[at.Cluster].Image().Topics
	for i := range topics {
		if topics[i].Gone && topics[i].Name == name {
			at.Topic = int32(i)
			list = append(list, at)
		}
	}
	return list
}

// awaitsDeletedCopy reports whether a send of a MirrorMaker's task blocks, because its topic has
// been deleted.
func (w *World) awaitsDeletedCopy(m *MirrorMaker) bool {
	target := audit.Place{Cluster: m.Ends[mirrormaker.Target]}
	isDeleted := func(r mirrormaker.Record) bool {
		return w.findTopic(target.Cluster, r.Topic).topic < 0 &&
			w.deletedNamesakes(target, r.Topic) != nil
	}
	return slices.ContainsFunc(m.Errands, func(e Errand) bool {
		b, isWrite := e.Body.(*mirrormaker.Produce)
		return isWrite && e.IsWaiting() && slices.ContainsFunc(b.Records, isDeleted)
	})
}
