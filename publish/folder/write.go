package folder

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"highwater/publish/savefile"
)

// Write changes all the folders, or none if a file of the user's is in the way or the new files do
// not fit on the disk. It tells the log where it has kept copies.
func Write(log io.Writer, folders ...*Folder) error {
	var all plans
	for _, f := range folders {
		p, err := f.plan()
		if err != nil {
			return err
		}
		all = append(all, p)
	}
	if err := refusal(all); err != nil {
		return err
	}
	if err := all.each(func(p *plan) error { return p.keepCopies(log) }); err != nil {
		return err
	}
	for i, p := range all {
		if err := p.prepare(); err != nil {
			return errors.Join(err, all[:i+1].each((*plan).undo))
		}
	}
	if err := all.each((*plan).replace); err != nil {
		return err
	}
	return all.each((*plan).finish)
}

// plans take each step together, because an article's text needs the assets of another folder.
type plans []*plan

func (all plans) each(step func(*plan) error) error {
	for _, p := range all {
		if err := step(p); err != nil {
			return err
		}
	}
	return nil
}

// prepare lists the new files, and writes them under their hidden names.
func (p *plan) prepare() error {
	if err := os.MkdirAll(p.dir, 0o755); err != nil {
		return err
	}
	if err := errors.Join(p.discard(p.unfinished), p.discardLists()); err != nil {
		return err
	}
	if len(p.writes) == 0 {
		return nil
	}
	if err := p.saveList(p.during.text()); err != nil {
		return err
	}
	return inParallel(len(p.writes), func(i int) error {
		name := p.writes[i]
		err := writeHidden(p.target(name), p.wanted[name])
		if failure, found := errors.AsType[*fs.PathError](err); found {
			return fmt.Errorf("cannot write %s: %w", p.path(name), failure.Err)
		}
		return err
	})
}

// target is the file that gets the content, which a link of the user's may lead to.
func (f *Folder) target(name string) string {
	path := f.path(name)
	if !isLink(path) {
		return path
	}
	linked, err := filepath.EvalSymlinks(path)
	if err != nil { // a plan writes to no broken link
		return path
	}
	return linked
}

// hidden lies beside its file, since a rename works only within one disk.
func hidden(path string) string {
	return filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+".highwater-new")
}

func writeHidden(path string, body []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(hidden(path), body, 0o644); err != nil {
		return err
	}
	old, err := os.Stat(path)
	if err != nil {
		return unlessMissing(err)
	}
	return os.Chmod(hidden(path), old.Mode().Perm())
}

// undo takes back what prepare has done.
func (p *plan) undo() error {
	if err := p.discard(p.writes); err != nil {
		return err
	}
	if p.stored == nil {
		return unlessMissing(os.Remove(p.path(p.listName)))
	}
	return p.saveList(p.stored)
}

func (p *plan) replace() error {
	for _, name := range p.writes {
		target := p.target(name)
		if err := os.Rename(hidden(target), target); err != nil {
			return err
		}
	}
	return nil
}

func (p *plan) finish() error {
	for _, name := range p.deletions {
		if err := unlessMissing(os.Remove(p.path(name))); err != nil {
			return err
		}
		p.prune(name)
	}
	p.written = p.after
	return p.saveList(p.after.text())
}

// discard removes the hidden forms of some files.
func (f *Folder) discard(names []string) error {
	for _, name := range names {
		if err := unlessMissing(os.Remove(hidden(f.target(name)))); err != nil {
			return err
		}
		f.prune(name)
	}
	return nil
}

// discardLists removes what is left of a run that was killed while it saved the list.
func (f *Folder) discardLists() error {
	entries, err := os.ReadDir(f.dir)
	for _, e := range entries {
		if savefile.IsLeftover(e.Name(), f.listName) {
			err = errors.Join(err, os.Remove(f.path(e.Name())))
		}
	}
	return err
}

// prune removes the empty directories above a file that has gone.
func (f *Folder) prune(name string) {
	if f.isShared {
		return
	}
	for dir := filepath.Dir(filepath.FromSlash(name)); dir != "."; dir = filepath.Dir(dir) {
		info, err := os.Lstat(f.path(dir))
		if err != nil || !info.IsDir() {
			return // it is gone already, or is a link
		}
		err = os.Remove(f.path(dir))
		if err != nil {
			return // it has other files
		}
	}
}

func (f *Folder) saveList(text []byte) error {
	old, err := f.readList()
	if err != nil || bytes.Equal(old, text) {
		return err
	}
	return savefile.Write(f.path(f.listName), text, 0o644)
}

func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
