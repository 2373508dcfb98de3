package layers

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// nameHost gives a seat its box and its label. With several partitions a broker has no one role, so
// each log has its own.
func (m moment) nameHost(seat *seat, host *stage.Host) {
	s := m[seat.partitions[0]]
	l, a := s.laneIn(seat), s.actorOf(seat)
	host.Label = s.label(seat)
	if s.isOneOfMany && !a.Down() && (l == nil || !l.state.Halted()) {
		host.Label.State, l = nil, nil
		host.Label.Note = node.Replica{ID: seat.nodes[0],
			Condition: node.Condition(s.in.Current(), seat.nodes[0])}.Remark(s.in, theme.Body)
	}
	a.ID, a.Say, a.Owners = seat.names[0], sentenceOf(host.Label), seat.names
	var shown, numbers []string
	for _, id := range s.shownIn(seat) {
		shown = append(shown, id.String())
		numbers = append(numbers, s.in.Say("stage.broker-numbers", "list", id.Local()))
	}
	host.Number = strings.Join(numbers, ", ")
	a.Nodes = strings.Join(shown, " ")
	a.Leads = l != nil && l.state == leads
	a.Follows = l != nil && !a.Leads && !a.Down()
	a.Selected = slices.ContainsFunc(seat.names, s.in.Selects)
	if s.isFiled { // an outcome may belong to the topic
		m.nameFiledHost(s, seat, host, &a)
	}
	host.Actor = a.Model()
}

// stateOf is the role of one of a broker's several replicas. That of a healthy follower is a part.
func (s *partition) stateOf(l *lane) stage.Text {
	switch role := l.status.Role; {
	case l.deposed:
		return stage.Text{Forms: node.Deposed.Text(s.in, draw.Words{}).Forms, Tone: stage.Bad}
	case role == node.OutOfSync:
		return stage.Text{Forms: []string{s.in.Say(role.Key())}, Tone: stage.Waiting, IsBold: true}
	case role == node.Leader && !slices.Contains(s.in.Cue.Parts.Hidden, partLeader):
		return stage.Text{Forms: []string{s.in.Say(role.Key())}, IsBold: true}
	case role == node.InSync && s.in.Cue.Parts.Shows(partISR):
		return stage.Text{Forms: []string{s.in.Say(role.Key())}, Tone: stage.Muted}
	}
	return stage.Text{}
}

// actorOf is the broker whose replica a seat shows.
func (s *partition) actorOf(seat *seat) actor.Actor {
	id, w := seat.nodes[0], s.in.Current()
	if l := s.laneIn(seat); l != nil && l.files != nil {
		id, w = l.Node, l.files.Current()
	} else if l != nil {
		id = l.Node
	}
	return actor.Broker(s.in, w, id)
}

// label names a seat's brokers, with their state and what is wrong with them.
func (s *partition) label(seat *seat) nodeview.Label {
	l := s.laneIn(seat)
	var replicas []node.Replica
	for _, id := range s.shownIn(seat) {
		status := node.Replica{ID: id}
		if i := s.laneAt(id); i >= 0 {
			status = s.lanes[i].status
		} else if s.actorOf(seat).Down() {
			status.Condition = node.Offline
		}
		replicas = append(replicas, status)
	}
	label := node.Merged(s.in, replicas, nodeview.NameSize)
	if l != nil {
		label.Note = s.remark(l, len(replicas) > 1)
	} else if !s.actorOf(seat).Down() {
		label.State = nil
	}
	if l != nil && l.state == node.InSync && s.stepsImply(partISR) {
		label.State = []string{s.in.Say(l.state.Key())}
	}
	if l != nil && l.state == leads && slices.Contains(s.in.Cue.Parts.Hidden, partLeader) {
		label.State = nil
	}
	return label
}

// pastOutage says why a running replica has missed records.
func (s *partition) pastOutage(l *lane, isSeveral bool) string {
	stalled := s.in.OnlyStalled(l.Node)
	switch {
	case stalled && isSeveral:
		return s.in.Say("replicas.all-had-stalled")
	case stalled:
		return s.in.Say("replicas.had-stalled")
	case isSeveral:
		return s.in.Say("replicas.all-were-offline")
	}
	return s.in.Say("replicas.was-offline")
}

// remark is what a replica's state leaves unsaid. Only compaction makes an outage's length matter.
func (s *partition) remark(l *lane, isSeveral bool) nodeview.Text {
	if l.state == down && !l.After.Config.Compact && !s.in.Cue.Subject.HasAll() {
		return nodeview.Text{}
	}
	if l.state == paused && s.in.Cue.Scene.Control != "" { // its slider tells the time
		return nodeview.Text{}
	}
	if l.status.Condition == node.Online && !l.deposed && len(l.stale) > 0 &&
		s.in.Outage(l.Node) != "" {
		text := s.pastOutage(l, isSeveral)
		return nodeview.Text{Forms: []string{text}, Words: s.in.Theme.Words(theme.Body)}
	}
	start := s.in.Cue.Start
	wasDown := start != nil && cluster.HasBroker(start, l.Node) && !cluster.Up(start, l.Node)
	if l.status.Condition == node.Online && wasDown && s.showsCleaner() {
		return nodeview.Text{Forms: []string{s.in.Say("replicas.back")},
			Words: s.in.Theme.Words(theme.Body).Bold().In(s.in.Theme.Live.Edge)}
	}
	status := l.status
	status.IsSeveral = isSeveral
	return status.Remark(s.in, theme.Body)
}

func sentenceOf(label nodeview.Label) string {
	state := strings.Trim(cmp.Or(label.State...)+", "+cmp.Or(label.Note.Forms...), ", ")
	if state == "" {
		return label.Name
	}
	return label.Name + " (" + state + ")"
}
