package view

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
	"highwater/viz/theme"
)

// Clients is the cards around the logs at one moment: one for each client of the scene, with its
// latest request.
type Clients struct {
	in       *Input
	layout   *planner.Layout
	cards    []clientCard
	weakened []string
	notice   draw.Box
}

// clientCard is a client in its place, with what it has done up to the stop ahead.
type clientCard struct {
	*planner.Card
	reads bool
	// first is its first action in the run. It is nil until the stop ahead has one.
	first   *Action
	actions []*Action
	// isTold says that the message of a step is on its wire.
	isTold bool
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

// CastClients returns the clients that some stop of the scene shows, among those whose actions pass
// a filter. It is for this module's planner; other callers use PlanClients.
func CastClients(in *Input, filter func(*Action) bool) planner.Cast {
	cast := planner.Cast{Record: draw.P(logview.RecordWidth, heldHeight),
		RecordLeast: draw.P(logview.RecordWidth, heldHeight)}
	for _, stop := range in.Stops() {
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

// ClientsIn returns the cards of a moment, in a layout of CastClients. Call it before drawing the
// logs.
func ClientsIn(in *Input, layout *planner.Layout, filter func(*Action) bool) *Clients {
	in.clients = &Clients{in: in, layout: layout}
	add := func(places []planner.Card, reads bool) {
		for i := range places {
			card := clientCard{Card: &places[i], reads: reads}
			for _, history := range in.clientHistories() {
				if history.name == card.Client.Name {
					card.first, card.actions = history.all[0], passing(history.shown, filter)
				}
			}
			in.clients.cards = append(in.clients.cards, card)
		}
	}
	add(layout.Producers, false)
	add(layout.Consumers, true)
	return in.clients
}

// groupOf reports whether a client is a consumer, and returns its group if it has one.
func (in *Input) groupOf(id api.NodeID) (group string, reads bool) {
	if m := in.Cue.End.MemberByID(id); m != nil {
		return m.Group, true
	} else if c := cluster.Consumer(in.Cue.End, id); c != nil {
		return c.Group, true
	}
	return "", false
}

// newClient is the client of an action, with a line for its status.
func (in *Input) newClient(a *Action) planner.Client {
	c := planner.Client{Name: in.clientName(a), Shape: nodeview.Client,
		Role: in.Say("clients.role-producer"), OutcomeReplacesRecords: true,
		Lines: []planner.Line{{Words: in.Theme.Words(theme.Body)}}}
	switch group, reads := in.groupOf(a.Client); {
	case group != "" && group != c.Name:
		c.Role = in.Say("clients.role-member", "group", group)
	case reads:
		c.Role = in.Say("clients.role-consumer")
	case a.Client == TxnCoordinator:
		c.Role, c.Shape = "", nodeview.Server
	case a.Client > 0 && a.Client.IsMaker():
		c.Role = "MirrorMaker 2"
	}
	return c
}

func passing(actions []*Action, filter func(*Action) bool) []*Action {
	return slices.DeleteFunc(slices.Clone(actions), func(a *Action) bool { return !filter(a) })
}

func (in *Input) clientName(a *Action) string {
	switch a.Client {
	case rawProducer:
		return cmp.Or(a.identity, "raw")
	case TxnCoordinator:
		return in.Say("clients.coordinator")
	}
	return in.Cue.End.Name(a.Client)
}

// include makes a client's card ready for what it shows at this stop, and on the way here.
func (in *Input) include(c *planner.Client, id api.NodeID, actions []*Action) {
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
	if start := in.Stops()[0]; start.awaitsProducer(c.Name) {
		*statuses = append(*statuses, in.Say("flow.not-started"))
	}
	actions = actions[max(len(actions)-measured, 0):]
	for i, a := range actions {
		if i < len(actions)-1 && (a.Step <= in.Cue.From || a.failed()) {
			continue
		}
		if held := in.received(a, in.Cue.End); len(held) > 0 {
			c.Records = max(c.Records, in.heldWidth(held...)/logview.RecordWidth)
		} else if status, _ := in.status(a); !slices.Contains(*statuses, status) {
			*statuses = append(*statuses, status)
		}
	}
}

func (in *Input) rankOf(id api.NodeID, name, group string, actions []*Action) cardRank {
	cue := &in.Cue
	var moves, rejected bool
	for _, a := range actions {
		if a.Step > cue.From {
			moves = moves || a.Kind == Wrote || a.Kind == Consumed
			rejected = a.failed()
		}
	}
	cast := cue.Scene.Cast.Clients
	inCast := slices.Contains(cast, name) || slices.Contains(cast, group)
	_, owns := in.outcomeOf([]string{name, group})
	switch {
	case owns && in.Name == "":
		return cardOwner
	case id == TxnCoordinator && cue.Parts.Wants("coordinator"):
		return cardNamed
	case id == TxnCoordinator && cue.Parts.Shows("coordinator"):
		return cardIdle
	case rejected, moves && id == rawProducer:
		return cardRejected
	case id == TxnCoordinator, id > 0 && cast != nil && !inCast && cue.Parts.ByName:
		return cardAbsent
	case cue.Names(SubjectClient, name):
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
	all, shown []*Action
}

func (in *Input) clientHistories() []clientHistory {
	type key struct {
		end       *world.World
		spotlight *subject.Subject
		from, to  int
		lang      i18n.Lang
	}
	cue := &in.Cue
	stop := key{end: cue.End, spotlight: cue.Spotlight, from: cue.Scene.From, to: cue.To,
		lang: in.Lang}
	return Memo(in.Cache, stop, func() (list []clientHistory) {
		for i := range cue.Actions {
			a := &cue.Actions[i]
			if a.Step > cue.To || a.Kind == MovedOffset {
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
		inScene := func(a *Action) bool { return a.Step > cue.Scene.From }
		for i := range list {
			list[i].shown = in.withoutFiller(passing(list[i].all, inScene))
		}
		return list
	})
}

// Sender returns the card of the client that writes an offset to a broker in the step that plays;
// false if the picture has no such card.
func (in *Input) Sender(broker api.NodeID, topic, part int32, offset int64) (draw.Box, bool) {
	if in.clients == nil {
		return draw.Box{}, false
	}
	for _, card := range in.clients.cards {
		if slices.ContainsFunc(card.actions, func(a *Action) bool {
			return a.Step == in.Step.N && a.writesTo(broker, topic, part) && a.covers(offset)
		}) {
			return card.Box, true
		}
	}
	return draw.Box{}, false
}
