package consumer

import "highwater/core/api"

// Expiry is the state of an empty group whose committed offsets expire.
type Expiry struct {
	// EmptySince is when the last member left, and At the check that removes the next offset.
	EmptySince, At api.Time
	// Dead is set once the coordinator has removed all offsets, and the group with them.
	Dead bool
}

// RetainedFrom returns the time from which offsets.retention.minutes counts for an offset of an
// empty group: since it became empty in the classic protocol, and since the commit in KIP-848.
func (g *Group) RetainedFrom(o *Offset) api.Time {
	if g.Classic.On {
		return g.Expiry.EmptySince
	}
	return o.CommittedAt
}
