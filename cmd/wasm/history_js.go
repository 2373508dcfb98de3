//go:build js && wasm

package main

import (
	"iter"
	"syscall/js"
	"time"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/migrate"
	"highwater/viz/app"
)

// refusal says why a file was not opened. A history comes back as a draft, for the console to edit.
func (b *bridge) refusal(file app.Source, err error) map[string]any {
	reply, src := map[string]any{"errors": err.Error()}, []byte(file.Text)
	if lessonfile.IsHistory(file.Name, src) {
		var notes []any
		for _, note := range b.session.LineErrors(err) {
			notes = append(notes, map[string]any{"line": note.Line, "text": note.Text,
				"offer": note.Offer, "more": note.More})
		}
		reply["draft"] = map[string]any{"text": lesson.Normalize(src), "errors": notes}
	}
	return reply
}

// withoutSecrets is for a text that is saved while it is being typed.
func withoutSecrets(_ js.Value, args []js.Value) any {
	return lesson.WithoutSecrets(args[0].String())
}

// migrateHistory is for the drafts that the page has kept from an earlier release.
func migrateHistory(_ js.Value, args []js.Value) any { return migrate.History(args[0].String()) }

func isHistory(_ js.Value, args []js.Value) any {
	return lesson.IsHistory([]byte(args[0].String()))
}

// historyMarkdown takes the page's address.
func (b *bridge) historyMarkdown(_ js.Value, args []js.Value) any {
	return b.session.HistoryMarkdown(args[0].String())
}

// noteEdits takes whether the editor's lines differ from the picture's, and a list of their errors.
func (b *bridge) noteEdits(_ js.Value, args []js.Value) any {
	var errors []lessonfile.Note
	for i := range args[1].Length() {
		note := args[1].Index(i)
		errors = append(errors,
			lessonfile.Note{Line: note.Get("line").Int(), Text: note.Get("text").String()})
	}
	if b.session.NoteEdits(args[0].Bool(), errors) {
		b.stir()
	}
	return nil
}

func (b *bridge) unplayed(js.Value, []js.Value) any { return b.session.Unplayed() }

// commands splits a pasted text.
func commands(_ js.Value, args []js.Value) any {
	var list []any
	for _, b := range lesson.Commands([]byte(args[0].String())) {
		list = append(list, b.Text)
	}
	return list
}

// ahead is a history that is played in pieces, between which the page takes input.
type ahead struct {
	text       string
	next       func() (progress string, goesOn bool)
	stop, then func()
}

// Most histories end within the first piece, and so show no progress.
const firstPiece, laterPiece = 250 * time.Millisecond, 60 * time.Millisecond

// playFileAhead takes the name and the bytes of a file, and a function.
func (b *bridge) playFileAhead(_ js.Value, args []js.Value) any {
	b.playAhead(lessonFile(args[0], args[1]), func() { args[2].Invoke() })
	return nil
}

// playAhead calls then once a file would open at once, unless it is stopped or another comes first.
func (b *bridge) playAhead(file app.Source, then func()) {
	b.stopAhead()
	b.ahead = &ahead{text: file.Text, then: then}
	b.ahead.next, b.ahead.stop = iter.Pull(b.session.PlayAhead(file))
	b.playPiece(b.ahead, firstPiece)
}

func (b *bridge) playPiece(a *ahead, length time.Duration) {
	for end := time.Now().Add(length); b.ahead == a; {
		if progress, goesOn := a.next(); !goesOn {
			b.stopAhead()
			a.then()
		} else if time.Now().After(end) {
			b.host.Call("progress", progress)
			inNextTask(func() { b.playPiece(a, laterPiece) })
			return
		}
	}
}

// inNextTask uses the browser's timer, because one of Go may fire before the page has had a turn.
func inNextTask(work func()) { js.Global().Call("setTimeout", once(work)) }

// once is a function for the page to call one time.
func once(work func()) (f js.Func) {
	f = js.FuncOf(func(js.Value, []js.Value) any {
		f.Release()
		work()
		return nil
	})
	return f
}

// stopAhead returns the text that was being played, if any.
func (b *bridge) stopAhead() (text string) {
	if a := b.ahead; a != nil {
		a.stop()
		b.ahead, text = nil, a.text
		b.host.Call("progress", "")
	}
	return text
}
