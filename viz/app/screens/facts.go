package screens

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

func addFact(s *Selected, name, value string) {
	s.Facts = append(s.Facts, [2]string{name, value})
}

func (d Moment) addState(out *Selected, up bool) {
	state := d.say("fact.up")
	if !up {
		state = d.say("stage.down")
	}
	addFact(out, d.say("fact.state"), state)
}

func (d Moment) brokerFacts(w *world.World, sel *view.Selection, out *Selected) {
	out.Kind, out.Title = "broker", d.say("stage.broker", "n", cluster.Number(sel.Node))
	if !cluster.HasBroker(w, sel.Node) {
		return
	}
	d.addState(out, cluster.Up(w, sel.Node))
	for _, r := range cluster.ReplicasIn(w, sel.Node.Cluster()) {
		if r.Node == sel.Node {
			addFact(out, w.PartName(r.Topic, r.Part), i18n.Bytes(d.Lang, r.Log.SizeInBytes()))
		}
	}
}

func (d Moment) messageFacts(w *world.World, sel *view.Selection, out *Selected) {
	out.Kind, out.Title = "message", d.say("fact.message", "n", sel.ID)
	m := cluster.MessageNamed(w, sel.ID)
	if m == nil {
		return
	}
	addFact(out, d.say("fact.from"), d.say("stage.node", "name", w.Name(m.From)))
	addFact(out, d.say("fact.to"), d.say("stage.node", "name", w.Name(m.To)))
	if !m.Arrived {
		addFact(out, d.say("fact.due"), i18n.Duration(d.Lang, api.Span(m.Due-w.Now).MS()))
	}
}

func (d Moment) segmentFacts(l *log.Log, sel *view.Selection, out *Selected) {
	out.Kind, out.Title = "segment", fmt.Sprintf("%020d.log", sel.ID)
	copied := slices.IndexFunc(l.Remote, func(r log.RemoteSegment) bool {
		return r.BaseOffset == sel.ID
	})
	for i := range l.Segments {
		if l.Segments[i].BaseOffset != sel.ID {
			continue
		}
		state := d.say("fact.closed")
		if i == len(l.Segments)-1 {
			state = d.say("stage.active")
		}
		if copied >= 0 {
			state += " · " + d.say("file.remote")
		}
		d.fileFacts(&l.Segments[i], l, state, out)
		return
	}
	if copied >= 0 {
		d.fileFacts(&l.Remote[copied].Segment, l, d.say("file.remote"), out)
		return
	}
	for _, file := range l.Doomed {
		if file.Base == sel.ID {
			out.Title = file.Name
			addFact(out, d.say("fact.bytes"), i18n.Bytes(d.Lang, file.Size))
			addFact(out, d.say("fact.state"), d.say("fact.doomed"))
			addFact(out, d.say("fact.gone-in"), i18n.Duration(d.Lang,
				max(file.Due-d.World.Now.MS(), 0)))
			return
		}
	}
}

// fileFacts are what is in a segment, wherever it lies.
func (d Moment) fileFacts(seg *log.Segment, l *log.Log, state string, out *Selected) {
	n := int64(0)
	for j := range seg.Batches {
		n += int64(seg.Batches[j].Count)
	}
	addFact(out, d.say("fact.state"), state)
	addFact(out, d.say("fact.bytes"), d.say("fact.of", "n", int64(seg.Size),
		"of", l.Config.SegmentSize()))
	addFact(out, d.say("fact.records"), d.say("fact.n", "n", n))
	addFact(out, d.say("fact.batches"), d.say("fact.n", "n", len(seg.Batches)))
	addFact(out, ".index", d.say("fact.entries", "n", len(seg.Index)))
	addFact(out, ".timeindex", d.say("fact.entries", "n", len(seg.TimeIndex)))
}

func (d Moment) recordFacts(l *log.Log, sel *view.Selection, out *Selected) {
	out.Kind, out.Title = "record", d.say("fact.offset", "n", sel.ID)
	seg := &log.Segment{}
	if i := l.SegmentIndex(sel.ID); i >= 0 && i < len(l.Segments) {
		seg = &l.Segments[i]
	}
	for j := range seg.Batches {
		b := &seg.Batches[j]
		if sel.ID < b.BaseOffset || sel.ID > b.LastOffset() {
			continue
		}
		recs, err := b.Records()
		for k := range recs {
			if r := &recs[k]; err == nil && r.Offset == sel.ID {
				addFact(out, d.say("fact.key"), text(r.Key, 32))
				addFact(out, d.say("fact.value"), text(r.Value, 32))
				addFact(out, d.say("fact.time"), i18n.Duration(d.Lang, r.Timestamp-api.Start.MS()))
			}
		}
		if len(out.Facts) == 0 {
			break
		}
		addFact(out, d.say("fact.batch"), fmt.Sprintf("%d–%d · %s", b.BaseOffset, b.LastOffset(),
			i18n.Bytes(d.Lang, int64(b.Size()))))
		addFact(out, d.say("fact.position"), d.say("fact.n", "n", int64(seg.Positions[j])))
		if h, ok := b.DeleteHorizon(); ok {
			addFact(out, d.say("fact.horizon"), i18n.Duration(d.Lang, h-api.Start.MS()))
		}
		return
	}
	addFact(out, d.say("fact.state"), d.say("fact.gone"))
}

// text shows a key or a value. Null is told from the empty one; bytes that are no text are dots.
func text(p []byte, most int) string {
	if p == nil {
		return "null"
	}
	p = bytes.Map(func(r rune) rune {
		if r < ' ' || r == utf8.RuneError {
			return '·'
		}
		return r
	}, p[:min(len(p), 2*(most+utf8.UTFMax))]) // values can be large
	switch {
	case len(p) == 0:
		return "\"\""
	case len(p) > most:
		return string(p[:most]) + "…"
	}
	return string(p)
}

func addFacts(s *Selected, facts []view.Fact) {
	for _, f := range facts {
		addFact(s, f.Name, f.Value)
	}
}
