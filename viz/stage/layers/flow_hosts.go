package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// nameHost gives a seat its box and its label: a broker's own, or those of all brokers.
func (f *flow) nameHost(seat *seat, host *stage.Host) {
	var a actor.Actor
	if seat.nodes == nil {
		a = f.allBrokers(seat, host)
	} else {
		a = f.broker(seat, host)
	}
	host.Label.Target, host.Label.Shape, host.Label.Px = a.Target, nodeview.Server,
		nodeview.NameSize
	host.Actor = a.Model()
}

func (f *flow) allBrokers(seat *seat, host *stage.Host) actor.Actor {
	host.Label.Name = "Kafka"
	brokers := cluster.Brokers(f.cast.stops[0].After)
	if len(cluster.Brokers(f.in.After)) > 1 {
		host.Label.Name = f.in.Say("flow.brokers")
	}
	a := actor.Cluster(f.in, f.World, 0, host.Label.Name)
	a.ID = seat.names[0]
	for _, id := range brokers {
		a.Owners = append(a.Owners, id.String())
	}
	for _, p := range f.cast.partitions {
		a.Owners = append(a.Owners, p.topic)
	}
	if f.names(partCoordinator) {
		host.Memory = f.coordinatorState()
	}
	return a
}

// broker has the state of its only replica, or of the most telling one of two that are side by
// side.
func (f *flow) broker(seat *seat, host *stage.Host) actor.Actor {
	id, words := seat.nodes[0], f.in.Theme.Words(theme.Body)
	a, condition := actor.Broker(f.in, f.World, id), node.Offline
	a.Selected = f.pointsAt(a.Target.Object)
	if a.Exists() {
		condition = node.Condition(f.World, id)
	}
	state := condition
	s, isOnlyOne := f.tellingReplica(seat)
	if s != nil && !state.Halted() {
		state = node.ReplicaOf(f.World, id, s.topic, s.part).State()
	}
	text, label := state.Text(f.in, words), &host.Label
	*label = nodeview.Label{Name: a.Say, State: text.Forms, Tint: state.Tint(f.in)}
	a.Leads, a.Follows = state == node.Leader, state == node.InSync || state == node.OutOfSync
	switch {
	case f.isWhole:
		host.Number = f.in.Say("stage.broker-numbers", "list", id.Local())
		if state == node.Online {
			label.State = nil
		} else if condition != state && condition != node.Online {
			label.Note = condition.Text(f.in, words)
		}
	case f.live != nil:
		host.Buttons = f.buttonsOn(id.String())
		label.Note = f.runningNote(id, s, isOnlyOne)
		if a.Leads && !cluster.ActsAsLeader(f.World, id, s.topic, s.part) {
			label.State, label.Tint = []string{f.in.Say("flow.leader-elect")}, f.in.Theme.Wait
			a.Leads = false
			return a.Telling(label.State[0])
		} else if a.Leads && f.cast.lane == stage.AttemptsLane { // its memory needs the room
			label.State = nil
		}
	case a.Follows && condition == node.Slow && !s.isOneOfMany:
		label.State, label.Tint = condition.Text(f.in, words).Forms, condition.Tint(f.in)
		label.Note = text
	case a.Follows:
		label.State, label.Tint = []string{f.in.Say("flow.follower")}, node.InSync.Tint(f.in)
		label.Note = text
		if f.hasJustJoined(id) {
			label.Note.Words = words.Bold().In(stage.Good.Pair(f.in.Theme).Edge)
		}
	case f.in.InSteps && state.Halted() && s != nil && f.shows(partFollowers):
		label.Note = node.OutOfSync.Text(f.in, words)
		if p := s.state(); p != nil && p.InISR(id) { // the controller may count one that is down
			label.Note = node.InSync.Text(f.in, words)
		}
	}
	return a.Telling(f.in.Say(state.Key()))
}

func (f *flow) buttonsOn(object string) stage.Buttons {
	if f.live == nil || f.isWhole {
		return stage.Buttons{}
	}
	return stage.Buttons{Now: f.in.Moves.On(object), Ever: f.cast.stops[0].Moves.On(object)}
}

// tellingReplica is a seat's only one. Of a game's two it prefers one that is out of the ISR, and
// then a leader, and reports whether that is the only one in its state. Otherwise it is nil.
func (f *flow) tellingReplica(seat *seat) (s *partition, isOnlyOne bool) {
	if len(seat.partitions) == 0 {
		return nil, false
	}
	first, last := f.partitions[seat.partitions[0]], f.partitions[slices.Max(seat.partitions)]
	roleIn := func(s *partition) node.State {
		return node.ReplicaOf(f.World, seat.nodes[0], s.topic, s.part).Role
	}
	switch {
	case f.isWhole && first.isOneOfMany && f.cast.partitionColumns() > 1,
		first.isOneOfMany && !f.cast.isAbreast:
		return nil, false
	case last.replicas == nil || roleIn(first) == roleIn(last): // it may be added later
		return first, false
	case roleIn(last) == node.OutOfSync || roleIn(first) == node.InSync:
		return last, true
	}
	return first, true
}

// runningNote stands beside the name of a running cluster's broker. It may have no text.
func (f *flow) runningNote(id api.NodeID, s *partition, isOnlyOne bool) nodeview.Text {
	t, condition := f.in.Theme, node.Condition(f.World, id)
	switch {
	case condition.Halted():
		return f.takeFencing(id)
	case condition == node.Slow && f.in.Steps != nil: // otherwise its button says so
		return condition.Text(f.in, t.Words(theme.Body))
	}
	note := nodeview.Text{Words: t.Words(theme.Body).Bold().In(t.Wait.Edge)}
	p := s.state()
	isIneligible := p != nil && p.Leader == 0 && !p.InISR(id) && !slices.Contains(p.ELR, id)
	if isIneligible && f.names(partAcks) {
		note.Forms = []string{f.in.Say("flow.not-eligible"), f.in.Say("flow.not-eligible-short")}
	}
	if timer := s.tombstoneTimer(id); timer != nil {
		note.Forms = timer
	}
	if note.Forms == nil && isOnlyOne {
		return nodeview.Text{Forms: []string{s.name()}, Words: t.Data(theme.Body)}
	}
	return note
}

// takeFencing takes the countdown to a broker's fencing from the callouts, which have no room
// between a machine's rows, and returns it as a note for the broker's label.
func (f *flow) takeFencing(id api.NodeID) (note nodeview.Text) {
	isOwn := func(c view.Callout) bool {
		return c.Countdown && slices.Contains(c.Objects, id.String())
	}
	if f.layout == nil || !slices.ContainsFunc(f.in.Callouts, isOwn) {
		return note
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind == world.BrokerFencing && d.Node == id {
			left := f.secondsUntil(d.At)
			note.Forms = []string{f.in.Say("countdown.fencing", "ms", left.MS()),
				f.in.Say("flow.fencing", "ms", left.MS())}
			note.Words = f.in.Theme.Words(theme.Tiny)
			f.in.Callouts = slices.DeleteFunc(slices.Clone(f.in.Callouts), isOwn)
		}
	}
	return note
}

// secondsUntil rounds a wait up.
func (f *flow) secondsUntil(at api.Time) api.Span {
	return max((api.Span(at-f.live.Now)+api.Second-1)/api.Second, 1) * api.Second
}
