package site

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"highwater/publish/savefile"
)

// gzipKept is gzipModule with the last result for each module kept in the user's cache. An author
// builds a post many times from one checkout, and compressing takes longer than the figures do.
// A kept file is used only if it unpacks to the same bytes, so a torn or stale one does no harm.
func gzipKept(name string, body []byte) ([]byte, error) {
	cache, err := os.UserCacheDir()
	if err != nil || !bytes.HasPrefix(body, []byte(wasmHeader)) {
		return gzipModule(body)
	}
	file := filepath.Join(cache, "highwater", "modules", name+".gz")
	if kept, err := os.ReadFile(file); err == nil {
		if unpacked, err := gunzip(kept); err == nil && bytes.Equal(unpacked, body) {
			return kept, nil
		}
	}
	packed, err := gzipModule(body)
	if err != nil {
		return nil, err
	}
	err = os.MkdirAll(filepath.Dir(file), 0o755)
	if err == nil {
		err = savefile.Write(file, packed, 0o644)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "warning: the next build will compress %s again: %v\n", name, err)
	}
	return packed, nil
}
