//go:build full

package ebit

import (
	"fmt"
	"os"
	"testing"

	"github.com/hajimehoshi/ebiten/v2"
)

// inside runs the tests within the engine's loop, where images can be read.
type inside struct {
	m    *testing.M
	code int
}

func (g *inside) Update() error {
	g.code = g.m.Run()
	return ebiten.Termination
}

func (g *inside) Draw(*ebiten.Image)         {}
func (g *inside) Layout(w, h int) (int, int) { return w, h }

func TestMain(m *testing.M) {
	// Read here so that a result from a machine with a display is not remembered for one without.
	display := os.Getenv("DISPLAY")
	g := &inside{m: m, code: -1}
	err := ebiten.RunGame(g)
	if g.code < 0 {
		fmt.Fprintf(os.Stderr, "these tests need a display, such as xvfb-run; DISPLAY is %q: %v\n",
			display, err)
		os.Exit(1)
	}
	os.Exit(g.code)
}
