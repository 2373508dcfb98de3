package site

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"math/bits"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/gzip"
	"golang.org/x/sync/errgroup"

	"highwater/publish/cache"
	"highwater/viz/paint/soft"
)

// effort holds the compression level of each content coding.
type effort struct{ brotli, gzip int }

var (
	uncompressed = effort{}
	light        = effort{brotli: 1, gzip: gzip.BestSpeed} // serving to other machines
	standard     = effort{brotli: 5, gzip: 7}              // -o
	full         = effort{brotli: brotli.BestCompression, gzip: gzip.BestCompression}
)

// pack renders the previews and compresses all other files, on all processors.
func (s site) pack(e effort, kept *cache.Cache, report *progress) error {
	names := sorted(s)
	// Largest first, so that no processor is left alone with a large file at the end.
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Compare(len(s[b].body), len(s[a].body))
	})
	report.expect(len(names))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, name := range names {
		group.Go(func() error {
			defer report.advance()
			if err := s[name].pack(e, kept); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			return nil
		})
	}
	return group.Wait()
}

func (f *file) pack(e effort, kept *cache.Cache) error {
	if err := f.drawPreview(); err != nil {
		return err
	}
	if e == uncompressed || f.render != nil || f.part != nil || f.mime == typeOf(".png") {
		return nil
	}
	f.packed = map[string][]byte{}
	for coding, level := range map[string]int{"br": e.brotli, "gzip": e.gzip} {
		packed, err := compressOnce(kept, f.body, coding, level)
		if err != nil {
			return err
		}
		f.keep(coding, packed)
	}
	return nil
}

// drawPreview turns the frame of a link preview into its PNG file.
func (f *file) drawPreview() (err error) {
	if f.frame != nil {
		f.body, err = encodePNG(soft.Image(f.frame, 1))
		f.frame = nil
	}
	return err
}

// libraries names the version of Go and of each module in this program.
var libraries = sync.OnceValue(func() string {
	info, _ := debug.ReadBuildInfo() // every build of a Go module has it
	list := info.GoVersion
	for _, module := range info.Deps {
		list += " " + module.Path + "@" + module.Version
	}
	return cache.Digest(list)
})

// compressOnce is compress with the cache. With -max-compression, a module takes minutes, so the
// result outlives a change of the program.
func compressOnce(kept *cache.Cache, body []byte, coding string, level int) ([]byte, error) {
	return cache.GetShared(kept, []any{libraries(), cache.Digest(body), coding, level, window},
		func() ([]byte, error) { return compress(body, coding, level) })
}

// window is the largest distance, in bits, over which brotli may refer back; every browser has it.
const window = 24

// compress encodes body as "br" or "gzip".
func compress(body []byte, coding string, level int) (packed []byte, err error) {
	if coding == "gzip" && level > light.gzip && bytes.HasPrefix(body, []byte(wasmHeader)) {
		level = full.gzip // see gzipModule
	}
	var out bytes.Buffer
	var w io.WriteCloser
	if coding == "br" {
		// The encoder allocates by window size, which would dominate the cost of small files.
		w = brotli.NewWriterOptions(&out, brotli.WriterOptions{Quality: level,
			LGWin: min(max(bits.Len(uint(len(body))), 10), window)})
	} else {
		w, err = gzip.NewWriterLevel(&out, level)
		if err != nil {
			return nil, err
		}
	}
	err = squeeze(w, body)
	return out.Bytes(), err
}

func (f *file) keep(coding string, packed []byte) {
	if len(packed) < len(f.body)-len(f.body)/20 {
		f.packed[coding] = packed
	}
}

func squeeze(w io.WriteCloser, body []byte) error {
	if _, err := w.Write(body); err != nil {
		return err
	}
	return w.Close()
}
