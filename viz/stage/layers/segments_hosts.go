package layers

import (
	"slices"
	"strings"

	"highwater/core/metadata"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
)

// loneSeats gives each partition one seat, for whichever replica is shown of it.
func loneSeats(stops []moment) (seats []seat) {
	for i := range stops[0] {
		own := seat{partitions: []int{i}}
		for _, m := range stops {
			if s := m[i]; s.lanes != nil && !slices.Contains(own.nodes, s.lanes[0].Node) {
				own.nodes = append(own.nodes, s.lanes[0].Node)
				own.names = append(own.names, s.lanes[0].Node.String())
			}
		}
		if own.nodes != nil {
			seats = append(seats, own)
		}
	}
	return seats
}

// loneHost is the ID of the host that has the only replica in the picture.
func (s *partition) loneHost() string {
	id := s.seats[slices.IndexFunc(s.seats,
		func(x seat) bool { return x.partitions[0] == s.index })].names[0]
	if s.lanes != nil {
		id = s.lanes[0].Node.String()
	}
	if s.isOneOfMany {
		id += ":" + s.heading().Name
	}
	return id
}

// nameFiledHost adds to the name of a lone broker whose log it shows, and what is wrong with the
// replicas that are left out. One of several topics has only its title.
func (m moment) nameFiledHost(s *partition, seat *seat, host *stage.Host, a *actor.Actor) {
	topic := cluster.TopicName(s.in.Stops()[len(s.in.Stops())-1].After, s.topic)
	if s.isAlone || seat == &s.seats[0] && !s.isOneOfMany {
		a.Owners = append(slices.Clip(a.Owners), topic)
	}
	if !s.isAlone {
		return
	}
	a.ID, a.Leads, a.Follows = s.loneHost(), false, false
	if s.isOneOfMany {
		a.Owners, host.Number = []string{topic}, ""
		if slices.ContainsFunc(m, func(p *partition) bool { return p != s && p.topic == s.topic }) {
			topic = s.heading().Name
		}
		host.Label = nodeview.Label{Name: topic, Px: nodeview.NameSize, Target: host.Label.Target}
		if m.differInPolicy() {
			host.Label.Name = s.policy()
		}
		return
	}
	host.Details = append(s.troubles(),
		stage.Text{Forms: []string{s.heading().Name}, IsData: true, Tone: stage.Muted})
	a.Say += ", " + logfiles.Sentence(host.Details)
}

// policy is the topic's cleanup.policy at the end of the scene.
func (s *partition) policy() string {
	last := s.in.Stops()[len(s.in.Stops())-1].After
	topic := cluster.Topic(last, s.topic)
	var names []string
	if topic != nil && topic.Config.Compact {
		names = append(names, "compact")
	}
	if topic != nil && topic.Config.Delete {
		names = append(names, "delete")
	}
	return strings.Join(names, ",")
}

// differInPolicy reports whether their cleanup policies tell several topics apart.
func (m moment) differInPolicy() bool {
	var seen []string
	for _, s := range m {
		if slices.Contains(seen, s.policy()) {
			return false
		}
		seen = append(seen, s.policy())
	}
	return len(seen) > 1
}

// troubles has the unusual states of the replicas that the picture leaves out.
func (s *partition) troubles() (list []stage.Text) {
	p := cluster.PartitionIn(s.in.Current(), s.at, s.topic, s.part)
	for i := 0; p != nil && s.lanes != nil && i < len(p.Replicas); i++ {
		id := p.Replicas[i]
		if id == s.lanes[0].Node || !cluster.HasBroker(s.in.Current(), id) {
			continue
		}
		name := s.in.Say("stage.broker", "n", cluster.Number(id)) + ": "
		for _, state := range unusualStates(node.ReplicaOf(s.in.Current(), id, s.topic, s.part)) {
			text := stage.Text{Tone: stage.Waiting, IsBold: true,
				Forms: []string{name + state.Text(s.in, draw.Words{}).Forms[0]}}
			if s.lanes[0].state.Halted() { // on its dark ground, they would be too pale
				text.Tone = stage.Plain
			} else if state == node.Deposed || state == node.Offline {
				text.Tone = stage.Bad
			}
			list, name = append(list, text), ""
		}
	}
	return list
}

func unusualStates(r node.Replica) (states []node.State) {
	if r.Condition != node.Online {
		states = append(states, r.Condition)
	}
	switch {
	case r.Condition.Halted():
	case r.Deposed:
		states = append(states, node.Deposed)
	case r.Role == node.OutOfSync:
		states = append(states, node.OutOfSync)
	}
	return states
}

// withFileConfigs begins with the configs that replicas are compared by, if a stop shows those.
func (s *partition) withFileConfigs() (list []stage.Text) {
	if !s.isAlone && s.lanes != nil && s.in.Cue.Parts.ShowsHere(partConfigs) {
		list = s.configs()
	}
	for _, own := range s.fileConfigs() {
		key, _, _ := strings.Cut(own.Forms[0], "=")
		if !slices.ContainsFunc(list,
			func(t stage.Text) bool { return strings.HasPrefix(t.Forms[0], key+"=") }) {
			list = append(list, own)
		}
	}
	return list
}

// fileConfigs are the topic's own, with their values as a person says them.
func (s *partition) fileConfigs() (list []stage.Text) {
	if s.lanes == nil {
		return nil
	}
	files, drawn := s.lanes[0].files, "segment.bytes" // the picture has it
	if files.Draws("time-axis") {
		drawn = "retention.ms"
	}
	for _, set := range metadata.InForce(cluster.Topic(s.in.After, s.topic).Settings) {
		isStressed := set.Key == "segment.ms" && files.IsAboutAge()
		isOff := set.Value == "-1" && !files.Subject.All // a limit that is off explains nothing
		isListed := files.Draws("sources") && set.Key == s.in.Setting
		if (files.Draws(partConfigs) || isStressed) && !isOff && !isListed && set.Key != drawn {
			list = append(list, stage.Text{IsData: true, IsBold: isStressed,
				Forms: []string{set.Key + "=" + files.ConfigValue(set.Key, set.Value)}})
		}
	}
	return list
}
