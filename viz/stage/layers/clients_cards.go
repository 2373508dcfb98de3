package layers

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/view"
)

// addClients has a card for each client of the plan, with its latest request. told are those whose
// wire has a message of the steps.
func (m moment) addClients(model *stage.Model, p *plan, told []string) {
	in := clientsAt{Input: m[0].in}
	var cards []clientCard
	for i, place := range slices.Concat(p.Producers, p.Consumers) {
		card := clientCard{Client: place.Client, reads: i >= len(p.Producers)}
		for _, history := range in.clientHistories() {
			if history.name == card.Name {
				card.first, card.actions = history.all[0], passing(history.shown, m[0].isOnCard)
			}
		}
		cards = append(cards, card)
	}
	for i := range cards {
		card := &cards[i]
		done, playing, way := card.progress(in.Input, m[0].play.Wins)
		client, isReceiving := in.client(card, done, playing, way)
		if playing != nil && playing.Kind != view.Wrote && !isReceiving { // else its records fly
			client.Request = in.request(playing, m.linkOf(playing).Host, way)
		}
		joined := []view.ActionKind{view.Consumed, view.Rejected, view.Stalled, view.Sending,
			view.Wrote}
		if done != nil && slices.Contains(joined, done.Kind) && in.isLatest(cards, done) &&
			!slices.Contains(told, card.Name) {
			if link := m.linkOf(done); link.Host != "" {
				link.ID, link.From = card.Name+" request", card.Name
				model.Links = append(model.Links, link)
				if link.Fails {
					in.Explain(view.SymbolRejected)
				}
			}
		}
		m.nameSender(card, model)
		model.Clients = append(model.Clients, client)
	}
}

// clientCard is a client of the plan, with what it has done up to the stop ahead.
type clientCard struct {
	*planner.Client
	reads bool
	// first is its first action in the run. It is nil until the stop ahead has one.
	first   *action
	actions []*action
}

// progress returns its latest finished action, and the one that has come a share of its way. Either
// may be nil.
func (c *clientCard) progress(in *view.Input, windows []story.Window) (done, playing *action,
	way float32) {
	for _, a := range c.actions {
		if a.Step > in.Step.N {
			break
		}
		if a.Kind != view.Started && a.Step == in.Step.N && windows != nil &&
			in.Phase < windows[max(a.Event, a.LastEvent)].To {
			return done, a, in.Phase / windows[a.Event].To
		}
		done = a
	}
	return done, nil, 0
}

// linkOf leads to the log that an action concerns. It has no host if the picture lacks that.
func (m moment) linkOf(a *action) stage.Link {
	for _, s := range m {
		host := s.hostOf(cmp.Or(a.Broker, s.leader))
		isOutdated := a.Kind == view.Wrote && a.Step <= s.in.Cue.From && host != s.hostOf(s.leader)
		if a.Topic == s.topic && a.Part == s.part && !isOutdated {
			link := stage.Link{Host: host, Partition: s.index, Fails: a.IsFailure()}
			if a.Kind == view.Consumed {
				link.Kind = stage.Reads
			}
			return link
		}
	}
	return stage.Link{}
}

// client is a card with what it holds. Its records give way to its outcome.
func (in clientsAt) client(card *clientCard, done, playing *action,
	way float32) (c stage.Client, isReceiving bool) {
	c = stage.Client{Name: card.Name, Tray: stage.Tray{Cells: in.tray(playing, way)}}
	kept, status := in.tray(done, 1), stage.Text{Forms: []string{""}}
	isReceiving = c.Tray.Cells != nil
	if !isReceiving {
		c.Tray.Cells = kept
	}
	if done != nil && kept == nil {
		status.Forms[0], status.Tone = in.status(done)
		if done.deleted != "" {
			c.Key = in.Cell(done.Topic, &view.Record{Key: done.deleted})
		}
	}
	if card.first != nil && (done == nil || !done.IsFailure()) {
		if config := in.clientConfig(card.first.Client); config != "" {
			status, c.Key = stage.Text{Forms: []string{config}, Tone: stage.Accent}, logview.Cell{}
		}
	}
	a := in.actorOf(card)
	if in.awaitsProducer(card.Name) {
		a = actor.Producer(in, in.Current(), card.Name).Awaited()
		status = stage.Text{Forms: []string{in.Say("flow.not-started")}, Tone: stage.Muted}
	}
	c.Lines = []stage.Text{status, in.presentEpoch(card.Name),
		in.sharedID(card.Name)}[:len(card.Lines)]
	for _, line := range c.Lines {
		a = a.Telling(line.Forms...)
	}
	a.Owners, a.Target.Say, a.Target.Tip = card.Owners, a.Say, a.Say
	c.Actor = a.Model()
	if c.Outcome.Text != "" {
		c.Tray.Cells = nil
	}
	return c, isReceiving
}

func (in clientsAt) actorOf(card *clientCard) actor.Actor {
	a := actor.Producer(in, in.Cue.End, card.Name)
	switch first := card.first; {
	case first != nil && first.Client > 0:
		a = actor.Client(in, in.Current(), first.Client, card.Name)
	case card.reads:
		a = actor.Consumer(in, in.Cue.End, card.Name)
	}
	if card.first != nil {
		a.Say = in.clientTitle(card.first)
	}
	return a
}

// isLatest reports whether no client with a card has done anything since an action.
func (in clientsAt) isLatest(cards []clientCard, done *action) bool {
	if done.deleted != "" { // the story is about what becomes of it
		return true
	}
	for _, card := range cards {
		if slices.ContainsFunc(card.actions, func(a *action) bool {
			return a.Client != view.TxnCoordinator && done.Step < a.Step && a.Step <= in.Step.N &&
				done.Kind != view.Rejected
		}) {
			return false
		}
	}
	return done.Step > in.Cue.From || done.Kind == view.Consumed
}

// request is an action's message in flight. A rejected one bounces back with its error code.
func (in clientsAt) request(a *action, host string, t float32) stage.Request {
	r := stage.Request{Host: host, Label: "Produce", Tone: stage.Traffic, Way: t}
	switch {
	case a.Kind == view.Replicated:
	case a.Kind == view.Acknowledged:
		r.Label, r.Tone, r.Way = fmt.Sprint("offset ", a.First), stage.Good, 1-t
	case a.Kind != view.Rejected && a.Kind != view.Consumed:
		return stage.Request{}
	case t < 0.5:
		r.Way = 2 * t
		if cluster.Consumer(in.After, a.Client) != nil {
			r.Label = "Fetch"
		}
	case a.Kind == view.Rejected:
		r.Label, r.Tone, r.Way = a.Detail, stage.Bad, 2-2*t
	default:
		r.Label, r.Way = view.Times(a.Records), 2-2*t
	}
	return r
}

// nameSender lets the subject's records that a client writes in this step fly from its card.
func (m moment) nameSender(card *clientCard, model *stage.Model) {
	for _, a := range card.actions {
		for _, s := range m {
			seat := slices.IndexFunc(s.seats, func(x seat) bool {
				l := s.laneIn(&x)
				return l != nil && a.Step == s.in.Step.N && a.WritesTo(l.Node, s.topic, s.part)
			})
			if seat < 0 {
				continue
			}
			log := &model.Hosts[seat].Logs[slices.Index(s.seats[seat].partitions, s.index)]
			for i := range log.Cells {
				c := &log.Cells[i]
				if c.Motion.Kind == stage.Arrives && c.Shape == stage.Record && a.Covers(c.From) &&
					!c.Forms[0].Quiet {
					c.Motion.From = card.Name
				}
			}
		}
	}
}

// clientConfig is a producer's main config, at a stop that shows configs; otherwise empty.
func (in clientsAt) clientConfig(id api.NodeID) string {
	p := cluster.Producer(in.Cue.End, id)
	switch {
	case p == nil || !in.Cue.Parts.Wants("configs"):
		return ""
	case p.Client.Config.TransactionalID != "":
		return "transactional.id=" + p.Client.Config.TransactionalID
	case p.Client.Config.Acks < 0:
		return "acks=all"
	}
	return fmt.Sprint("acks=", p.Client.Config.Acks)
}
