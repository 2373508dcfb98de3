package site

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/link"
	"highwater/publish/cache"
	"highwater/text/packed"
	"highwater/viz/app"
	"highwater/viz/app/links"
	"highwater/viz/app/statusjson"
	"highwater/viz/paint/vector"
)

// exampleRecording lets the sandbox play an example while the simulator is on its way, up to the
// example's last line. web/js/example-recording.js is the other side.
type exampleRecording struct {
	Rate   int            `json:"rate"` // frames a second
	Width  float32        `json:"width"`
	Height float32        `json:"height"`
	Frames []exampleFrame `json:"frames"`
}

// exampleFrame has only what has changed since the frame before.
type exampleFrame struct {
	Shapes json.RawMessage            `json:"shapes"`
	Status map[string]json.RawMessage `json:"status,omitempty"`
}

const (
	exampleRate = 20
	// statusEvery is in frames. The simulator tells of a running clock as often.
	statusEvery = 5
)

// exampleStages are the sizes of the picture in a large window, a low one and a phone's.
var exampleStages = map[string][2]float32{"wide": {984, 652}, "low": {933, 453}, "tall": {380, 360}}

// Examples lists, as JSON, the recorded examples by their names, with the histories of their links.
func (p sheet) Examples() (string, error) {
	if p.partial() {
		return "", nil
	}
	var list [][2]string
	for i, example := range lessonfile.Examples(p.Lang) {
		list = append(list, [2]string{lessonfile.ExampleLessons()[i].ID, packed.Pack(example.Text)})
	}
	body, err := json.Marshal(list)
	return string(body), err
}

// exampleTake names one recording.
type exampleTake struct{ Example, Lang, Stage, Theme string }

func (t exampleTake) file() string {
	name := fmt.Sprintf("%s.%s.%s.json.gz", t.Example, t.Stage, t.Theme)
	return path.Join(t.Lang, sandboxPage, "examples", name)
}

func exampleTakes() (takes []exampleTake) {
	for _, l := range lessonfile.ExampleLessons() {
		for _, lang := range languages {
			for _, stage := range sorted(exampleStages) {
				for _, theme := range themes {
					takes = append(takes,
						exampleTake{Example: l.ID, Lang: lang, Stage: stage, Theme: theme})
				}
			}
		}
	}
	return takes
}

// planExamples makes a part for each recording, by its file.
func planExamples(src sources) site {
	parts := site{}
	if src.partial() {
		return parts
	}
	sandbox := src.lessons[slices.IndexFunc(src.lessons, hasID(course.Sandbox))]
	inputs := cache.Digest(sandbox.Text + src.texts)
	for _, take := range exampleTakes() {
		parts[take.file()] = &file{part: src.schedule.part(func(s site) error {
			body, err := cache.Get(src.cache, []any{inputs, take},
				func() ([]byte, error) { return take.record(sandbox, src.texts) })
			s.page(take.file(), body)
			return err
		})}
	}
	return parts
}

func (t exampleTake) record(sandbox app.Source, texts string) ([]byte, error) {
	s, err := app.New(app.Options{Lessons: []app.Source{sandbox}, Texts: texts, Chrome: app.Canvas,
		Lang: t.Lang, Theme: "auto", Motion: "auto", SystemDark: t.Theme == "dark", Sandbox: true})
	if err != nil {
		return nil, err
	}
	err = s.OpenLink(link.To(lesson.LinesID).With(links.ExampleKey, t.Example).String())
	if err != nil {
		return nil, err
	}
	size := exampleStages[t.Stage]
	recording := exampleRecording{Rate: exampleRate, Width: size[0], Height: size[1]}
	if err := recording.play(s); err != nil {
		return nil, fmt.Errorf("the example %s: %w", t.Example, err)
	}
	body, err := json.Marshal(recording)
	if err != nil {
		return nil, err
	}
	return compress(body, "gzip", standard.gzip)
}

// play stops at the last line, because the clock would go on and write another.
func (r *exampleRecording) play(s *app.Session) error {
	var encoder vector.Encoder
	var told map[string]json.RawMessage
	end := s.Status().Beats
	for isLast := false; !isLast; s.Tick(time.Second / exampleRate) {
		isLast = s.Idle() || s.Beat() >= end
		if isLast {
			err := errors.Join(s.Do("pause"), s.Do(fmt.Sprintf("seek beat=%.3f", end)))
			if err != nil {
				return err
			}
		}
		frame := exampleFrame{Shapes: encoder.Append(nil, s.Frame(r.Width, r.Height))}
		if len(r.Frames)%statusEvery == 0 || isLast {
			var status map[string]json.RawMessage
			if err := json.Unmarshal(recordedStatus(s), &status); err != nil {
				return err
			}
			frame.Status, told = changedFields(told, status), status
		}
		r.Frames = append(r.Frames, frame)
	}
	return nil
}

// recordedStatus has "play" or "pause" on the button that toggles, since the simulator may be doing
// either when the reader's press reaches it.
func recordedStatus(s *app.Session) []byte {
	status := s.Status()
	status.Transport = slices.Clone(status.Transport)
	for i, control := range status.Transport {
		if control.Line == "toggle" {
			status.Transport[i].Line = control.ID
		}
	}
	return statusjson.Append(nil, status)
}

// changedFields has null for a field that has gone.
func changedFields(before, now map[string]json.RawMessage) map[string]json.RawMessage {
	changed := map[string]json.RawMessage{}
	for name := range before {
		if now[name] == nil {
			changed[name] = json.RawMessage("null")
		}
	}
	for name, value := range now {
		if !bytes.Equal(before[name], value) {
			changed[name] = value
		}
	}
	return changed
}
