package stepper

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/stepview"
	"highwater/viz/view"
	"highwater/viz/words/turns"
)

// cellsMax is the most records that a card has room for.
const cellsMax = 6

func (w writer) card(p *toldTurn, title string) *stepview.Card {
	c := &stepview.Card{Title: markup.Plain(title)}
	add := func(name, value string, isDeciding bool) {
		c.Add(stepview.Field{Name: name, Value: value, Meaning: w.told.Meaning(name)},
			isDeciding && !p.HidesNumbers())
	}
	// These numbers would point past the end of the drawn log.
	hasUndrawn := slices.ContainsFunc(p.Records.Named,
		func(r conversation.Record) bool { return w.isUndrawn(p, r.Offset) })
	for _, f := range p.Fields() {
		value := w.told.Value(f)
		if f.Name == "acks" && value == "-1" { // as the config spells it
			value += " (all)"
		}
		add(f.Name, value, f.Deciding && !hasUndrawn)
	}
	if offsets := turns.Offsets(p.Turn); offsets != "" {
		add("offsets", offsets, !hasUndrawn)
	}
	for _, b := range p.Batches() {
		c.RecordCount += int(b.Count)
	}
	c.Records = w.cells(p)
	return c
}

// numberedBatch returns the first batch of a request if it has a sequence number, as those of an
// idempotent producer do. Otherwise it returns nil.
func (p *toldTurn) numberedBatch() *record.Batch {
	if all := p.Batches(); len(all) > 0 && !p.Message.Response && all[0].BaseSequence >= 0 {
		return &all[0]
	}
	return nil
}

// isUndrawn reports whether a response has a record that neither its scene nor its words show.
func (w writer) isUndrawn(p *toldTurn, offset int64) bool {
	return p.Message.Response && len(p.Batches()) > 0 && w.wordsOf(p, w.in.Lang).IsAuthors &&
		slices.ContainsFunc(p.Records.Named, func(r conversation.Record) bool {
			return r.Offset == offset && r.Marker == "" && !w.in.Cue.Subject.HasRecord(r.Record)
		})
}

func (w writer) cells(p *toldTurn) (cells []logview.Cell) {
	batches := p.Batches()
	for i := 0; i < len(batches) && len(cells) < cellsMax; i++ {
		records := w.in.Cache.Batch(&batches[i]).Records
		for j := range min(len(records), cellsMax) {
			if w.isUndrawn(p, records[j].Offset) {
				continue
			}
			cell := w.in.Cell(p.Event.Topic, &records[j])
			if cell.Kind == logview.Reset { // as the mirror's picture calls it
				cell.Note = w.in.Say("sites.stop-tile")
			}
			cells = append(cells, cell)
		}
	}
	return cells
}

// arrival returns the told turn of the message that arrives in the current turn, or of the message
// whose arrival has directly led to the turn's decision. It returns nil if there is neither.
func (s *Stepper) arrival() *toldTurn {
	at := s.current().Address
	for _, p := range slices.Backward(s.toldTurns[:s.at+1]) {
		if p.Address.Step != at.Step || p.Address.Happening != at.Happening {
			break
		}
		if p.Message != nil && p.Leg != conversation.Departure {
			return p
		}
		if n := len(p.Folded) - 1; n >= 0 && p.Folded[n].Message != nil &&
			p.Folded[n].Address.SharesHappening(at) { // its arrival has no told turn
			return &toldTurn{Turn: p.Folded[n]}
		}
	}
	return nil
}

// mapped is the offset map that has been told since the world last changed, or nil.
func (s *Stepper) mapped() *event.Event {
	for i := s.at; i > 0 && s.toldTurns[i].After == s.current().After; i-- {
		if e := &s.toldTurns[i].Event; e.Kind == event.MapBuilt {
			return e
		}
	}
	return nil
}

// Dropped lists the records that the current cleaner pass has dropped so far. They stay in the
// world until the pass ends.
func (s *Stepper) Dropped() (list []view.Selection) {
	for i := s.at; i > 0 && s.toldTurns[i].After == s.current().After; i-- {
		if p := s.toldTurns[i]; p.Event.Kind == event.RecordRemoved && p.Events == nil {
			for _, r := range p.Records.Named {
				list = append(list, view.Selection{Kind: view.SelectRecord, Node: p.From,
					Topic: p.Event.Topic, Part: p.Event.Part, ID: r.Offset})
			}
		}
	}
	return list
}

// lit returns the objects that a turn compares. For a fold, it returns the records that the folded
// turns change, or nothing if there are more than ringsMax.
func (p *toldTurn) lit() (list []conversation.Object) {
	const ringsMax = 6
	if p.Kind != conversation.Fold {
		return p.Lit
	}
	for i := range p.Folded {
		for _, o := range p.Folded[i].Lit {
			if p.Folded[i].Shows() && o.Part == conversation.RecordAt {
				list = append(list, o)
			}
		}
	}
	if len(list) > ringsMax {
		return nil
	}
	return list
}

// addMarks lights what the turn compares. A batch that is being tested stays beside its test.
func (w writer) addMarks(v *stepview.View, p *toldTurn) {
	if e := &p.Event; e.Topic >= 0 {
		v.Partition = p.After.PartName(e.Topic, e.Part)
	}
	for _, o := range p.lit() {
		mark := stepview.Mark{Node: w.node(p, o.Node), Name: nameOf(o)}
		if o.Part == conversation.LogEnd {
			mark.End = w.in.Say("steps.log-end", "n", o.Offset)
		}
		if o.Topic >= 0 {
			mark.Partition = p.After.PartName(o.Topic, o.Partition)
		}
		v.Marks = append(v.Marks, mark)
	}
	if sent := w.arrival(); sent != nil && (p.Test.Rule != "" || p.Name == conversation.Roll) &&
		!sent.Message.Response {
		v.Tested = w.cells(sent)
		if b := sent.numberedBatch(); b != nil {
			for _, id := range []api.NodeID{sent.From, sent.To} {
				v.Marks = append(v.Marks, stepview.Mark{Node: w.node(p, id), Partition: v.Partition,
					Name: fmt.Sprint(subject.NameSequence, ":", b.BaseSequence)})
			}
		}
	}
}

// fillersMax is the most records beyond a scene's subject that the picture adds, or that the words
// list as left out.
const fillersMax = 4

// appended lists the records that the told turns are said to write or copy.
func (s *Stepper) appended() (list []conversation.Record) {
	add := func(t *conversation.Turn) {
		e := &t.Event
		if e.Kind != event.Appended && e.Kind != event.Fetched || !t.Shows() {
			return
		}
		for _, r := range t.Records.Named {
			if !slices.Contains(list, r) {
				list = append(list, r)
			}
		}
	}
	for _, p := range s.toldTurns {
		for i := 0; i < len(p.Folded) && p.Kind == conversation.Fold; i++ {
			add(p.Folded[i])
		}
		add(p.Turn)
	}
	return list
}

// Widen adds to a scene's subject the records that it leaves out, if they are few. The words name
// them, so the picture has to have them too.
func (s *Stepper) Widen(cue *view.Cue) {
	if s.Head.Run.Live() || s.told == nil {
		return
	}
	if cue.Subject.HasAll() {
		s.keepFollowedInView(cue)
		return
	}
	if r := s.told.Followed; r != nil && r.Offset >= 0 {
		wider := *cue.Subject
		wider.Offsets = append(slices.Clip(wider.Offsets),
			subject.Offsets{First: r.Offset, Last: r.Offset, Partition: &r.Partition})
		cue.Subject, cue.Spotlight = &wider, &wider
	}
	var more []subject.Offsets
	for _, r := range s.written {
		if !cue.Subject.HasRecord(r.Record) {
			more = append(more,
				subject.Offsets{First: r.Offset, Last: r.Offset, Partition: &r.Partition})
		}
	}
	if len(more) <= fillersMax {
		wider := *cue.Subject
		wider.Offsets = slices.Concat(wider.Offsets, more)
		cue.Subject, cue.Spotlight = &wider, &wider
	}
}

// keepFollowedInView puts the followed record in the spotlight of a picture that shows all records,
// so that later records do not push it out of view.
func (s *Stepper) keepFollowedInView(cue *view.Cue) {
	if r := s.told.Followed; r != nil && r.Offset >= 0 && s.Followed() != "" {
		cue.Spotlight = &subject.Subject{All: true,
			Offsets: []subject.Offsets{{First: r.Offset, Last: r.Offset, Partition: &r.Partition}}}
	}
}

// leftOut names the few records that are read or fetched, and that the scene does not draw.
func (w writer) leftOut(p *toldTurn) string {
	isFetched := p.Message != nil && p.Message.Response && len(p.Batches()) > 0
	if p.Name != conversation.Consume && p.Name != conversation.Poll && !isFetched ||
		w.in.Cue.Subject.HasAll() {
		return ""
	}
	var names []string
	for _, r := range p.Records.Named {
		if !w.in.Cue.Subject.HasRecord(r.Record) && turns.Name(r) != "" {
			names = append(names, turns.Name(r))
		}
	}
	if names == nil || len(names) > fillersMax {
		return ""
	}
	return w.in.Say("steps.left-out", "records", strings.Join(names, ", "))
}
