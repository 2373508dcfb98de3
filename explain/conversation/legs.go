package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// split is a message that is not told whole. Its own turn then shows only its arrival.
type split struct {
	arrival *Turn
	// left is the press that shows the message leave: its departure, or the turn that sends it. It
	// is nil if no press shows that.
	left *Turn
}

// splitMessages gives each message its Leg, and returns the departures that get a press.
//
// It repeats until no departure is added, because a new one may lie on another message's way:
//
//  1. Response A leaves broker 1.
//  2. Response B leaves broker 2.
//  3. A arrives.
//  4. Broker 3 is killed.
//  5. B arrives.
//
// The first round leaves A whole, and tells B's departure because of the fault at 4. The second
// round finds that departure between 1 and 3, and so splits A too.
func (ch *chooser) splitMessages() []*Turn {
	for {
		var departures []*Turn
		for _, s := range ch.findSplits() {
			s.arrival.Leg = Arrival
			if s.left == nil {
				continue
			}
			s.arrival.Left = s.left.Address
			if s.left == s.arrival.departure {
				departures = append(departures, s.left)
			}
		}
		if !slices.ContainsFunc(departures, func(d *Turn) bool { return !ch.told[d] }) {
			return departures
		}
		for _, d := range departures {
			ch.told[d] = true
		}
	}
}

// findSplits lists the messages that cannot be told whole, given the turns that are told so far.
func (ch *chooser) findSplits() (splits []split) {
	told := ch.toldWithDepartures()
	for i, t := range ch.turns {
		if t.Kind == Message && !ch.staysWhole(t, ch.turns[:i], told) {
			splits = append(splits, split{arrival: t, left: ch.turnOfLeaving(t, told)})
		}
	}
	return splits
}

// toldWithDepartures lists the told turns and the told departures in order. The departure of a told
// request always counts, even before it has a press, since two departures may cross each other's
// way.
func (ch *chooser) toldWithDepartures() (told []*Turn) {
	for _, t := range ch.turns {
		if !ch.told[t] {
			continue
		}
		told = append(told, t)
		if t.departure != nil && (!t.Wire.Answer || ch.told[t.departure]) {
			told = append(told, t.departure)
		}
	}
	sorting.Stable(told, byAddress)
	return told
}

func byAddress(a, b *Turn) int { return a.Address.Compare(b.Address) }

// staysWhole reports whether one turn can show a message both leave and arrive. The earlier turns
// are all those before its arrival, told or not.
func (ch *chooser) staysWhole(message *Turn, earlier, told []*Turn) bool {
	departure := message.departure
	switch {
	case !isRunning(message.World, message.From):
		return false
	case departure == nil: // it left before the conversation, so any earlier press is on its way
		return len(told) > 0 && told[0] == message && !ch.beginsAmongOthers(message)
	case !ch.told[message]: // an opened fold shows every turn, so any turn can be on its way
		return len(earlier) == 0 || byAddress(earlier[len(earlier)-1], departure) <= 0
	}
	isToldNext := told[indexAfter(told, departure)] == message
	isQuick := message.At < departure.At.Add(shortPause)
	return isToldNext && isQuick
}

// beginsAmongOthers reports whether a write is one of several that its producer has in flight when
// the conversation begins. To tell it as sent then would put it ahead of them, or hide them.
func (ch *chooser) beginsAmongOthers(message *Turn) bool {
	isWrite := func(m *network.Message) bool { return m.Request.Kind == api.Produce && !m.Answer }
	return isWrite(message.Wire) && slices.ContainsFunc(ch.turns, func(t *Turn) bool {
		isOther := t != message && t.Kind == Message && t.From == message.From
		return isOther && t.departure == nil && isWrite(t.Wire)
	})
}

// turnOfLeaving is the turn whose press shows a split message leave, or nil. A told request gets
// a press for its departure. A response needs none if the decision that sends it has a press, or if
// nothing goes wrong on its way.
func (ch *chooser) turnOfLeaving(message *Turn, told []*Turn) *Turn {
	departure := message.departure
	if departure == nil || !ch.told[message] {
		return nil
	}
	next := indexAfter(told, departure)
	switch {
	case !message.Wire.Answer, ch.told[departure]:
		return departure
	case next > 0 && told[next-1].sends(departure):
		return told[next-1]
	case crossesMishap(told[next:], message):
		return departure
	}
	return nil
}

// indexAfter is the index of the first told turn after the departure of a told message. There is
// always one, since the message itself arrives later.
func indexAfter(told []*Turn, departure *Turn) int {
	i := search(told, departure.Address)
	if told[i] == departure {
		return i + 1
	}
	return i
}

// sends reports whether a message leaves a turn's node in that turn's happening.
func (t *Turn) sends(departure *Turn) bool {
	return t.From == departure.From && t.Address.SharesHappening(departure.Address)
}

// crossesMishap reports whether a move or a mishap is told up to a message's arrival. The message
// itself counts, for example if it is lost.
func crossesMishap(told []*Turn, message *Turn) bool {
	return slices.ContainsFunc(told[:slices.Index(told, message)+1],
		func(t *Turn) bool { return t.role >= mishap })
}

func isRunning(w *world.World, id api.NodeID) bool {
	if id.IsBroker() {
		return w.Broker(id) != nil && w.Broker(id).Up
	}
	p := w.Producer(w.Name(id))
	return p == nil || !p.Client.Closed
}

// onlyArrives reports whether a turn is the arrival of a request, and adds nothing to what the
// press of its departure has said. Such an arrival is folded into the next press.
func (t *Turn) onlyArrives() bool {
	return t.endsToldRequest() && !called(Lost, Announce, AnnounceLate)(t)
}

// endsToldRequest reports whether a turn is the arrival or the loss of a request whose departure
// has a press.
func (t *Turn) endsToldRequest() bool {
	return t.Leg == Arrival && !t.Wire.Answer && t.Left != (Address{})
}
