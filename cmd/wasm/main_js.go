//go:build js && wasm

// Command wasm, compiled for the browser: the session, its bridge to the page, and the picture,
// drawn by Ebitengine where the browser has WebGL 2 and as SVG where it has not.
package main

import (
	"fmt"
	"runtime/debug"
	"syscall/js"
	"time"

	"highwater/assets"
	"highwater/viz/app"
)

func main() {
	host := js.Global().Get("highwater").Get("host")
	if err := run(host); err != nil {
		host.Call("fail", "program", err.Error())
	}
}

// postponeGC avoids the many collections of a small, growing heap during start-up.
func postponeGC() (restore func()) {
	// WebAssembly never gives memory back, so the player later collects sooner than Go would.
	const percent = 75
	debug.SetGCPercent(-1)
	limit := debug.SetMemoryLimit(96 << 20)
	return func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
	}
}

func newSession(ask js.Value, sources []app.Source) (*app.Session, error) {
	text := func(name string) string { return ask.Get(name).String() }
	return app.New(app.Options{
		Lessons: sources, Texts: assets.Texts, Chrome: app.Canvas,
		Start: text("lesson"), DeferParsing: true, // the site's builder has checked them
		Lang: text("lang"), Theme: text("theme"), Motion: text("motion"), UI: text("ui"),
		Sandbox:        true,
		SystemDark:     ask.Get("dark").Bool(),
		SystemReduced:  ask.Get("reduced").Bool(),
		SystemContrast: ask.Get("contrast").Bool(),
	})
}

func run(host js.Value) error {
	ask := host.Call("options")
	if ask.Get("figures").Truthy() {
		serveFigures(host)
	}
	restoreGC := postponeGC()
	sources := lessons(ask.Get("lessons"))
	session, err := newSession(ask, sources)
	if err != nil {
		return err
	}
	b := newBridge(host, session)
	b.sources, b.isPartial = sources, ask.Get("partial").Truthy()
	session.DeferSlider(true)
	b.started = func() {
		restoreGC()
		session.DeferSlider(false)
		b.sentAt = time.Now() // the browser paints before the next status plays the slider
	}
	b.connect()
	if !ask.Get("webgl").Bool() {
		b.stills()
		return nil
	}
	err = b.runEngine()
	if err == nil {
		return nil
	}
	// No surface after all, or it broke: the picture goes on without it.
	host.Call("fallback", fmt.Sprint(err))
	b.stills()
	return nil
}

// lessons copies the lesson files that the page has downloaded.
func lessons(files js.Value) []app.Source {
	list := make([]app.Source, files.Length())
	for i := range list {
		file := files.Index(i)
		list[i] = app.Source{Name: file.Get("Name").String(), Text: file.Get("Text").String()}
	}
	return list
}
