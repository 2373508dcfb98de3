package article

import (
	"bytes"
	"slices"
	"strings"

	"highwater/publish/picture"
	"highwater/viz/app"
)

// A block with "steps: on" shows its range one message or decision at a time. Its lesson chooses
// and words those, so nothing in the article may name one of them.

// IsStepped reports whether the figure shows its range as steps.
func (f *Figure) IsStepped() bool { return f.value("steps") != "" }

// notWithSteps says of each key why a stepped figure cannot have it.
var notWithSteps = map[string]string{
	"at":      "choose the range with scene, from and to",
	"control": "they follow one run, so choose its value with set",
	"lines":   "each step has its own sentences",
	"ask":     "put the question into a block without steps",
	"plays":   "steps wait for their reader",
	"still":   "they follow one run, so choose its value with set",
	"task":    "put the task into a block without steps",
}

func (f *Figure) checkSteps() {
	if !f.IsStepped() {
		if o, given := f.options["follow"]; given {
			f.problems.add(o.line, "follow chooses among steps; add the line steps: on")
		}
		return
	}
	for _, key := range slices.Concat(keys, f.lineKeys()) {
		advice := notWithSteps[key]
		if strings.HasPrefix(key, linePrefix) {
			advice = notWithSteps["lines"]
		}
		if o, given := f.options[key]; given && advice != "" &&
			(key != "control" || o.value != "none") {
			f.problems.add(o.line, "%s cannot be used with steps; %s", key, advice)
			delete(f.options, key) // one mistake gives one message
		}
	}
}

// linkedStops are those to which the text can move the figure.
func (f *Figure) linkedStops() []string {
	if f.IsStepped() {
		return nil
	}
	return f.stops
}

// stopsInWords lists them for a message.
func (f *Figure) stopsInWords() string {
	if f.IsStepped() {
		return "steps, which a link cannot name"
	}
	return listed(f.stops)
}

// isHistory reports whether the block has been played, and holds commands alone.
func (f *Figure) isHistory() bool { return f.played != nil && f.played.History != nil }

// drawDiagram draws the sequence diagram of all steps, or the image of a history that stands alone.
// Their headlines describe it.
func (f *Figure) drawDiagram(s *app.Session, image picture.Options) error {
	var headlines []string
	for _, stop := range s.FigureReport().Stops[1:] {
		headlines = append(headlines, stop.Title)
	}
	var out bytes.Buffer
	var err error
	image.Format = "png"
	if f.isHistory() {
		_, err = picture.WriteHistory(&out, s, image)
	} else {
		err = s.Do("steps list")
		if err == nil {
			err = picture.Write(&out, s, image)
		}
	}
	f.Image, f.Format, f.Caption = out.Bytes(), image.Format, strings.Join(headlines, " ")
	return err
}
