package mirror

import (
	"highwater/viz/cluster"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/screen/states"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// priceMark crosses out what the arrow that is aimed at would delete from a log.
func (s *scene) priceMark(l *sitelogs.Lane) (m mark, aimed bool) {
	if s.Link == nil || l.Source != nil {
		return m, false
	}
	aim, isAimed := states.Aimed(&s.Canvas)
	if !isAimed {
		return m, false
	}
	from, to := aim.From, aim.To
	if to != l.Site {
		return s.matchMark(l, aim)
	}
	m = mark{id: "price", tone: view.ToneState, text: s.In.Say("sites.deletes-nothing")}
	m.extend(stage.Column{From: l.After.LogStart, To: l.After.EndOffset})
	if !aim.IsStart {
		return m, true
	}
	var records, lost int64
	for _, tp := range s.MirroredPartitions() {
		d := s.In.After.MirrorWouldDelete(from, to, tp)
		records, lost = records+d.Records*s.Scale(), lost+d.Lost*s.Scale()
		if tp == l.Partition() && d.Records > 0 {
			m.Column, m.shape = stage.Column{From: d.From, To: d.To}, crossedOut
		}
	}
	if records > 0 {
		m.tone, m.text = view.ToneGone, s.In.Say("sites.would-delete", "n", records)
	}
	if lost < records {
		m.text = s.In.Say("sites.would-recopy", "lost", lost)
	}
	m.short = m.text
	if len(s.MirroredPartitions()) > 1 {
		m.text = s.In.Say("sites.over-all", "text", m.text)
	}
	return m, true
}

// matchMark says what a source knows of the records that it shares with the destination of a start.
// The destination keeps only those that the source can vouch for.
func (s *scene) matchMark(l *sitelogs.Lane, aim states.Aim) (m mark, shown bool) {
	from, to := aim.From, aim.To
	if !aim.IsStart || from != l.Site || s.Ends == nil {
		return m, false
	}
	d := s.In.After.MirrorWouldDelete(from, to, l.Partition())
	m = mark{id: "match", shape: bracketed, tone: view.ToneState,
		Column: stage.Column{From: l.After.LogStart, To: d.From},
		text:   s.In.Say("sites.match-known", "site", cluster.Letter(from))}
	if d.From <= s.Lanes[to].After.LogStart {
		m.To, m.tone = s.Ends.Offset, view.ToneGone
		m.text = s.In.Say("sites.match-unknown", "site", cluster.Letter(from))
	}
	return m, d.Records > 0 && m.From < m.To
}

// billedMarks count each group's rereads in the copy of one tool, as if the other did not run.
func (s *scene) billedMarks(l *sitelogs.Lane) (list []mark) {
	for _, group := range s.In.Mirrors.Bill(s.In.Told()).Again {
		n := group.Mirror
		if l.Source != nil {
			n = group.Maker
		}
		if l.Site == s.Relays[0].To {
			list = append(list, mark{id: "reread " + group.Group, tone: view.ToneWait,
				text: s.In.Say("mirror.reread", "name", group.Group, "n", n)})
		}
	}
	return list
}
