package lesson

import (
	"fmt"
	"slices"
	"strings"

	"highwater/sim/trace"
)

// LinesID is the id of a lesson that is made of lines alone.
const LinesID = "lines"

// commandsMax is how many commands such a lesson may have: as many as a link's journal.
const commandsMax = trace.LinesMax

// told are the verbs that only a file with texts has.
var told = []string{"lesson", "claim", "param", "say", "ask", "sandbox", "task",
	"feedback", "remedy", "outcome", "section", "incident", "move", "counter", "round", "promise",
	"configs"}

// ParseLines makes a lesson of lines as the console takes them, without texts and outputs. They
// may have been copied from a post or a chat.
func ParseLines(name string, src []byte) (*Lesson, error) {
	blocks := []Block{{Verb: "lesson", Text: "lesson id=" + LinesID +
		" part=replication screen=replicas", Input: []string{"ru: Строки", "en: Lines"}}}
	if err := checkFileSize(name, src); err != nil {
		return nil, err
	}
	typed := cleanLines(src)
	for _, b := range commandsIn(typed, commandsMax+1) {
		if slices.Contains(told, b.Verb) {
			return nil, &Error{name, b.At, fmt.Errorf(
				"%q has texts, so the file must start with lesson id=NAME", b.Verb)}
		}
		if len(blocks) > commandsMax {
			return nil, &Error{name, b.At, fmt.Errorf("too many commands: at most %d", commandsMax)}
		}
		if words := strings.Fields(b.Text); b.Verb == "scene" && len(words) > 1 &&
			strings.Contains(words[1], "=") {
			b.Text = "scene " + historyScene + strings.TrimPrefix(b.Text, "scene")
		}
		blocks = append(blocks, b)
	}
	l := &Lesson{Name: name, Blocks: blocks, typed: typed, secrets: secretRemarks(name, typed)}
	return build(l, &problems{file: name})
}

// isLong reports whether a history has more commands than a lesson may have. It then does without
// the work that grows faster than it: offers for its mistakes, and the animation of its clock.
func (l *Lesson) isLong() bool { return len(l.Blocks) > BlocksMax }

// Lines are the lines of a lesson that ParseLines has made.
func (l *Lesson) Lines() []string {
	var lines []string
	for i := range l.Blocks[1:] {
		lines = append(lines, l.Blocks[i+1].Text)
	}
	return lines
}

// hasOnlyLines tells such a lesson from one with texts.
func (l *Lesson) hasOnlyLines() bool { return l.typed != nil }
