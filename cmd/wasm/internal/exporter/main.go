//go:build js && wasm

// Command exporter is the web worker that renders GIF files and checks layouts. It runs the one
// task that web/js/export.js gives it, in a session of its own.
package main

import (
	"bytes"
	"syscall/js"

	"highwater/assets"
	"highwater/cmd/wasm/internal/jstable"
	"highwater/ops/pastedtopic"
	"highwater/publish/picture"
	"highwater/text/amount"
	"highwater/viz/app"
)

func main() {
	task := js.Global().Get("task")
	if topic := task.Get("topic"); topic.Truthy() {
		if pasted, err := readTopic(topic, amount.Lang(text(task, "lang"))); err != nil {
			post("error", err.Error())
		} else {
			post("pasted", pasted)
		}
		return
	}
	if task.Get("layout").Truthy() {
		if table, err := checkLayout(task); err != nil {
			post("error", err.Error())
		} else {
			post("table", table)
		}
		return
	}
	if configs := task.Get("configs"); !configs.IsUndefined() {
		lang := amount.Lang(text(task, "lang"))
		command, note, err := pastedtopic.DrillCommand(configs.String(), lang)
		if err != nil {
			post("error", err.Error())
		} else {
			post("pasted", map[string]any{"command": command, "note": note})
		}
		return
	}
	data, err := export(task)
	if err != nil {
		post("error", err.Error())
		return
	}
	array := js.Global().Get("Uint8Array").New(len(data))
	js.CopyBytesToJS(array, data)
	post("bytes", array)
}

// readTopic answers a paste into a lesson's topic with its command, or with the topics to choose
// from.
func readTopic(request js.Value, lang amount.Lang) (map[string]any, error) {
	topics, err := pastedtopic.ReadTopics(text(request, "text"))
	if err != nil {
		return nil, err
	}
	name := text(request, "name")
	if names := topics.Names(); name == "" && len(names) > 1 {
		return map[string]any{"topics": jstable.Strings(names)}, nil
	}
	command, _, err := topics.Command(name, lang)
	return map[string]any{"command": command}, err
}

func post(field string, value any) { js.Global().Call("postMessage", map[string]any{field: value}) }

func text(object js.Value, field string) string { return object.Get(field).String() }

func export(task js.Value) ([]byte, error) {
	s, err := openSession(task)
	if err != nil {
		return nil, err
	}
	return render(s, task.Get("image"))
}

func openSession(task js.Value) (*app.Session, error) {
	options := app.Options{Texts: assets.Texts, Chrome: app.Plate, Lang: text(task, "lang")}
	options.Sandbox = task.Get("image").Truthy() // its link comes from the page's sandbox
	for i, lessons := 0, task.Get("lessons"); i < lessons.Length(); i++ {
		options.Lessons = append(options.Lessons,
			app.Source{Name: text(lessons.Index(i), "Name"), Text: text(lessons.Index(i), "Text")})
	}
	s, err := app.New(options)
	for i, files := 0, task.Get("files"); err == nil && i < files.Length(); i++ {
		file := files.Index(i)
		data := make([]byte, file.Get("bytes").Length())
		js.CopyBytesToGo(data, file.Get("bytes"))
		err = s.OpenLesson(app.Source{Name: text(file, "name"), Text: string(data)})
	}
	return s, err
}

func render(s *app.Session, image js.Value) ([]byte, error) {
	if err := s.OpenLink(text(image, "link")); err != nil {
		return nil, err
	}
	options := picture.Options{Format: "gif", From: text(image, "from"),
		Width: 760, Height: 460, Scale: 1}
	if s.Status().Figure != nil {
		options.Width, options.Height, options.From = 720, 0, ""
	}
	options.Progress = func(done, total int) error {
		post("progress", float64(done)/float64(total))
		return nil
	}
	var out bytes.Buffer
	err := picture.Write(&out, s, options)
	return out.Bytes(), err
}
