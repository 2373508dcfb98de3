package wire

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/view"
)

// shownStep is the step whose end is shown: the one before while the step has hardly begun.
func shownStep(in *view.Input) (int, *world.World) {
	if in.Phase < 0.5 {
		return in.Step.N - 1, in.Before
	}
	return in.Step.N, in.After
}

// sentIn lists what was sent to a partition so far.
func sentIn(in *view.Input, id partID) []view.Send {
	step, _ := shownStep(in)
	var out []view.Send
	if len(in.Overview.Deliveries.Sends) == 0 { // produce sends in the order of the log
		for _, r := range recordsOnly(readIn(in, id)) {
			out = append(out, view.Send{Topic: id.topic, Part: id.part, Record: r})
		}
	}
	for i := range in.Overview.Deliveries.Sends {
		s := &in.Overview.Deliveries.Sends[i]
		if s.Step <= step && s.Topic == id.topic && s.Part == id.part {
			out = append(out, *s)
		}
	}
	return out
}

// readMax is how many records of a log a row reads.
const readMax = 200

// readIn lists what a consumer may read of a partition: the leader's log up to the high watermark.
func readIn(in *view.Input, id partID) []view.Record {
	_, w := shownStep(in)
	l := cluster.Log(w, cluster.LeaderOf(w, id.topic, id.part), id.topic, id.part)
	if l == nil {
		return nil
	}
	var out []view.Record
	from := max(l.LogStart, l.HW-readMax)
	for i := range l.Segments {
		in.Cache.Each(&l.Segments[i], from, l.HW, func(r *view.Record) {
			if r.Kind == view.KindValue || r.Kind == view.KindTombstone {
				out = append(out, *r)
			}
		})
	}
	return out
}

// compare holds what a consumer may read of a partition against what was sent to it.
func (s *scene) compare(id partID) compared {
	v := compareOrder(sentIn(s.in, id), recordsOnly(readIn(s.in, id)))
	for _, run := range logrow.Lost(s.in, id.topic, id.part) {
		v.lostCount += run.Count
	}
	_, w := shownStep(s.in)
	v.intact = v.lostCount == 0 &&
		!slices.ContainsFunc(w.Producers, func(p *world.Producer) bool { return p.Failed > 0 })
	return v
}

// findRepeats finds what is wrong with each record of the leaders' logs.
func (s *scene) findRepeats() {
	s.marks = map[partID]map[int64]cellState{}
	for _, id := range s.parts {
		s.marks[id] = map[int64]cellState{}
		read := readIn(s.in, id)
		for i, c := range compareOrder(sentIn(s.in, id), recordsOnly(read)).cells {
			s.marks[id][read[i].Offset] = c.state
		}
	}
}

// recordsOnly are records without their places.
func recordsOnly(list []view.Record) []view.SentRecord {
	var out []view.SentRecord
	for i := range list {
		out = append(out, view.RecordAs(&list[i]))
	}
	return out
}

// cellState is what a record of a row is like.
type cellState uint8

const (
	cellThere     cellState = iota
	cellTwice               // read before
	cellDisplaced           // read later than something that was sent after it
	cellAgain               // the application sent the same before
)

// cell is a record that is read, and the send that it comes from, -1 if none is known.
type cell struct {
	rec   view.SentRecord
	state cellState
	send  int
}

// compared is what comes of holding what is read against what was sent.
type compared struct {
	cells []cell
	there []bool // by send: it is read
	twice []view.SentRecord
	late  []view.SentRecord // read behind something that was sent after it
	ahead []view.SentRecord // that something
	none  bool
	again []view.SentRecord // sent twice by one process
	anew  []view.SentRecord // sent again after a restart
	lost  []view.Send       // sent earlier than something that is read, and not there
	rest  []view.Send       // sent later than all that is read

	lostCount int64 // acknowledged records that the core counts as lost
	// intact is set if the core counts no lost or failed record. One that is not read has then
	// been removed by retention or compaction, or lies before the records that are compared.
	intact bool
}

// compareOrder pairs every record that is read with the first send that it can be.
func compareOrder(sent []view.Send, read []view.SentRecord) compared {
	v := compared{there: make([]bool, len(sent)), none: len(read) == 0}
	most := -1
	var order []int // the sends that have been read
	for _, r := range read {
		at, first := -1, -1
		for i := range sent {
			if sent[i].Record == r {
				if first < 0 {
					first = i
				}
				if !v.there[i] {
					at = i
					break
				}
			}
		}
		c := cell{rec: r, send: first}
		if at >= 0 {
			c.send = at
		}
		switch {
		case at < 0 && first >= 0:
			c.state = cellTwice
			v.twice = append(v.twice, r)
		case at < 0: // written by nobody of this run
		case at < most && sent[at].Client == sent[most].Client:
			c.state = cellDisplaced
			v.late, v.ahead = append(v.late, r), append(v.ahead, sent[firstAfter(order, at)].Record)
		default:
			most = at
			if at > first {
				c.state = cellAgain
			}
		}
		if at >= 0 {
			order = append(order, at)
		}
		if at >= 0 {
			v.there[at] = true
		}
		v.cells = append(v.cells, c)
	}
	for i := range sent {
		for j := range i {
			if sent[i].Record == sent[j].Record && v.there[i] && v.there[j] {
				if sent[i].Restarted(&sent[j]) {
					v.anew = append(v.anew, sent[i].Record)
				} else {
					v.again = append(v.again, sent[i].Record)
				}
			}
		}
		if i < most && !v.there[i] {
			v.lost = append(v.lost, sent[i])
		} else if !v.there[i] {
			v.rest = append(v.rest, sent[i])
		}
	}
	return v
}

// firstAfter is the first of the sends read so far that was made after a given one.
func firstAfter(order []int, at int) int {
	for _, i := range order {
		if i > at {
			return i
		}
	}
	return at
}

// word is the judgement on an order: everything that differs.
func (v *compared) word(in *view.Input) (string, view.Tone) {
	var words []string
	tone := view.ToneLive
	add := func(t view.Tone, key string, args ...any) {
		words, tone = append(words, in.Say(key, args...)), t
	}
	step, _ := shownStep(in)
	var gone, late []view.SentRecord // given up, and still to come though later ones are there
	waits := 0
	all := in.Overview.Deliveries
	for _, s := range append(v.lost, v.rest...) {
		switch {
		case all.Pending(&s, step):
			waits++
		case all.Failed(&s, step) || !v.intact && slices.Contains(v.lost, s):
			gone = append(gone, s.Record)
		}
	}
	for i := range v.lost {
		if all.Pending(&v.lost[i], step) {
			late = append(late, v.lost[i].Record)
		}
	}
	if len(late) > 0 {
		add(view.ToneWait, "order.not-yet", "what", names(late))
	}
	if len(v.again) > 0 {
		add(view.ToneWait, "order.again", "what", names(v.again))
	}
	if len(v.anew) > 0 {
		add(view.ToneWait, "order.anew", "what", names(v.anew))
	}
	if len(gone) > 0 {
		add(view.ToneGone, "order.missing", "what", names(gone))
	} else if v.lostCount > 0 {
		add(view.ToneGone, "order.lost", "n", v.lostCount)
	}
	if len(v.late) > 0 {
		add(view.ToneGone, "order.before", "what", names(v.ahead), "late", names(v.late))
	}
	if len(v.twice) > 0 {
		add(view.ToneGone, "order.twice", "what", names(v.twice))
	}
	slices.Reverse(words) // the gravest first
	switch {
	case len(words) > 0:
		return strings.Join(words, "; "), tone
	case v.none:
		return in.Say("order.none"), view.TonePlain
	case waits > 0:
		return in.Say("order.so-far", "n", waits), view.TonePlain
	case slices.ContainsFunc(all.Decisions, func(d view.Decision) bool {
		return d.Step <= step && d.Event.Kind == event.Duplicate
	}):
		return in.Say("order.once"), view.ToneLive
	}
	return in.Say("order.as-sent"), view.ToneLive
}

// names lists records by what they say, each once.
func names(list []view.SentRecord) string {
	var out []string
	for i := range list {
		name := list[i].Value
		if !list[i].NoKey && list[i].Key != "" {
			name = list[i].Key + " " + name
		}
		if !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return strings.Join(out, ", ")
}
