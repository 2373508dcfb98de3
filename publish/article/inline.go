package article

import (
	"regexp"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/book/migrate"
)

// Inline is a whole lesson that a block holds.
type Inline struct {
	ID string
	// Text begins with blank lines, which give it the line numbers of the Markdown file.
	Text string
}

// lessonID also finds the id of a lesson that has errors.
var lessonID = regexp.MustCompile(`\sid="?([^\s"]+)`)

func (f *Figure) held() Inline {
	held := Inline{Text: strings.Repeat("\n", f.inlineAt-1) + f.inline}
	if lesson.IsHistory([]byte(f.inline)) {
		held.ID = lesson.LinesID
	} else if m := lessonID.FindStringSubmatch(f.inline); m != nil {
		held.ID = m[1]
	}
	return held
}

// Inlines returns the lessons that the blocks hold.
func (d *Document) Inlines() (list []Inline) {
	for _, f := range d.Figures {
		if f.inline != "" {
			list = append(list, f.held())
		}
	}
	return list
}

// findHolder looks for a block's lesson in the block itself, and then in the nearest earlier one.
// The name of a built-in lesson always means that lesson.
func (d *Document) findHolder(f *Figure, before []*Figure) {
	if f.inline != "" {
		f.holder = f
		return
	}
	named := f.options["lesson"]
	for _, earlier := range slices.Backward(before) {
		switch {
		case earlier.inline == "" || named.value == "" || earlier.held().ID != named.value:
			continue
		case slices.Contains(assets.LessonNames(), migrate.Successor(named.value)):
			d.warn(named.line, "%s is the built-in lesson; to show the one on %s, give that "+
				"another id", named.value, d.lineName(earlier.inlineAt))
		default:
			f.holder = earlier
		}
		return
	}
}

// takeHistory reports whether a block's lines are a history from a command on. The block then holds
// that history, with the comments before it, and shows it as steps.
func (f *Figure) takeHistory(lines []string, command int) bool {
	head := lines[command:min(len(lines), command+lesson.LinesMax)]
	if !lesson.IsHistory([]byte(strings.Join(head, "\n"))) {
		return false
	}
	first := command
	for first > 0 && !keyLine.MatchString(strings.TrimSpace(lines[first-1])) {
		first--
	}
	f.inline, f.inlineAt = strings.Join(lines[first:], "\n")+"\n", f.line+1+first
	if !f.IsStepped() {
		f.options["steps"] = option{value: "on", line: f.inlineAt}
	}
	return true
}
