//go:build js && wasm

package main

import (
	"syscall/js"
	"time"

	"highwater/book/link"
	"highwater/viz/app"
	"highwater/viz/app/statusjson"
)

// figures are the sessions of a page's bare figures, which share one worker. Each function takes a
// session's number first. web/js/picture-worker.js calls them.
type figures struct {
	open   map[int]*liveFigure
	lastID int
}

type liveFigure struct {
	session *app.Session
	shown   shownFrame
}

// serveFigures never returns.
func serveFigures(host js.Value) {
	busy := paceCollector()
	f := &figures{open: map[int]*liveFigure{}}
	of := func(do func(*liveFigure, []js.Value) any) js.Func {
		return js.FuncOf(func(_ js.Value, args []js.Value) any {
			defer busy()
			return do(f.open[args[0].Int()], args[1:])
		})
	}
	host.Call("connect", map[string]any{
		"open": js.FuncOf(f.add), "close": js.FuncOf(f.remove),
		"say": of((*liveFigure).say), "turn": of((*liveFigure).turn),
		"report": of((*liveFigure).report), "study": of((*liveFigure).study),
		"resume": of((*liveFigure).resume), "prepareSteps": of((*liveFigure).prepareSteps),
	})
	select {}
}

func (f *figures) add(_ js.Value, args []js.Value) any {
	session, err := f.openSession(args[0])
	if err != nil {
		return map[string]any{"error": err.Error()}
	}
	f.lastID++
	f.open[f.lastID] = &liveFigure{session: session}
	f.open[f.lastID].shown.encoder.WithNames = true
	return map[string]any{"id": f.lastID}
}

func (f *figures) openSession(ask js.Value) (*app.Session, error) {
	session, err := app.New(app.Options{Lessons: lessons(ask.Get("lessons")),
		Texts: ask.Get("texts").String(), Chrome: app.Canvas,
		Start: ask.Get("lesson").String(), DeferParsing: true, Lang: ask.Get("lang").String(),
		Theme: "auto", Motion: "auto", SystemReduced: ask.Get("reduced").Bool()})
	if err != nil {
		return nil, err
	}
	address, file := ask.Get("link").String(), ask.Get("file")
	if !file.Truthy() {
		return session, session.OpenLink(address)
	}
	if err := session.OpenLesson(lessonFile(file.Get("name"), file.Get("bytes"))); err != nil {
		return nil, err
	}
	l, err := link.Parse(address)
	if err != nil {
		return nil, err
	}
	return session, session.OpenLink(l.With("lesson", session.History().Lesson.ID).String())
}

func (f *figures) remove(_ js.Value, args []js.Value) any {
	delete(f.open, args[0].Int())
	return nil
}

// say performs a command, and returns its error in the figure's language.
func (f *liveFigure) say(args []js.Value) any {
	if f.session.Do(args[0].String()) == nil {
		return ""
	}
	return f.session.Status().Console.Error
}

// resume opens a link, and returns its error.
func (f *liveFigure) resume(args []js.Value) any {
	if err := f.session.OpenLink(args[0].String()); err != nil {
		return err.Error()
	}
	return ""
}

// turn takes the milliseconds that have passed and the size. A height of 0 follows the content.
func (f *liveFigure) turn(args []js.Value) any {
	f.session.Tick(time.Duration(args[0].Float() * float64(time.Millisecond)))
	width, height := number(args[1]), number(args[2])
	if height == 0 || f.session.IsCovered() {
		height = f.session.FigureHeight(width)
	}
	changes := f.shown.changesTo(f.session.Frame(width, height))
	return map[string]any{"changes": changes, "height": height, "idle": f.session.Idle()}
}

func (f *liveFigure) report([]js.Value) any {
	return string(statusjson.Append(nil, f.session.FigureReport()))
}

// study makes one run of the search for the handle's thresholds, and reports whether more are left.
func (f *liveFigure) study([]js.Value) any { return f.session.Study(1) }

// prepareSteps takes the figure's width.
func (f *liveFigure) prepareSteps(args []js.Value) any {
	f.session.PrepareSteps(number(args[0]))
	return nil
}
