package answer

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
)

// standbyReady is the reason of the finding that a source is offline, and its copy can take over.
const standbyReady = "standby-ready"

// betweenClusters has what only one of two clusters holds, and a failover that is due.
func (r Run) betweenClusters(o *world.Outcome) (list []Finding) {
	for i := range o.Mirroring {
		m := &o.Mirroring[i]
		add := func(f Finding, key string, n int64) {
			f.Tone, f.GoesOn = fateview.Warn, true
			f.Text = r.sayOf(m, key, "n", r.World.Link.Real(n))
			list = append(list, f)
		}
		standby := Finding{Harm: "writes", Reason: standbyReady,
			Short: r.sayOf(m, "answer.short-offline"), Without: r.sayOf(m, "answer.short-online")}
		switch {
		case !m.CanFailOver:
		case m.Stopped || r.World.WritingSite() == m.Target:
			add(standby, "outcome.failed-over", 0)
		case m.OnlyInSource > 0:
			add(standby, "outcome.can-fail-over", m.OnlyInSource)
		default:
			add(standby, "outcome.can-fail-over-whole", 0)
		}
		if n := m.StrandedInTarget; n > 0 {
			add(Finding{Harm: "stranded", Reason: "left-in-target",
				Short: r.say("outcome.stranded-in-target", "n", r.World.Link.Real(n),
					"cluster", cluster.Letter(m.Target)),
				Cause: r.sayOf(m, "outcome.no-way-back")}, "cost.left", n)
		}
		list = slices.Concat(list, r.uncopied(m), r.divergence(m))
		for _, group := range m.Uncounted {
			list = append(list, Finding{Harm: "skipped", Reason: "copy-unread", GoesOn: true,
				Tone: fateview.Warn, Short: r.say("outcome.copy-unread"), client: group,
				Text: r.sayOf(m, "outcome.uncounted", "group", group)})
		}
	}
	return list
}

// divergence counts what each of two clusters lacks, once that is more than a mirror's lag.
func (r Run) divergence(m *world.Mirroring) []Finding {
	source, target := r.World.Link.Real(m.OnlyInSource), r.World.Link.Real(m.OnlyInTarget)
	var text string
	switch {
	case source > 0 && target > 0 && (m.Stopped || m.StrandedInSource > 0):
		text = r.sayOf(m, "outcome.diverged", "n", source, "other", target)
	case m.OnlyInTarget > m.StrandedInTarget:
		text = r.say("outcome.only-in", "n", target, "cluster", cluster.Letter(m.Target))
	case m.Stopped && m.OnlyInSource > m.StrandedInSource:
		text = r.say("outcome.only-in", "n", source, "cluster", cluster.Letter(m.Source))
	default:
		return nil
	}
	return []Finding{{Text: text, IsRemark: true, IsRoutine: true}}
}

func (r Run) sayOf(m *world.Mirroring, key string, args ...any) string {
	return r.say(key, append(args, "source", cluster.Letter(m.Source),
		"target", cluster.Letter(m.Target), "letter", cluster.Letter(m.Target))...)
}

// lateCopy is the age from which a record that a copy lacks is told without an obstacle.
const lateCopy = 10 * api.Second

// afterCopying are the obstacles of records that the target may once have had.
var afterCopying = []string{"maker-no-copy", "maker-copy-lost", "maker-copy-deleted"}

// uncopied has one finding for each obstacle between two clusters.
func (r Run) uncopied(m *world.Mirroring) (list []Finding) {
	var backlogs []world.Backlog
	var recent int64
	for _, p := range m.Partitions {
		n := max(p.Lag, p.StrandedInSource)
		if n == 0 {
			continue
		} else if p.Obstacle.Reason == "" && p.Age < lateCopy {
			recent += n
			continue
		}
		i := slices.IndexFunc(backlogs,
			func(b world.Backlog) bool { return b.Obstacle == p.Obstacle })
		if i < 0 {
			i, backlogs = len(backlogs), append(backlogs, world.Backlog{Obstacle: p.Obstacle})
		}
		backlogs[i].Records += n
		backlogs[i].Partitions = append(backlogs[i].Partitions, p.Source.TP)
	}
	if n := r.World.Link.Real(recent); n > 0 && len(r.Rows) > 0 && backlogs == nil {
		return []Finding{{Text: r.sayOf(m, "answer.recent", "n", n), IsRemark: true, GoesOn: true,
			Short: r.say("outcome.unmirrored", "n", n)}}
	}
	areStranded := !slices.ContainsFunc(m.Partitions,
		func(p world.MirroredPartition) bool { return p.Lag > p.StrandedInSource })
	for _, b := range backlogs {
		f, key := Finding{Harm: "unmirrored", Tone: fateview.Warn, GoesOn: true,
			Reason: string(b.Obstacle.Reason), Config: b.Obstacle.Config,
			topic: r.topicOf(b.Partitions)}, "cost.uncopied"
		if areStranded {
			f.Harm, key = "stranded", "cost.stranded"
		}
		if slices.Contains(afterCopying, f.Reason) {
			key = "cost.missing"
		}
		n := r.World.Link.Real(b.Records)
		f.Short = r.say("outcome."+f.Harm, "n", n)
		f.Text = r.sayOf(m, key, "n", n, "parts", r.incident().Partitions(b.Partitions))
		if m.StoppedEarly {
			f.Reason, f.Cause = "stopped-early", sentences(r.sayOf(m, "damage.lost.failover"),
				r.copyObstacle(fate.StrandedBehind(r.Table, m)))
		} else if f.Reason != "" {
			f.Cause = r.say("cost.holds", "cause", r.obstacle(b.Obstacle))
		}
		if m.CanFailOver && !areStranded { // that finding has the same number
			f.Harm, f.Tone, f.IsRoutine = "", fateview.Plain, true
		}
		list = append(list, f)
	}
	return list
}

// copyObstacle says what was in the way of a copy at an earlier moment. It is empty if nothing was.
func (r Run) copyObstacle(reason string) string {
	if key := "fate.copy-" + reason; r.Texts.Has(key) {
		return r.say(key)
	}
	return ""
}
