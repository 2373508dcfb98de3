package inspector

import (
	"fmt"
	"slices"

	"highwater/ops/compare"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// aboutCopies answers whether readers get the same from both copies.
func (p *pic) aboutCopies() []para {
	var list []para
	if !p.small {
		list = append(list, para{text: p.say("same.head"), head: true})
	}
	m := &p.Match
	switch {
	case len(p.Copies) < 2:
		return append(list, para{text: p.say("same.second")})
	case m.Fault != "":
		return append(list, para{text: m.Fault, pair: p.T.Gone})
	case m.Report == nil:
		return append(list, para{text: p.say("same.reading"), pair: p.T.Flight})
	}
	r := m.Report
	list = append(list, p.aboutPairs()...)
	total := int64(len(r.Found)) + r.More
	switch {
	case total > 0:
		list = append(list, para{text: p.say("same.no", "n", total), pair: p.T.Gone})
	case r.Complete() && !r.Agree():
		list = append(list, para{text: p.say("same.not-quite"), pair: p.T.Gone})
	case r.Complete() && r.Disjoint():
		list = append(list, para{text: p.say("same.disjoint"), pair: p.T.Wait})
	case r.Complete():
		list = append(list, para{text: p.say("same.yes"), pair: p.T.Live},
			para{text: p.say("same.scope")})
	default:
		list = append(list, para{text: p.say("same.perhaps"), pair: p.T.Wait})
	}
	list = slices.Concat(list, p.aboutRecords(), p.aboutDamage())
	if r.PolicyAssumed() {
		list = append(list, para{text: p.say("same.assumed"), pair: p.T.Wait})
	}
	policy := p.Care.compareOptions()
	list = append(list, para{chips: []ui.Say{
		{Line: "policy compact", Name: "compact", On: policy.Compacted},
		{Line: "policy delete", Name: "delete", On: policy.Uncompacted},
	}})
	if m.Chosen >= 0 && m.Chosen < len(r.Found) {
		list = append(list, p.aboutDifference(m.Chosen)...)
	}
	return append(list, p.harmless()...)
}

// brokerWritten are the topics that reject producers (Topic.isInternal).
var brokerWritten = []string{"__consumer_offsets", "__transaction_state", "__share_group_state"}

func (p *pic) stepKey(action compare.Action) string {
	if action == compare.Reconcile && slices.Contains(brokerWritten, p.Care.subject.topic) {
		return "same.step-reconcile-internal"
	}
	return "same.step-" + string(action)
}

// differenceKey is the key of the text that names a divergence.
func differenceKey(d *compare.Divergence) string {
	if d.Kind == compare.DeletedComesBack && d.Readings[1-d.Replica].Offset < 0 {
		return "differ.ambiguous"
	}
	return "differ." + d.Kind.String()
}

// explanationKey is the key of the text that says what the files show.
func explanationKey(d *compare.Divergence) string {
	switch {
	case d.WrongIndex:
		return "differ.wrong-index-why"
	case d.Overwritten:
		return "differ.missed-marker-why"
	}
	return differenceKey(d) + "-why"
}

// hasAlternative reports that a divergence is ambiguous, and that its own text does not say so.
func hasAlternative(d *compare.Divergence) bool {
	return d.Ambiguous() && d.Kind != compare.OtherRecord && differenceKey(d) != "differ.ambiguous"
}

func (p *pic) differenceName(d *compare.Divergence) string {
	if hasAlternative(d) || d.Unconfirmed || d.Overwritten && !d.WrongIndex {
		return p.say(differenceKey(d)) + "?"
	}
	return p.say(differenceKey(d))
}

// aboutDifference names what has happened, with what both copies give, and what helps.
func (p *pic) aboutDifference(i int) []para {
	f := &p.Match.Report.Found[i]
	list := []para{{text: fmt.Sprint(i+1, ". ") + p.differenceName(f), head: true}}
	names := []any{"copy", p.sideLabel(f.Replica), "other", p.sideLabel(1 - f.Replica),
		"at", f.Offset, "key", p.key(f.Key, -1), "pid", f.Producer}
	list = append(list, para{text: p.say(explanationKey(f), names...), pair: p.T.Gone})
	if f.Overwritten {
		list = append(list, para{text: p.say("differ.overwritten")})
	}
	if f.Unconfirmed {
		list = append(list, para{text: p.say("differ.unconfirmed"), pair: p.T.Wait})
	}
	if hasAlternative(f) {
		list = append(list, para{text: p.say("differ."+f.Alternative().String()+"-or", names...),
			pair: p.T.Wait})
	}
	if f.Kind != compare.OtherRecord && f.Kind != compare.StuckLSO {
		for side := range f.Readings {
			list = append(list, para{text: p.say("same.gives", "copy", p.sideLabel(side)) + " " +
				p.gives(&f.Readings[side]), data: true})
		}
	}
	list = append(list, para{text: p.say("same.causes"), head: true})
	for _, cause := range f.Causes() {
		list = append(list, para{text: p.say("same.cause-" + string(cause)), pair: p.T.Plain})
	}
	list = append(list, para{text: p.say("same.steps"), head: true})
	for n, step := range p.Match.Report.Advice() {
		replica := max(step.Replica, 0)
		list = append(list, para{text: fmt.Sprint(n+1, ". ") +
			p.say(p.stepKey(step.Action), "copy", p.sideLabel(replica), "other",
				p.sideLabel(1-replica))})
	}
	return list
}

// gives is what a reader gets for a key.
func (p *pic) gives(r *compare.Reading) string {
	if r.Gone() {
		return p.say("same.nothing")
	}
	text := p.secret(r.Value, -1)
	if p.masked {
		text = "(" + i18n.Bytes(p.Lang, int64(r.Size)) + ")"
	} else if len(r.Value) < r.Size {
		text = shortened(r.Value, r.Size)
	}
	return text + " · offset " + i18n.Number(r.Offset)
}

// harmless tells what differs without a reader noticing.
func (p *pic) harmless() []para {
	r := p.Match.Report
	var list []para
	add := func(pair theme.Pair, key string, args ...any) {
		list = append(list, para{text: p.say(key, args...), pair: pair})
	}
	a, b := &r.Sides[0], &r.Sides[1]
	if a.Start != b.Start {
		further := 0
		if b.Start > a.Start {
			further = 1
		}
		add(p.T.Plain, "same.retention", "copy", p.sideLabel(further), "from", r.From)
	}
	if a.End != b.End {
		short := 0
		if b.End < a.End {
			short = 1
		}
		add(p.T.Plain, "same.behind", "copy", p.sideLabel(short), "n", max(a.End, b.End)-min(a.End,
			b.End))
	}
	for i := range r.Sides {
		if n := r.Sides[i].Only; n > 0 {
			add(p.T.Wait, "same.only", "copy", p.sideLabel(i), "n", n)
		}
	}
	if n := r.Rewritten - r.Retimed; n > 0 {
		add(p.T.Plain, "same.rewritten", "n", n)
	}
	if r.Retimed > 0 && r.Others == 0 {
		add(p.T.Wait, "same.retimed", "n", r.Retimed)
	}
	if r.Epochs > 0 {
		add(p.T.Plain, "same.epochs", "n", r.Epochs)
	}
	for i := range r.Sides {
		list = append(list, p.uncompared(&r.Sides[i], p.sideLabel(i))...)
	}
	if len(list) > 0 {
		list = append([]para{{text: p.say("same.harmless"), head: true}}, list...)
	}
	return list
}

// uncompared says what the comparison could not rely on in one replica.
func (p *pic) uncompared(s *compare.Side, label string) (list []para) {
	add := func(n int64, pair theme.Pair, key string) {
		if n > 0 {
			list = append(list, para{pair: pair,
				text: p.say(key, "copy", label, "n", n, "at", s.LimitOffset)})
		}
	}
	add(s.Unread-s.TooLarge, p.T.Gone, "same.unread")
	add(s.TooLarge, p.T.Wait, "same.too-large")
	add(s.Misindexed, p.T.Gone, "same.misindexed")
	if s.MarkersOnly {
		list = append(list, para{text: p.say("same.markers-only", "copy", label)})
	}
	return list
}

// differences lists them with what each copy gives.
func (p *pic) differences(b draw.Box) {
	cols := []column{{name: "№", right: true}, {name: p.say("same.what"), rank: 1, words: true},
		{name: p.say("files.offset"), right: true, rank: 3}, {name: p.say("files.key"), rank: 2},
		{name: p.say("same.gives", "copy", p.sideLabel(0))},
		{name: p.say("same.gives", "copy", p.sideLabel(1))}}
	found := p.Match.Report.Found
	n := fits(b.H)
	first := min(max(p.Match.Chosen-n/2, 0), max(len(found)-n, 0))
	var rows []row
	for i := first; i < len(found) && len(rows) < n; i++ {
		f := &found[i]
		r := row{line: fmt.Sprint("differ ", i), on: i == p.Match.Chosen, pair: p.T.Gone}
		r.cells = []string{fmt.Sprint(i + 1), p.differenceName(f), i18n.Number(f.Offset),
			keyCell(f.Key), "—", "—"}
		if f.Kind != compare.OtherRecord && f.Kind != compare.StuckLSO {
			r.cells[4], r.cells[5] = p.gives(&f.Readings[0]), p.gives(&f.Readings[1])
		}
		rows = append(rows, r)
	}
	p.table(b, cols, rows)
}
