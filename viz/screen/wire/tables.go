package wire

import (
	"fmt"
	"math"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Table is a part of a producer's scene in words, for those who do not see it.
type Table struct {
	Title   string
	Columns []string
	Rows    []TableRow
}

// TableRow is one row, and the thing that it is about.
type TableRow struct {
	Cells []string
	Thing string
}

// quiet is a scene without a picture, for its words. It has all partitions that are written to.
func quiet(in *view.Input) *scene {
	return &scene{Kit: ui.Kit{T: in.Theme}, in: in, step: in.Step.N,
		clock: view.SinceStart(in.Clock()),
		parts: partsOf(ScopeOf(in), math.MaxInt)}
}

// Tables tells what a scene of producers shows at rest: what every client knows, what is on the
// wire, what brokers remember and have decided, and the order in which records are read.
func Tables(in *view.Input) []Table {
	s := quiet(in)
	var out []Table
	for _, p := range cluster.Producers(in.After) {
		out = append(out, s.beliefs(p.ID))
	}
	out = append(out, s.messages())
	for _, id := range s.parts {
		out = append(out, s.remembered(id)...)
	}
	out = append(out, s.orders())
	for _, t := range []Table{s.connections(), s.decisions(), s.readers()} {
		if len(t.Rows) > 0 {
			out = append(out, t)
		}
	}
	return out
}

// table begins a table with the texts of some keys.
func (s *scene) table(title string, columns ...string) Table {
	t := Table{Title: s.in.Say(title)}
	for _, key := range columns {
		t.Columns = append(t.Columns, s.in.Say(key))
	}
	return t
}

func (t *Table) add(thing string, cells ...string) {
	t.Rows = append(t.Rows, TableRow{Cells: cells, Thing: thing})
}

// messages are the requests and responses between producers and brokers.
func (s *scene) messages() Table {
	t := s.table("table.wire", "table.message", "table.from", "table.to", "table.holds")
	w := s.in.After
	for _, m := range cluster.Messages(w) {
		ofProducer := cluster.Producer(w, m.From) != nil || cluster.Producer(w, m.To) != nil
		if ofProducer && !m.Internal() {
			thing := fmt.Sprintf("m%d", m.ID)
			t.add(thing, thing, w.Name(m.From), w.Name(m.To), s.messageWords(&m))
		}
	}
	return t
}

// connections are those from each producer to each broker.
func (s *scene) connections() Table {
	t, w := s.table("requests.connections", "table.from", "table.to", "table.belief"), s.in.After
	for _, p := range cluster.Producers(w) {
		for _, broker := range cluster.Brokers(w) {
			t.add(p.Client.Name+"/"+broker.String(), p.Client.Name,
				s.in.Say("stage.broker", "n", cluster.Number(broker)),
				s.connectionWords(w, p.ID, broker))
		}
	}
	return t
}

// decisions are the latest batches that a broker rejected, recognised, or wrote in a wrong place.
func (s *scene) decisions() Table {
	const most = 10
	t := s.table("requests.decisions", "cluster.partition", "table.judgement", "requests.reason")
	for _, d := range s.in.Overview.Deliveries.Decisions {
		e := &d.Event
		switch {
		case d.Step > s.step:
		case d.Again != "":
			t.add("", s.in.After.PartName(e.Topic, e.Part), s.in.Say("net.ruled-"+d.Again),
				s.in.Say("net."+d.Again+"-text", "n", e.From, "at", d.First))
		default:
			v := s.verdict(e)
			t.add("", s.in.After.PartName(e.Topic, e.Part), v.text, v.long)
		}
	}
	t.Rows = t.Rows[max(len(t.Rows)-most, 0):]
	return t
}

// readers are the consumers' positions and the groups' committed offsets.
func (s *scene) readers() Table {
	t := s.table("requests.readers", "cluster.consumer", "cluster.partition", "table.offset")
	for _, id := range s.parts {
		for _, r := range logrow.Readers(s.in, 0, id.topic, id.part) {
			thing, name := "", r.Group
			if !r.Committed() {
				name = s.in.After.Name(r.Client)
				thing = name
			}
			t.add(thing, name, s.in.After.PartName(id.topic, id.part), s.pointerWords(&r))
		}
	}
	return t
}

// pointerWords is a position or a committed offset in words.
func (s *scene) pointerWords(r *logrow.Reader) string {
	if r.Committed() {
		return fmt.Sprint(s.in.Say("cluster.commit"), " ", r.Offset)
	}
	return fmt.Sprint(s.in.Say("cluster.position"), " ", r.Offset)
}

// beliefs is what a client knows of its batches.
func (s *scene) beliefs(client api.NodeID) Table {
	in := s.in
	p := cluster.Producer(in.After, client)
	t := Table{Title: in.Say("table.beliefs", "client", p.Client.Name, "id", s.identity(p)),
		Columns: []string{in.Say("table.batch"), in.Say("table.holds"), in.Say("table.belief")}}
	for _, r := range s.rowsOf(in.After, s.step, client) {
		t.Rows = append(t.Rows, TableRow{Cells: []string{fmt.Sprintf("B%d", r.key.Id), s.named(&r),
			s.belief(&r)}, Thing: fmt.Sprintf("%s/B%d", p.Client.Name, r.key.Id)})
	}
	return t
}

// remembered is what the leader of a partition remembers of producers, if it remembers anything.
func (s *scene) remembered(id partID) []Table {
	in := s.in
	node := cluster.LeaderOf(in.After, id.topic, id.part)
	l := cluster.Log(in.After, node, id.topic, id.part)
	if l == nil || len(l.Producers.Entries) == 0 {
		return nil
	}
	t := Table{Title: in.Say("table.memory", "n", int(node), "part",
		in.After.PartName(id.topic, id.part)), Columns: []string{"PID", in.Say("table.epoch"),
		in.Say("table.remembered"), in.Say("table.next")}}
	for i := range l.Producers.Entries {
		p := &l.Producers.Entries[i]
		var list []string
		for _, c := range p.Cached() {
			list = append(list, seqs(int64(c.FirstSequence()), int64(c.LastSequence)))
		}
		t.Rows = append(t.Rows, TableRow{Cells: []string{fmt.Sprint(p.ID), fmt.Sprint(p.Epoch),
			strings.Join(list, ", "), fmt.Sprint(int64(p.LastSequence()) + 1)}})
	}
	return []Table{t}
}

// orders is what was sent and what is read.
func (s *scene) orders() Table {
	t := Table{Title: s.in.Say("order.title"), Columns: []string{"", s.in.Say("table.records"),
		s.in.Say("table.judgement")}}
	for _, id := range s.parts {
		where, result := "", s.orderOf(id)
		if len(s.parts) > 1 {
			where = s.partName(id) + ": "
		}
		var sent, read []string
		for _, send := range result.sent {
			text := s.named(&row{seq: -1, recs: []view.SentRecord{send.Record}})
			if !send.readable {
				text += " (" + s.in.Say("net.not-in-log") + ")"
			}
			sent = append(sent, text)
		}
		for _, r := range result.read {
			read = append(read, s.named(&row{seq: -1, recs: []view.SentRecord{r}}))
		}
		judgement := ""
		if !s.in.Cue.Question { // it would give the answer away
			judgement, _ = s.orderWords(id)
		}
		t.add("", where+s.in.Say("order.sent"), newest(sent), "")
		t.add("", where+s.in.Say("order.read"), newest(read), judgement)
	}
	return t
}

// newest joins the last records of a list.
func newest(records []string) string {
	const most = 20
	if len(records) > most {
		return "…, " + strings.Join(records[len(records)-most:], ", ")
	}
	return strings.Join(records, ", ")
}

// BatchFacts are what a client holds of a batch.
func BatchFacts(in *view.Input, client api.NodeID, id int64) (title string, out []view.Fact) {
	s := quiet(in)
	for _, r := range s.rowsOf(in.After, s.step, client) {
		if r.key.Id != api.BatchID(id) {
			continue
		}
		out = append(out, view.Fact{Name: in.Say("fact.state"), Value: s.belief(&r)})
		if r.seq >= 0 {
			out = append(out, view.Fact{Name: "sequence", Value: seqs(int64(r.seq), int64(r.last))},
				view.Fact{Name: in.Say("table.epoch"), Value: fmt.Sprint(r.epoch)})
		}
		if r.attempts > 0 {
			out = append(out, view.Fact{Name: in.Say("fact.tries"), Value: fmt.Sprint(r.attempts)})
		}
		if left := s.countdown(&r); left != "" {
			out = append(out, view.Fact{Name: in.Say("fact.waits"), Value: left})
		}
		return in.Say("fact.batch-of", "n", id, "what", s.named(&r)), out
	}
	return in.Say("fact.batch-of", "n", id, "what", ""), nil
}

// MessageFacts are what a message carries.
func MessageFacts(in *view.Input, m *cluster.Message) []view.Fact {
	s := &scene{in: in} // any screen may ask, also one that has no overview of the run
	return []view.Fact{{Name: in.Say("fact.carries"), Value: s.messageWords(m)}}
}
