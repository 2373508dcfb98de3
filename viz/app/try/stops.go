package try

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/sim/rerun"
	"highwater/viz/app/player"
	"highwater/viz/words/fates"
	"highwater/viz/words/turns"
	"highwater/viz/words/verbs"
)

// The names of the stops that a try adds.
const faultStop, skippedStop, scriptEndStop = "try-fault", "try-skipped-", "try-script-end"

// keptStops are the lesson's stops up to the end of the range, at other steps. They keep their
// pictures, and lose all that was said of the scene as told.
func (s *Scene) keptStops(stepOf func(int) int, end int) (stops []lesson.Stop) {
	for i, told := range s.Run.Stops[:s.lastStop()+1] {
		if i > s.stops[0] && !slices.Contains(s.stops, i) {
			continue
		}
		stop := lesson.Stop{ID: told.ID, Aliases: told.Aliases, Step: stepOf(told.Step),
			Focus: told.Focus, Pace: told.Pace, Picture: told.Picture,
			Scene: told.Scene, Premise: told.Premise}
		stop.Picture.Note, stop.Picture.NoteAt = lesson.Say{}, ""
		stop.Scene.From, stop.Scene.Control, stop.Scene.Form = stepOf(told.Scene.From), "", ""
		stops = append(stops, stop)
	}
	if last := stops[len(stops)-1]; last.Step < end {
		stops[len(stops)-1].ID, stops[len(stops)-1].Aliases = scriptEndStop, nil
		last.Step = end
		stops = append(stops, last)
	}
	return stops
}

// withStop adds a stop in the picture of the next one, unless it would come before the range.
func (s *Scene) withStop(stops []lesson.Stop, id string, step int, line string) []lesson.Stop {
	at := slices.IndexFunc(stops, func(stop lesson.Stop) bool { return stop.Step > step })
	if at < 0 {
		at = len(stops) - 1
	}
	if at <= s.stops[0] {
		return stops
	}
	added := stops[at]
	added.ID, added.Aliases, added.Step = id, nil, step
	added.Line = lesson.Say{RU: line, EN: line}
	return slices.Insert(stops, at, added)
}

// runOf lays out a try. Its fault and each move that it has made impossible get a stop.
func (s *Scene) runOf(tried *rerun.Tried, name string, isHarmless bool) *player.Run {
	stops := s.keptStops(tried.StepOf, tried.Timeline.Len())
	for i := range stops {
		if scene := &stops[i].Scene; scene.Play != nil && tried.Faulted > 0 {
			scene.Play = slices.Concat(scene.Play, []string{event.BrokerDown.String(),
				event.BrokerUp.String(), event.LeaderChanged.String()})
		}
		if tried.Faulted == 0 &&
			stops[i].Premise != (lesson.Say{}) { // it may name the former value
			note := s.say("try.premise", "change", name)
			stops[i].Premise = lesson.Say{RU: note, EN: note}
		}
	}
	if tried.Faulted > 0 {
		stops = s.withStop(stops, faultStop, tried.Faulted, s.say("try.line", "change", name))
	}
	for i, skipped := range s.skippedIn(tried) {
		key := "try.skipped-here"
		if errors.Is(skipped.Cause, rerun.ErrNoMessage) {
			key = "try.skipped-message-here"
		}
		stops = s.withStop(stops, skippedStop+strconv.Itoa(i+1), skipped.Step,
			s.say(key, "move", s.moveOf(skipped)))
	}
	return s.Run.Tried(tried.Timeline, stops, isHarmless)
}

// skippedIn leaves out the commands of earlier scenes.
func (s *Scene) skippedIn(tried *rerun.Tried) []rerun.Skipped {
	return slices.DeleteFunc(slices.Clone(tried.Skipped),
		func(skipped rerun.Skipped) bool { return skipped.Original <= s.declared().From })
}

// moveOf says which message a fault has met in the scene as told. Any other command is quoted,
// since
// Kafka may have done the same by itself by now.
func (s *Scene) moveOf(skipped rerun.Skipped) string {
	command := code(s.Run.Timeline.Step(skipped.Original).Cause.Line)
	if !errors.Is(skipped.Cause, rerun.ErrNoMessage) {
		return command
	}
	narrator := verbs.Narrator{Texts: s.Texts, Lang: s.Lang, Timeline: s.Run.Timeline,
		World: s.Run.World}
	if sentence, _ := narrator.Sentence(skipped.Original); sentence != "" {
		return sentence
	}
	return command + "."
}

func (s *Scene) skippedNote(skipped rerun.Skipped) string {
	if errors.Is(skipped.Cause, rerun.ErrNoMessage) {
		return s.say("try.skipped-message", "move", s.moveOf(skipped))
	}
	// Any further sentence advises the one who has typed the command.
	cause, _, _ := strings.Cut(strings.TrimSuffix(s.Words(skipped.Cause), "."), ". ")
	return s.say("try.skipped", "move", s.moveOf(skipped), "cause", cause)
}

// giveLines lets each stop say the last thing that has happened on the way to it. If that is
// nothing at the last one, it has the verdict.
func (s *Scene) giveLines(t *Try, told *turns.Told) {
	r, title := t.Run, t.Title
	r.Reword(func(stop int) lesson.Say {
		if own := r.Stops[stop].Line; own != (lesson.Say{}) {
			return own
		}
		line := title
		if stop > s.stops[0] {
			passed := api.Span(r.TimeAfter(r.Steps[stop]) - r.TimeAfter(r.Steps[stop-1]))
			line = s.say("try.nothing-new", "ms", fates.RoughMS(passed))
			if passed < api.Second {
				line = title
			}
		}
		if stop == len(r.Stops)-1 {
			line = t.Result.Verdict
		}
		for _, turn := range told.Turns {
			isNews := turn.Kind != conversation.Time && turn.Kind != conversation.Result
			if isNews && stop > 0 && r.Steps[stop-1] < turn.Address.Step &&
				turn.Address.Step <= r.Steps[stop] {
				line = told.Words(turn).Headline
			}
		}
		return lesson.Say{RU: line, EN: line}
	})
}
