package node

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// State is the condition of a node, or the role of a replica.
type State uint8

// The states.
const (
	Online State = iota
	Offline
	Frozen
	Isolated
	Stopping
	Starting
	Slow
	Leader
	InSync
	OutOfSync
	Deposed    // it still acts as the leader, although the controller has replaced it
	Stopped    // a client
	TaskFailed // a MirrorMaker 2
)

var looks = [...]struct {
	text, short string
	tone        view.Tone
	// halted is set if a broker in this state serves nothing, so that its role is secondary.
	halted bool
}{
	Online:     {text: "cluster.online"},
	Offline:    {text: "stage.down", halted: true},
	Frozen:     {text: "replicas.paused", tone: view.ToneWait, halted: true},
	Isolated:   {text: "cluster.isolated", tone: view.ToneWait},
	Stopping:   {text: "cluster.stopping", tone: view.ToneWait},
	Starting:   {text: "cluster.starting", tone: view.ToneWait},
	Slow:       {text: "cluster.slow", short: "cluster.slow-short", tone: view.ToneWait},
	Leader:     {text: "replicas.leader"},
	InSync:     {text: "replicas.in-sync"},
	OutOfSync:  {text: "replicas.out", tone: view.ToneWait},
	Deposed:    {text: "replicas.deposed", short: "cluster.deposed-short", tone: view.ToneGone},
	Stopped:    {text: "clients.stopped", tone: view.ToneGone},
	TaskFailed: {text: "sites.task-failed", tone: view.ToneGone},
}

// plurals are the texts of the conditions that several brokers on one card can have.
var plurals = map[State]string{Offline: "replicas.all-down", Frozen: "replicas.all-paused",
	Isolated: "replicas.all-isolated", Stopping: "replicas.all-stopping",
	Starting: "replicas.all-starting", Slow: "replicas.all-slow"}

// Condition is the state of a broker, apart from its partitions.
func Condition(w *cluster.World, id api.NodeID) State {
	switch {
	case !cluster.Up(w, id):
		return Offline
	case cluster.Paused(w, id):
		return Frozen
	case cluster.Cut(w, id, api.Controller(id.Cluster())):
		return Isolated
	case cluster.Stopping(w, id):
		return Stopping
	case cluster.AwaitsQuorum(w, id):
		return Starting
	case w.Broker(id).FetchDelay > 0:
		return Slow
	}
	return Online
}

// Key is the key of the state's text.
func (s State) Key() string { return looks[s].text }

// Tone is the meaning of the state's colour.
func (s State) Tone() view.Tone { return looks[s].tone }

// Halted reports whether a broker in this state serves nothing.
func (s State) Halted() bool { return looks[s].halted }

// Tint is the colour of the state's tag. An in-sync follower is hollow, so that the leader stands
// out.
func (s State) Tint(in *view.Input) theme.Pair {
	switch s {
	case Leader:
		return in.Theme.Active()
	case InSync:
		return theme.Pair{Fill: in.Theme.Card, Edge: in.Theme.Mute}
	case Offline:
		return in.Theme.Off()
	}
	return in.Pair(s.Tone())
}

// Ink is the colour of the state's words outside a tag.
func (s State) Ink(in *view.Input) draw.RGBA {
	if s == Offline {
		return in.Theme.Ink
	}
	return s.Tint(in).Edge
}

// Shape is that of a broker in this state.
func (s State) Shape() nodeview.Shape {
	if s == Offline {
		return nodeview.DarkServer
	}
	return nodeview.Server
}

// Text is the state in its colour, and otherwise in the style of words.
func (s State) Text(in *view.Input, words draw.Words) nodeview.Text {
	text := nodeview.Text{Forms: []string{in.Say(s.Key())}, Words: words.In(s.Ink(in))}
	if short := looks[s].short; short != "" {
		text.Forms = append(text.Forms, in.Say(short))
	}
	return text
}

// Replica is the state of one partition on a broker.
type Replica struct {
	ID        api.NodeID
	Condition State
	Role      State // according to the controller
	Deposed   bool
	// IsSeveral is set if it stands for several that agree, and so is told in the plural.
	IsSeveral bool
}

// ReplicaOf reads the state of a replica.
func ReplicaOf(w *cluster.World, id api.NodeID, topic, part int32) Replica {
	r := Replica{ID: id, Condition: Condition(w, id), Role: OutOfSync}
	p := cluster.PartitionIn(w, id.Cluster(), topic, part)
	if p != nil && p.Leader == id {
		r.Role = Leader
	} else if p != nil && p.InSync(id) {
		r.Role = InSync
	}
	// In an orderly handover the old leader stays in the ISR and hears of it within milliseconds.
	r.Deposed = r.Role != Leader && cluster.ActsAsLeader(w, id, topic, part) &&
		(r.Role == OutOfSync || len(cluster.CutFrom(w, id)) > 0)
	return r
}

// State is the one state that a label has room for.
func (r Replica) State() State {
	if r.Condition.Halted() {
		return r.Condition
	}
	return r.Role
}

// Track is the look of the ground under the replica's records.
func (r Replica) Track() logview.Role {
	if r.Condition.Halted() {
		return logview.Offline
	} else if r.Role == Leader {
		return logview.Leader
	}
	return logview.Follower
}

// Label is the broker's name with the replica's state. That of a healthy follower is the part isr.
func (r Replica) Label(in *view.Input, name string, px float32) nodeview.Label {
	state := r.State()
	forms := []string{in.Say(state.Key())}
	if state == Frozen && r.Role != OutOfSync {
		forms = []string{in.Say("replicas.paused-in-sync"), forms[0]}
	} else if state == Frozen && in.Cue.Parts.Names("isr") {
		forms = []string{in.Say("replicas.paused-out-of-sync"), forms[0]}
	}
	target := actor.Broker(in, in.After, r.ID).Target
	if target.Object != "" {
		target.Say = name + " · " + forms[0]
	}
	if state == InSync && !in.Cue.Parts.Shows("isr") {
		forms = nil
	}
	return nodeview.Label{Name: name, State: forms, Tint: state.Tint(in), Px: px,
		Shape: state.Shape(), Target: target}
}

// Remark is what is wrong with the replica, beyond what its label says. It may have no forms.
func (r Replica) Remark(in *view.Input, px float32) nodeview.Text {
	words := in.Theme.Words(px).Bold()
	switch {
	case r.Deposed:
		return Deposed.Text(in, words)
	case r.Condition == Online:
		return nodeview.Text{}
	case !r.Condition.Halted() && r.IsSeveral:
		return nodeview.Text{Forms: []string{in.Say(plurals[r.Condition])},
			Words: words.In(r.Condition.Ink(in))}
	case !r.Condition.Halted():
		return r.Condition.Text(in, words)
	}
	remark := nodeview.Text{Words: words.In(r.Condition.Ink(in))}
	if since := in.Outage(r.ID); since != "" {
		remark.Forms = []string{in.Say("mirror.down-for", "time", since)}
	}
	return remark
}

// Merged is the label of replicas that one row stands for, such as "Brokers 1, 2". It says which of
// them leads.
func Merged(in *view.Input, replicas []Replica, px float32) nodeview.Label {
	var numbers []string
	var labels []nodeview.Label
	for _, r := range replicas {
		numbers = append(numbers, strconv.Itoa(int(r.ID.Local())))
		labels = append(labels, r.Label(in, in.Say("stage.broker", "n", int(r.ID.Local())), px))
	}
	label := labels[0]
	if len(replicas) == 1 {
		return label
	}
	label.Name = in.Say("replicas.brokers", "list", strings.Join(numbers, ", "))
	if first := replicas[0]; first.Condition.Halted() {
		label.State = []string{in.Say(plurals[first.Condition])}
		if first.Condition == Frozen && first.Role != OutOfSync {
			label.State = []string{in.Say("replicas.all-paused-in-sync"), label.State[0]}
		}
	}
	for i, r := range replicas {
		if r.State() == Leader {
			label.State = []string{in.Say("replicas.leader-is", "n", int(r.ID.Local()))}
			label.Tint = labels[i].Tint
		}
		if i > 0 {
			label.Others = append(label.Others, labels[i].Target)
		}
	}
	return label
}
