package view

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/logview"
)

// Clients is the cards around the logs at one moment: one for each client of the scene, with its
// latest request.
type Clients struct {
	in           *Input
	cards        []clientCard
	weakened     []string
	notice, logs draw.Box
}

// clientCard is a client as the whole scene needs it.
type clientCard struct {
	id          api.NodeID
	name, group string
	title, role string
	reads       bool
	rank        cardRank
	// statuses are all that it says, and heldWidth is the width of the most records that it holds.
	statuses  []string
	heldWidth float32

	side   draw.Side // of the logs
	inline bool      // its status follows its name
	// box is its place, and body the size that it keeps there for records or an outcome.
	box  draw.Box
	body draw.Pt

	actions []*Action    // up to the stop ahead; only a moment's cards have them
	deleted logview.Cell // the key that its status names, if it has deleted one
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

// LayClients places the cards of the clients that pass the filter above and below the logs, after
// a notice for each weakened rule, and returns the rest of the area.
func LayClients(in *Input, area draw.Box, weakened []string,
	filter func(*Action) bool) (*Clients, draw.Box) {
	return PlanClients(in, area, area.W, weakened, filter).within(in, area, weakened)
}

// LayClientsBeside is like LayClients, but a wide picture has its cards beside the logs.
func LayClientsBeside(in *Input, area draw.Box, weakened []string,
	filter func(*Action) bool) (*Clients, draw.Box) {
	const logsWidth = 480
	return PlanClients(in, area, logsWidth, weakened, filter).within(in, area, weakened)
}

// castClients lists the clients that some stop of the scene shows, the writers first.
func castClients(in *Input, filter func(*Action) bool) []clientCard {
	var cards []clientCard
	for _, stop := range in.Stops() {
		for _, c := range stop.clientHistories() {
			if !slices.ContainsFunc(c.all, filter) {
				continue
			}
			at := slices.IndexFunc(cards, func(card clientCard) bool { return card.name == c.name })
			if at < 0 {
				at = len(cards)
				cards = append(cards, stop.newCard(c.all[0]))
			}
			cards[at].include(stop, passing(c.shown, filter))
		}
	}
	cards = slices.DeleteFunc(cards, func(c clientCard) bool { return c.rank == cardAbsent })
	writers, readers := byRole(cards)
	return append(writers, readers...)
}

func byRole(cards []clientCard) (writers, readers []clientCard) {
	for _, card := range cards {
		if card.reads {
			readers = append(readers, card)
		} else {
			writers = append(writers, card)
		}
	}
	return writers, readers
}

func passing(actions []*Action, filter func(*Action) bool) []*Action {
	return slices.DeleteFunc(slices.Clone(actions), func(a *Action) bool { return !filter(a) })
}

func (in *Input) newCard(a *Action) clientCard {
	w := in.Cue.End
	card := clientCard{id: a.Client, name: in.clientName(a), title: in.clientTitle(a),
		role: in.Say("clients.role-producer")}
	if m := w.MemberByID(a.Client); m != nil {
		card.reads, card.group = true, m.Group
	} else if c := cluster.Consumer(w, a.Client); c != nil {
		card.reads, card.group = true, c.Group
	}
	switch {
	case card.hasGroup():
		card.role = in.Say("clients.role-member", "group", card.group)
	case card.reads:
		card.role = in.Say("clients.role-consumer")
	case a.Client == TxnCoordinator:
		card.role = ""
	case a.Client > 0 && a.Client.IsMaker():
		card.role = "MirrorMaker 2"
	}
	return card
}

func (card *clientCard) hasGroup() bool { return card.group != "" && card.group != card.name }

func (in *Input) clientName(a *Action) string {
	switch a.Client {
	case rawProducer:
		return cmp.Or(a.identity, "raw")
	case TxnCoordinator:
		return in.Say("clients.coordinator")
	}
	return in.Cue.End.Name(a.Client)
}

// include makes a card ready for what its client shows at a stop, and on the way there.
func (card *clientCard) include(stop *Input, actions []*Action) {
	const measured = 4 // of the latest actions
	card.rank = max(card.rank, card.rankAt(stop, actions))
	card.statuses = append(card.statuses, stop.clientConfig(card.id))
	actions = actions[max(len(actions)-measured, 0):]
	for i, a := range actions {
		if i < len(actions)-1 && (a.Step <= stop.Cue.From || a.failed()) {
			continue
		}
		if held := stop.received(a, stop.Cue.End); len(held) > 0 {
			card.heldWidth = max(card.heldWidth, stop.heldWidth(held...))
			continue
		}
		status, _ := stop.status(a)
		card.statuses = append(card.statuses, status)
	}
}

func (card *clientCard) rankAt(stop *Input, actions []*Action) cardRank {
	cue := &stop.Cue
	var moves, rejected bool
	for _, a := range actions {
		if a.Step > cue.From {
			moves = moves || a.Kind == Wrote || a.Kind == Consumed
			rejected = a.failed()
		}
	}
	cast := cue.Scene.Cast.Clients
	inCast := slices.Contains(cast, card.name) || slices.Contains(cast, card.group)
	_, owns := stop.outcomeOf([]string{card.name, card.group})
	switch {
	case owns && stop.Name == "":
		return cardOwner
	case card.id == TxnCoordinator && cue.Parts.Wants("coordinator"):
		return cardNamed
	case card.id == TxnCoordinator && cue.Parts.Shows("coordinator"):
		return cardIdle
	case rejected, moves && card.id == rawProducer:
		return cardRejected
	case card.id == TxnCoordinator, card.id > 0 && cast != nil && !inCast && cue.Parts.ByName:
		return cardAbsent
	case cue.Names(SubjectClient, card.name):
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
			return a.Kind == Wrote && a.Step == in.Step.N && a.Broker == broker &&
				a.Topic == topic && a.Part == part && a.First <= offset && offset <= a.Last
		}) {
			return card.box, true
		}
	}
	return draw.Box{}, false
}
