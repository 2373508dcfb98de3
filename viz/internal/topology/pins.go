package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/world"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/words/damage"
	"highwater/viz/view"
)

// pin is a record that stays in view while its log scrolls on.
type pin struct {
	world.DamagedRecord
	// A ghost has no offset of its own any more. It stands before the offset in front.
	ghost bool
	front int64
	marks logview.Mark
	word  string // the key of the text beside it, if any
	// The marks and the word apply only to this broker, or only to this cluster's leader, if set.
	broker   api.NodeID
	cluster  int
	onLeader bool
}

// appliesTo reports whether a replica shows the pin's marks.
func (p *pin) appliesTo(r *replica) bool {
	return (p.broker == 0 || p.broker == r.id) &&
		(!p.onLeader || r.leads && r.id.Cluster() == p.cluster)
}

// isIn reports whether a log has this very record, and not another one at its offset.
func (p *pin) isIn(l *log.Log) bool {
	epoch, _ := l.Epochs.EpochAt(p.Offset)
	return p.Offset >= l.LogStart && p.Offset < l.EndOffset &&
		(p.Epoch == log.UndefinedEpoch || p.Epoch == epoch)
}

// pins is the damage of one partition.
type pins struct {
	// sets are records that belong together, such as a duplicate and its original. The first ones
	// matter most.
	sets [][]*pin
	// runs name blocked records, each from its Offset up to its front.
	runs []*pin
}

func newPin(d *world.Damage, r world.DamagedRecord) *pin {
	p := &pin{DamagedRecord: r, marks: logrow.DamageMarks[string(d.Kind)], cluster: d.Cluster,
		word: "damage.mark." + string(d.Kind)}
	switch d.Kind {
	case "lost":
		p.ghost, p.front = true, d.From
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
	case d.Kind == "duplicated":
		other.Key, other.Value, other.Tombstone = r.Key, r.Value, r.Tombstone
	case d.Kind == "reordered":
		other.word = "damage.mark.overtook"
	case d.Kind == "resurrected":
		other.Key, other.Tombstone, other.word = r.Key, true, "damage.mark.tombstone"
	case d.Kind == "blocked" && r.Offset == r.Related:
		p.word = "damage.mark.transaction"
		fallthrough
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
			return n >= len(d.Records) || d.Kind == "blocked" && n >= 2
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

// pinsOf returns the damage of a partition in all clusters, which may be none.
func (m *Summary) pinsOf(tp api.TP) *pins {
	if p := m.pins[tp]; p != nil {
		return p
	}
	p := &pins{sets: pinDamage(m.Damage, tp, pinSet)}
	for i := range m.Damage {
		if d := &m.Damage[i]; d.TP == tp && d.Kind == "blocked" {
			run := newPin(d, world.DamagedRecord{Offset: d.From, Related: -1})
			run.front, p.runs = d.To, append(p.runs, run)
		}
	}
	m.pins[tp] = p
	return p
}

// at returns what has happened to the record that a replica has, or had, at an offset.
func (p *pins) at(r *replica, offset int64) (marks logview.Mark, worded *pin) {
	add := func(x *pin) {
		if marks |= x.marks; worded == nil && x.word != "" {
			worded = x
		}
	}
	for _, set := range p.sets {
		for _, x := range set {
			if !x.ghost && x.Offset == offset && x.appliesTo(r) &&
				(offset < r.log.LogStart || x.isIn(r.log)) {
				add(x)
			}
		}
	}
	for _, x := range p.runs {
		if x.Offset <= offset && offset < x.front && x.appliesTo(r) {
			add(x)
		}
	}
	return marks, worded
}

// marksAt returns the marks of a replica's record, and the pin whose word stands above it.
func (s *scene) marksAt(r *replica, offset int64) (marks logview.Mark, worded *pin) {
	marks, worded = s.damageIn(r.tp).at(r, offset)
	marks |= logrow.Marks(s.in, r.id, r.tp.Topic, r.tp.Partition, r.log, offset)
	for _, kind := range [...]string{"skipped", "reread"} { // of records that are not pinned
		if mark := logrow.DamageMarks[kind]; worded == nil && marks&mark != 0 {
			worded = &pin{DamagedRecord: world.DamagedRecord{Related: -1}, marks: mark,
				word: "damage.mark." + kind}
		}
	}
	return marks, worded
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

// isLost reports whether the record that a broker's log has at an offset is a lost one.
func (s *scene) isLost(broker api.NodeID, tp api.TP, l *log.Log, offset int64) bool {
	return slices.ContainsFunc(logrow.Lost(s.in, tp.Topic, tp.Partition),
		func(run world.DamagedRun) bool { return run.Covers(broker, l, offset) })
}
