package folder

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"
)

// keepCopies saves the files that may have been edited, each run in a directory of its own.
func (p *plan) keepCopies(log io.Writer) error {
	if len(p.copies) == 0 {
		return nil
	}
	dir, err := p.newCopyDir()
	if err == nil {
		err = inParallel(len(p.copies), func(i int) error {
			name := p.copies[i]
			return copyFile(p.path(name), filepath.Join(dir, filepath.FromSlash(name)))
		})
	}
	if err != nil {
		return errors.Join(fmt.Errorf("nothing was changed, because no copy can be kept of the "+
			"files to be replaced in %s: %w", p.dir, err), os.RemoveAll(dir))
	}
	fmt.Fprintf(log, "note: the files in %s were listed without hashes, so an edit would not "+
		"show. Copies of those that are replaced or deleted (%d) are in %s\n", p.dir,
		len(p.copies), dir)
	return nil
}

// newCopyDir is in the user's cache. A place in the folder would be uploaded, and one beside it may
// be the content of a site generator.
func (f *Folder) newCopyDir() (string, error) {
	own, err := filepath.Abs(f.dir)
	if err != nil {
		return "", err
	}
	prefix := filepath.Base(own) + "-" + time.Now().Format(time.DateOnly) + "-"
	cache, err := os.UserCacheDir()
	if err != nil || isWithin(own, cache) {
		return os.MkdirTemp("", "highwater-replaced-"+prefix)
	}
	parent := filepath.Join(cache, "highwater", "replaced")
	if err := os.MkdirAll(parent, 0o755); err != nil {
		return "", err
	}
	return os.MkdirTemp(parent, prefix)
}

func isWithin(dir, path string) bool {
	relative, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(relative)
}

func copyFile(from, to string) error {
	body, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	return os.WriteFile(to, body, 0o644)
}
