package app

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/view"
)

// An arrow of the mirror's state machine shows what it would delete before it is pressed: while the
// pointer rests on it, and while it is selected, by the keyboard or by a first tap. Its name is its
// command.

const partNextCommand = "next-command"

func isArrow(line string) bool { return strings.HasPrefix(line, "do mirror ") }

// aimedArrow is the command whose price the picture shows, or empty.
func (s *snapshot) aimedArrow(in *view.Input) string {
	switch r := s.run(); {
	case s.hovered.arrow != "":
		return s.hovered.arrow
	case isArrow(s.selectedName):
		return s.selectedName
	case in.Cue.Parts.Wants(partNextCommand) && s.playhead.RestingStop(true) >= 0 &&
		in.Step.N < r.Timeline.Len():
		return "do " + r.Timeline.Step(in.Step.N+1).Cause.Line
	}
	return ""
}

// previewStop is the stop of a figure's scene that shows the price of its arrow, or empty.
func (s *snapshot) previewStop(scene string) string {
	r := s.run()
	for _, i := range s.figure.ShownStops(r, scene) {
		if slices.Contains(r.Stops[i].Picture.Show, partNextCommand) {
			return r.Stops[i].ID
		}
	}
	return ""
}

// hoverArrow notes the arrow under the pointer. A finger does not hover, even if it slips.
func (s *Session) hoverArrow(h *draw.Hit) {
	p, arrow := &s.pointer, ""
	isOverArrow := h != nil && p.in && isArrow(h.Line)
	if isOverArrow && (!p.down || s.hovered.arrow == h.Line) {
		arrow = h.Line
	}
	if arrow != s.hovered.arrow {
		s.hovered.arrow, s.output.built = arrow, false
	}
}

// pressArrow gives an arrow's command. A start can delete records, so it is only selected until its
// price has been shown.
func (s *Session) pressArrow(line string) {
	shown := s.hovered.arrow == line || s.selectedName == line
	s.dismiss()
	if !shown && slices.Contains(strings.Fields(line), "start") {
		s.selectedName = line
		s.announce("sites.press-again")
		return
	}
	s.hovered.arrow = ""
	_ = s.Do(line) // Status reports any error
}
