package compare

import "slices"

// Cause is one possible explanation of a divergence. Files rarely prove which one applies.
type Cause string

// The causes.
const (
	MissedTombstone Cause = "missed-tombstone"
	MissedMarker    Cause = "missed-marker"
	UncleanElection Cause = "unclean-election"
	LostSegment     Cause = "lost-segment"
	StaleCopy       Cause = "stale-copy"
	WrongTxnIndex   Cause = "wrong-txn-index"
)

// Action is what a repair step does.
type Action string

// The actions. Only Reconcile and Rebuild change data.
const (
	BackUp           Action = "back-up"
	InspectDamage    Action = "inspect-damage"
	ListAll          Action = "list-all"
	ConfirmPolicy    Action = "confirm-policy"
	Reconcile        Action = "reconcile"
	CheckTransaction Action = "check-transaction"
	KeepBoth         Action = "keep-both"
	MoveLeader       Action = "move-leader"
	Rebuild          Action = "rebuild"
	Verify           Action = "verify"
)

// Step is one step of a repair.
type Step struct {
	Action Action
	// Replica is the replica that the step acts on: 0, 1, or -1 for both.
	Replica int
}

const bothReplicas = -1

// Ambiguous reports that the files do not prove Replica wrong: they also fit the Alternative.
func (d *Divergence) Ambiguous() bool {
	return d.ambiguous || d.Kind == DeletedComesBack && d.Readings[1-d.Replica].Offset < 0
}

// Alternative is what has happened to the other replica if an ambiguous divergence names the
// correct one.
func (d *Divergence) Alternative() Kind {
	if d.ambiguous {
		return d.otherwise
	}
	return RecordMissing
}

// Doubt makes a divergence ambiguous, with the given Alternative.
func (d *Divergence) Doubt(alternative Kind) { d.ambiguous, d.otherwise = true, alternative }

// Causes lists the explanations that fit a divergence.
func (d *Divergence) Causes() []Cause {
	causes := d.Kind.causes()
	if d.WrongIndex && !d.Ambiguous() {
		return []Cause{WrongTxnIndex, StaleCopy}
	} else if d.WrongIndex {
		causes = slices.Insert(causes, 0, WrongTxnIndex)
	}
	if other := d.Alternative().causes(); d.Ambiguous() && !slices.Contains(causes, other[0]) {
		causes = slices.Insert(causes, 1, other[0])
	}
	return causes
}

// causes begins with the one that is typical of the kind; the others are common to most kinds.
func (k Kind) causes() []Cause {
	switch k {
	case DeletedComesBack, RecordMissing:
		causes := []Cause{LostSegment, UncleanElection, StaleCopy}
		if k == DeletedComesBack {
			causes = slices.Insert(causes, 0, MissedTombstone)
		}
		return causes
	case OtherRecord:
		return []Cause{UncleanElection, StaleCopy}
	}
	return []Cause{MissedMarker, LostSegment, UncleanElection, StaleCopy}
}

// PolicyAssumed reports that the topic was treated as compacted although nobody said that it is.
func (r *Report) PolicyAssumed() bool { return !r.options.Compacted && !r.options.Uncompacted }

// Advice returns the repair steps in order, or nil if the replicas agree. It starts with a backup,
// and changes no data while the comparison leaves open what a change would destroy.
func (r *Report) Advice() []Step {
	if r.Same() {
		return nil
	}
	steps := []Step{{BackUp, bothReplicas}}
	if action, blocked := r.blocker(); blocked {
		return append(steps, Step{action, bothReplicas})
	}
	suspect := r.Found[0].Replica
	keysDiffer := slices.ContainsFunc(r.Found, func(d Divergence) bool {
		return d.Kind != StuckLSO && d.Key != nil && !d.Overwritten
	})
	if keysDiffer && !r.options.Uncompacted {
		steps = append(steps, Step{Reconcile, bothReplicas})
	}
	stuck := func(d Divergence) bool { return d.Kind == StuckLSO }
	if i := slices.IndexFunc(r.Found, stuck); i >= 0 {
		steps = append(steps, Step{CheckTransaction, r.Found[i].Replica})
	}
	if !r.canRebuild(suspect) {
		return append(steps, Step{KeepBoth, bothReplicas})
	}
	return append(steps, Step{MoveLeader, 1 - suspect}, Step{Rebuild, suspect},
		Step{Verify, bothReplicas})
}

// blocker returns what has to happen before any repair can be recommended.
func (r *Report) blocker() (action Action, blocked bool) {
	switch {
	case r.damaged():
		return InspectDamage, true
	case r.Others > 0 || r.Retimed > 0:
		return KeepBoth, true
	case r.PolicyAssumed():
		return ConfirmPolicy, true
	case r.More > 0:
		return ListAll, true
	}
	return "", false
}

// canRebuild reports whether every divergence points at one replica, and that replica holds nothing
// of its own beyond the listed keys.
func (r *Report) canRebuild(replica int) bool {
	own, other := &r.Sides[replica], &r.Sides[1-replica]
	mayHoldMore := own.Start < other.Start || own.End > other.End || own.Keyless > 0
	if r.contested || !r.Complete() || mayHoldMore || r.guessedDelete[replica] {
		return false
	}
	return !slices.ContainsFunc(r.Found, func(d Divergence) bool {
		return d.Replica != replica || d.Ambiguous()
	})
}
