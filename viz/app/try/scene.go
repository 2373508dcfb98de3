package try

import (
	"slices"

	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/rerun"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/cluster"
	"highwater/viz/words/turns"
)

// Speaker is the language of a try, and how its session words an error.
type Speaker struct {
	Texts *i18n.Texts
	Lang  i18n.Lang
	Words func(error) string
	// Refuse returns an error with one of the Texts.
	Refuse func(key string, args ...any) error
}

func (s Speaker) say(key string, args ...any) string { return s.Texts.Say(s.Lang, key, args...) }

// Scene is a figure's range in one run. It keeps what all tries of that range share.
type Scene struct {
	Speaker
	Run *player.Run

	figure *player.Figure
	// stops are those of the range, and steps its steps.
	stops  []int
	steps  turns.Range
	stage  subject.Cast
	script replay.Scene

	settings []bare.TrySetting     // nil until they are asked for
	told     *ending               // likewise
	faults   map[int][]bare.Change // by step
}

// NewScene returns nil if the figure has no range with a stop, as a machine has none.
func NewScene(speaker Speaker, r *player.Run, figure *player.Figure) *Scene {
	span := figure.Span(r)
	if !figure.HasRange(r) || r.Forked || len(span.Stops) == 0 {
		return nil
	}
	s := &Scene{Speaker: speaker, Run: r, figure: figure, stops: span.Stops,
		faults: map[int][]bare.Change{},
		steps:  turns.RangeAt(r, figure, span.Last)}
	s.steps.Last = r.Complete(span.Last)
	if !cluster.Made(r.World(s.steps.Last)) {
		return nil
	}
	s.stage = s.declared().Cast
	if s.stage.Topics == nil {
		s.stage.Topics = s.busyTopics()
	}
	s.script = replay.Scene{Script: rerun.ScriptOf(r.Timeline, s.steps.Last), Cast: s.stage}
	return s
}

func (s *Scene) lastStop() int { return s.stops[len(s.stops)-1] }

func (s *Scene) declared() subject.Scene { return s.Run.SceneAt(s.lastStop()) }

// busyTopics are those whose records the scene touches, since a lesson's world also has what its
// other scenes have left. It is nil if there are none.
func (s *Scene) busyTopics() (names subject.Names) {
	ofRecords := []event.Kind{event.ClientAppended, event.Appended, event.Fetched, event.Truncated,
		event.RecordRemoved, event.RecordKept, event.LogStartMoved, event.ConsumerRead}
	end := s.Run.World(s.steps.Last)
	for step := min(s.steps.First, s.declared().From+1); step <= s.steps.Last; step++ {
		for _, e := range s.Run.Timeline.Step(step).Events {
			if e.Topic < 0 || !slices.Contains(ofRecords, e.Kind) || fate.IsInternal(end, e.Topic) {
				continue
			}
			if name := cluster.TopicName(end, e.Topic); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}
