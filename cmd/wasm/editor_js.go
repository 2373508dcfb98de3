//go:build js && wasm

package main

import (
	"syscall/js"

	"highwater/publish/figure"
	"highwater/viz/app/statusjson"
)

// editorReply is what web/js/figure-draft.js gets for a request.
type editorReply struct {
	Draft *figure.Draft `json:"draft"`
	Edit  figure.Edit   `json:"edit"`
	Error string        `json:"error"`
}

// edit answers one request of the figure editor, as JSON.
func (b *bridge) edit(_ js.Value, args []js.Value) any {
	field := func(name string) string { return args[0].Get(name).String() }
	s := b.session
	check := func() *figure.Draft {
		journal := s.History().Timeline.Journal()
		if journal.Lesson != figure.PreviewID {
			journal.Variant, journal.Set = "", nil
		}
		return figure.Check(field("text"), journal.Variant, journal.Set, field("endCaption"))
	}
	var reply editorReply
	var err error
	switch field("action") {
	case "empty":
		reply.Edit.Text = figure.Empty(s.Status().Lang, field("title"))
	case "screen":
		reply.Edit.Text = figure.FromScreen(s, field("title"), field("caption"))
	case "check":
		reply.Draft = check()
	case "stop":
		reply.Edit, err = check().AddStop(s, field("caption"))
	case "write":
		err = figure.Write(s, field("producer"), field("topic"), field("key"), field("value"))
	case "record":
		reply.Edit, err = check().Record(s.History().Timeline)
	}
	if err != nil {
		reply.Error = err.Error()
	}
	b.stir()
	return string(statusjson.Append(nil, reply))
}
