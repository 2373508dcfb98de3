//go:build js && wasm && !svgonly

package main

import (
	"github.com/hajimehoshi/ebiten/v2"

	"highwater/viz/paint/ebit"
)

// runEngine draws on a WebGL canvas until the engine stops.
func (b *bridge) runEngine() error {
	ebit.Setup()
	shell := &ebit.Shell{
		Session:  b.session,
		After:    b.after,
		Viewport: func() ebit.View { return ebit.View(b.view) },
		Painted:  b.painted,
	}
	b.repaint = shell.Repaint
	// The page measures its canvas in pixels itself, because the engine reads the ratio of pixels
	// only once; so the engine is told that there is no ratio.
	return ebiten.RunGameWithOptions(shell, &ebiten.RunGameOptions{
		DisableHiDPI:  true,
		InitUnfocused: true,
	})
}
