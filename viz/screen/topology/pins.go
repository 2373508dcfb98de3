package topology

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
	"highwater/viz/words/damage"
)

// pin is a record that stays in view while its log scrolls on. Its Offset is -1 if it is in no log.
type pin struct {
	world.DamagedRecord
	to    int64 // the end of a run of records, which begins at Offset
	ghost bool  // the replica does not have it
	marks logview.Mark
	word  string // the key of the text beside it, if any
	// The marks and the word apply only to this broker, or only to this cluster's leader, if set.
	broker   api.NodeID
	cluster  int
	onLeader bool
}

// appliesTo reports whether a replica shows the pin's marks.
func (p *pin) appliesTo(r *replica) bool {
	isOnBroker := p.broker == 0 || p.broker == r.id
	return isOnBroker && (!p.onLeader || r.leads && r.id.Cluster() == p.cluster)
}

// covers reports whether a log has, or had before its start moved, a record of the pin at an
// offset, and not another one.
func (p *pin) covers(l *log.Log, offset int64) bool {
	end := max(p.to, p.Offset+1)
	isPinned := p.Offset >= 0 && p.Offset <= offset && offset < end
	isWritten := offset < l.EndOffset
	return isPinned && isWritten && p.matchesEpoch(l, offset)
}

// matchesEpoch reports whether a log has the pin's epoch at an offset. An offset before the log's
// start always matches, and so does a pin without an epoch.
func (p *pin) matchesEpoch(l *log.Log, offset int64) bool {
	epoch, _ := l.Epochs.EpochAt(offset)
	return offset < l.LogStart || p.Epoch == log.UndefinedEpoch || p.Epoch == epoch
}

// pins is the damage of one partition.
type pins struct {
	// sets are records that belong together, such as a duplicate and its original. The first ones
	// matter most.
	sets [][]*pin
	// runs are the offsets in which every record has the same damage.
	runs []*pin
}

func newPin(d *world.Damage, r world.DamagedRecord) *pin {
	p := &pin{DamagedRecord: r, marks: logrow.DamageMarks[string(d.Kind)], cluster: d.Cluster,
		word: "damage.mark." + string(d.Kind)}
	switch d.Kind {
	case "resurrected":
		p.broker = d.Cause.Broker
	case "skipped", "reread", "blocked":
		p.onLeader = true
	}
	return p
}

// pinSet returns a damaged record and the one that explains it.
func pinSet(d *world.Damage, r world.DamagedRecord) []*pin {
	p := newPin(d, r)
	other := &pin{DamagedRecord: world.DamagedRecord{Offset: r.Related, Related: r.Offset,
		Epoch: log.UndefinedEpoch}}
	switch {
	case r.Related < 0:
		return []*pin{p}
	case d.Kind == "duplicated":
		other.Key, _ = r.Whole()
		other.Value, other.Tombstone = r.Value, r.Tombstone
	case d.Kind == "reordered":
		other.word = "damage.mark.overtook"
	case d.Kind == "resurrected":
		other.Key, _ = r.Whole()
		other.Tombstone, other.word = true, "damage.mark.tombstone"
	case d.Kind == "blocked" && r.Offset == r.Related:
		p.word = "damage.mark.transaction"
		return []*pin{p}
	default:
		return []*pin{p}
	}
	return []*pin{p, other}
}

// worstFirst returns a partition's damage by kind, and the latest of a kind first.
func worstFirst(all []world.Damage, tp api.TP) (entries []*world.Damage) {
	for _, kind := range damage.Kinds {
		for i := range slices.Backward(all) {
			if d := &all[i]; d.TP == tp && string(d.Kind) == kind {
				entries = append(entries, d)
			}
		}
	}
	return entries
}

// pinDamage pins a partition's damaged records with a function that makes each set. The first
// record of every incident comes before the second of any.
func pinDamage(all []world.Damage, tp api.TP,
	set func(*world.Damage, world.DamagedRecord) []*pin) (sets [][]*pin) {
	entries := worstFirst(all, tp)
	for n := 0; len(entries) > 0 && len(sets) < maxPinSets; n++ {
		entries = slices.DeleteFunc(entries, func(d *world.Damage) bool {
			hasEnoughPins := d.Kind == "blocked" && n >= maxBlockedPins
			return n >= len(d.Records) || hasEnoughPins
		})
		for _, d := range entries {
			if pinned := set(d, d.Records[n]); pinned != nil {
				sets = append(sets, pinned)
			}
		}
	}
	return sets
}

// maxPinSets is more than any window has room for.
const maxPinSets = 40

// maxBlockedPins is how many records are pinned of an incident in which a transaction blocks reads.
const maxBlockedPins = 2

// pinsOf returns the damage of a partition in all clusters, which may be none.
func (m *Summary) pinsOf(tp api.TP) *pins {
	if p := m.pins[tp]; p != nil {
		return p
	}
	p := &pins{sets: pinDamage(m.Damage, tp, pinSet)}
	for _, d := range worstFirst(m.Damage, tp) {
		run := newPin(d, world.DamagedRecord{Offset: d.From, Related: -1})
		run.to, run.Epoch = d.To, d.Records[0].Epoch
		isContiguous := d.Count == d.To-d.From
		if d.Kind == "blocked" { // The count of blocked records leaves out the markers.
			run.Epoch = log.UndefinedEpoch
		} else if !isContiguous {
			continue
		}
		p.runs = append(p.runs, run)
	}
	for index := range m.World.Clusters {
		if stuck := m.stuckPin(index, tp); stuck != nil {
			p.sets = append(p.sets, []*pin{stuck})
			p.runs = append(p.runs, stuck)
		}
	}
	m.pins[tp] = p
	return p
}

// stuckPin returns a pin for the records that are stuck above the high watermark of a cluster's
// leader, or nil. Records behind an open transaction count as damage, and get no such pin.
func (m *Summary) stuckPin(index int, tp api.TP) *pin {
	_, r := m.World.ActiveLeader(index, tp)
	if r == nil || !slices.Contains(m.stuck, tp) {
		return nil
	}
	isAllCommitted := r.Log.HW == r.Log.EndOffset
	if isAllCommitted || r.Log.LastStableOffset() < r.Log.HW {
		return nil
	}
	first := world.DamagedRecord{Offset: r.Log.HW, Epoch: log.UndefinedEpoch, Related: -1}
	return &pin{DamagedRecord: first, to: math.MaxInt64, marks: logview.Unreadable,
		word: "damage.mark.stuck", cluster: index, onLeader: true}
}

// underMinISR reports whether a partition has a leader, and too small an ISR to commit records.
func (m *Summary) underMinISR(index int, tp api.TP) bool {
	p := m.World.Clusters[index].Partition(tp.Topic, tp.Partition)
	return p != nil && p.Leader != 0 &&
		len(p.ISR) < p.MinISR(cluster.TopicIn(m.World, index, tp.Topic).Config)
}

// affected reports whether any record is damaged, or stuck above a high watermark.
func (m *Summary) affected() bool {
	return slices.ContainsFunc(m.Partitions,
		func(tp api.TP) bool { return len(m.pinsOf(tp).sets) > 0 })
}

// lost returns the lost records of a partition.
func (s *scene) lost(tp api.TP) []world.DamagedRun {
	if len(s.pinned(tp)) == 0 {
		return nil
	}
	return logrow.Lost(s.in, tp.Topic, tp.Partition)
}

// fateOf returns what has happened to all records of a column, or nil. A column stands for a record
// that is in no log, for one offset, or for several offsets.
func (g *gridRow) fateOf(c stage.Column) *pin {
	damage := g.damageIn(g.r.tp)
	switch {
	case c.From >= g.w.end:
		return g.looseFate(*g.w.loose[c.From-g.w.end])
	case c.From >= g.reach || len(damage.sets) == 0:
		return nil
	case c.Single():
		return g.recordFate(c.From)
	}
	return g.sharedFate(damage.runs, c.From, min(c.To, g.reach)-1)
}

// looseFate returns the ghost of a record that is in no log, or nil if the replica does not show
// the record. The leader of the record's cluster shows the ghost. Without a leader's log, every
// replica of that cluster does.
func (g *gridRow) looseFate(fate pin) *pin {
	if fate.cluster != g.r.id.Cluster() {
		return nil
	}
	if !g.r.leads && g.leaderLog(fate.cluster, g.r.tp) != nil {
		return nil
	}
	fate.ghost = true
	return &fate
}

// recordFate returns what has happened to the record at an offset, or nil. A loss comes before any
// other damage.
func (g *gridRow) recordFate(offset int64) *pin {
	return cmp.Or(g.lostAt(offset), g.pinnedAt(offset))
}

// sharedFate returns the fate of the offsets from first to last, or nil. The offsets share a fate
// if one run holds them all, and the records at both ends have the same word.
func (g *gridRow) sharedFate(runs []*pin, first, last int64) *pin {
	holds := func(run *pin) bool { return run.Offset <= first && last < run.to }
	if !slices.ContainsFunc(runs, holds) {
		return nil
	}
	fate, other := g.recordFate(first), g.recordFate(last)
	if fate == nil || other == nil || fate.word != other.word {
		return nil
	}
	fate.Related = -1
	return fate
}

// pinnedAt joins the pins of the record that the replica has, or had, at an offset.
func (g *gridRow) pinnedAt(offset int64) (fate *pin) {
	damage := g.damageIn(g.r.tp)
	for _, set := range append(slices.Clip(damage.sets), damage.runs) {
		for _, p := range set {
			if p.marks == logview.Lost || !p.covers(g.r.log, offset) {
				continue
			}
			if fate == nil {
				fate = &pin{DamagedRecord: p.DamagedRecord}
			}
			if p.appliesTo(g.r) {
				fate.marks |= p.marks
				fate.word = cmp.Or(fate.word, p.word)
			}
		}
	}
	return fate
}

// lostAt returns the lost record of an offset: as it is if the replica still has it, and else as a
// ghost. The result is nil if the replica's cluster has lost none there.
func (g *gridRow) lostAt(offset int64) (fate *pin) {
	for _, run := range g.losses {
		switch {
		case run.Covers(g.r.id, g.r.log, offset):
			return &pin{DamagedRecord: run.Records[offset-run.From], marks: logview.Wrong,
				word: "damage.mark.here"}
		case run.From <= offset && offset < run.To && run.Cluster == g.r.id.Cluster():
			fate = &pin{DamagedRecord: run.Records[offset-run.From], marks: logview.Lost,
				word: "damage.mark.lost", ghost: true}
		}
	}
	return fate
}

// DamagedPartitions lists those with damaged records: the worst kind first, and of one kind the
// latest.
func (m *Summary) DamagedPartitions() (list []api.TP) {
	for _, kind := range damage.Kinds {
		for i := range slices.Backward(m.Damage) {
			d := &m.Damage[i]
			if string(d.Kind) == kind && slices.Contains(m.Partitions, d.TP) &&
				!slices.Contains(list, d.TP) {
				list = append(list, d.TP)
			}
		}
	}
	return list
}

// Damaged returns the first offsets of a partition's worst damage, for a screen that folds logs.
func (m *Summary) Damaged(tp api.TP) view.Offsets {
	const most = 4
	for _, d := range worstFirst(m.Damage, tp) {
		if from := d.From; from >= 0 {
			if related := d.Records[0].Related; related >= 0 && from-related < most {
				from = min(from, related)
			}
			return view.Offsets{From: from, To: min(from+most, d.To)}
		}
	}
	return view.Offsets{}
}
