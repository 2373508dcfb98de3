//go:build unix

package savefile

import (
	"io/fs"
	"syscall"
)

// umask is read at the start, when nothing else creates a file: the only way to read it sets it.
var umask = func() fs.FileMode {
	mask := syscall.Umask(0)
	syscall.Umask(mask)
	return fs.FileMode(mask)
}()
