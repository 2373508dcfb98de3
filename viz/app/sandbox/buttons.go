package sandbox

import (
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
)

// Say returns the translated text for a key.
type Say func(key string, args ...any) string

// button is a command on an object. The layout keeps room for it even while it is not offered. The
// buttons of one place take turns there, and are never offered together.
type button struct {
	place, label, command string
	isOffered             bool
}

// The places of an object's buttons.
const (
	placePower, placeSpeed = "power", "speed"
	placeSend, placeFault  = "send", "fault"
	placeNextCall          = "call"
)

// Buttons returns those that a world offers now. With all set, it returns every button for
// which the layout keeps room. Each button runs one command, and writes that command into the
// history.
func (s *Stage) Buttons(w *world.World, say Say, all bool) (moves invite.Moves) {
	add := func(object, name string, buttons ...button) {
		for _, p := range buttons {
			move := invite.Move{Line: "do " + p.command, Label: p.label,
				Name: name + ": " + p.label, Object: object, Place: p.place,
				Power: p.place == placePower}
			if p.place == placeSpeed {
				move = invite.Spare(move)
			}
			if all || p.isOffered {
				moves = append(moves, move)
			}
		}
	}
	for _, id := range brokersOf(w) {
		add(id.String(), say("stage.broker", "n", cluster.Number(id)), brokerButtons(w, id, say)...)
	}
	for _, p := range w.Producers {
		add(p.Client.Name, p.Client.Name, s.producerButtons(w, p, say)...)
	}
	for i := range w.Members {
		name, runs := w.Members[i].Name, w.Members[i].Live()
		add(name, name, powerButtons(say, "close "+name, "restart "+name, runs)...)
	}
	return moves
}

func powerButtons(say Say, off, on string, runs bool) []button {
	return []button{
		{place: placePower, label: say("sandbox.off"), command: off, isOffered: runs},
		{place: placePower, label: say("sandbox.on"), command: on, isOffered: !runs}}
}

// brokerButtons can slow a broker down while it follows in some partition.
func brokerButtons(w *world.World, id api.NodeID, say Say) []button {
	name, isUp, isSlow := id.String(), cluster.Up(w, id), w.Broker(id).FetchDelay > 0
	power := powerButtons(say, "kill "+name, "start "+name+" async", isUp)
	var isReplicated, follows bool
	for _, tp := range cluster.Partitions(w) {
		p := cluster.PartitionOf(w, tp.Topic, tp.Partition)
		if p != nil && len(p.Replicas) > 1 && slices.Contains(p.Replicas, id) {
			isReplicated, follows = true, follows || isUp && p.Leader != id
		}
	}
	if !isReplicated {
		return power
	}
	return append([]button{
		{place: placeSpeed, label: say("sandbox.slow"), command: "slow " + name + " by=5s",
			isOffered: follows && !isSlow},
		{place: placeSpeed, label: say("sandbox.fast"), command: "slow " + name + " by=0s",
			isOffered: isUp && isSlow}}, power...)
}

// oneRecord ends the command of a Send button.
func (s *Stage) oneRecord() string { return " customers=(" + s.SentKey + ")" }

// sendTo begins a command that writes to the topic of a partition.
func sendTo(w *world.World, p *world.Producer, tp api.TP) string {
	return "send " + p.Client.Name + " " + cluster.TopicName(w, tp.Topic)
}

// producerButtons write to the first topic.
func (s *Stage) producerButtons(w *world.World, p *world.Producer, say Say) (buttons []button) {
	partitions := cluster.Partitions(w)
	if len(partitions) == 0 {
		return nil
	}
	name, runs := p.Client.Name, !p.Client.Closed
	add := func(place, label, command string, isPossible bool) {
		buttons = append(buttons,
			button{place: place, label: label, command: command, isOffered: runs && isPossible})
	}
	send := sendTo(w, p, partitions[0])
	sendLabel := func(key string) string {
		if s.Key != "" {
			return say("sandbox.send-key", "key", s.SentKey)
		}
		return say(key)
	}
	if p.Client.Config.TransactionalID != "" {
		state := p.Client.Txn.State
		isOpen := state == producer.InTransaction
		call := func(place, call string, isPossible bool) {
			add(place, say("sandbox.txn-"+call), "txn "+name+" "+call+" async", isPossible)
		}
		add(placeSend, sendLabel("sandbox.txn-send"), send+s.oneRecord(), isOpen)
		call(placeNextCall, "init", state == producer.Uninitialized)
		call(placeNextCall, "begin", state == producer.Ready)
		call(placeNextCall, "commit", isOpen)
		call(placeFault, "abort", isOpen || state == producer.AbortableError)
		return buttons
	}
	if !slices.ContainsFunc(w.Traffic, func(t world.Traffic) bool { return t.Producer == p.ID }) {
		add(placeSend, sendLabel("sandbox.send"), send+s.oneRecord(), true)
	}
	if s.Key != "" {
		add(placeFault, say("sandbox.delete", "key", s.Key), send+" records=("+s.Key+")", true)
	} else if p.Client.Config.Acks != 0 {
		add(placeFault, say("sandbox.lose-response"), "drop-response "+name, true)
	}
	return buttons
}
