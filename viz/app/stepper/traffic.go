package stepper

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/stepview"
	"highwater/viz/theme"
	"highwater/viz/words/turns"
)

// journey is the way of a told message through the told turns. It leaves in one, arrives or is lost
// in the same or a later one, and then waits at its receiver until the told turn in which it is
// handled.
type journey struct {
	// told is the message's first turn, and arrival its last. Neither need be among the told turns.
	told                      *toldTurn
	arrival                   *conversation.Turn
	departs, arrives, handled int
}

// journeys lists the journeys of all told messages, in the order of their departure.
func (s *Stepper) journeys() (list []journey) {
	seen := map[int64]bool{}
	for i, p := range s.toldTurns {
		if p.Message == nil || seen[p.Wire.ID] {
			continue
		}
		seen[p.Wire.ID] = true
		j := journey{told: p, arrival: cmp.Or(p.Arrival, p.Turn), departs: i}
		if p.Left != (conversation.Address{}) {
			j.departs = s.indexOf(p.Left)
		} else if p.Leg == conversation.Arrival && p.outer == nil { // no turn has its departure
			j.departs = sort.Search(i, func(n int) bool {
				return cluster.MessageNamed(s.toldTurns[n].After, p.Wire.ID) != nil ||
					s.toldTurns[n].At > p.Wire.Sent
			})
		}
		list = append(list, s.completed(j))
		for _, t := range s.companionsOf(i) {
			if !seen[t.Wire.ID] {
				seen[t.Wire.ID] = true
				companion := journey{told: &toldTurn{Turn: t}, arrival: t, departs: i}
				if j.departs == 0 && cluster.MessageNamed(s.toldTurns[0].After, t.Wire.ID) != nil {
					companion.departs = 0 // both are on their way when the steps begin
				}
				list = append(list, s.completed(companion))
			}
		}
	}
	for _, response := range list { // a request does not wait beside its own response
		for i := 0; i < len(list) && response.told.Wire.Answer; i++ {
			j := &list[i]
			if !j.told.Wire.Answer && j.told.Wire.Request == response.told.Wire.Request &&
				s.toldTurns[response.departs].Kind == conversation.Decision {
				j.handled = min(j.handled, response.departs)
			}
		}
	}
	sorting.Stable(list, func(a, b journey) int {
		return cmp.Compare(a.told.Wire.ID, b.told.Wire.ID)
	})
	return list
}

// completed finds the told turns in which a journey ends.
func (s *Stepper) completed(j journey) journey {
	j.arrives = j.departs + sort.Search(s.Count()-j.departs, func(n int) bool {
		return s.toldTurns[j.departs+n].Address.Compare(j.arrival.Address) >= 0
	})
	for j.handled = j.arrives; j.handled <= s.Count() && j.waitsAt(s.toldTurns[j.handled]); {
		j.handled++
	}
	return j
}

// companionsOf lists the Produce requests that have no told turn of their own, and are in flight
// together with the Produce request of a told turn. The words of that turn count them among the
// requests in flight.
func (s *Stepper) companionsOf(index int) (list []*conversation.Turn) {
	isWrite := func(t *conversation.Turn) bool {
		return t.Message != nil && !t.Wire.Answer && t.Wire.Request.Kind == api.Produce
	}
	p := s.toldTurns[index]
	if !isWrite(p.Turn) || p.outer != nil || index == s.Count() {
		return nil
	}
	until := p.At
	if p.Leg == conversation.Departure && !s.Head.Run.Live() { // a picture has its whole step
		until = min(s.Head.Run.TimeAfter(p.Address.Step), s.toldTurns[index+1].At)
	}
	leavesWithIt := func(t *conversation.Turn) bool {
		return isWrite(t) && t.From == p.From && t.Wire.Sent <= until
	}
	for _, later := range s.toldTurns[index+1:] {
		if leavesWithIt(later.Turn) && later.outer == nil && list == nil {
			break // they leave with the last one that is told
		}
		for _, t := range cmp.Or(later.outer, later).Folded {
			if leavesWithIt(t) && t.Name != conversation.Lost &&
				t.Left == (conversation.Address{}) {
				list = append(list, t)
			}
		}
	}
	return list
}

// waitsAt reports whether the message waits at its receiver during a told turn. It does in the told
// turn of its arrival, and in each decision about it that appends no records to a log.
func (j *journey) waitsAt(p *toldTurn) bool {
	if p.Turn == j.arrival {
		return true
	}
	leavesOutside := p.Kind == conversation.Decision && !p.accepts()
	return leavesOutside && j.arrival.Name != conversation.Lost &&
		p.Address.SharesHappening(j.arrival.Address)
}

// accepts reports whether records enter a log in a told turn.
func (p *toldTurn) accepts() bool {
	return p.Kind == conversation.Decision &&
		(p.Event.Kind == event.Appended || p.Event.Kind == event.Fetched)
}

func (j *journey) stageAt(index int) stepview.Stage {
	switch {
	case index < j.departs:
		return stepview.Unsent
	case index < j.arrives:
		return stepview.Travelling
	case j.arrival.Name == conversation.Lost:
		return stepview.Lost
	}
	return stepview.Arrived
}

// addTraffic gives a view the messages that have yet to be handled, and the records that its told
// turn accepts. If a message's arrival has no row in the diagram, the row of its departure is told
// where the arrow ends.
func (w writer) addTraffic(v *stepview.View, p *toldTurn) {
	var traffic stepview.Traffic
	for _, j := range w.journeys() {
		if w.toldTurns[j.departs] == j.told && w.toldTurns[j.arrives].Turn != j.arrival {
			row := &v.Rows[j.departs]
			row.Flight, row.Colour = j.arrives-j.departs, w.tintOf(j.told).Edge
		}
		if j.handled == w.at && p.Address.SharesHappening(j.arrival.Address) {
			traffic.Carrier = j.told.Wire.ID
		}
		stage := j.stageAt(w.at)
		if w.at < j.handled {
			if w.isBeforeArrival && j.arrival == p.Turn {
				stage = stepview.Travelling
			}
			traffic.Messages = append(traffic.Messages, w.message(j.told, stage))
		}
	}
	e := &p.Event
	if p.accepts() {
		if e.Peer.IsClient() || e.Peer.IsBroker() && e.Peer != p.From {
			traffic.Source = w.node(p, e.Peer)
		}
		traffic.Segment = stepview.Mark{Node: w.node(p, p.From), Partition: v.Partition,
			Name: nameOf(conversation.Object{Part: conversation.Segment, Offset: e.From})}
		for offset := max(e.From, e.To+1-cellsMax); offset <= e.To; offset++ {
			traffic.Accepted = append(traffic.Accepted, stepview.Mark{Node: w.node(p, p.From),
				Partition: v.Partition, Name: subject.OffsetName(offset)})
		}
	}
	v.SetTraffic(traffic)
}

func (w writer) message(p *toldTurn, stage stepview.Stage) stepview.Message {
	m := stepview.Message{ID: p.Wire.ID, Request: int64(p.Wire.Request.ID), Stage: stage,
		From: w.node(p, p.From), To: w.node(p, p.To), IsResponse: p.Message.Response}
	if e := &p.Event; e.Topic >= 0 {
		m.Partition = p.After.PartName(e.Topic, e.Part)
	}
	if stage != stepview.Unsent {
		m.IsError, m.Labels, m.Tint = p.Field("errorCode") != "", w.labelsOf(p), w.tintOf(p)
	}
	return m
}

// tintOf returns the colour that all records of a message share, or zero if they share none.
func (w writer) tintOf(p *toldTurn) (tint theme.Pair) {
	cells := w.cells(p)
	if cells != nil && !slices.ContainsFunc(cells,
		func(c logview.Cell) bool { return c.Tint != cells[0].Tint }) {
		tint = cells[0].Tint
	}
	return tint
}

// labelsOf says what a message carries, from the fullest form to the briefest.
func (w writer) labelsOf(p *toldTurn) []string {
	const runesMax = 32
	labels := []string{p.Message.API}
	if p.Message.Response {
		labels[0] = w.in.Say("steps.response")
	}
	switch cells, code := w.cells(p), p.Field("errorCode"); {
	case code != "":
		labels = []string{code, w.in.Say("steps.error")}
		if r := p.Records.Named; len(r) == 1 && turns.Name(r[0]) != "" { // the words have the code
			labels[0] = cmp.Or(r[0].Value, r[0].Key) + ": " + labels[1]
		}
	case len(cells) > 1:
		var records []string
		for _, c := range cells {
			records = append(records, c.Words())
		}
		labels = []string{w.in.Say("steps.carried", "n", p.Records.Count*p.After.Link.Real(1))}
		if int(p.Records.Count) <= cellsMax && !slices.Contains(records, "") {
			labels = slices.Insert(labels, 0, strings.Join(records, ", "))
		}
	case cells != nil && cells[0].Words() != "":
		labels = []string{cells[0].Words(), cmp.Or(cells[0].Value, cells[0].Words())}
	case p.Message.Response && p.Wire.Request.Kind == api.Produce:
		labels = []string{"OK"}
	case p.Name != conversation.Lost:
		labels = []string{markup.Plain(w.wordsOf(p, w.in.Lang).Label), labels[0]}
	}
	return slices.DeleteFunc(labels, func(l string) bool { return len([]rune(l)) > runesMax })
}
