package strip

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Content is the records of a log by their offsets.
type Content []*view.Record

// At is the record at an offset, nil if there is none.
func (c Content) At(o int64) *view.Record {
	if len(c) > 0 { // most logs have no gaps
		if i := o - c[0].Offset; i >= 0 && i < int64(len(c)) && c[i].Offset == o {
			return c[i]
		}
	}
	i := sort.Search(len(c), func(i int) bool { return c[i].Offset >= o })
	if i < len(c) && c[i].Offset == o {
		return c[i]
	}
	return nil
}

// Within counts the records of a column.
func (c Content) Within(col stage.Column) (n int) {
	for _, r := range c {
		if r.Offset >= col.From && r.Offset < col.To {
			n++
		}
	}
	return n
}

// Same tells that two places of a log hold the same, or both nothing.
func Same(a, b *view.Record) bool { return a == b || a != nil && b != nil && *a == *b }

// Log is one log before and after the step that plays.
type Log struct {
	Node          api.NodeID
	Topic, Part   int32
	Before, After *log.Log
	Now           *log.Log // what is told in words: the later of the two once the step is complete
	Had, Has      Content
}

// RecordsMost is how many records of a log are looked at: older ones are one column.
const RecordsMost = 1500

// Play is the step that plays: when its events happen, and how far it has come once time has
// passed.
type Play struct {
	in   *view.Input
	Wins []story.Window
	T    float32
}

// Playing reads a moment.
func Playing(in *view.Input) Play {
	if in.Phase >= 1 {
		return Play{in: in, T: 1}
	}
	still := story.Window{From: in.Beat.Still(), To: 1}
	return Play{in, story.Windows(in.Step, in.Beat, nil), theme.InOut(still.Ease(in.Phase))}
}

// Log reads what a log holds in both worlds.
func (p *Play) Log(node api.NodeID, topic, part int32, before, after *log.Log) Log {
	l := Log{Node: node, Topic: topic, Part: part, Before: before, After: after, Now: after}
	if p.T < 1 {
		l.Now = before
	}
	l.Has = p.content(after)
	l.Had = l.Has
	if before != after {
		l.Had = p.content(before)
	}
	return l
}

func (p *Play) content(l *log.Log) Content {
	type contentOf struct{ log *log.Log }
	return view.Memo(p.in.Cache, contentOf{l}, func() (out Content) {
		for i := range l.Segments {
			p.in.Cache.Each(&l.Segments[i], l.EndOffset-RecordsMost, l.EndOffset,
				func(r *view.Record) { out = append(out, r) })
		}
		return slices.Clip(out)
	})
}

// Comes is how far the records of an offset have come to a log in the step that plays.
func (p *Play) Comes(l *Log, o int64) float32 {
	for i := range p.Wins {
		e := &p.in.Step.Events[i]
		if (e.Kind == event.Appended || e.Kind == event.Fetched) && l.About(e) && e.From <= o &&
			o <= e.To {
			return theme.InOut(p.motion(i).Ease(p.in.Phase))
		}
	}
	return p.T
}

// motion is the part of an event's time in which its records move. The rest is for the markers.
func (p *Play) motion(i int) story.Window {
	const share = 0.8
	w := p.Wins[i]
	return story.Window{From: w.From, To: draw.Lerp(w.From, w.To, share)}
}

// Settled is how far a log's markers have moved in the step that plays. They start once the records
// of its partition have landed or gone.
func (p *Play) Settled(l *Log) float32 {
	var landed float32
	for i := range p.Wins {
		e := &p.in.Step.Events[i]
		moves := e.Kind == event.Appended || e.Kind == event.Fetched ||
			e.Kind == event.RecordRemoved
		if moves && e.Topic == l.Topic && e.Part == l.Part {
			landed = max(landed, p.motion(i).To)
		}
	}
	if landed == 0 {
		return p.T
	}
	return theme.InOut(story.Window{From: landed, To: 1}.Ease(p.in.Phase))
}

// Goes is how far the records of an offset have left a log in the step that plays: with the end of
// the log that is cut off, or in a pass.
func (p *Play) Goes(l *Log, o int64) float32 {
	if to, t := p.Cut(l); o >= to {
		return t
	}
	for i := range p.Wins {
		if e := &p.in.Step.Events[i]; e.Kind == event.RecordRemoved && l.About(e) && e.From == o {
			return theme.InOut(p.motion(i).Ease(p.in.Phase))
		}
	}
	return p.T
}

// Scanned is how far the cleaner has read a log in the step that plays. It removes records only
// after that.
func (p *Play) Scanned(l *Log) float32 {
	if scan, shown := p.scan(l); shown {
		return theme.InOut(scan.Ease(p.in.Phase))
	}
	return p.T
}

// scan is when the cleaner builds its offset map, if the step gives time to that and to the rest.
func (p *Play) scan(l *Log) (window story.Window, shown bool) {
	for i, w := range p.Wins {
		if e := &p.in.Step.Events[i]; e.Kind == event.MapBuilt && l.About(e) {
			return w, w.From < w.To && w.To < 1
		}
	}
	return window, false
}

// Cut is where a log is cut off in the step that plays, and how far that is.
func (p *Play) Cut(l *Log) (to int64, t float32) {
	for i := range p.Wins {
		if e := &p.in.Step.Events[i]; e.Kind == event.Truncated && l.About(e) {
			return e.To, theme.InOut(p.Wins[i].Ease(p.in.Phase))
		}
	}
	return l.Before.EndOffset, 1
}

// About tells that an event happened to the log.
func (l *Log) About(e *event.Event) bool {
	return e.Node == l.Node && e.Topic == l.Topic && e.Part == l.Part
}

// End is the log end offset: it moves with the records that come.
func (p *Play) End(l *Log, ax *stage.Axis) stage.Moving {
	a, b := l.Before.EndOffset, l.After.EndOffset
	if p.in.Phase < 1 {
		to, t := p.Cut(l)
		if t < 1 {
			return ax.Way(a, to, t)
		}
		a = to
	}
	if a >= b || b-a > 64 || p.in.Phase >= 1 {
		return ax.Way(a, b, p.T)
	}
	pos := ax.Within(a)
	off := a
	for o := a; o < b; o++ {
		t := p.Comes(l, o)
		pos += t * (ax.Within(o+1) - ax.Within(o))
		if t >= 1 {
			off = o + 1
		}
	}
	return stage.Moving{Pos: pos, Off: off}
}

// Undecided tells that a record belongs to a transaction that is still open on this replica.
func (l *Log) Undecided(r *view.Record) bool {
	ongoing := l.Now.Producers.Ongoing
	if r.Offset >= l.Now.EndOffset { // it is still landing
		ongoing = l.After.Producers.Ongoing
	}
	for _, t := range ongoing {
		if r.Txn && t.ProducerID == r.Pid && r.Offset >= t.FirstOffset {
			return true
		}
	}
	return false
}

// Aborted tells that the replica's transaction index names the record's transaction.
func (l *Log) Aborted(r *view.Record) bool {
	return r.Kind <= view.KindTombstone && view.Aborted(l.Now, r)
}

// Source is the broker from which a log fetches in the step that plays; 0 if it does not fetch.
func (p *Play) Source(l *Log) api.NodeID {
	for i := range p.Wins {
		if e := &p.in.Step.Events[i]; e.Kind == event.Fetched && l.About(e) {
			return e.Peer
		}
	}
	return 0
}
