package app

import (
	"highwater/book/lessonfile"
	"highwater/text/markup"
)

// unplayed is what an editor has beside the picture and not in it. While there is any, a press
// could not be written into the editor, and a link would have other lines than the reader sees.
type unplayed struct {
	isEdited bool
	// mistake is the first error of lines that have been refused, or zero.
	mistake lessonfile.Note
}

// NoteEdits tells the session whether the editor's lines differ from those in the picture, and
// their errors if they have been refused. Opening a lesson or a history forgets both. It reports
// whether that is news.
func (s *Session) NoteEdits(isEdited bool, errors []lessonfile.Note) (isNews bool) {
	now := unplayed{isEdited: isEdited}
	if isEdited && len(errors) > 0 {
		now.mistake = errors[0]
	}
	if now == s.unplayed {
		return false
	}
	if s.menu.problem == s.Unplayed() {
		s.menu.problem = ""
	}
	s.unplayed = now
	s.changed()
	return true
}

// Unplayed says why the cluster takes no command and cannot be shared. It is empty if the picture
// is that of the editor's lines.
func (s *Session) Unplayed() string {
	if err := s.checkPlayed(); err != nil {
		return s.words(err)
	}
	return ""
}

func (s *snapshot) checkPlayed() error {
	switch mistake := s.unplayed.mistake; {
	case !s.unplayed.isEdited:
		return nil
	case mistake.Text == "":
		return s.refuse("error.lines-unplayed")
	default:
		return s.refuse("error.lines-refused", "n", mistake.Line,
			"cause", markup.Escape(mistake.Text))
	}
}
