package historyview

import (
	"cmp"
	"slices"
	"strings"

	"highwater/text/markup"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/parts/fateview"
)

// Summary is a history in one language. Whatever it leaves out of a long one, it says so in that
// place. Its texts have the markup of lessons, unless they are said to be plain.
type Summary struct {
	Title string
	// Note is the author's, and Text has the lines with their comments. Both are plain.
	Note, Text string
	// Commands are plain too.
	Commands []string
	// Remarks say how a command was read, or what it has printed.
	Remarks []Remark
	Table   *fateview.Table
	// Notices are those of its notes that say how the simulator differs from Kafka.
	Notices []fateview.Note
	// Scope says how the rest differs from the end of the commands: it may be an earlier moment, a
	// comparison or a "What if". It is empty if it does not.
	Scope string
	// Verdict is nil if there is nothing to say.
	Verdict *column.Verdict
	// Picture is only for the image. PictureTime says when it was, unless that is the end.
	Picture     *draw.Frame
	PictureTime string
	// FollowedRow counts the table's rows from 1. It is 0 if the steps are the whole history's.
	FollowedRow int
	// Question is about the followed record, or empty.
	Question string
	// Steps are in their order, and end with the last one, but may have gaps in their numbers.
	Steps []Step
	// LacksSteps says that the history is too long to wait for them.
	LacksSteps bool
	Say        func(key string, args ...any) string
}

// Remark belongs to a command. All its texts are plain, and Output may be empty. An output was
// printed TimeMS after the start.
type Remark struct {
	Command, Text, Output string
	TimeMS                int64
}

// shortRemarks has the first remarks, each as a sentence and some lines of output.
func (s *Summary) shortRemarks(yield func(sentence string, output []string) bool) {
	const remarksMax, linesMax, commandMax, textMax = 5, 12, 100, 400
	for _, r := range s.Remarks[:min(len(s.Remarks), remarksMax)] {
		var output []string
		if r.Output != "" {
			output = strings.Split(r.Output, "\n")
		}
		if len(output) > linesMax {
			output = append(output[:linesMax], "…")
		}
		key := "summary.line"
		if r.Output != "" {
			key = "summary.line-at"
		}
		about := s.Say(key, "command", shortened(r.Command, commandMax), "time", r.TimeMS)
		if !yield(about+" "+shortened(r.Text, textMax), output) {
			return
		}
	}
	if n := len(s.Remarks) - remarksMax; n > 0 {
		yield(s.Say("summary.more-notes", "n", n), nil)
	}
}

// Step is one press, for a reader who has no picture.
type Step struct {
	Number int
	// Time is the simulator's. It is empty if it has not changed since the step before.
	Time             string
	Headline, Detail string
	// Numbers is the comparison that decides it, or else an error code that the words lack.
	Numbers string
	// IsFailure marks a message that is lost or has an error code.
	IsFailure bool
	// Command is the one in whose time it happens, counted from 1. It is 0 if there is none.
	Command int
}

// Text has all its words in one paragraph.
func (s Step) Text() string {
	text := strings.TrimSpace(s.Headline + " " + s.Detail)
	if s.Numbers != "" {
		text += " (" + s.Numbers + ")"
	}
	return text
}

// Choose lists up to most of the indexes below count, in their order. It prefers a higher weight,
// and then those near either end, because a story is set up at one and decided at the other.
func Choose(count, most int, weight func(index int) int) []int {
	indexes, weights := make([]int, count), make([]int, count)
	for i := range indexes {
		indexes[i], weights[i] = i, weight(i)
	}
	sorting.Stable(indexes, func(a, b int) int {
		return cmp.Or(weights[b]-weights[a], min(a, count-1-a)-min(b, count-1-b))
	})
	indexes = indexes[:min(count, most)]
	slices.Sort(indexes)
	return indexes
}

// rowWeights puts the followed row first. Next comes the first row of each fate, at which something
// has begun, such as a mirror's standstill. Within both, a harm counts more than a warning.
func rowWeights(rows []fateview.Row, followed int) (weights []int) {
	const warning, harm, firstOfFate, isFollowed = 1, 2, 4, 8
	seen := map[string]bool{}
	for i, row := range rows {
		weight, fate := 0, ""
		for _, c := range row.Cells {
			fate += string(c.Tone) + "|"
			if c.Tone == fateview.Bad { // its note names the harm or the error
				weight, fate = harm, fate+c.Note
			} else if c.Tone == fateview.Warn {
				weight = max(weight, warning)
			}
		}
		if i == followed {
			weight += isFollowed
		} else if !seen[fate] {
			weight += firstOfFate
		}
		weights, seen[fate] = append(weights, weight), true
	}
	return weights
}

// shortTable keeps the first notes, and up to a number of rows by their weights. It returns a
// sentence on the other rows, if there are any.
func (s *Summary) shortTable(notesMax, rowsMax int) (short *fateview.Table, rest string) {
	var rows []fateview.Row
	var sectionOf []int
	for i, section := range s.Table.Sections {
		for _, row := range section.Rows {
			rows, sectionOf = append(rows, row), append(sectionOf, i)
		}
	}
	weights := rowWeights(rows, s.FollowedRow-1)
	chosen := Choose(len(rows), rowsMax, func(i int) int { return weights[i] })
	short = &fateview.Table{Title: s.Table.Title, Moment: s.Table.Moment}
	for n, i := range chosen {
		if n == 0 || sectionOf[i] != sectionOf[chosen[n-1]] {
			short.Sections = append(short.Sections,
				fateview.Section{Head: s.Table.Sections[sectionOf[i]].Head})
		}
		last := &short.Sections[len(short.Sections)-1]
		last.Rows = append(last.Rows, fateview.Row{Cells: rows[i].Cells})
	}
	notes := slices.DeleteFunc(slices.Clone(s.Table.Notes), s.verdictRepeats)
	taken := map[bool]int{} // a notice must not push out the answer, nor the answer a notice
	for _, note := range notes {
		if isNotice := slices.Contains(s.Notices, note); taken[isNotice] < notesMax {
			taken[isNotice]++
			short.Notes = append(short.Notes, note)
		}
	}
	if n := len(notes) - len(short.Notes); n > 0 {
		short.Notes = append(short.Notes, fateview.Note{Text: s.Say("summary.more-notes", "n", n)})
	}
	if n := len(rows) - len(chosen); n > 0 {
		rest = s.Say("summary.more-rows", "n", n)
	}
	return short, rest
}

func (s *Summary) hasHeadline() bool { return s.Verdict != nil && s.Verdict.Headline != "" }

// verdictRepeats reports whether the verdict says what a note of the table does.
func (s *Summary) verdictRepeats(note fateview.Note) bool {
	if s.Verdict == nil {
		return false
	}
	said := s.Verdict.Text + s.Verdict.News
	return s.hasHeadline() && strings.HasPrefix(note.Text, s.Verdict.Headline) ||
		strings.Contains(said, note.Text) && strings.Contains(said, note.Detail)
}

// stepsHeading is what stands above the steps. The remark may be empty.
func (s *Summary) stepsHeading() (heading, remark string) {
	if slices.ContainsFunc(s.Steps, func(step Step) bool { return step.Time != "" }) {
		remark = s.Say("summary.time")
	} else if s.LacksSteps {
		remark = s.Say("summary.no-steps")
	} else if len(s.Steps) == 0 {
		remark = s.Say("steps.none")
	}
	return cmp.Or(s.Question, s.Say("summary.steps")), remark
}

// stepsLeftOutBefore is the sentence on the gap before one of the Steps, or empty.
func (s *Summary) stepsLeftOutBefore(index int) string {
	count := s.Steps[index].Number - 1
	if index > 0 {
		count -= s.Steps[index-1].Number
	}
	if count == 0 {
		return ""
	}
	return s.Say("summary.more-steps", "n", count)
}

// shortened makes markup of a plain text, and cuts that after a number of characters.
func shortened(text string, most int) string {
	if letters := []rune(text); len(letters) > most {
		text = string(letters[:most]) + "…"
	}
	return markup.Escape(text)
}
