package lessonfile

import (
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/migrate"
	"highwater/sim/proofread"
)

var (
	lessonMark = regexp.MustCompile(`(?m)^(----|[ \t]*lesson )`)
	lessonHead = regexp.MustCompile(`(?m)^[ \t]*lesson .*\bid=`)
)

// HasOnlyCommands tells a list of commands from a lesson with texts. The prose around a post's code
// may have a rule of dashes, and that does not make it a lesson.
func HasOnlyCommands(src []byte) bool {
	text := lesson.Normalize(src)
	if !lessonMark.MatchString(text) {
		return true
	}
	if lessonHead.MatchString(text) {
		return false
	}
	for _, command := range lesson.Commands(src) {
		if lessonMark.MatchString(command.Text) {
			return false
		}
	}
	return true
}

// IsHistory reports whether Load takes a file for a history. One that is named as a lesson must
// also begin like a history, so that a lesson's author gets a lesson's errors.
func IsHistory(name string, src []byte) bool {
	return HasOnlyCommands(src) &&
		(!strings.HasSuffix(strings.ToLower(name), ".lesson") || lesson.IsHistory(src))
}

// Load reads a user's lesson or history for display.
func Load(name string, src []byte) (*lesson.Lesson, error) {
	if IsHistory(name, src) {
		return Read(lesson.LoadHistory, name, src)
	}
	return Read(lesson.Load, name, src)
}

// Read composes a user's file and parses it. If an expectation of it fails only because a default
// has changed, its error says so.
func Read(parse func(name string, src []byte) (*lesson.Lesson, error), name string,
	src []byte) (*lesson.Lesson, error) {
	src = Compose(src)
	l, err := parse(name, src)
	if err != nil {
		return l, err
	}
	l.Advise = func(variant string) proofread.Text {
		return migrate.Restoring(string(src), func(text string) bool {
			other, err := parse(name, []byte(text))
			if err != nil || other.Limit() != nil {
				return false
			}
			run, err := other.Play(variant, nil)
			return err == nil && len(run.Failed) == 0
		})
	}
	return l, nil
}

// Editor is what a console shows of the history on screen. All its texts are plain.
type Editor struct {
	Text string `json:"text"`
	// Opened is the text that was opened, to which presses and the clock have added since. It is
	// empty for a scenario.
	Opened string `json:"opened,omitempty"`
	// Remarks are its comments after the title.
	Remarks string `json:"remarks"`
	// Credit says who has written it, and where its steps come from.
	Credit string `json:"credit"`
	// Line is the one from which the present step comes, or that of the last press. It is counted
	// from 1, and is 0 if there is none.
	Line int `json:"line"`
	// Notes are the Remarks, the failed expectations and the answers of show.
	Notes    []Note    `json:"notes"`
	Examples []Example `json:"examples"`
}

// Note is an error or an answer that belongs to a line.
type Note struct {
	Line int    `json:"line"`
	Text string `json:"text"`
	// Offer is one or more lines that can replace that line.
	Offer string `json:"offer,omitempty"`
	// More counts the lines under that one which the offer replaces too.
	More int `json:"more,omitempty"`
	// Output is what the line has printed. It may be in columns, which wrapping would destroy.
	Output string `json:"output,omitempty"`
	// IsSkipped marks the error of a line that has been left out.
	IsSkipped bool `json:"skipped,omitempty"`
}

// Remarks are the warnings of a run that are meant for the author of a history: how a line was
// read, and what it ignores.
func Remarks(r *lesson.Run) []*lesson.Error {
	return slices.DeleteFunc(slices.Clone(r.Warnings), func(e *lesson.Error) bool {
		_, isRemark := e.Err.(*proofread.Remark)
		return !isRemark
	})
}
