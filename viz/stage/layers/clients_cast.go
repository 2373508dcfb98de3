package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// clientsAt reads what the clients have done by a moment.
type clientsAt struct{ *view.Input }

// action is what a client has done, as far as it concerns the subject.
type action struct {
	view.Action
	deleted string // the key, if it wrote exactly one tombstone of the subject
}

// cardRank is why a client is on stage. Lower ranks are dropped first.
type cardRank uint8

const (
	cardAbsent cardRank = iota
	cardIdle
	cardActive
	cardRejected
	cardNamed
	cardOwner
)

// cast returns the clients that some stop of the scene shows, among those whose actions pass a
// filter.
func (in clientsAt) cast(filter func(*action) bool) planner.Cast {
	cast := planner.Cast{Record: draw.P(logview.RecordWidth, stage.TrayHeight),
		RecordLeast: draw.P(logview.RecordWidth, stage.TrayHeight)}
	for _, moment := range in.Stops() {
		stop := clientsAt{Input: moment}
		cast.Outcomes = append(cast.Outcomes, stop.Outcomes...)
		for _, history := range stop.clientHistories() {
			if !slices.ContainsFunc(history.all, filter) {
				continue
			}
			list, first := &cast.Producers, history.all[0]
			if _, reads := stop.groupOf(first.Client); reads {
				list = &cast.Consumers
			}
			isIt := func(c planner.Client) bool { return c.Name == history.name }
			if !slices.ContainsFunc(*list, isIt) {
				*list = append(*list, stop.newClient(first))
			}
			stop.include(&(*list)[slices.IndexFunc(*list, isIt)], first.Client,
				passing(history.shown, filter))
		}
	}
	isAbsent := func(c planner.Client) bool { return cardRank(c.Priority) == cardAbsent }
	cast.Producers = slices.DeleteFunc(cast.Producers, isAbsent)
	cast.Consumers = slices.DeleteFunc(cast.Consumers, isAbsent)
	return cast
}

// groupOf reports whether a client is a consumer, and returns its group if it has one.
func (in clientsAt) groupOf(id api.NodeID) (group string, reads bool) {
	if m := in.Cue.End.MemberByID(id); m != nil {
		return m.Group, true
	} else if c := cluster.Consumer(in.Cue.End, id); c != nil {
		return c.Group, true
	}
	return "", false
}

// newClient is the client of an action, with a line for its status.
func (in clientsAt) newClient(a *action) planner.Client {
	c := planner.Client{Name: in.clientName(a), Shape: nodeview.Client,
		Role: in.Say("clients.role-producer"), OutcomeReplacesRecords: true,
		Lines: []planner.Line{{Words: in.Theme.Words(theme.Body)}}}
	switch group, reads := in.groupOf(a.Client); {
	case group != "" && group != c.Name:
		c.Role = in.Say("clients.role-member", "group", group)
	case reads:
		c.Role = in.Say("clients.role-consumer")
	case a.Client == view.TxnCoordinator:
		c.Role, c.Shape = "", nodeview.Server
	case a.Client > 0 && a.Client.IsMaker():
		c.Role = "MirrorMaker 2"
	}
	return c
}

func passing(actions []*action, filter func(*action) bool) []*action {
	return slices.DeleteFunc(slices.Clone(actions), func(a *action) bool { return !filter(a) })
}

func (in clientsAt) clientName(a *action) string {
	switch a.Client {
	case view.RawProducer:
		return cmp.Or(a.Identity, "raw")
	case view.TxnCoordinator:
		return in.Say("clients.coordinator")
	}
	return in.Cue.End.Name(a.Client)
}

// include makes a client's card ready for what it shows at this stop, and on the way here.
func (in clientsAt) include(c *planner.Client, id api.NodeID, actions []*action) {
	const measured = 4 // of the latest actions
	group, _ := in.groupOf(id)
	rank := max(cardRank(c.Priority), in.rankOf(id, c.Name, group, actions))
	c.Priority, c.Named = int(rank), rank >= cardRejected
	if rank == cardOwner {
		c.Owners = []string{c.Name, group}
	}
	in.includeEpoch(c)
	statuses := &c.Lines[0].Texts
	*statuses = append(*statuses, in.clientConfig(id))
	if start := (clientsAt{Input: in.Stops()[0]}); start.awaitsProducer(c.Name) {
		*statuses = append(*statuses, in.Say("flow.not-started"))
	}
	actions = actions[max(len(actions)-measured, 0):]
	for i, a := range actions {
		if i < len(actions)-1 && (a.Step <= in.Cue.From || a.IsFailure()) {
			continue
		}
		if held := in.received(a, in.Cue.End); len(held) > 0 {
			c.Records = max(c.Records, in.heldWidth(held...)/logview.RecordWidth)
		} else if status, _ := in.status(a); !slices.Contains(*statuses, status) {
			*statuses = append(*statuses, status)
		}
	}
}

func (in clientsAt) rankOf(id api.NodeID, name, group string, actions []*action) cardRank {
	cue := &in.Cue
	var moves, rejected bool
	for _, a := range actions {
		if a.Step > cue.From {
			moves = moves || a.Kind == view.Wrote || a.Kind == view.Consumed
			rejected = a.IsFailure()
		}
	}
	cast := cue.Scene.Cast.Clients
	inCast := slices.Contains(cast, name) || slices.Contains(cast, group)
	_, owns := in.OutcomeOf([]string{name, group})
	switch {
	case owns && in.Name == "":
		return cardOwner
	case id == view.TxnCoordinator && cue.Parts.Wants("coordinator"):
		return cardNamed
	case id == view.TxnCoordinator && cue.Parts.Shows("coordinator"):
		return cardIdle
	case rejected, moves && id == view.RawProducer:
		return cardRejected
	case id == view.TxnCoordinator, id > 0 && cast != nil && !inCast && cue.Parts.ByName:
		return cardAbsent
	case cue.Names(view.SubjectClient, name):
		return cardNamed
	case slices.Contains(cue.Parts.Hidden, "clients"):
		return cardAbsent
	case inCast, moves && !cue.Repeated && !cue.Parts.Wants("configs"):
		return cardActive
	case cue.Parts.Shows("clients"):
		return cardIdle
	}
	return cardAbsent
}

// clientHistory is what a client has done by a stop. The actions that are shown belong to the
// stop's scene and subject.
type clientHistory struct {
	name       string
	all, shown []*action
}

func (in clientsAt) clientHistories() []clientHistory {
	type key struct {
		end       *world.World
		spotlight *subject.Subject
		from, to  int
		lang      i18n.Lang
	}
	cue := &in.Cue
	stop := key{end: cue.End, spotlight: cue.Spotlight, from: cue.Scene.From, to: cue.To,
		lang: in.Lang}
	return view.Memo(in.Cache, stop, func() (list []clientHistory) {
		for i := range cue.Actions {
			a := &action{Action: cue.Actions[i]}
			if a.Step > cue.To || a.Kind == view.MovedOffset {
				continue
			}
			name := in.clientName(a)
			at := slices.IndexFunc(list, func(c clientHistory) bool { return c.name == name })
			if at < 0 {
				at = len(list)
				list = append(list, clientHistory{name: name})
			}
			list[at].all = append(list[at].all, a)
		}
		inScene := func(a *action) bool { return a.Step > cue.Scene.From }
		for i := range list {
			list[i].shown = in.withoutFiller(passing(list[i].all, inScene))
		}
		return list
	})
}
