//go:build unix

package logdir

import (
	"os"
	"path/filepath"
	"syscall"
)

// brokerHoldsLock reports whether a process has locked the log directory. It takes no lock itself.
func brokerHoldsLock(root string) bool {
	f, err := os.OpenFile(filepath.Join(root, ".lock"), os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return false
	}
	defer f.Close()
	lock := syscall.Flock_t{Type: syscall.F_RDLCK}
	return syscall.FcntlFlock(f.Fd(), syscall.F_GETLK, &lock) == nil && lock.Type != syscall.F_UNLCK
}

// pinLimit is how many files all snapshots together may keep open.
func pinLimit() int64 {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) != nil {
		return 0
	}
	return int64(min(limit.Cur/2, 1<<16))
}
