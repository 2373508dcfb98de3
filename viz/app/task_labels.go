package app

import (
	"strings"

	"highwater/core/line"
)

// laterLabel names a task's command that no menu offers yet. Its text is task.later-VERB, or
// task.later-VERB-ACTION for a verb such as txn, whose second argument says what to do. A command
// without one is its own name.
func (s *Session) laterLabel(text string, command line.Line) string {
	words := append(strings.Fields(text), "", "")
	who := words[1]
	if to := command.Value("to"); to != "" {
		who = to
	}
	for _, key := range []string{command.Verb + "-" + words[2], command.Verb} {
		if key = "task.later-" + key; s.texts.Has(key) {
			return s.say(key, "name", who, "n", strings.TrimPrefix(who, "b"))
		}
	}
	return text
}
