package disk

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// shot is one moment of one partition on one broker.
type shot struct {
	ui.Kit
	screen
	in            *view.Input
	node          api.NodeID
	topic, part   int32
	before, after *log.Log
	wins          []story.Window
	// t is how far the step has come without its clock.
	t        float32
	upTo     int64   // the offset up to which all batches lie in their files
	px       float32 // the size of words
	sweep    *sweep
	marksFit bool // index entries have room for their offsets
	search   *search
	start    *start
	spots    map[int64]draw.Box // where the batches or records stand that are about to move

	// named is what the scene is about, and subject the part of it that this stop is about.
	named, subject *subject.Subject
	past           *history // see history
	idle           bool     // the log does not exist yet

	layout *layout
	box    draw.Box // of the broker and what stands under it
	// tapes are where the files in bytes have been drawn, by base offset, at scale points a byte.
	tapes map[int64]draw.Box
	scale float32
}

// open finds the partition that is looked at: that of the selected thing, of the cast or of the
// focus, or else the first one.
func (sc screen) open(k ui.Kit, in *view.Input, area draw.Box) *shot {
	topic, part, focused := in.Cue.Partition(in.After)
	if !focused {
		topic, part = cluster.FirstTopic(in.After), 0
	}
	if cast := in.Cue.Scene.Cast.Topics; len(cast) > 0 && !in.Cue.Pinned {
		if named, ok := cluster.TopicNamed(in.AtStop().After, cast[0]); ok && named != topic {
			topic, part = named, 0
		}
	}
	if q := &in.Select; q.Kind == view.SelectRecord || q.Kind == view.SelectSegment {
		topic, part = q.Topic, q.Part
	}
	return sc.openLog(k, in, area, topic, part)
}

// openLog takes the leader's replica of a partition, unless the cast or the reader chose another.
func (sc screen) openLog(k ui.Kit, in *view.Input, area draw.Box, topic, part int32) *shot {
	s := &shot{Kit: k, screen: sc, in: in, t: 1, px: wordsIn(area), topic: topic, part: part,
		spots: map[int64]draw.Box{}, tapes: map[int64]draw.Box{}}
	s.named = cmp.Or(in.Cue.Subject, &subject.Subject{All: true})
	s.subject = cmp.Or(in.Cue.Spotlight, s.named)
	s.node = cluster.LeaderOf(in.After, topic, part)
	if cast := in.Cue.Scene.Cast.Brokers; !cast.Allows(s.node.String()) {
		for r := range cluster.Replicas(in.After) {
			if r.Topic == topic && r.Part == part && cast.Allows(r.Node.String()) {
				s.node = r.Node
				break
			}
		}
	}
	if n := in.Cue.Place.Node; in.Cue.Pinned && cluster.Log(in.After, n, s.topic, s.part) != nil {
		s.node = n
	}
	if n := in.Select.Node; cluster.Log(in.After, n, s.topic, s.part) != nil { // another replica
		s.node = n
	}
	s.after = cluster.Log(in.After, s.node, s.topic, s.part)
	s.before = s.after
	if s.after == nil {
		return s
	}
	s.upTo = s.after.EndOffset
	if in.Phase < 1 {
		s.play()
	}
	if sc.indexed {
		s.search = s.searched()
	}
	if sc.startup {
		s.start = s.begins()
	}
	return s
}

// play finds how far the step has come.
func (s *shot) play() {
	in := s.in
	if l := cluster.Log(in.Before, s.node, s.topic, s.part); l != nil {
		s.before = l
	}
	s.wins = story.Windows(in.Step, in.Beat, nil)
	s.t = story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
	s.upTo = s.end()
	s.sweep = s.swept()
}

// wordsIn is the size of labels on a stage.
func wordsIn(b draw.Box) float32 {
	if b.W >= wideLeast {
		return theme.Body + 1
	}
	return theme.Body
}

// logs are the log at the stop, and at the start of the way there if that lies in the scene.
func (s *shot) logs() []*log.Log {
	start, _ := s.ends()
	if s.in.Cue.From >= s.in.Cue.Scene.From {
		return []*log.Log{s.after, start}
	}
	return []*log.Log{s.after}
}

func logsOf(stops []*shot) (all []*log.Log) {
	for _, s := range stops {
		all = append(all, s.logs()...)
	}
	return all
}

// ends returns the log at the start and at the end of the transition.
func (s *shot) ends() (start, end *log.Log) {
	at := func(w *cluster.World, fallback *log.Log) *log.Log {
		if w != nil && cluster.Log(w, s.node, s.topic, s.part) != nil {
			return cluster.Log(w, s.node, s.topic, s.part)
		}
		return fallback
	}
	return at(s.in.Cue.Start, s.before), at(s.in.Cue.End, s.after)
}

// world is the later of the two worlds as soon as it is near.
func (s *shot) world() *cluster.World {
	if s.t < 0.5 {
		return s.in.Before
	}
	return s.in.After
}

// shown draws what is there in part half transparent.
func (s *shot) shown(k float32, do func()) {
	switch {
	case k <= 0:
	case k < 1:
		s.Faded(k*0.99, do)
	default:
		do()
	}
}

// now is the log that is told in words: the later of the two as soon as it is near.
func (s *shot) now() *log.Log {
	if s.t < 0.5 {
		return s.before
	}
	return s.after
}

// clockMS is the broker's clock.
func (s *shot) clockMS() int64 { return s.in.Clock().MS() }

// about tells that an event happened to the log.
func (s *shot) about(e *event.Event) bool {
	return e.Node == s.node && e.Topic == s.topic && e.Part == s.part
}

// when is how far the event of a kind that fits is; without one, how far the whole step is.
func (s *shot) when(k event.Kind, fits func(e *event.Event) bool) float32 {
	for i, win := range s.wins {
		if e := &s.in.Step.Events[i]; e.Kind == k && s.about(e) && fits(e) {
			return win.Ease(s.in.Phase)
		}
	}
	return s.t
}

// dir is the name of the partition's directory.
func (s *shot) dir() string { return s.in.After.PartName(s.topic, s.part) }

var fitting = logview.Fitting

// row writes texts beside each other, as many as there is room for, and returns where they end.
func (s *shot) row(b draw.Box, gap float32, list ...word) float32 {
	x := b.X
	s.At(draw.Labels, func() {
		for _, t := range list {
			width := t.w.Width(t.text)
			if t.text == "" {
				continue
			}
			if x+width > b.Right()+0.5 {
				return
			}
			s.TextIn(draw.B(x, b.Y, width+1, b.H), t.text, t.w)
			x += width + gap
		}
	})
	return x
}

// word is a text and how it is written.
type word struct {
	text string
	w    draw.Words
}
