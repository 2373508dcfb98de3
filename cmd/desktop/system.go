package main

import (
	"context"
	"fmt"
	"os"

	"github.com/hajimehoshi/ebiten/v2"

	"highwater/desktop"
	"highwater/viz/paint/ebit"
)

// system implements desktop.System. Its context ends when the app exits.
type system struct{ ctx context.Context }

func (system) Fullscreen() bool { return ebiten.IsFullscreen() }

func (system) SetFullscreen(on bool) { ebiten.SetFullscreen(on) }

func (system) Log(text string) { fmt.Fprintln(os.Stderr, "desktop:", text) }

// wish is the language and theme that an inspector starts with.
type wish struct{ lang, theme string }

func (system) Inspect(
	current desktop.Inspector, lang string, paths []string,
) (desktop.Inspector, error) {
	x := opener{wish: wish{lang: lang, theme: "light"}, shell: &ebit.Shell{}}
	if open, ok := current.(inspectorView); ok {
		x.shell.Session = open.files
	}
	if err := x.drop(paths); err != nil {
		return nil, err
	}
	return inspectorView{x.shell.Session.(*files)}, nil
}

// inspectorView adapts files to desktop.Inspector.
type inspectorView struct{ *files }

func (v inspectorView) Name() string { return v.name }

// Key leaves an unused Escape to the app.
func (v inspectorView) Key(chord string) bool { return v.Desk.Key(chord) }
