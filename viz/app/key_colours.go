package app

import (
	"strings"

	"highwater/text/markup"
	"highwater/viz/view"
)

// keyColours pairs each code span of some texts that names a customer, or a key of the subject,
// with its colour.
func (s *Session) keyColours(texts ...string) (colours [][2]string) {
	if !strings.Contains(strings.Join(texts, ""), "`") {
		return nil
	}
	in := &view.Input{Theme: s.display.colours()} // a live run has no subject
	if !s.run().Live() {
		in = s.still()
	}
	for _, piece := range markup.Pieces(strings.Join(texts, "\n")) {
		if !piece.Code {
			continue
		}
		if ink, ok := in.KeyInk(piece.Text); ok {
			colours = append(colours, [2]string{piece.Text, ink.String()})
		}
	}
	return colours
}
