package world

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// groupDetail prints the numbers of an event about a group member or background traffic.
func groupDetail(e event.Event) string {
	switch e.Kind {
	case event.MemberJoined, event.MemberLeft, event.PartitionAssigned, event.PartitionRevoked:
		return fmt.Sprintf("%s epoch=%d", e.Group, eventview.Member(&e).Epoch)
	case event.MemberFetched:
		read := eventview.MemberFetched(&e)
		return fmt.Sprintf("%d..%d records=%d reread=%d", e.From, e.To, read.Records, read.Reread)
	case event.PositionReset:
		reset := eventview.PositionReset(&e)
		if skipped := reset.Deleted + reset.PassedOver; skipped > 0 {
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
		blocked := eventview.GroupBlocked(&e)
		return fmt.Sprintf("%s in-sync=%d min=%d", e.Group, blocked.InSync, blocked.MinISR)
	case event.RebalanceStarted:
		return fmt.Sprintf("%s members=%d", e.Group, eventview.RebalanceStarted(&e).Members)
	case event.MemberBehind:
		lag := eventview.MemberBehind(&e)
		return fmt.Sprintf("processed=%d arrived=%d left=%d",
			lag.Processed, lag.Arrived, lag.Unread)
	case event.OffsetExpired, event.NothingCommitted:
		return e.Group
	case event.TaskFailed:
		if e.From < 0 {
			return eventview.Exception(e.Code, e.Why)
		}
		return fmt.Sprintf("%s at source offset %d", eventview.Exception(e.Code, e.Why), e.From)
	case event.TrafficSet:
		return "every " + (api.Span(eventview.TrafficSet(&e).EveryMS) * api.Millisecond).String()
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
	a, b, c, d := eventview.Raw(&e)
	for i, n := range []int64{e.From, e.To, a, b, c, d} {
		if n != 0 {
			fields = append(fields, names[i]+"="+itoa(n))
		}
	}
	return strings.Join(fields, " ")
}
