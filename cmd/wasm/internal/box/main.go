//go:build js && wasm

// Command box is the web worker that answers the front page's box. It has no renderer: the page
// plays the scenes from recordings.
package main

import (
	"encoding/json"
	"runtime/debug"
	"syscall/js"

	"highwater/book/lesson"
	"highwater/cmd/wasm/internal/jstable"
	"highwater/ops/box"
	"highwater/text/amount"
)

// main answers the requests of web/js/box-worker.js, each with one message, and never returns.
func main() {
	lang := amount.Lang(text(js.Global().Get("task"), "lang"))
	debug.SetGCPercent(400) // a forecast makes much garbage, and keeps little
	var b box.Box
	requests := make(chan js.Value, 1) // the page waits for each reply
	js.Global().Set("onmessage", js.FuncOf(func(_ js.Value, args []js.Value) any {
		requests <- args[0].Get("data")
		return nil
	}))
	post("ready", true)
	for request := range requests {
		if view, err := answer(&b, request, lang); err != nil {
			post("error", box.Explain(err, lang))
		} else {
			post("view", view)
		}
	}
}

func answer(b *box.Box, request js.Value, lang amount.Lang) (view js.Value, err error) {
	verb, value := text(request, "verb"), text(request, "text")
	if (verb == "begin" || verb == "enter" || verb == "add") && lesson.IsHistory([]byte(value)) {
		return js.ValueOf(map[string]any{"history": lesson.Normalize([]byte(value))}), nil
	}
	switch verb {
	case "clean":
		return js.ValueOf(map[string]any{"cleanText": cleanText(request.Get("bytes"))}), nil
	case "peek":
		return exported(box.Message(value, lang))
	case "begin":
		*b = box.Box{}
		err = b.Paste(value)
	case "enter":
		*b = box.Box{}
		err = b.Enter(value)
	case "add":
		err = b.Add(value)
	case "kind":
		err = b.TakeAs(box.Kind(value))
	case "topic":
		err = b.Choose(value)
	case "set":
		err = b.Set(text(request, "name"), value)
	case "see":
		err = b.See(value)
	case "open":
		err = b.Open(value)
	}
	if err != nil {
		return view, err
	}
	return exported(b.View(lang))
}

func exported(v box.View) (view js.Value, err error) {
	data, err := json.Marshal(v)
	if err != nil {
		return view, err
	}
	view = js.Global().Get("JSON").Call("parse", string(data))
	if v.Table != nil {
		view.Set("table", jstable.Object(*v.Table))
	}
	return view, nil
}

// cleanText is a lesson file without its secrets. It is empty if the file is too large, because
// the page has then read only its beginning.
func cleanText(bytes js.Value) string {
	if bytes.Length() > lesson.BytesMax {
		return ""
	}
	file := make([]byte, bytes.Length())
	js.CopyBytesToGo(file, bytes)
	return lesson.Normalize(file)
}

func post(field string, value any) { js.Global().Call("postMessage", map[string]any{field: value}) }

func text(object js.Value, field string) string { return object.Get(field).String() }
