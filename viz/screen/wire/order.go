package wire

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/view"
)

// shownStep is the step whose end is shown: the one before while the step has hardly begun.
func shownStep(in *view.Input) (int, *world.World) {
	if in.Phase < 0.5 {
		return in.Step.N - 1, in.Before
	}
	return in.Step.N, in.After
}

// sentIn lists the sends to a partition so far, if the run tells them one by one.
func sentIn(in *view.Input, id partID) (sends []sent) {
	step, _ := shownStep(in)
	for i := range in.Overview.Deliveries.Sends {
		s := &in.Overview.Deliveries.Sends[i]
		if s.Step <= step && s.Topic == id.topic && s.Part == id.part {
			sends = append(sends, sent{Send: s})
		}
	}
	return sends
}

// readMax is how many records of a log an order has.
const readMax = 200

// order is World.Order of a leader's log, with the records' labels. No label decides anything.
type order struct {
	sent []sent
	read []view.SentRecord
	// The late records were overtaken by those ahead.
	twice, late, ahead []view.SentRecord
	// The application has sent these again, or anew after a restart. repeats has their offsets.
	again, anew []view.SentRecord
	repeats     []int64
}

// sent is a send, and whether the leader has kept it and still serves it.
type sent struct {
	*view.Send
	kept, readable bool
}

func (s *scene) orderOf(id partID) *order {
	type key struct {
		world      *world.World
		deliveries *view.Deliveries
		step       int
		part       partID
	}
	k := key{deliveries: s.in.Overview.Deliveries, part: id}
	k.step, k.world = shownStep(s.in)
	return view.Memo(s.in.Cache, k, func() *order { return readOrder(s.in, k.world, id) })
}

func readOrder(in *view.Input, w *world.World, id partID) *order {
	o, leader := &order{sent: sentIn(in, id)}, cluster.LeaderOf(w, id.topic, id.part)
	l := cluster.Log(w, leader, id.topic, id.part)
	if l == nil {
		return o
	}
	var calls []world.SendCall
	for _, send := range o.sent {
		calls = append(calls, send.Call)
	}
	found := w.Order(leader, api.TP{Topic: id.topic, Partition: id.part}, l.HW-readMax, calls)
	for i, p := range found.Presence {
		o.sent[i].kept, o.sent[i].readable = p.Kept, p.Readable
	}
	for _, e := range found.Read {
		r := view.RecordAs(logrow.RecordAt(in, l, e.Offset))
		o.read = append(o.read, r)
		switch {
		case e.Harm == "duplicated":
			o.twice = append(o.twice, r)
		case e.Overtaker != nil:
			o.late = append(o.late, r)
			o.ahead = append(o.ahead,
				view.SentRecord{Key: e.Overtaker.Key, Value: e.Overtaker.Value})
		case e.Restarted:
			o.anew, o.repeats = append(o.anew, r), append(o.repeats, e.Offset)
		case e.Repeats:
			o.again, o.repeats = append(o.again, r), append(o.repeats, e.Offset)
		}
		if len(in.Overview.Deliveries.Sends) == 0 { // produce sends in the order of the log
			o.sent = append(o.sent, sent{Send: &view.Send{Record: r}, kept: true, readable: true})
		}
	}
	return o
}

// unread is the sends that consumers cannot read. Those removed by cleanup are not among them.
type unread struct {
	// The overtaken ones are still pending, although a later one can be read.
	missing, overtaken []view.SentRecord
	pending            int
	lost               int64
}

func (s *scene) unreadIn(id partID) (u unread) {
	for _, run := range logrow.Lost(s.in, id.topic, id.part) {
		u.lost += run.Count
	}
	step, w := shownStep(s.in)
	anyGone := u.lost > 0 ||
		slices.ContainsFunc(w.Producers, func(p *world.Producer) bool { return p.Failed > 0 })
	sends, all := s.orderOf(id).sent, s.in.Overview.Deliveries
	for i, send := range sends {
		isPassed := slices.ContainsFunc(sends[i:], func(later sent) bool { return later.readable })
		switch {
		case send.readable:
		case all.Pending(send.Send, step):
			u.pending++
			if isPassed && !send.kept {
				u.overtaken = append(u.overtaken, send.Record)
			}
		case !send.kept && (all.Failed(send.Send, step) || anyGone && isPassed):
			u.missing = append(u.missing, send.Record)
		}
	}
	return u
}

// orderWords tells how what can be read differs from what was sent, the gravest first.
func (s *scene) orderWords(id partID) (text string, tone view.Tone) {
	o, u := s.orderOf(id), s.unreadIn(id)
	var words []string
	add := func(holds bool, t view.Tone, key string, args ...any) {
		if holds {
			words, tone = slices.Insert(words, 0, s.in.Say(key, args...)), t
		}
	}
	add(u.overtaken != nil, view.ToneWait, "order.not-yet", "what", names(u.overtaken))
	add(o.again != nil, view.ToneWait, "order.again", "what", names(o.again))
	add(o.anew != nil, view.ToneWait, "order.anew", "what", names(o.anew))
	add(u.missing != nil, view.ToneGone, "order.missing", "what", names(u.missing))
	add(u.missing == nil && u.lost > 0, view.ToneGone, "order.lost", "n", u.lost)
	add(o.late != nil, view.ToneGone, "order.before", "what", names(o.ahead), "late", names(o.late))
	add(o.twice != nil, view.ToneGone, "order.twice", "what", names(o.twice))
	step, _ := shownStep(s.in)
	switch {
	case words != nil:
		return strings.Join(words, "; "), tone
	case o.read == nil:
		return s.in.Say("order.none"), view.TonePlain
	case u.pending > 0:
		return s.in.Say("order.so-far", "n", u.pending), view.TonePlain
	case slices.ContainsFunc(s.in.Overview.Deliveries.Decisions, func(d view.Decision) bool {
		return d.Step <= step && d.Event.Kind == event.Duplicate
	}):
		return s.in.Say("order.once"), view.ToneLive
	}
	return s.in.Say("order.as-sent"), view.ToneLive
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
