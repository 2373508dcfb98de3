package gameplay

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

const (
	// ScriptMax is for how long the clock of a script can run.
	ScriptMax = 2 * api.Hour
	// Typed is the Move of a press that is no move of the machine. Its Object is a command.
	Typed = "!"
	// Next is the Object of a press that waits for a message with a record that is sent after it.
	Next = "next"
)

// ErrNotOffered says that a world does not offer a move.
var ErrNotOffered = errors.New("the move is not offered")

// Press is a move by what it means, so that it can be made in another world.
type Press struct {
	// At is how long the machine's clock had run. Commands do not count, even if they skip a day.
	At api.Span
	// Object is a name, an offset, or for a message the KEY=VALUE of a record that it is about.
	// Without one, the move is made on the first object that offers it.
	Move, Object string

	sentFrom api.Time // At, on the clock of the world in which a course looks for Next
	isDue    bool     // a course is making it, and has no use for a message that is yet to be sent
}

// Script is what a reader has done with a machine, in order of time. It is never changed in place.
type Script []Press

// ParseScript reads items such as "2s" and "off b1", and returns the sum of the pauses.
func ParseScript(items []string) (s Script, length api.Span, err error) {
	if len(items) > trace.LinesMax {
		return nil, 0, fmt.Errorf("more than %d moves and pauses", trace.LinesMax)
	}
	for _, item := range items {
		pause, err := api.ParseSpan(item)
		if err != nil {
			move, object, _ := strings.Cut(item, " ")
			s = append(s, Press{At: length, Move: move, Object: object})
			continue
		}
		if pause < 0 || pause > ScriptMax-length {
			return nil, 0, fmt.Errorf("the pauses must add up to between 0 and %s", ScriptMax)
		}
		length += pause
	}
	return s, length, nil
}

// Items is the inverse of ParseScript, up to the last press.
func (s Script) Items() (items []string) {
	var at api.Span
	for _, p := range s {
		if p.At > at {
			items = append(items, (p.At - at).String())
		}
		items = append(items, strings.TrimSpace(p.Move+" "+p.Object))
		at = p.At
	}
	return items
}

// Until returns the presses up to a time.
func (s Script) Until(at api.Span) Script {
	return slices.Clip(s[:sort.Search(len(s), func(i int) bool { return s[i].At > at })])
}

// With returns the script in which a press replaces all later ones.
func (s Script) With(p Press) Script { return append(s.Until(p.At), p) }

// End is the time of the last press, or 0.
func (s Script) End() api.Span {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].At
}

// IsOnMessage reports whether a move is made on a request or a response.
func IsOnMessage(move *lesson.Move) bool {
	return move.On == subject.AnyRequest || move.On == subject.AnyResponse
}

// Target is a press as one world understands it.
type Target struct {
	Move *lesson.Move
	// Name stands for @ in the move's commands, and Object is that of a Press with this meaning.
	// A message that is yet to be sent has no Name.
	Name, Object string
}

// In finds the move of a press in w, the world after a step of a timeline.
func (p Press) In(stop *lesson.Stop, w *world.World, tl *trace.Timeline, step int) (Target, bool) {
	for i := range stop.Moves {
		move := &stop.Moves[i]
		switch {
		case move.ID != p.Move || !move.Offered(w, tl, step):
		case IsOnMessage(move):
			if t, found := p.onMessage(move, w); found || stop.Game == nil || p.Object != "" ||
				p.isDue {
				return t, found
			}
			return Target{Move: move, Object: comingRecord(trace.NewPlayer(tl, step))}, true
		case move.On == subject.AnyRecord:
			isOffset := p.Object != "" && strings.Trim(p.Object, "0123456789") == ""
			return Target{Move: move, Name: p.Object, Object: p.Object}, isOffset
		case p.Object == "" || p.Object == move.On:
			return Target{Move: move, Name: move.On, Object: move.On}, true
		}
	}
	return Target{}, false
}

// Meant is In for a reader, whose picture may be a move behind. Moves that drag one object to one
// place are the same gesture, so the one that is offered now stands for the others.
func (p Press) Meant(stop *lesson.Stop, w *world.World, tl *trace.Timeline,
	step int) (Target, bool) {
	target, found := p.In(stop, w, tl, step)
	i := slices.IndexFunc(stop.Moves, func(m lesson.Move) bool { return m.ID == p.Move })
	if found || i < 0 || stop.Moves[i].From == "" {
		return target, found
	}
	for _, other := range stop.Moves {
		if !found && other.From == stop.Moves[i].From && other.On == stop.Moves[i].On {
			p.Move = other.ID
			target, found = p.In(stop, w, tl, step)
		}
	}
	return target, found
}

// onMessage finds the oldest Produce request or response in flight that has the press's record.
func (p Press) onMessage(move *lesson.Move, w *world.World) (t Target, found bool) {
	var oldest int64
	for _, m := range w.Net.Messages {
		if !isProduceInFlight(m) || m.Answer != (move.On == subject.AnyResponse) ||
			found && m.ID > oldest {
			continue
		}
		records := recordsOf(m, p.sentFrom)
		if strings.Contains(p.Object, "=") && !slices.Contains(records, p.Object) ||
			p.Object == Next && len(records) == 0 {
			continue
		}
		t = Target{Move: move, Name: network.MessageName(m.ID)}
		if len(records) > 0 {
			t.Object = records[0]
		}
		oldest, found = m.ID, true
	}
	return t, found
}

func isProduceInFlight(m *network.Message) bool {
	return m.Request.Kind == api.Produce && !m.Arrived && m.Lost == why.None
}

// recordsOf names the records from a time on that a request carries, or that a response answers.
func recordsOf(m *network.Message, from api.Time) (names []string) {
	for i := range m.Request.Parts {
		records, _ := m.Request.Parts[i].Data.Records() // a damaged batch names none
		for _, r := range records {
			if r.Timestamp >= from.MS() {
				names = append(names, nameOf(&r))
			}
		}
	}
	return names
}

func nameOf(r *record.Record) string {
	return strings.TrimSpace(strings.ToValidUTF8(fmt.Sprintf("%.24s=%.24s", r.Key, r.Value), ""))
}

// comingRecord names the oldest record for which a request or a response is yet to be sent. It
// plays on to find one of background traffic.
func comingRecord(ahead *trace.Player) string {
	for start := ahead.World().Now; ; {
		w := ahead.World()
		for _, p := range w.Producers {
			for _, a := range w.Attempts(p) {
				if a.Message == nil || !a.Message.Answer {
					return nameOf(&a.Batch.Records[0].Record)
				}
			}
		}
		left := api.Span(start.Add(patience) - w.Now)
		if len(w.Traffic) == 0 || left <= 0 || ahead.RunClockToEvent(left) != nil {
			return Next // the course reports a clock that cannot run
		}
	}
}

// isComing reports whether a world is going to send a message with the record of a press.
func (p Press) isComing(w *world.World) bool {
	for _, producer := range w.Producers {
		for _, a := range w.Attempts(producer) {
			for _, sent := range a.Batch.Records {
				if nameOf(&sent.Record) == p.Object {
					return true
				}
			}
		}
	}
	return p.Object == Next
}
