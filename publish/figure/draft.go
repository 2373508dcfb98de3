package figure

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/sim/line"
	"highwater/viz/app"
)

// PreviewID replaces a draft's id in the player, so that typing one replaces no other lesson.
const PreviewID = "figure-draft"

// endStop follows the last command of a preview, unless the author's own stop does.
const endStop = "end-of-draft"

var lessonID = regexp.MustCompile(`(?m)^([ \t]*lesson\b.* id=)([\w.-]+)( |$)`)

// Draft is the text of a lesson that is being written, with what follows from it.
type Draft struct {
	ID string `json:"id"`
	// Preview is the lesson to play: the text up to its first error. It is empty if nothing plays.
	Preview  string    `json:"preview"`
	Problems []Problem `json:"problems"`
	Stops    []Stop    `json:"stops"`
	// Ends has the last step of each line that makes steps.
	Ends []End `json:"ends"`

	lines  []string
	played int // lines before the first error
	run    *lesson.Run
	// recheck plays another text with the same settings.
	recheck func(text string) *Draft
}

// Problem is an error, or a warning if the line plays.
type Problem struct {
	Line    int    `json:"line"`
	Message string `json:"message"`
	Warning bool   `json:"warning"`
}

// Stop is where a stop and its texts stand.
type Stop struct {
	ID   string `json:"id"`
	Line int    `json:"line"`
	Last int    `json:"last"`
}

// End is the step at which a line has been played.
type End struct {
	Line int `json:"line"`
	Step int `json:"step"`
}

// Check plays a text up to its first error. The variant and the settings, as NAME=VALUE, apply
// where the text has them. endCaption is shown after the last command.
func Check(text, variant string, set []string, endCaption string) *Draft {
	src := lessonfile.Compose([]byte(text))
	d := &Draft{lines: strings.Split(strings.TrimRight(text, "\n"), "\n")}
	d.recheck = func(text string) *Draft { return Check(text, variant, set, endCaption) }
	if m := lessonID.FindStringSubmatch(text); m != nil {
		d.ID = m[2]
	}
	play := func(src []byte) error { return d.play(src, variant, set, endCaption) }
	err := play(src)
	d.report(lessonfile.Errors(err), false)
	if err != nil && d.Problems == nil {
		d.Problems = []Problem{{Line: 1, Message: err.Error()}}
	}
	if err != nil && !errors.Is(err, lesson.ErrTooSlow) {
		lessonfile.UpToError(src, err, play)
	}
	if d.run == nil {
		return d
	}
	for _, failed := range d.run.Failed {
		d.report(lessonfile.Errors(failed), false)
	}
	d.report(d.run.Warnings, true)
	d.report(app.MissingGlyphs(d.run.Lesson, []byte(d.Preview)), true)
	d.locate()
	return d
}

func (d *Draft) report(list []*lesson.Error, warning bool) {
	for _, e := range list {
		if e.Line <= len(d.lines) { // the others are about the end stop
			d.Problems = append(d.Problems, Problem{e.Line, e.Err.Error(), warning})
		}
	}
}

// play keeps the run of a text if it has no error.
func (d *Draft) play(src []byte, variant string, set []string, endCaption string) error {
	l, err := lesson.Parse("draft", src)
	if err != nil {
		return err
	}
	text := strings.TrimRight(lesson.Normalize(src), "\n")
	played := strings.Count(text, "\n") + 1
	text = lessonID.ReplaceAllString(text, "${1}"+PreviewID+"$3") + "\n"
	if !endsWithStop(l) {
		verb := "say why=none"
		if l.ClockRuns {
			verb = "sandbox"
		}
		text += "\n" + verb + " at=" + endStop + "\nen: " + endCaption + "\n"
	}
	l, err = lesson.Load("draft", []byte(text))
	if err != nil {
		return err
	}
	v, _ := l.Variant(variant)
	var own []lesson.Setting
	for _, setting := range set {
		name, value, _ := strings.Cut(setting, "=")
		if _, err := l.Settings(v.ID, []lesson.Setting{{Name: name, Value: value}}); err == nil {
			own = append(own, lesson.Setting{Name: name, Value: value})
		}
	}
	run, err := l.Play(v.ID, own)
	if err == nil {
		d.Preview, d.played, d.run = text, played, run
	}
	return err
}

func isStop(b lesson.Block) bool {
	return b.Verb == "say" || b.Verb == "ask" || b.Verb == "sandbox"
}

func makesSteps(b lesson.Block) bool {
	verb, _ := line.Find(b.Verb)
	return verb.Group == line.OnWorld || b.Verb == "clock" || b.Verb == "interrupt"
}

func endsWithStop(l *lesson.Lesson) bool {
	for _, b := range slices.Backward(l.Blocks) {
		if isStop(b) && !backArg.MatchString(b.Text) || makesSteps(b) {
			return isStop(b)
		}
	}
	return false
}

// locate fills in Stops and Ends.
func (d *Draft) locate() {
	for i, b := range d.run.Lesson.Blocks {
		if i > 0 && d.run.Ends[i] > d.run.Ends[i-1] {
			d.Ends = append(d.Ends, End{b.At, d.run.Ends[i]})
		}
		if stop := d.stopOf(b); stop != nil && b.At <= d.played {
			last := b.At + len(b.Input)
			d.Stops = append(d.Stops, Stop{stop.ID, b.At, last})
		}
	}
}

// stopOf returns the stop that a block has made, or nil.
func (d *Draft) stopOf(b lesson.Block) *lesson.Stop {
	if ln, err := line.Parse(b.Text); err == nil && isStop(b) {
		for i := range d.run.Stops {
			if d.run.Stops[i].ID == ln.Value("at") {
				return &d.run.Stops[i]
			}
		}
	}
	return nil
}
