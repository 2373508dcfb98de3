//go:build full

package ebit

import (
	"bytes"
	"image"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/inspect"
	"highwater/internal/desktop"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/inspector"
)

// TestDesktopFiles: the window shows the files of a directory in the place of a lesson.
func TestDesktopFiles(t *testing.T) {
	dir, err := filepath.Abs("../../tests/testdata/segments/transactional-0")
	require.NoError(t, err)
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var files []inspect.File
	for _, e := range entries {
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		require.NoError(t, err)
		files = append(files, inspect.File{Name: e.Name(), Size: int64(len(data)),
			Data: bytes.NewReader(data)})
	}
	d, err := inspector.Open(inspector.Options{
		Directory: inspector.Directory{Name: filepath.Base(dir), Files: files},
		Texts:     assets.Files(), Lang: "ru", Theme: "dark"})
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
