package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Ruling is the latest time at which one node has applied a rule with one value of its setting, to
// one partition. It is kept because a cause must stay known after it has been resolved.
type Ruling struct {
	Rule   string
	Config *configs.Config
	// Value was in force then. It is known for a topic's and a producer's settings.
	Value string
	Event event.Event
	At    api.Time
	Count int
	// LogStart and Size are those of the broker's log right afterwards.
	LogStart, Size int64
}

// rulingOf tells rulings apart.
type rulingOf struct {
	rule, value string
	config      *configs.Config
	kind        event.Kind
	node, peer  api.NodeID
	api.TP
}

// readBy has the settings of each rule that the table of configs lists.
var readBy = func() map[string][]*configs.Config {
	rules := map[string][]*configs.Config{}
	for c := range configs.All() {
		for _, rule := range slices.Concat(c.Decides.Words(), c.Explains.Words()) {
			rules[rule] = append(rules[rule], c)
		}
	}
	return rules
}()

func (l *Ledger) noteRulings(h *trace.Happening, w *world.World) {
	for i := range h.Events {
		e := &h.Events[i]
		l.noteRuling(ruleOf(e, w), e, h.At, w)
		if e.Kind == event.Appended ||
			e.Kind == event.ClientDrained && eventview.ClientDrained(e).Attempts == 0 {
			l.noteRuling(e.Kind.String(), e, h.At, w)
		}
	}
	for i := range h.Decisions {
		l.noteRuling(string(h.Decisions[i].Verdict), &h.Decisions[i].Event, h.At, w)
	}
}

func ruleOf(e *event.Event, w *world.World) string {
	if e.Why != why.SegmentOld && e.Why != why.SegmentOldByClock {
		return e.Why.Key()
	}
	if own := logOf(e, w); own != nil && own.Config.MaxSegmentMs() < own.Config.SegmentMs {
		return configs.RolledByLag
	}
	return e.Why.Key()
}

func (l *Ledger) noteRuling(rule string, e *event.Event, at api.Time, w *world.World) {
	for _, c := range readBy[rule] {
		value := valueAt(c, e, w)
		if IsInternal(w, e.Topic) || c.Off != "" && value == c.Off {
			continue
		}
		key := rulingOf{rule: rule, config: c, value: value, kind: e.Kind, node: e.Node,
			peer: e.Peer, TP: partitionOf(e)}
		if l.rulings[key] == nil {
			l.rulings[key] = &Ruling{Rule: rule, Config: c, Value: value}
			l.table.rulings = append(l.table.rulings, l.rulings[key])
		}
		ruling := l.rulings[key]
		ruling.Event, ruling.At, ruling.Count = *e, at, ruling.Count+1
		if own := logOf(e, w); own != nil {
			ruling.LogStart, ruling.Size = own.LogStart, own.SizeInBytes()
		}
	}
}

// logOf is the log in which an event has happened, or nil.
func logOf(e *event.Event, w *world.World) *log.Log {
	if b := w.Broker(e.Node); b != nil && e.Topic >= 0 {
		if own := b.Replica(e.Topic, e.Part); own != nil {
			return own.Log
		}
	}
	return nil
}

// valueAt is what the log or the producer of an event works with, or is empty.
func valueAt(c *configs.Config, e *event.Event, w *world.World) string {
	switch c.Owner {
	case configs.Topic:
		if own := logOf(e, w); own != nil {
			return c.ValueIn(own.Config.Get)
		}
	case configs.Producer:
		for _, p := range w.Producers {
			if p.ID == e.Node || p.ID == e.Peer {
				return c.ValueIn(p.Client.Config.Get)
			}
		}
	}
	return ""
}

// Rulings lists those of a setting's rule, by their first times.
func (t *Table) Rulings(c *configs.Config, rule string) (list []*Ruling) {
	for _, r := range t.rulings {
		if r.Config == c && r.Rule == rule {
			list = append(list, r)
		}
	}
	return list
}
