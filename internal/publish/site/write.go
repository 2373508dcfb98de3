package site

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/sync/errgroup"
)

// manifest lists the files of a written site. A folder that has one may be written again, and
// what the new site no longer has is taken away; a folder with other things in it is left alone.
const manifest = "highwater-files.txt"

// suffixes are how hosts name a file's compressed form beside it.
var suffixes = map[string]string{"br": ".br", "gzip": ".gz"}

// write puts the site into a folder for any host that serves files. The files named in kept
// stay from an earlier run.
func (s site) write(dir string, kept ...string) error {
	old, err := readManifest(dir)
	if err != nil {
		return err
	}
	written := map[string]bool{manifest: true}
	for _, name := range kept {
		written[name] = true
	}
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for name, f := range s {
		written[name] = true
		group.Go(func() error { return put(dir, name, f.body) })
		for coding, body := range f.packed {
			packed := name + suffixes[coding]
			written[packed] = true
			group.Go(func() error { return put(dir, packed, body) })
		}
	}
	if err := group.Wait(); err != nil {
		return err
	}
	for _, name := range old {
		if written[name] {
			continue
		}
		if err := remove(dir, name); err != nil {
			return err
		}
	}
	return put(dir, manifest, []byte(strings.Join(sorted(written), "\n")+"\n"))
}

// remove takes a file away, with the folders that this leaves empty.
func remove(dir, name string) error {
	name = filepath.Clean(filepath.FromSlash(name))
	if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for name = filepath.Dir(name); name != "."; name = filepath.Dir(name) {
		folder := filepath.Join(dir, name)
		if info, err := os.Lstat(folder); err != nil || !info.IsDir() || os.Remove(folder) != nil {
			break // it is gone already, is a link, or has other files
		}
	}
	return nil
}

// readManifest returns the files that an earlier run wrote into the folder.
func readManifest(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(entries) == 0 {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(filepath.Join(dir, manifest))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is not empty and was not written by this command: "+
			"choose another directory or empty it", dir)
	}
	if err != nil {
		return nil, err
	}
	var names []string
	for line := range strings.Lines(string(text)) {
		name := strings.TrimSpace(line)
		if name == "" {
			continue
		}
		if !filepath.IsLocal(filepath.FromSlash(name)) {
			return nil, fmt.Errorf("%s: %q points outside the directory", manifest, name)
		}
		names = append(names, name)
	}
	return names, nil
}

func put(dir, name string, body []byte) error {
	to := filepath.Join(dir, filepath.FromSlash(name))
	if old, err := os.ReadFile(to); err == nil && bytes.Equal(old, body) {
		return nil // keep the modification time, which upload tools compare
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	return os.WriteFile(to, body, 0o644)
}

// hostHeaders is the file from which several static hosts take their response headers; others
// need the same lines in their own configuration.
func hostHeaders() []byte {
	var b strings.Builder
	b.WriteString("/*\n")
	for _, h := range commonHeaders {
		fmt.Fprintf(&b, "  %s: %s\n", h[0], h[1])
	}
	// The names of figures/*.html have no hash; see addCauseScenes.
	for _, hashed := range []string{assetDir + "/*", "figures/*.js", "figures/*.svg"} {
		fmt.Fprintf(&b, "/%s\n  Cache-Control: %s\n", hashed, cacheForever)
	}
	return []byte(b.String())
}
