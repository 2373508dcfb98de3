package app

import (
	"slices"

	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/form"
)

// The player is either being read or being experimented with. While it is read, a front end shows
// Back, Next, the stops, the question and the choices of this stop. An action shows the rest.

// reader is what the learner has done with the texts of the open lesson.
type reader struct {
	answers    map[string]int  // by question: 1.. chosen, 0 skipped
	opened     map[string]bool // explanations and hints, by the argument of why
	experiment bool            // the reader has acted, or asked for the controls
	offers     []offer         // the lesson's choices
	topic      *form.Topic     // the reader's own; nil until it is opened
	topicShown bool
	drill      drillState
	tuned      string  // the producer whose form is open
	refused    Console // the latest command, if it failed
}

func newReader(l *lesson.Lesson) reader {
	return reader{answers: map[string]int{}, opened: map[string]bool{}, offers: offersOf(l)}
}

// experimenting reports whether all controls are shown.
func (s *snapshot) experimenting() bool {
	if s.shownTopic() != nil {
		return false
	}
	hasLeftStory := s.reader.experiment || s.run().Forked && !s.forkedInTask()
	return hasLeftStory || s.comparison.Beside() != nil || s.handsOn()
}

// forkedInTask reports whether the learner's own commands all follow a stop with tasks.
func (s *snapshot) forkedInTask() bool {
	r := s.run()
	return r.Forked && len(r.Stops) > 0 && len(r.Stops[len(r.Stops)-1].Tasks) > 0
}

// handsOn reports that the layout or the stop itself calls for all controls.
func (s *snapshot) handsOn() bool {
	r := s.run()
	i := r.StopAt(s.playhead.Beat)
	isFreeSandbox := i >= 0 && r.Stops[i].Sandbox && !hasMoves(&r.Stops[i])
	return s.figure.Layout == "lab" || r.Live() || len(r.Stops) == 0 || isFreeSandbox
}

func (s *Session) keepControls() { s.reader.experiment = s.experimenting() }

// setExperiment shows the controls (on), hides them (off) or switches. Hiding them also leaves the
// reader's own scenario, unless that is the work on a task.
func (s *Session) setExperiment(state string) error {
	s.reader.topicShown = false
	s.reader.experiment = state == "on" || state == "" && !s.experimenting()
	if !s.reader.experiment && !s.run().Live() {
		s.comparison.Close(&s.playhead, player.Variants)
		if !s.forkedInTask() {
			s.playhead.ReturnToLesson()
		}
	}
	return nil
}

// experimentControl leads back to reading. It is off unless the reader can return there.
func (s *snapshot) experimentControl() Control {
	return Control{ID: "experiment", Label: s.say("ui.reading"), Short: s.say("ui.reading-short"),
		Line: "experiment off", On: s.experimenting(), Off: !s.experimenting() || s.handsOn()}
}

// heading stands above the caption of advice.
func (s *snapshot) heading() string {
	r := s.run()
	if i := s.playhead.StopNow(); i >= 0 && r.Stops[i].Advice && s.menu.problem == "" &&
		s.captionOf(r, s.playhead.Beat) == r.Stops[i].Say.In(string(s.lang)) {
		return s.say("ui.advice")
	}
	return ""
}

// offersSearch reports whether the failure search is offered: only after the failure was shown.
func (s *snapshot) offersSearch() bool {
	q := &s.quests
	begun := q.now != nil || q.trail.Over || q.trail.Failed
	return s.run().Lesson.Find != "" && (s.playhead.AtLastStop() && !s.inTask() || begun)
}

// setExtent shows the full picture, or only the subject of each stop, or switches.
func (s *Session) setExtent(extent string) {
	s.figure.Full = extent == "full" || extent == "" && !s.figure.Full
}

// pictureControl is the switch for the full picture; nil if no stop has a subject.
func (s *snapshot) pictureControl() *Control {
	if !slices.ContainsFunc(s.run().Home().Stops,
		func(stop lesson.Stop) bool { return stop.Picture.Subject != nil }) {
		return nil
	}
	return &Control{ID: "picture", Label: s.say("ui.full-picture"), Line: "picture",
		Keys: keyOf("picture"), On: s.figure.Full}
}

// adviceControl, at the last stop, opens the advice that Next has passed by.
func (s *snapshot) adviceControl() *Control {
	r := s.run()
	if r.StopAt(s.playhead.Beat) != len(r.Stops)-1 {
		return nil
	}
	for i := range r.Stops {
		if r.Aside(i) {
			return &Control{ID: "advice", Label: s.say("ui.advice"),
				Line: "seek stop=" + r.Stops[i].ID}
		}
	}
	return nil
}
