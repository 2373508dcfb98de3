package historyview

import (
	"fmt"
	"strings"

	"highwater/text/markup"
)

// The limits of the Markdown, which has to fit a comment on a forum.
const (
	MarkdownStepsMax                  = 100
	markdownRowsMax, markdownNotesMax = 50, 20
	markdownNoteMax                   = 2000 // characters
)

// Markdown writes it for a thread, with a link to an address. Its block of code has every line, so
// the whole text opens as the same history.
func (s *Summary) Markdown(address string) string {
	blocks := []string{"### " + markup.Markdown(s.Title)}
	add := func(text string) {
		if text != "" {
			blocks = append(blocks, markup.Markdown(text))
		}
	}
	if s.Note != "" { // after a label, it cannot be read as a command
		add(s.Say("summary.note") + " " + shortened(s.Note, markdownNoteMax))
	}
	table, rest := s.shortTable(markdownNotesMax, markdownRowsMax)
	blocks = append(blocks, markup.CodeBlock(s.Text))
	add(s.Scope)
	if v := s.Verdict; v != nil {
		blocks = append(blocks, "**"+markup.Markdown(s.Say("summary.verdict"))+"**")
		add(v.Headline)
		add(v.Text)
		add(v.News)
	}
	blocks = append(blocks, strings.TrimSuffix(table.Markdown(), "\n"))
	add(rest)
	for sentence, output := range s.shortRemarks {
		add(sentence)
		if output != nil { // a second fence would be read as more commands
			blocks = append(blocks, "    | "+strings.Join(output, "\n    | "))
		}
	}
	heading, remark := s.stepsHeading()
	blocks = append(blocks, "**"+markup.Markdown(heading)+"**")
	add(remark)
	command := 0
	for i, step := range s.Steps {
		item := fmt.Sprintf("%d. ", step.Number)
		if step.Time != "" {
			item += step.Time + " · "
		}
		if step.Command > 0 && step.Command != command {
			command = step.Command
			item += markup.CodeSpan(s.Commands[command-1]) + " → "
		}
		item += markup.Markdown(step.Text())
		if gap := s.stepsLeftOutBefore(i); gap != "" || i == 0 {
			add(gap)
			blocks = append(blocks, item)
		} else {
			blocks[len(blocks)-1] += "\n" + item
		}
	}
	address = strings.NewReplacer("(", "%28", ")", "%29").Replace(address)
	return fmt.Sprintf("%s\n\n[%s](%s) %s\n", strings.Join(blocks, "\n\n"), s.Say("history.open"),
		address, s.Say("summary.credit"))
}
