package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hajimehoshi/ebiten/v2"

	"highwater/assets"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
	"highwater/viz/app"
	"highwater/viz/paint/ebit"
)

// files are the reader's own files as the window shows them, in the place of a lesson.
type files struct {
	*inspector.Desk
	name string
	// back returns to the lesson.
	back    func()
	sources []*logdir.Source
}

// browse replaces what the window shows with the inspector.
func (x *opener) browse(name string, dirs []logdir.Dir) (*files, error) {
	theme := x.wish.theme
	if theme == "contrast" {
		theme = "high"
	}
	desk, err := inspector.Browse(inspector.Options{Texts: assets.Files(), Lang: x.wish.lang,
		Theme: theme, Now: time.Now().UnixMilli(), Clipboard: clipboard()}, dirs)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	x.closeFiles()
	f := &files{Desk: desk, name: name, back: x.closeFiles}
	x.shell.Session = f
	return f, nil
}

// Close stops reading, and releases the files and unpacked archives.
func (f *files) Close() error {
	f.Desk.Close()
	for _, source := range f.sources {
		source.Close()
	}
	return nil
}

// closeFiles returns to the lesson.
func (x *opener) closeFiles() {
	if f, ok := x.shell.Session.(*files); ok {
		f.Close()
		x.shell.Session = x.lesson
	}
}

// show opens partitions, log directories or archives. Replicas of the open partition join it, and
// so do copies that are named one by one.
func (x *opener) show(paths ...string) error {
	source, err := logdir.FindAll(paths)
	if err != nil {
		return err
	}
	dirs := source.Dirs
	f, ok := x.shell.Session.(*files)
	if !ok || !f.AddReplicas(dirs, false) {
		var copies []logdir.Dir
		if len(dirs) == len(paths) && !slices.ContainsFunc(dirs, func(d logdir.Dir) bool {
			_, certain := d.OtherPartition(dirs[0])
			return certain
		}) {
			dirs, copies = dirs[:1], dirs[1:]
		}
		if f, err = x.browse(filepath.Base(paths[0]), dirs); err != nil {
			source.Close()
			return err
		}
		for _, d := range copies {
			f.AddReplicas([]logdir.Dir{d}, true)
		}
	}
	f.sources = append(f.sources, source)
	return nil
}

// drop is show for dropped paths: what cannot be opened is explained in the window.
func (x *opener) drop(paths []string) (err error) {
	rejected := x.show(paths...)
	if rejected == nil {
		return nil
	}
	f, ok := x.shell.Session.(*files)
	if !ok {
		if f, err = x.browse(filepath.Base(paths[0]), nil); err != nil {
			return err
		}
	}
	f.Reject(rejected)
	return nil
}

// opener shows files in the place of a lesson.
type opener struct {
	wish   wish
	shell  *ebit.Shell
	lesson *app.Session
}

// dropped are the paths of what has fallen on the window since the last update.
func dropped() []string {
	fsys, ok := ebiten.DroppedFiles().(interface {
		ReadDir(name string) ([]os.DirEntry, error)
	})
	if !ok {
		return nil
	}
	entries, err := fsys.ReadDir(".")
	if err != nil {
		return nil
	}
	var paths []string
	for _, e := range entries {
		if p, ok := e.(ebiten.AbsPather); ok {
			paths = append(paths, p.AbsPath())
		}
	}
	return paths
}

// Tick has nothing to move: files stand still.
func (f *files) Tick(time.Duration) {}

// Idle tells that nothing is being read.
func (f *files) Idle() bool { return !f.Busy() }

// Cursor is the same everywhere.
func (f *files) Cursor() string { return "" }

// Pointer hands on what the mouse does.
func (f *files) Pointer(x, y float32, kind app.PointerKind) string {
	f.Desk.Pointer(x, y, map[app.PointerKind]string{
		app.PointerMove: inspector.Move, app.PointerDown: inspector.Down,
		app.PointerUp: inspector.Up, app.PointerLeave: inspector.Leave,
		app.PointerCancel: inspector.Leave,
	}[kind])
	return ""
}

// Wheel goes through the list.
func (f *files) Wheel(x, y, dx, dy float32, _ bool) bool { return f.Desk.Wheel(x, y, dx, dy) }

// Key performs a shortcut. Escape leaves what is open, and at last the files.
func (f *files) Key(chord string) bool {
	if f.Desk.Key(chord) {
		return true
	}
	if chord == "Escape" {
		f.back()
	}
	return chord == "Escape"
}
