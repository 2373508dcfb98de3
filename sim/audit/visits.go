package audit

import (
	"slices"

	"highwater/core/api"
)

// Offsets is those from From up to To.
type Offsets struct{ From, To int64 }

func (o *Offsets) include(from, to int64) {
	if o.From == o.To {
		*o = Offsets{From: from, To: to}
		return
	}
	*o = Offsets{From: min(o.From, from), To: max(o.To, to)}
}

// Pointer is a consumer's position in a partition, or a group's committed offset.
type Pointer struct {
	// Client is 0 for a committed offset. Group is empty for a consumer that has none.
	Client api.NodeID
	Group  string
	// Broker served the Visit. For other pointers it is the partition's leader, or 0.
	Broker api.NodeID
	Offset int64
	// Reread and Skipped span the damage that the Visit has done to its group. Without a group
	// there is no damage, and Reread is a read that only repeats the one before.
	Reread, Skipped Offsets
	// Deleted lies between a group's pointer and the start of the log. It counts as skipped only
	// once the group reads on.
	Deleted Offsets
}

// Committed reports whether it is a group's committed offset.
func (p *Pointer) Committed() bool { return p.Client == 0 && p.Group != "" }

// Visit is the latest read of a partition by a consumer that does not poll continuously.
type Visit struct {
	api.TP
	Pointer
	// It got a number of Records, from the offset From on.
	From, Records int64
	At            api.Time
}

// BeginVisit starts to attribute re-read and skipped records to a visit.
func (a *Audit) BeginVisit() { a.visit = Visit{} }

// EndVisit notes a visit with the damage that was found since BeginVisit.
func (a *Audit) EndVisit(v Visit) {
	v.Reread, v.Skipped = a.visit.Reread, a.visit.Skipped
	a.visits = slices.Clone(a.visits)
	i := slices.IndexFunc(a.visits,
		func(old Visit) bool { return old.Client == v.Client && old.TP == v.TP })
	if i < 0 {
		a.visits = append(a.visits, v)
	} else {
		if v.repeats(&a.visits[i]) {
			v.Reread = Offsets{From: v.From, To: v.Offset}
		}
		a.visits[i] = v
	}
	if v.Group != "" {
		a.UsedGroup(v.Group)
	}
}

// repeats reports whether a consumer without a group got the same records again at once.
func (v *Visit) repeats(last *Visit) bool {
	sameRecords := v.Records == last.Records && v.From == last.From && v.Offset == last.Offset
	sameOccasion := v.Broker == last.Broker && v.At == last.At
	return v.Group == "" && v.Records > 0 && sameRecords && sameOccasion
}

func (v *Visit) include(d *Damage) {
	switch d.Kind {
	case Reread:
		v.Reread.include(d.From, d.To)
	case Skipped:
		v.Skipped.include(d.From, d.To)
	}
}

// Visits returns the visits, by the first one of each consumer and partition. They must not be
// changed.
func (a *Audit) Visits() []Visit { return a.visits }

// UsedGroup notes a group for which somebody other than a member may commit offsets.
func (a *Audit) UsedGroup(group string) {
	if !slices.Contains(a.usedGroups, group) {
		a.usedGroups = append(slices.Clip(a.usedGroups), group)
	}
}

// UsedGroups returns the groups that UsedGroup has noted.
func (a *Audit) UsedGroups() []string { return slices.Clone(a.usedGroups) }
