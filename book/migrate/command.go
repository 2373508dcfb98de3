package migrate

import (
	"highwater/book/link"
	"highwater/sim/line"
)

// namingCommands has, for each command of the player that names a part of a lesson, its argument
// and the key of a link that means the same.
var namingCommands = map[string]struct{ argument, key, form string }{
	"lesson":  {argument: "lesson", key: "lesson", form: "lesson "},
	"seek":    {argument: "stop", key: "at", form: "seek stop="},
	"variant": {argument: "name", key: "variant", form: "variant "},
	"compare": {argument: "variant", key: "compare", form: "compare "},
}

// Command returns a command of the player with today's names, for a lesson of the book.
func Command(lessonID, text string) string {
	ln, err := line.Parse(text)
	c, namesPart := namingCommands[ln.Verb]
	if err != nil || !namesPart {
		return text
	}
	l, changes := Place(link.To(lessonID).With(c.key, ln.Value(c.argument)))
	switch {
	case changes == nil:
		return text
	case l.Get(c.key) == "" || c.key != "lesson" && l.Get("lesson") != lessonID:
		return "link " + l.String()
	}
	return c.form + l.Get(c.key)
}
