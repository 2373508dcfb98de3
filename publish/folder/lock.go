package folder

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/gofrs/flock"
)

// Locked calls build when no other run builds into a directory, and keeps the others waiting
// meanwhile. The lock's file lies elsewhere, since one in the directory would be uploaded.
func Locked(dir string, log io.Writer, build func() error) error {
	path, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("highwater-%d-%.16s.lock", os.Getuid(), hashOf([]byte(path)))
	lock := flock.New(filepath.Join(os.TempDir(), name))
	defer lock.Close()
	isLocked, err := lock.TryLock()
	if err == nil && !isLocked {
		fmt.Fprintf(log, "waiting for another run that builds into %s\n", dir)
		err = lock.Lock()
	}
	if err != nil {
		return fmt.Errorf("cannot keep other runs out of %s: %w", dir, err)
	}
	return build()
}
