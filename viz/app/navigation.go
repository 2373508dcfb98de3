package app

import (
	"cmp"
	"strings"

	"highwater/sim/line"
	"highwater/viz/app/player"
)

// navigation returns the Back and Next buttons, which move by stops.
func (s *snapshot) navigation() []Control {
	r := s.run()
	if r.Live() { // it has no stops to move between
		return []Control{
			{ID: "prev", Label: s.say("ui.nav-back"), Line: "back", Keys: keyOf("back"),
				Off: s.playhead.Beat <= 0},
			{ID: "next", Label: s.say("sandbox.step"), Line: "step", Keys: keyOf("step")}}
	}
	first := float32(0)
	if len(r.Stops) > 0 {
		first = r.StopBeat(0)
	}
	return []Control{{ID: "prev", Label: s.say("ui.nav-back"), Line: "prev", Keys: keyOf("prev"),
		Off: s.playhead.Beat <= first+player.Reached}, s.nextControl()}
}

// nextControl goes to the next stop.
func (s *snapshot) nextControl() Control {
	next := Control{ID: "next", Label: s.say("ui.nav-next"), Line: "next", Keys: keyOf("next"),
		Off: s.playhead.AtEnd() || s.playhead.Ticking()}
	if i := s.playhead.StopNow(); i >= 0 && !s.experimenting() {
		next.Short = plain(s.run().Stops[i].Next.In(string(s.lang)))
		next.Label = cmp.Or(next.Short, next.Label)
	}
	return next
}

// takeaway is the lesson's claim. It waits for the last stop and its tasks, to give no answer away.
func (s *snapshot) takeaway() string {
	claim := s.run().Lesson.Claim.In(string(s.lang))
	isDue := s.solved() || s.taskStop() == nil && !s.run().Forked && s.playhead.AtLastStop()
	if claim == "" || !isDue || s.shownTopic() != nil {
		return ""
	}
	return s.say("ui.takeaway", "text", claim)
}

// commandsIn returns the code spans of a caption that are complete commands for the cluster.
func commandsIn(caption string) []string {
	var commands []string
	for i, span := range strings.Split(caption, "`") {
		if i%2 == 1 && strings.Contains(span, " ") && (actsOnWorld(span) || setsParameter(span)) {
			commands = append(commands, span)
		}
	}
	return commands
}

func setsParameter(command string) bool {
	l, err := line.Parse(command)
	return err == nil && l.Verb == "set"
}

func actsOnWorld(command string) bool {
	l, err := line.Parse(command)
	if err != nil {
		return false
	}
	verb, _ := line.Find(l.Verb)
	return verb.Group == line.OnWorld
}

// task is the lesson's closing exercise, kept on screen while the learner works on it.
func (s *snapshot) task() string {
	r := s.run()
	if r.Live() || s.shownTopic() != nil {
		return ""
	}
	if i := r.StopAt(s.playhead.Beat); i >= 0 && r.Stops[i].Sandbox && s.playhead.StopNow() != i {
		return r.Stops[i].Say.In(string(s.lang))
	}
	return ""
}
