package figure

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/script"
	"highwater/sim/trace"
	"highwater/viz/app"
)

var backArg = regexp.MustCompile(` back=\d+`)

// errNothingPlays is returned when there is no moment at which to write.
var errNothingPlays = errors.New("fix the first error, then try again")

// Edit is a text with new lines in it.
type Edit struct {
	Text string `json:"text"`
	Line int    `json:"line"` // the last new one
	// The new commands play after step From, up to step To.
	From int `json:"from"`
	To   int `json:"to"`
}

// Empty returns a lesson with nothing but a cluster.
func Empty(lang, title string) string {
	return header("cluster", lang, title) + "cluster brokers=3\n"
}

// FromScreen returns a lesson with the commands that lead to the moment on screen. If the picture
// has a focus, a stop with that caption keeps it.
func FromScreen(s *app.Session, title, caption string) string {
	screen, focus := s.ScreenAndFocus()
	status := s.Status()
	lines := new(script.Writer).Between(s.Timeline(), 0, max(status.Step, 1))
	if focus != "" {
		lines = append(lines, "", "say at=stop-1 focus="+focus+" why=none",
			status.Lang+": "+caption)
	}
	return header(screen, status.Lang, title) + strings.Join(lines, "\n") + "\n"
}

func header(screen, lang, title string) string {
	return fmt.Sprintf("lesson id=my-figure screen=%s\n%s: %s\n\n", screen, lang, title)
}

// Record writes into the text the commands by which a timeline has left the draft's own.
func (d *Draft) Record(timeline *trace.Timeline) (Edit, error) {
	if d.run == nil {
		return Edit{}, errNothingPlays
	}
	own, acted := d.run.Timeline.Journal().Lines, timeline.Journal().Lines
	same := 0
	for same < min(len(own), len(acted)) && own[same] == acted[same] {
		same++
	}
	if same > 0 && same == len(acted) && timeline.Len() > d.run.Timeline.Len() {
		same-- // the draft interrupts the very command that has now run to its end
	}
	from := timeline.Len()
	if same < len(acted) {
		from = acted[same].At
	}
	block, at := d.place(from)
	lines := slices.Clone(d.lines)
	commands := new(script.Writer).Between(timeline, from, timeline.Len())
	cuts := len(commands) > 0 && from < d.run.Ends[block]
	if cuts {
		d.cutShort(lines, block, from)
	}
	text, last := insert(lines, at, commands, false)
	edit := Edit{Text: text, Line: last, From: from, To: timeline.Len()}
	if cuts && d.run.Lesson.Blocks[block].Verb == "clock" { // a shorter one has other steps
		for _, end := range d.recheck(text).Ends {
			if end.Line <= last-len(commands) {
				edit.From = end.Step
			}
			if end.Line <= last {
				edit.To = end.Step
			}
		}
	}
	return edit, nil
}

// AddStop writes a stop at the moment on screen. Its caption is the edit's Line.
func (d *Draft) AddStop(s *app.Session, caption string) (Edit, error) {
	if d.run == nil || d.run.Timeline.Len() == 0 {
		return Edit{}, errNothingPlays
	}
	// Setting the motion finishes the animation of the latest action, so the stop comes after it.
	if err := s.Do("motion " + s.Status().Motion); err != nil {
		return Edit{}, err
	}
	step := min(max(s.Status().Step, 1), d.run.Timeline.Len())
	block, at := d.place(step)
	number, text := len(d.Stops)+1, strings.Join(d.lines, "\n")
	for strings.Contains(text, fmt.Sprint("stop-", number)) {
		number++
	}
	say := fmt.Sprint("say at=stop-", number)
	if back := d.run.Ends[block] - step; back > 0 {
		say += fmt.Sprint(" back=", back)
	}
	if _, focus := s.ScreenAndFocus(); focus != "" {
		say += " focus=" + focus
	}
	lang := cmp.Or(lineLanguage(d.lines), s.Status().Lang)
	text, last := insert(d.lines, at, []string{say + " why=none", lang + ": " + caption}, true)
	return Edit{Text: text, Line: last, From: step, To: step}, nil
}

// lineLanguage returns the language of the first text, or "".
func lineLanguage(lines []string) string {
	for _, text := range lines {
		if lang, _, _ := strings.Cut(text, ":"); lang == "ru" || lang == "en" {
			return lang
		}
	}
	return ""
}

// place returns the block that plays a step, and the index of the line before which something that
// happens after the step belongs: below the stops up to that step.
func (d *Draft) place(step int) (block, at int) {
	blocks := d.run.Lesson.Blocks
	block, _ = slices.BinarySearch(d.run.Ends, step)
	for _, b := range blocks[block+1:] {
		stop := d.stopOf(b)
		if b.At <= d.played && (makesSteps(b) || stop != nil && stop.Step > step) {
			return block, b.At - 1
		}
	}
	return block, d.played
}

// cutShort makes a block end at a step, and keeps its stops up to there where they are. The number
// of lines does not change: a new one shares an item with its neighbour.
func (d *Draft) cutShort(lines []string, block, step int) {
	blocks, timeline, start := d.run.Lesson.Blocks, d.run.Timeline, d.run.Ends[block-1]
	at, interrupt := blocks[block].At-1, fmt.Sprint("interrupt steps=", step-start)
	switch {
	case blocks[block].Verb == "clock":
		lines[at] = fmt.Sprint("clock ", api.Span(timeline.Step(step).At-timeline.Step(start).At))
	case blocks[block-1].Verb == "interrupt":
		lines[blocks[block-1].At-1] = interrupt
	default:
		lines[at] = interrupt + "\n" + lines[at]
	}
	for _, b := range blocks[block+1:] {
		if makesSteps(b) || b.At > d.played {
			break
		}
		if stop := d.stopOf(b); stop != nil {
			back := ""
			if stop.Step < step {
				back = fmt.Sprint(" back=", step-stop.Step)
			}
			lines[b.At-1] = backArg.ReplaceAllString(lines[b.At-1], back)
		}
	}
}

// insert puts new lines before an index, and returns the text and the number of the last new line.
// Blank lines separate them from texts and outputs, and a stop from everything.
func insert(lines []string, at int, added []string, stop bool) (text string, last int) {
	for at > 0 && strings.HasPrefix(lines[at-1], "#") && at < len(lines) {
		at-- // a comment stays with the line below it
	}
	before := strings.TrimRight(strings.Join(lines[:at], "\n"), "\n")
	after := strings.Trim(strings.Join(lines[at:], "\n"), "\n")
	if len(added) > 0 {
		paragraphs := strings.Split(before, "\n\n")
		before += gap(stop, strings.Split(paragraphs[len(paragraphs)-1], "\n")...) +
			strings.Join(added, "\n")
	}
	last = strings.Count(before, "\n") + 1
	if after != "" {
		next, _, _ := strings.Cut(after, "\n")
		before += gap(stop || len(added) == 0, next) + after
	}
	return before + "\n", last
}

// gap returns what separates new lines from their neighbours.
func gap(stop bool, neighbours ...string) string {
	for _, text := range neighbours {
		word, _, _ := strings.Cut(text, " ")
		verb, known := line.Find(word)
		actsOnWorld := known &&
			(verb.Group == line.OnWorld || word == "clock" || word == "interrupt")
		stop = stop || !actsOnWorld
	}
	if stop {
		return "\n\n"
	}
	return "\n"
}
