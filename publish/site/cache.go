package site

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"sync"

	"highwater/publish/folder"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
)

// cacheIndex records, in the output directory, what each expensive file was built from.
const cacheIndex = "highwater-cache.json"

// cacheEntry holds the digests of a file's inputs and of its content.
type cacheEntry struct{ Input, Output string }

// buildCache reuses previews and compressed files from the previous build in the output directory.
// It is safe for concurrent use.
type buildCache struct {
	dir      string
	renderer string // digest of the code and fonts that turn a frame into pixels
	previous map[string]cacheEntry

	mu      sync.Mutex
	current map[string]cacheEntry
	reused  int
}

// emptyCache returns a cache with nothing to reuse.
func emptyCache() *buildCache { return &buildCache{current: map[string]cacheEntry{}} }

// openCache reads the index in dir. If it is missing or corrupt, everything is rebuilt.
func openCache(dir, renderer string) *buildCache {
	c := emptyCache()
	c.dir, c.renderer = dir, renderer
	index, err := os.ReadFile(filepath.Join(dir, cacheIndex))
	if err != nil || json.Unmarshal(index, &c.previous) != nil {
		c.previous = nil
	}
	return c
}

// get returns the previous build's file if it is intact and had the same input; otherwise it calls
// create.
func (c *buildCache) get(name, input string, create func() ([]byte, error)) ([]byte, error) {
	body, found := c.lookup(name, input)
	if !found {
		var err error
		body, err = create()
		if err != nil {
			return nil, err
		}
	}
	entry := cacheEntry{Input: input, Output: digest(body)}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.current[name] = entry
	if found {
		c.reused++
	}
	return body, nil
}

func (c *buildCache) lookup(name, input string) ([]byte, bool) {
	entry, ok := c.previous[name]
	if !ok || entry.Input != input {
		return nil, false
	}
	body, err := os.ReadFile(filepath.Join(c.dir, filepath.FromSlash(name)))
	return body, err == nil && digest(body) == entry.Output
}

// preview returns a frame as a PNG file.
func (c *buildCache) preview(name string, frame *draw.Frame) ([]byte, error) {
	input, err := json.Marshal(frame)
	if err != nil {
		return nil, err
	}
	return c.get(name, digest(append(input, c.renderer...)), func() ([]byte, error) {
		return encodePNG(soft.Image(frame, 1))
	})
}

// save writes the site to the output directory, with the index for the next build.
func (c *buildCache) save(s site, out *folder.Folder, log io.Writer) error {
	index, err := json.Marshal(c.current)
	if err != nil {
		return err
	}
	s.page(cacheIndex, index)
	s.page("_headers", hostHeaders())
	s.putInto(out)
	return folder.Write(log, out)
}

// rendererDigest changes whenever the same frame could produce a different PNG file.
func (c checkout) rendererDigest() (string, error) {
	r, all := fileReader{FS: c.files()}, []byte(runtime.Version())
	for _, pattern := range []string{"go.mod", "assets/fonts/*.ttf", "publish/site/png.go",
		"viz/draw/*.go", "viz/font/*.go", "viz/paint/raster/*.go", "viz/paint/soft/*.go"} {
		files := r.glob(pattern)
		for _, name := range sorted(files) {
			all = append(all, digest(files[name])...)
		}
	}
	return digest(all), r.err
}
