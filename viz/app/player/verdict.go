package player

import (
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// Verdict is what a game has concluded of the moves on screen. The run alone cannot say that,
// because it rests on what the same moves do with other settings. It is zero if nothing is won.
type Verdict struct {
	// Saved is the row of the card whose harm the run has avoided, or empty.
	Saved string
	// Harmed is the world that has that harm, and NamedHarm the harm= of its line. Both are unset
	// without Saved.
	Harmed    *world.World
	NamedHarm string
	// Line and Because are the last words. They are empty while the lesson has none.
	Line, Because lesson.Say
	// Marks is nil without Saved. It is a pointer because a Verdict is part of a map's key.
	Marks *SavedMarks
}

// SavedMarks lets the last step mark the saved records as the game's own picture does. Both fields
// are empty if nothing is to be marked.
type SavedMarks struct {
	Badge   lesson.Say
	Records []subject.RecordName
}
