package logdir

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"sync/atomic"

	"highwater/ops/inspect"
)

// pinned counts the files that snapshots keep open, up to pinnedMax.
var (
	pinned    atomic.Int64
	pinnedMax = pinLimit()
)

// diskFile reads the file that had a name when it was listed, never a successor with that name.
// A pinned file stays readable after its deletion; others are opened for each read.
type diskFile struct {
	path string
	info fs.FileInfo
	pin  *os.File
	// frozen is the size that a snapshot gave an active segment, which info may later fall below.
	frozen int64
	// lost is set when a read finds the file deleted or truncated.
	lost atomic.Bool
}

func (d *diskFile) open() (*os.File, error) {
	for _, path := range []string{d.path, d.path + ".deleted"} {
		f, err := os.Open(path)
		if os.IsNotExist(err) {
			continue
		}
		if err != nil {
			return nil, errors.Unwrap(err)
		}
		if info, err := f.Stat(); err == nil && os.SameFile(info, d.info) {
			return f, nil
		}
		f.Close()
	}
	d.lost.Store(true)
	return nil, inspect.ErrGone
}

// Use calls use with the open file, for example to map it into memory.
func (d *diskFile) Use(use func(*os.File) error) error {
	if d.pin != nil {
		return use(d.pin)
	}
	f, err := d.open()
	if err != nil {
		return err
	}
	defer f.Close()
	return use(f)
}

func (d *diskFile) read(p []byte, at int64) (n int, err error) {
	err = d.Use(func(f *os.File) error {
		n, err = f.ReadAt(p, at)
		return err
	})
	return n, err
}

// ReadAt returns inspect.ErrGone for bytes that existed when the file was listed and no longer do.
func (d *diskFile) ReadAt(p []byte, at int64) (int, error) {
	n, err := d.read(p, at)
	if err == io.EOF && at+int64(n) < max(d.info.Size(), d.frozen) {
		d.lost.Store(true)
		err = inspect.ErrGone
	}
	return n, err
}

// size returns the current size, or the last known one if the file is gone.
func (d *diskFile) size() int64 {
	_ = d.Use(func(f *os.File) error { // open records the loss
		info, err := f.Stat()
		if err == nil {
			d.info = info
		}
		return err
	})
	return d.info.Size()
}

func (d *diskFile) close() {
	if d.pin != nil && d.pin.Close() == nil {
		pinned.Add(-1)
	}
}

// openFile describes a directory entry. If it is not a regular file, Fault says why.
func openFile(path string, pin bool) inspect.File {
	file := inspect.File{Name: baseName(path)}
	info, err := os.Stat(path)
	if err != nil {
		file.Fault = errors.Unwrap(err).Error()
		return file
	}
	if !info.Mode().IsRegular() {
		file.Fault = NotAFile(info.Mode())
		return file
	}
	d := &diskFile{path: path, info: info}
	file.Size, file.Modified, file.Data = info.Size(), info.ModTime().UnixMilli(), d
	switch f, err := d.open(); {
	case err != nil:
		file.Denied = os.IsPermission(err)
	case pin && pinned.Load() < pinnedMax:
		pinned.Add(1)
		d.pin = f
	default:
		f.Close()
	}
	return file
}

// NotAFile says what a directory entry is instead of a regular file.
func NotAFile(m fs.FileMode) string {
	switch {
	case m.IsDir():
		return "it is a directory, not a file"
	case m&fs.ModeNamedPipe != 0:
		return "it is a named pipe, not a file"
	case m&fs.ModeSocket != 0:
		return "it is a socket, not a file"
	case m&fs.ModeDevice != 0:
		return "it is a device, not a file"
	}
	return "it is not a file"
}
