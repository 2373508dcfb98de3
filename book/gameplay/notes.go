package gameplay

import (
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
)

// NoteKind says what a course has noticed.
type NoteKind int

// The kinds of notes.
const (
	Met     NoteKind = iota // a dare, whose ID is the Name
	Damaged                 // the harm in a Row of the card has grown
	Warned                  // a Row has become a warning
	Missed                  // a press could not be made
	Made                    // a press has acted
)

// Note is something that has happened in a course.
type Note struct {
	At   api.Span
	Kind NoteKind
	Name string
	Row  int
	// Result is that of a dare, or the words of a harm.
	Result lesson.Say
	// Press is the index of one that was made or missed, and Err the reason.
	Press int
	Err   error
}

// Notes are those up to the furthest moment, oldest first.
func (c *Course) Notes() []Note { return c.notes }

// Met returns the note of a dare, or nil if the course has not met it.
func (c *Course) Met(dare string) *Note {
	for i := range c.notes {
		if n := &c.notes[i]; n.Kind == Met && n.Name == dare {
			return n
		}
	}
	return nil
}

func (c *Course) note(n Note) {
	n.At = c.at
	c.notes = append(c.notes, n)
}

// observe notes what the latest step has brought.
func (c *Course) observe() {
	w, tl := c.player.World(), c.player.Timeline()
	harms := c.stop.Game.Harms(w, tl)
	for row, before := range c.harms {
		switch now := harms[row]; {
		case now.Count > before.Count || now.Count > 0 && now.Fact != before.Fact:
			words := lesson.Say{RU: c.stop.Game.Rows(w, tl, "ru")[row].Labelled(),
				EN: c.stop.Game.Rows(w, tl, "en")[row].Labelled()}
			c.note(Note{Kind: Damaged, Row: row, Result: words})
		case now.Tone == subject.Warn && before.Tone != subject.Warn:
			c.note(Note{Kind: Warned, Row: row})
		}
	}
	c.harms = harms
	for i := range c.stop.Tasks {
		dare := &c.stop.Tasks[i]
		if c.made > 0 && c.Met(dare.ID) == nil && dare.Holds(w, tl, c.movedAt, tl.Len()) {
			c.note(Note{Kind: Met, Name: dare.ID, Result: dare.Result(tl, tl.Len())})
		}
	}
}
