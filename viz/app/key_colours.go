package app

import (
	"strings"

	"highwater/internal/markup"
)

// keyColours gives the colour of each key of the subject that some texts name in a code span, by
// that span.
func (s *Session) keyColours(texts ...string) map[string]string {
	if s.run().Live() {
		return nil
	}
	in, colours := s.still(), map[string]string{}
	for _, piece := range markup.Pieces(strings.Join(texts, "\n")) {
		if !piece.Code {
			continue
		}
		if ink, ok := in.KeyInk(piece.Text); ok {
			colours[piece.Text] = ink.String()
		}
	}
	return colours
}
