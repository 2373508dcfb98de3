package world

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
)

// remoteDetail prints what went to the object store or came from there.
func remoteDetail(e event.Event) string {
	ms := func(n int64) api.Span { return api.Span(n) * api.Millisecond }
	switch e.Kind {
	case event.RemoteCopied:
		return fmt.Sprintf("%020d %s %d B in %s", e.From, offsets(e.From, e.To), e.A, ms(e.B))
	case event.RemoteFailed:
		return fmt.Sprintf("%020d", e.From)
	case event.RemoteRemoved:
		return fmt.Sprintf("%020d %s %d B", e.From, offsets(e.From, e.To), e.D)
	case event.RemoteRead:
		return fmt.Sprintf("%s %d B in %s requests=%d", offsets(e.From, e.To), e.A, ms(e.B), e.C)
	case event.RemoteUnread:
		return fmt.Sprintf("%d takes %s limit %s", e.From, ms(e.A), ms(e.B))
	case event.StoreDown:
		return ""
	case event.StoreUp:
		return fmt.Sprintf("latency=%s rate=%d", ms(e.A), e.B)
	default:
		return fmt.Sprintf("%d -> %d", e.From, e.To)
	}
}
