package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"highwater/sim/trace"
	"highwater/text/markup"
	"highwater/text/packed"
)

// History is the text of a lesson that has only commands. Such a lesson needs no file, because its
// links carry that text. Loading Text again gives the same History.
type History struct {
	// Text has the commands and their comments, without the marks of a post or a chat.
	Text string
	// Link is Text as a link has it.
	Link string
	// Note joins the lines of comment that are not the title. It is plain text, without markup.
	Note string

	skipped int // the lines of the file before Text
}

// HistoryEnd is the ID of a history's last stop.
const HistoryEnd = "end"

// LoadHistory is Load for commands alone. A comment before the first one is the title. Each run
// has one scene, with the stops start and end, in a picture that fits what has happened.
func LoadHistory(name string, src []byte) (*Lesson, error) {
	l, err := ParseLines(name, src)
	if err != nil {
		return nil, err
	}
	if len(l.Lines()) == 0 {
		return nil, &Error{name, 1, errNoCluster}
	}
	lines := cleanLines(src)
	text := strings.ToValidUTF8(strings.Trim(strings.Join(lines, "\n"), "\n"), "\ufffd")
	l.History = &History{Text: text, Link: packed.Pack(text),
		skipped: slices.IndexFunc(lines, func(text string) bool { return text != "" })}
	if n := len(l.History.Link); n > trace.LinkBytesMax {
		return nil, &Error{name, 1,
			fmt.Errorf("the link would have %d characters; the limit is %d", n, trace.LinkBytesMax)}
	}
	head, rest := commentsIn(lines[:l.Blocks[1].At-1]), commentsIn(lines[l.Blocks[1].At-1:])
	l.Title = (Say{RU: "История без названия", EN: "Untitled history"})
	if head != nil {
		l.Title, head = titleOf(head[0]), head[1:]
	}
	l.History.Note = strings.Join(append(head, rest...), " ")
	return l, l.Limit()
}

// SkipImpossible makes a history leave out each command that its cluster cannot take, such as the
// start of a running broker, in place of being refused. Its limits still hold.
func (l *Lesson) SkipImpossible() { l.skips = l.History != nil }

// skip notes the problems of a history that has played to its end as lines left out.
func (r *runner) skip(found *problems) {
	if !r.Lesson.skips || len(found.list) == 0 || found.isPastLimit() {
		return
	}
	r.Skipped, r.Refusal = r.failedLines, r.Lesson.withOffers(found)
	found.list = nil
}

// checkGoal allows one goal line, in a history. Only a library of lessons knows what it names.
func (l *Lesson) checkGoal(i int) error {
	isGoal := func(b Block) bool { return b.Verb == "goal" }
	if !l.hasOnlyLines() || slices.ContainsFunc(l.Blocks[:i], isGoal) {
		return errors.New("only a file of commands has a goal, and it has one at most")
	}
	return nil
}

var errNoCluster = errors.New("no command makes a cluster; begin with: cluster brokers=1")

// commentsIn has the printable text of each line that is only a comment.
func commentsIn(lines []string) (comments []string) {
	for _, text := range lines {
		printable := slices.DeleteFunc([]rune(strings.TrimLeft(text, "# ")),
			func(r rune) bool { return !unicode.IsPrint(r) })
		if len(printable) > 0 && strings.HasPrefix(strings.TrimSpace(text), "#") {
			comments = append(comments, string(printable))
		}
	}
	return comments
}

func titleOf(comment string) Say {
	const lengthMax = 160
	if title := []rune(comment); len(title) > lengthMax {
		comment = string(title[:lengthMax]) + "…"
	}
	return Say{RU: markup.Escape(comment), EN: markup.Escape(comment)}
}

// Line converts the number of a line in the file to that in Text.
func (h *History) Line(inFile int) int { return inFile - h.skipped }
