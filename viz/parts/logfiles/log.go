package logfiles

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/view"
)

// Log is one moment of one partition on one broker. It lets the stage and its diagrams agree on how
// far a step has come.
type Log struct {
	In            *view.Input
	Node          api.NodeID
	Topic, Part   int32
	Before, After *log.Log
	Wins          []story.Window
	// Done is how far the step has come without its clock.
	Done float32
	// UpTo is the offset up to which all batches lie in their files.
	UpTo int64
	// Sweep, Search and Start are nil unless the step has one, and the picture shows it.
	Sweep  *Sweep
	Search *Search
	Start  *Start
	// Named is what the scene is about, and Subject the part of it that this stop is about.
	Named, Subject *subject.Subject

	past  *history
	files []File
}

// Read returns nil if the broker has no such log.
func Read(in *view.Input, node api.NodeID, topic, part int32) *Log {
	after := cluster.Log(in.After, node, topic, part)
	if after == nil {
		return nil
	}
	s := &Log{In: in, Node: node, Topic: topic, Part: part, Before: after, After: after, Done: 1,
		UpTo: after.EndOffset, Named: cmp.Or(in.Cue.Subject, &subject.Subject{All: true})}
	s.Subject = cmp.Or(in.Cue.Spotlight, s.Named)
	if in.Phase < 1 {
		s.Before = cmp.Or(cluster.Log(in.Before, node, topic, part), after)
		s.Wins = story.Windows(in.Step, in.Beat, nil)
		s.Done = story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
		s.UpTo = s.end()
		s.Sweep = s.swept()
	}
	if s.IsIndexed() {
		s.Search = s.searched()
	}
	if s.IsRecovering() {
		s.Start = s.begins()
	}
	return s
}

// Stops are the same log at the stops of the scene that have it, or else only this moment.
func (s *Log) Stops() []*Log {
	type key struct {
		node        api.NodeID
		topic, part int32
	}
	all := s.In.Stops()
	stops := view.Once(s.In, key{node: s.Node, topic: s.Topic, part: s.Part}, func() (list []*Log) {
		for _, in := range all {
			if stop := Read(in, s.Node, s.Topic, s.Part); stop != nil {
				list = append(list, stop)
			}
		}
		return list
	})
	if stops == nil {
		return []*Log{s}
	}
	return stops
}

// AnyStop reports whether something holds at one of them.
func (s *Log) AnyStop(holds func(*Log) bool) bool { return slices.ContainsFunc(s.Stops(), holds) }

// Form is how a log is drawn.
type Form uint8

// The forms.
const (
	AsBytes Form = iota
	AsCells
	AsAges
	AsTiers
)

// SegmentsMost is how many segments have cells. More are drawn as bars.
const SegmentsMost = 12

// Form draws a compacted log, or several logs, in bytes only if a stop asks for that or the reader
// zooms in.
func (s *Log) Form() Form {
	c := s.Now().Config
	switch {
	case s.IsIndexed(), s.IsRecovering():
		return AsBytes
	case s.Draws("time-axis") && !c.Compact && c.Delete && c.RetentionMs > 0:
		return AsAges
	case c.Tiered() || len(s.Now().Remote) > 0:
		return AsTiers
	case s.In.View.Zoom > 1, s.In.Cue.Parts.Wants("byte-scale"),
		len(s.After.Segments) > SegmentsMost:
		return AsBytes
	case c.Compact || !s.Draws("byte-scale"),
		len(s.In.Cue.Scene.Cast.Topics) > 1 && !s.Asks("byte-scale"):
		return AsCells
	}
	return AsBytes
}

// IsIndexed reports whether the files have the marks of their indexes.
func (s *Log) IsIndexed() bool {
	return s.hasLayer("indexes", "offset-index", "time-index")
}

// IsRecovering reports whether the files that a start reads are marked.
func (s *Log) IsRecovering() bool { return s.hasLayer("recovery", "startup") }

// hasLayer reports whether a stop names a layer or one of its parts, and has not hidden the layer.
func (s *Log) hasLayer(layer string, parts ...string) bool {
	return s.Asks(layer) ||
		slices.ContainsFunc(parts, s.Asks) && !slices.Contains(s.In.Cue.Parts.Hidden, layer)
}

// IsMagnified reports whether a loupe shows batches that are too short to be read in their file.
func (s *Log) IsMagnified() bool {
	return s.Form() == AsBytes && !s.IsIndexed() && !s.IsRecovering() && !s.HasLongBatches() &&
		(s.Draws("zoom") || s.In.View.Zoom > 1)
}

// HasLongBatches reports whether those of the run can be read in the file itself.
func (s *Log) HasLongBatches() bool {
	return s.In.Overview.MeanBatch(s.Topic, s.Part) >= s.After.Config.SegmentSize()/40
}

// Logs are the log at the stop, and at the start of the way there if that lies in the scene.
func (s *Log) Logs() []*log.Log {
	start, _ := s.Ends()
	if s.In.Cue.From >= s.In.Cue.Scene.From {
		return []*log.Log{s.After, start}
	}
	return []*log.Log{s.After}
}

// LogsOf are those of some stops.
func LogsOf(stops []*Log) (all []*log.Log) {
	for _, s := range stops {
		all = append(all, s.Logs()...)
	}
	return all
}

// Ends returns the log at the start and at the end of the transition.
func (s *Log) Ends() (start, end *log.Log) {
	at := func(w *cluster.World, fallback *log.Log) *log.Log {
		if w == nil {
			return fallback
		}
		return cmp.Or(cluster.Log(w, s.Node, s.Topic, s.Part), fallback)
	}
	return at(s.In.Cue.Start, s.Before), at(s.In.Cue.End, s.After)
}

// World is the later of the two worlds as soon as it is near.
func (s *Log) World() *cluster.World {
	if s.Done < 0.5 {
		return s.In.Before
	}
	return s.In.After
}

// Current is the world whose broker states are shown. A broker that dies in a pass is online until
// the files of that pass are seen.
func (s *Log) Current() *cluster.World {
	const diesAt = 0.75 // of the step
	if len(s.After.Staged) > len(s.Before.Staged) && s.Done < diesAt {
		return s.In.Before
	}
	return s.In.Current()
}

// Now is the log that is told in words: the later of the two as soon as it is near.
func (s *Log) Now() *log.Log {
	if s.Done < 0.5 {
		return s.Before
	}
	return s.After
}

// ClockMS is the broker's clock.
func (s *Log) ClockMS() int64 { return s.In.Clock().MS() }

// About reports whether an event happened to the log.
func (s *Log) About(e *event.Event) bool {
	return e.Node == s.Node && e.Topic == s.Topic && e.Part == s.Part
}

// When is how far the event of a kind that fits is; without one, how far the whole step is.
func (s *Log) When(k event.Kind, fits func(e *event.Event) bool) float32 {
	for i, win := range s.Wins {
		if e := &s.In.Step.Events[i]; e.Kind == k && s.About(e) && fits(e) {
			return win.Ease(s.In.Phase)
		}
	}
	return s.Done
}

// Dir is the name of the partition's directory.
func (s *Log) Dir() string { return s.In.After.PartName(s.Topic, s.Part) }

// Selects reports whether the reader has selected a record or a segment of the log.
func (s *Log) Selects(k view.SelectKind, id int64) bool {
	q := &s.In.Select
	return q.Kind == k && q.ID == id && q.Node == s.Node && q.Topic == s.Topic && q.Part == s.Part
}

// Selecting is the command that selects a file.
func (s *Log) Selecting(base int64) string {
	return fmt.Sprintf("select %s/%s/%d.log", s.Dir(), s.Node, base)
}

// Overflows reports whether the steps are about a batch that does not fit this log's segment.
func (s *Log) Overflows() bool {
	return s.In.Steps != nil && s.In.Steps.Overflow != nil && s.About(s.In.Steps.Overflow)
}

// IsAsked reports whether a question waits for its answer, which the picture keeps to itself.
func (s *Log) IsAsked() bool {
	p := s.In.Panel
	return p != nil && p.Question != nil && !p.Question.Answered
}
