package article

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/recording"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// recordedKeys are the attributes that decide what a figure shows. An element that has other values
// than its recording runs the simulator.
var recordedKeys = []string{"variant", "set", "rename", "scene", "from", "to", "at", "show", "hide",
	"control", "link", "steps", "follow"}

func (f *Figure) recordedAttributes() map[string]string {
	attributes := map[string]string{"lang": f.lang, "lesson": f.Lesson}
	if f.file != "" {
		attributes["lesson"] = ""
	}
	for _, key := range recordedKeys {
		attributes[key] = f.published(key)
	}
	return attributes
}

// record stores the figure's motion beside its stills. A figure that cannot be recorded in full
// gets no take at all, and runs the simulator.
func (f *Figure) record(s *app.Session, link string, o Options) error {
	scripts := map[string][]byte{}
	store := func(script []byte) string {
		name := hashedName("figures", f.Lesson, ".js", script)
		scripts[name] = script
		return path.Base(name)
	}
	if err := s.OpenLink(link); err != nil {
		return err
	}
	var tries string
	if !o.NoTries {
		var err error
		tries, err = recording.RecordTries(s,
			recording.Options{Store: store, StepsWith: o.StepsWith})
		if err != nil {
			return err
		}
	}
	var takes []string
	colours := map[draw.RGBA]recording.Colour{}
	for _, layout := range slices.Backward(f.layouts(o)) {
		width := layout.width
		if err := s.OpenLink(link); err != nil {
			return err
		}
		name, err := recordTakes(s, recording.Options{Width: width, Height: figureHeight(s, width),
			Attributes: f.recordedAttributes(), Tries: tries, Store: store, Line: f.recordedLine,
			Progress: f.reporter(width, o.Progress), StepsWith: o.StepsWith, Colours: colours,
			OnlyFirstTake: o.OnlyFirstTake, NoteLink: f.noteLink,
			NoteSteps: func(name string) { f.StepTakes = append(f.StepTakes, name) }})
		if _, unplayable := errors.AsType[*lesson.Error](err); unplayable {
			return err // the simulator would fail on that value too
		} else if err != nil {
			f.Unrecorded = err.Error()
			return nil
		}
		takes = append(takes, fmt.Sprintf("%s %.0fw", name, width))
	}
	if err := f.recordClips(s, recording.Options{Store: store, Colours: colours}); err != nil {
		return err
	}
	maps.Copy(f.Files, scripts)
	f.Recording = strings.Join(takes, ", ")
	return nil
}

func (f *Figure) noteLink(choice, link string) {
	if f.RecordedLinks == nil {
		f.RecordedLinks = map[string]string{}
	}
	f.RecordedLinks[choice] = link
}

// HoldsSteps reports whether one of the document's files is a recording of the figure's steps.
func (f *Figure) HoldsSteps(file string) bool {
	return slices.Contains(f.StepTakes, path.Base(file))
}

// recordedLine leaves out a fixed line of the author, so that an edit of it records nothing again.
func (f *Figure) recordedLine(run *lesson.Run, stop *lesson.Stop) string {
	if key := f.lineKey(stop); key != "" && f.isFixed(key) {
		return markup.Plain(stop.Line.In(f.lang))
	}
	return f.shownLine(run, stop)
}

// longFigure is the number of stops, over all values of the control, that takes a while to record.
const longFigure = 80

func (f *Figure) reporter(width float32, progress func(string)) func(take, takes int) {
	return func(take, takes int) {
		if progress != nil && takes*len(f.stops) >= longFigure {
			progress(fmt.Sprintf("figure %d, %.0f pixels wide: recording %d of %d, with %d stops",
				f.number, width, take, takes, len(f.stops)))
		}
	}
}

// recordTakes is a variable, so that a test can make a recording fail halfway.
var recordTakes = recording.Record
