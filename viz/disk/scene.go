package disk

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/internal/base/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// scene is one moment of one partition on the broker that leads it.
type scene struct {
	ui.Kit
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
	indexed  bool // the indexes are shown too
	marksFit bool // index entries have room for their offsets
	search   *search
	start    *start
	spots    map[int64]draw.Box // where the batches or records stand that are about to move

	subject *subject.Subject
	past    *history // see history

	width           float32  // of the picture
	cardRow         draw.Box // the room for the consumers' cards
	cardOwns        bool     // its only card holds the outcome
	pointersDropped bool
}

// besideLeast is the height in which two scenes can stand above each other.
const besideLeast = 260

// each draws a run, or two above each other.
//
// The picture shows one setting by itself: it is not written beside the others.
func each(k ui.Kit, in *view.Input, area draw.Box, f view.Form, shown string,
	do func(*scene, draw.Box)) {
	margin := f.Margin()
	if area.W < 500 {
		margin = view.FormFigure.Margin()
	}
	view.WithLegend(k, in, area.Pad(margin, 0), func(b draw.Box) { drawRuns(k, in, b, shown, do) })
}

func drawRuns(k ui.Kit, in *view.Input, area draw.Box, shown string, do func(*scene, draw.Box)) {
	first, second := view.Halves(k, in, area, besideLeast)
	if open(k, in, first).show(first, shown, do); !second.Empty() {
		open(k, in.Beside, second).show(second, shown, do)
	}
}

func (s *scene) show(area draw.Box, shown string, do func(*scene, draw.Box)) {
	if s.in.Need(area.H, 240); s.after == nil {
		s.nothing(area)
		return
	}
	s.Clipped(area.Pad(-12, -4), func() {
		do(s, s.head(area, shown))
		s.drawCards()
	})
}

// open finds the partition that is looked at: that of the selected thing, else the first one.
func open(k ui.Kit, in *view.Input, area draw.Box) *scene {
	s := &scene{Kit: k, in: in, t: 1, px: wordsIn(area), width: area.W,
		topic: cluster.FirstTopic(in.After),
		spots: map[int64]draw.Box{}}
	s.subject = cmp.Or(in.Cue.Subject, &subject.Subject{All: true})
	if topic, part, ok := in.Cue.Partition(in.After); ok {
		s.topic, s.part = topic, part
	}
	if q := &in.Select; q.Kind == view.SelectRecord || q.Kind == view.SelectSegment {
		s.topic, s.part = q.Topic, q.Part
	}
	s.node = cluster.LeaderOf(in.After, s.topic, s.part)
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
	if s.upTo = s.after.EndOffset; in.Phase >= 1 {
		return s
	}
	if l := cluster.Log(in.Before, s.node, s.topic, s.part); l != nil {
		s.before = l
	}
	s.wins = story.Windows(in.Step, in.Beat, nil)
	s.t = story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
	s.upTo = s.end()
	s.sweep = s.swept()
	return s
}

// wordsIn is the size of words on a stage.
func wordsIn(b draw.Box) float32 {
	switch {
	case b.W >= 1000 && b.H >= 400:
		return theme.Head
	case b.W >= 640 && b.H >= 220:
		return theme.Lead
	}
	return theme.Body
}

// now is the log that is told in words: the later of the two as soon as it is near.
func (s *scene) now() *log.Log {
	if s.t < 0.5 {
		return s.before
	}
	return s.after
}

// clockMS is the broker's clock.
func (s *scene) clockMS() int64 { return s.in.Clock().MS() }

// about tells that an event happened to the log.
func (s *scene) about(e *event.Event) bool {
	return e.Node == s.node && e.Topic == s.topic && e.Part == s.part
}

// when is how far the event of a kind that fits is; without one, how far the whole step is.
func (s *scene) when(k event.Kind, fits func(e *event.Event) bool) float32 {
	for i, win := range s.wins {
		if e := &s.in.Step.Events[i]; e.Kind == k && s.about(e) && fits(e) {
			return win.Ease(s.in.Phase)
		}
	}
	return s.t
}

// dir is the name of the partition's directory.
func (s *scene) dir() string { return s.in.After.PartName(s.topic, s.part) }

var fitting = logview.Fitting

// row writes texts beside each other, as many as there is room for, and returns where they end.
func (s *scene) row(b draw.Box, gap float32, list ...word) float32 {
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
