package inspector

import (
	"fmt"
	"slices"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// otherTopic returns two different topic IDs among the replicas, if there are any.
func otherTopic(copies []*Copy) (first, other string) {
	for _, c := range copies {
		id := inspect.TopicID(c.Files)
		if first == "" {
			first = id
		} else if id != "" && id != first {
			return first, id
		}
	}
	return "", ""
}

// showPair selects the two replicas whose records are shown.
func (d *Desk) showPair(group *compare.Group, pair compare.Pair) {
	d.scene.Match = Match{Report: pair.Report, Chosen: -1, group: group,
		sides: [2]int{pair.A, pair.B}}
	d.scene.Look.Words = 0
	d.near(pair.From)
	d.differ(0)
}

// selectPair performs "pair A B".
func (d *Desk) selectPair(arguments string) error {
	var a, b int
	m := &d.scene.Match
	if _, err := fmt.Sscan(arguments, &a, &b); err != nil || m.pair(a, b).Report == nil {
		return fmt.Errorf("pair %s: expected the numbers of two compared replicas", arguments)
	}
	d.showPair(m.group, m.pair(a, b))
	return nil
}

// pair returns the comparison of two replicas, or the zero Pair.
func (m *Match) pair(a, b int) compare.Pair {
	if m.group != nil {
		for _, p := range m.group.Pairs {
			if p.A == min(a, b) && p.B == max(a, b) {
				return p
			}
		}
	}
	return compare.Pair{}
}

// sideLabel names side 0 or 1 of the selected pair.
func (p *pic) sideLabel(side int) string { return compare.Label(p.Match.sides[side]) }

// aboutPairs offers every pair of three or more replicas, those that disagree first.
func (p *pic) aboutPairs() []para {
	if len(p.Copies) < 3 {
		return nil
	}
	var differing, agreeing []ui.Say
	for _, pair := range p.Match.group.Pairs {
		list, sign := &differing, " ≠ "
		if pair.Agree() {
			list, sign = &agreeing, " = "
		} else if !pair.Complete() {
			sign = " ? "
		}
		*list = append(*list, ui.Say{Line: fmt.Sprint("pair ", pair.A, pair.B),
			Name: pair.Label(0) + sign + pair.Label(1), On: pair.Report == p.Match.Report})
	}
	list := []para{{text: p.say("same.pairs", "n", len(p.Copies))}}
	for chips := range slices.Chunk(append(differing, agreeing...), 4) {
		list = append(list, para{chips: chips})
	}
	return list
}

// otherReplicas draws the replicas outside the selected pair on the same ruler, each compared with
// the pair's first replica. They take at most a third of the height. It returns the space left.
func (p *pic) otherReplicas(r *ruler, b draw.Box) draw.Box {
	const nameHeight, gap = 18, 6
	m := &p.Match
	room := b.H / 3
	height := min(max(room/float32(len(p.Copies))-nameHeight, 10), 46)
	for i, c := range p.Copies {
		if slices.Contains(m.sides[:], i) || room < nameHeight+height+gap {
			continue
		}
		room -= nameHeight + height + gap
		pair, side := m.pair(m.sides[0], i), 0
		if pair.B == i {
			side = 1
		}
		var row draw.Box
		row, b = b.CutTop(nameHeight+height, gap)
		name, lane := row.CutTop(nameHeight, 0)
		key, ink := "same.unlike", p.T.Gone.Edge
		if pair.Agree() {
			key, ink = "same.like", p.T.Live.Edge
		}
		verdict, words := p.say(key, "copy", p.sideLabel(0)), p.T.Words(theme.Small).In(ink)
		right, name := name.CutRight(words.Width(verdict)+1, 8)
		p.TextIn(right, verdict, words)
		label, name := name.CutLeft(20, 0)
		p.TextIn(label, compare.Label(i), p.T.Words(theme.Body).Bold())
		p.TextHead(name, shown(c.Path), p.T.Data(theme.Small).In(p.T.Mute))
		p.lane(r, lane, pair.Report, side)
		p.Hit(draw.Hit{Box: row, Line: fmt.Sprint("pair ", pair.A, pair.B),
			Say: compare.Label(i) + " " + verdict})
	}
	return b
}

// aboutRecords reports lost first segments, and records that differ behind equal latest values.
func (p *pic) aboutRecords() []para {
	r := p.Match.Report
	var list []para
	for i, s := range r.Sides {
		if s.LostBelow > 0 {
			list = append(list, para{pair: p.T.Gone,
				text: p.say("same.lost-start", "copy", p.sideLabel(i), "from", s.LostBelow)})
		}
		if s.Exposed > 0 && r.Same() {
			list = append(list, para{pair: p.T.Gone, text: p.say("same.exposed", "n", s.Exposed,
				"copy", p.sideLabel(i), "other", p.sideLabel(1-i))})
		}
	}
	if r.Agree() && !r.SameRecords() {
		list = append(list, para{text: p.say("same.other-records"), pair: p.T.Wait})
	}
	return list
}

// aboutDamage gives the first error of each replica.
func (p *pic) aboutDamage() (list []para) {
	for i, c := range p.Copies {
		if c.Report == nil {
			continue
		}
		findings := c.Report.Findings
		if at := slices.IndexFunc(findings, func(f inspect.Finding) bool {
			return f.Level == inspect.Error || f.Key == "high-watermark-beyond"
		}); at >= 0 {
			f := &findings[at]
			list = append(list, para{pair: p.level(f.Level), line: fmt.Sprint("copy ", i),
				text: p.say("same.damaged", "copy", compare.Label(i)) + " " + p.finding(f)})
		}
	}
	return list
}
