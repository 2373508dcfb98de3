//go:build js && wasm

package main

import (
	"errors"
	"syscall/js"

	"highwater/assets"
	"highwater/cmd/wasm/internal/jstable"
	"highwater/ops/layout"
	"highwater/text/i18n"
)

// checkLayout answers a request of web/js/layout.js with the table.
func checkLayout(task js.Value) (map[string]any, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	lang, request := i18n.Lang(text(task, "lang")), task.Get("layout")
	say := func(key string, args ...any) string { return texts.Say(lang, key, args...) }
	result, err := layoutResult(task, request)
	if err != nil {
		return nil, errors.New(layout.Explain(err, say))
	}
	return jstable.Object(result.Table(say, text(request, "lesson"))), nil
}

func layoutResult(task, request js.Value) (*layout.Result, error) {
	number := func(field string) int { return request.Get(field).Int() }
	var l *layout.Layout
	var err error
	switch text(request, "source") {
	case "sandbox":
		s, err := openSession(task)
		if err == nil {
			err = s.OpenLink(text(request, "link"))
		}
		if err != nil {
			return nil, err
		}
		return layout.CheckWorld(s.Timeline().World(s.Status().Step))
	case "paste":
		files := make([]layout.File, request.Get("files").Length())
		for i := range files {
			data := request.Get("files").Index(i)
			files[i].Data = make([]byte, data.Length())
			js.CopyBytesToGo(files[i].Data, data)
		}
		l, err = layout.Read(number("defaultMinISR"), files...)
	default:
		l, err = layout.Form{Brokers: number("brokers"), Zones: number("zones"),
			Partitions: number("partitions"), ReplicationFactor: number("replicas"),
			MinISR: number("minISR")}.Layout()
	}
	if err != nil {
		return nil, err
	}
	return layout.Check(l, text(request, "acks"))
}
