package savefile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/moby/sys/atomicwriter"
)

// Write is os.WriteFile, but replaces the file in one step. Its errors are *fs.PathError.
func Write(name string, data []byte, perm fs.FileMode) error {
	to, err := find(name, perm)
	switch {
	case err != nil:
	case to.isStream:
		err = writeStream(name, data)
	default:
		err = atomicwriter.WriteFile(to.path, data, to.perm)
	}
	return named(name, err)
}

// Check tells, before a long piece of work, whether Write can save its result. It changes nothing.
func Check(name string) error {
	to, err := find(name, 0o600)
	if err != nil || to.isStream {
		return named(name, err)
	}
	trial, err := atomicwriter.New(to.path, to.perm)
	if err == nil {
		err = trial.Close() // without a write, it replaces nothing
	}
	return named(name, err)
}

// IsLeftover reports whether an entry of a directory remains of a Write of the file base in it,
// during which the program was killed.
func IsLeftover(entry, base string) bool { return strings.HasPrefix(entry, ".tmp-"+base) }

// destination is what a name leads to, which decides how it is written.
type destination struct {
	path string // without links
	perm fs.FileMode
	// isStream is true of a pipe, a device or an open descriptor. None of them can be replaced.
	isStream bool
}

func find(name string, perm fs.FileMode) (destination, error) {
	info, err := os.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return follow(name, perm&^umask)
	case err != nil:
		return destination{}, err
	case info.IsDir():
		return destination{}, syscall.EISDIR
	case !info.Mode().IsRegular():
		return destination{isStream: true}, nil
	}
	// A rename would replace a read-only file too. Other obstacles do not matter to it: a running
	// program cannot be opened either.
	old, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err == nil {
		old.Close()
	} else if errors.Is(err, fs.ErrPermission) {
		return destination{}, err
	}
	return follow(name, info.Mode().Perm())
}

// follow takes one link at a time, because the last may lead to a file that is not there yet, and
// /dev/stdout leads on to the file that the shell has opened. os.Stat has ruled out a loop.
func follow(name string, perm fs.FileMode) (destination, error) {
	dir, base := filepath.Split(name)
	dir, err := filepath.EvalSymlinks(dir + ".")
	if err != nil {
		return destination{}, err
	}
	if holdsDescriptors(dir) {
		return destination{isStream: true}, nil
	}
	path := filepath.Join(dir, base)
	next, err := os.Readlink(path)
	if err != nil { // it is no link
		return destination{path: path, perm: perm}, nil
	}
	if !filepath.IsAbs(next) {
		next = dir + string(filepath.Separator) + next // Join would shorten "link/.." wrongly
	}
	return follow(next, perm)
}

func holdsDescriptors(dir string) bool {
	descriptors, err := filepath.EvalSymlinks("/dev/fd")
	return err == nil && dir == descriptors
}

func writeStream(name string, data []byte) error {
	info, errOfName := os.Stat(name)
	stdout, errOfStdout := os.Stdout.Stat()
	if errOfName == nil && errOfStdout == nil && os.SameFile(info, stdout) {
		_, err := os.Stdout.Write(data) // so that what is printed next comes after it
		return err
	}
	stream, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = stream.Write(data)
	return errors.Join(err, stream.Close())
}

// named puts the user's name for the file in place of a temporary one.
func named(name string, err error) error {
	if err == nil {
		return nil
	}
	if cause, found := errors.AsType[syscall.Errno](err); found {
		err = cause
	}
	return &fs.PathError{Op: "write", Path: name, Err: err}
}
