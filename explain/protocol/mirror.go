package protocol

import (
	"highwater/core/api"
	"highwater/core/mirror"
)

// mirrorBody takes its names from the message schemas of KIP-1279's prototype. A state is a byte
// there, and is shown by its name.
func (d *describer) mirrorBody(body api.Body) {
	switch b := body.(type) {
	case *mirror.StatesRequest:
		d.add(field("mirrorName", b.Mirror).onlyIf(b.Write != nil))
		d.partition(b.TP, stateChange(b.Write)...)
	case *mirror.StatesResponse:
		reads := d.m.Request.Kind == api.ReadMirrorStates
		d.partition(b.TP, unlessFailed(b.Code, deciding("state", b.Entry.State).onlyIf(reads))...)
	case *mirror.DescribeRequest:
		d.partition(b.TP)
	case *mirror.DescribeResponse:
		d.partition(b.TP, lastMirrored(b.Last)...)
	case *mirror.RaiseRequest:
		d.partition(b.TP, deciding("minLeaderEpoch", b.Epoch))
	}
}

func stateChange(w *mirror.Write) []Field {
	switch {
	case w == nil:
		return nil
	case w.Only:
		return lastMirrored(w.Last)
	}
	return []Field{deciding("state", w.To), field("leaderEpoch", w.Leader),
		field("stateEpoch", w.Expects)}
}

func lastMirrored(p mirror.Position) []Field {
	return []Field{deciding("lastMirrorEpoch", p.Epoch), deciding("lastMirrorOffset", p.Offset)}
}
