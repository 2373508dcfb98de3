package chain

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

// transaction explains markers: one rests on what the coordinator has decided, that on a request,
// and the request on a call of the application.
func (f *finder) transaction(e *event.Event) (Ref, bool) {
	if f.at.Step == 0 || f.line() != "" {
		return Ref{}, false // somebody has just said so
	}
	switch {
	case e.Why == why.MarkerEnds:
		return f.back(func(x *event.Event) bool { return x.Kind == event.TxnState })
	case e.Kind == event.TxnState:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Arrived && x.Node == e.Node && decides(x)
		})
	case e.Kind == event.Arrived && decides(e):
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientTxnState && x.Node == e.Peer
		})
	}
	return Ref{}, false
}

// decides tells the requests that begin and end transactions.
func decides(x *event.Event) bool {
	kind := api.RequestKind(x.A)
	return x.D == 0 && (kind == api.InitProducerID || kind == api.EndTxn)
}
