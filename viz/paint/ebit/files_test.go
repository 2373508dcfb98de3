//go:build full

package ebit

import (
	"image"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/desktop"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// TestDesktopFiles: the window shows the files of a directory in the place of a lesson.
func TestDesktopFiles(t *testing.T) {
	dir, err := filepath.Abs("../../../tests/testdata/segments/transactional-0")
	require.NoError(t, err)
	source, err := logdir.Find(dir)
	require.NoError(t, err)
	t.Cleanup(func() { source.Close() })
	d, err := inspector.Browse(inspector.Options{Texts: assets.Files(), Lang: "ru", Theme: "dark"},
		source.Dirs)
	require.NoError(t, err)
	d.Wait()
	ui, err := desktop.New(deskSystem{desk: d},
		desktop.Options{Lang: "ru", Theme: "dark", Args: []string{dir}})
	require.NoError(t, err)
	ui.Wait()
	inWindow(t, []string{"-lang", "ru", "-theme", "dark", "-settings=", dir},
		func(size, pointer image.Point) *draw.Frame {
			w, h := float32(size.X), float32(size.Y)
			ui.Frame(w, h)
			ui.Pointer(float32(pointer.X), float32(pointer.Y), app.PointerMove)
			return ui.Frame(w, h)
		})
}

// deskSystem shows a prepared desk in place of whatever is opened.
type deskSystem struct {
	desktop.System
	desktop.Inspector
	desk *inspector.Desk
}

func (s deskSystem) Inspect(desktop.Inspector, string, []string) (desktop.Inspector, error) {
	return s, nil
}

func (s deskSystem) Do(command string) error { return s.desk.Do(command) }

func (s deskSystem) Frame(w, h float32) *draw.Frame { return s.desk.Frame(w, h) }

func (s deskSystem) Pointer(x, y float32, _ app.PointerKind) string {
	s.desk.Pointer(x, y, inspector.Move)
	return ""
}
