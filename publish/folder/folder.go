package folder

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"highwater/book/migrate"
	"highwater/publish/savefile"
)

// ListName is the name of the list in a folder that belongs to a command.
const ListName = "highwater-files.txt"

// Folder joins what an earlier run has left in a directory with what this run wants there, so that
// Write can judge all changes before it makes one.
type Folder struct {
	dir, listName string
	// isShared is true of a directory of the user's, in which nothing is ever deleted.
	isShared bool
	// stored is the list's file as it was opened, or nil if there was none.
	stored  []byte
	written list
	// unfinished names the files that a killed run was writing.
	unfinished []string

	wanted map[string][]byte
	order  []string
	kept   map[string]bool
}

// Own opens a directory that belongs to a command: it is new, empty, or has a list. Write deletes
// the listed files that are neither Put nor kept.
func Own(dir string) (*Folder, error) {
	f := &Folder{dir: dir, listName: ListName}
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err := f.open(""); err != nil {
		return nil, err
	}
	isForeign := func(e fs.DirEntry) bool { return !savefile.IsLeftover(e.Name(), ListName) }
	if f.stored == nil && slices.ContainsFunc(entries, isForeign) {
		return nil, fmt.Errorf("%s is not empty and was not written by this command: "+
			"choose another directory or empty it", dir)
	}
	return f, nil
}

// Around opens the user's directory around a file that a command writes. Its list is hidden, since
// a site generator would publish it, and belongs to that file alone. If there is none yet, former
// is the list that the door has made, or is empty.
func Around(file, former string) (*Folder, error) {
	f := &Folder{dir: filepath.Dir(file), listName: ".highwater-" + filepath.Base(file) + ".txt",
		isShared: true}
	return f, f.open(former)
}

func (f *Folder) open(former string) (err error) {
	f.wanted, f.kept = map[string][]byte{}, map[string]bool{}
	f.stored, err = f.readList()
	if err != nil {
		return err
	}
	f.written, err = parseList(migrate.Written(cmp.Or(string(f.stored), former), f.listName))
	if err != nil {
		return fmt.Errorf("%s: %w; remove the list and its files", f.path(f.listName), err)
	}
	for name, e := range f.written {
		if e.next == "" {
			continue
		}
		f.unfinished = append(f.unfinished, name)
		present, err := hashAt(f.path(name))
		switch {
		case err != nil:
			return err
		case present == e.next:
			f.written[name] = entry{written: e.next}
		case e.written == "":
			delete(f.written, name)
		default:
			f.written[name] = entry{written: e.written}
		}
	}
	return nil
}

func (f *Folder) readList() ([]byte, error) {
	text, err := os.ReadFile(f.path(f.listName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}

// Names returns the files that have been written, in order, as slash-separated paths.
func (f *Folder) Names() []string { return slices.Sorted(maps.Keys(f.written)) }

// Put adds a file for Write. Files take their places in the order of these calls.
func (f *Folder) Put(name string, body []byte) {
	if _, isWanted := f.wanted[name]; !isWanted {
		f.order = append(f.order, name)
	}
	f.wanted[name] = body
}

// Keep lets files of an earlier run stay as they are, unless they are Put.
func (f *Folder) Keep(names ...string) {
	for _, name := range names {
		f.kept[name] = true
	}
}

func (f *Folder) path(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

func hashAt(path string) (hash, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && !isLink(path):
		return "", nil
	case errors.Is(err, fs.ErrNotExist) || err == nil && !info.Mode().IsRegular():
		return notAFile, nil
	case err != nil:
		return "", err
	}
	body, err := os.ReadFile(path)
	return hashOf(body), err
}

func isLink(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}
