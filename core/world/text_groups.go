package world

import (
	"fmt"
	"strings"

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
		return ""
	case event.GroupBlocked:
		if e.Why == why.OffsetsOffline {
			return e.Group
		}
		return fmt.Sprintf("%s in-sync=%d min=%d", e.Group, e.A, e.B)
	case event.RebalanceStarted:
		return fmt.Sprintf("%s members=%d", e.Group, e.A)
	case event.MemberBehind:
		return fmt.Sprintf("processed=%d arrived=%d left=%d", e.A, e.B, e.D)
	case event.OffsetExpired, event.NothingCommitted:
		return e.Group
	case event.TrafficSet:
		return "every " + (api.Span(e.A) * api.Millisecond).String()
	case event.ConfigRefused, event.ClientMade, event.ClientGone, event.ClientClosed,
		event.CleanSkipped, event.CleanFailed, event.Fenced, event.Unfenced, event.BrokerPaused,
		event.BrokerResumed, event.PollFailed, event.PollChanged, event.TrafficStopped,
		event.QuorumChanged, event.QuorumMissed, event.None:
		return "" // the node and the reason say it all
	}
	return defaultDetail(e)
}

// defaultDetail prints the fields that are set, for a kind that has no format of its own.
func defaultDetail(e event.Event) string {
	var fields []string
	if e.Peer != 0 {
		fields = append(fields, "peer="+e.Peer.String())
	}
	if e.Group != "" {
		fields = append(fields, "group="+e.Group)
	}
	names := []string{"from", "to", "a", "b", "c", "d"}
	for i, n := range []int64{e.From, e.To, e.A, e.B, e.C, e.D} {
		if n != 0 {
			fields = append(fields, names[i]+"="+itoa(n))
		}
	}
	return strings.Join(fields, " ")
}
