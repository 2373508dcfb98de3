package world

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

// groupDetail prints the numbers of an event about a group member or background traffic.
func groupDetail(e event.Event) string {
	switch e.Kind {
	case event.MemberJoined, event.MemberLeft, event.PartitionAssigned, event.PartitionRevoked:
		return fmt.Sprintf("%s epoch=%d", e.Group, e.A)
	case event.MemberFetched:
		return fmt.Sprintf("%d..%d records=%d reread=%d", e.From, e.To, e.A, e.B)
	case event.PositionReset:
		if skipped := e.B + e.C; skipped > 0 {
			return fmt.Sprintf("%d -> %d skipped=%d", e.From, e.To, skipped)
		}
		return fmt.Sprintf("%s -> %d", offset(e.From), e.To)
	case event.Maintenance:
		if e.Peer != 0 {
			return "waited-for=" + e.Peer.String()
		}
	case event.GroupBlocked:
		if e.Why == why.OffsetsOffline {
			return e.Group
		}
		return fmt.Sprintf("%s in-sync=%d min=%d", e.Group, e.A, e.B)
	case event.RebalanceStarted:
		return fmt.Sprintf("%s members=%d", e.Group, e.A)
	case event.MemberBehind:
		return fmt.Sprintf("processed=%d arrived=%d left=%d", e.A, e.B, e.D)
	case event.OffsetExpired:
		return e.Group
	case event.TrafficSet:
		return "every " + (api.Span(e.A) * api.Millisecond).String()
	}
	return ""
}
