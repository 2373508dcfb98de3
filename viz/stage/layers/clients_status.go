package layers

import (
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// status describes an action in a few words.
func (in clientsAt) status(a *action) (string, stage.Tone) {
	switch a.Kind {
	case view.Sending:
		return in.Say("clients.sending"), stage.Traffic
	case view.Wrote, view.Replicated:
		if a.Pending {
			return in.Say("clients.pending", "n", a.Last), stage.Waiting
		}
		if a.deleted != "" {
			return in.Say("clients.deleted", "key", a.deleted), stage.Plain
		}
		if a.First == a.Last {
			return in.Say("clients.wrote-one", "n", a.First), stage.Plain
		}
		return in.Say("clients.wrote", "from", a.First, "to", a.Last), stage.Plain
	case view.Acknowledged:
		return in.Say("clients.acked", "n", a.First), stage.Good
	case view.Rejected, view.Failed:
		return a.Detail, stage.Bad
	case view.Consumed:
		if a.Rereads > 0 {
			return in.Say("clients.repeated", "n", a.Records, "times", a.Rereads+1), stage.Waiting
		}
		return in.Say("clients.read", "n", a.Records, "from", a.First), stage.Traffic
	case view.CommittedOffset:
		return in.Say("clients.committed", "n", a.Last), stage.Plain
	case view.Stalled:
		return in.Say("clients.stalled"), stage.Bad
	case view.Stopped:
		return in.Say("clients.stopped"), stage.Bad
	case view.ChangedTxn:
		return a.Detail, stage.State
	}
	return "", stage.Plain
}

// clientTitle names a client together with its role.
func (in clientsAt) clientTitle(a *action) string {
	w, id := in.Cue.End, a.Client
	if m := w.MemberByID(id); m != nil {
		return in.Say("clients.member", "name", m.Name, "group", m.Group)
	}
	switch c := cluster.Consumer(w, id); {
	case id == view.RawProducer:
		return in.Say("clients.producer", "name", a.Identity)
	case id == view.TxnCoordinator:
		return in.Say("clients.coordinator")
	case id.IsMaker() && in.Cue.Names(view.SubjectClient, w.Name(id)):
		return "MirrorMaker 2 (" + w.Name(id) + ")"
	case id.IsMaker():
		return "MirrorMaker 2"
	case c == nil:
		return in.Say("clients.producer", "name", w.Name(id))
	case c.Group != "" && c.Group != c.Name:
		return in.Say("clients.member", "name", c.Name, "group", c.Group)
	}
	return in.Say("clients.consumer", "name", w.Name(id))
}
