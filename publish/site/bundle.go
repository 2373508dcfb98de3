package site

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"runtime"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
	"golang.org/x/sync/errgroup"
)

// NoticesFile holds the third-party licences, in a bundle and in the sites built from it.
const NoticesFile = "THIRD-PARTY-NOTICES.txt"

// bundled are the files of a checkout that readSources needs.
var bundled = []string{"web/*.html", "web/*.js", "web/*/*.*", "docs/*.md", "docs/article.*",
	"assets/fonts/*.ttf", "assets/lessons/*.*", "assets/texts/*.txt",
	referenceDir + "/*.md", searchSource, mirroringSource, changelogSource,
	layerPictures + "*.png"}

// MakeBundle compiles the web modules of the current checkout and returns a reproducible zip file
// with everything needed to build the site without Go.
func MakeBundle(notices []byte) ([]byte, error) {
	c, err := findCheckout()
	if err != nil {
		return nil, err
	}
	store, err := c.modules()
	if err != nil {
		return nil, err
	}
	compiled, err := store.all()
	if err != nil {
		return nil, err
	}
	return packBundle(c.files(), compiled, notices)
}

func packBundle(files fs.FS, compiled modules, notices []byte) ([]byte, error) {
	content, r := map[string][]byte{NoticesFile: notices}, fileReader{FS: files}
	for _, pattern := range bundled {
		names, _ := fs.Glob(files, pattern)
		for _, name := range names {
			content[name] = r.file(name)
		}
	}
	gzipped, err := convertAll(compiled, gzipModule)
	if err := errors.Join(r.err, err); err != nil {
		return nil, err
	}
	for name, body := range gzipped {
		content["modules/"+name+".gz"] = body
	}
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, name := range sorted(content) {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = w.Write(content[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err = archive.Close()
	return out.Bytes(), err
}

// gzipModule spares no effort, because a module is most of what a reader downloads.
func gzipModule(body []byte) ([]byte, error) { return compress(body, "gzip", full.gzip) }

func gunzip(body []byte) ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// convertAll converts every file, in parallel.
func convertAll(files modules, convert func([]byte) ([]byte, error)) (modules, error) {
	var mu sync.Mutex
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	out := modules{}
	for name, body := range files {
		group.Go(func() error {
			converted, err := convert(body)
			mu.Lock()
			defer mu.Unlock()
			out[name] = converted
			return err
		})
	}
	return out, group.Wait()
}

// bundle is an opened result of MakeBundle.
type bundle struct{ archive *zip.Reader }

func openBundle(data []byte) (bundle, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	return bundle{archive}, err
}

// Notices returns the third-party licences stored in a bundle.
func Notices(data []byte) ([]byte, error) {
	b, err := openBundle(data)
	if err != nil {
		return nil, err
	}
	return fs.ReadFile(b.archive, NoticesFile)
}

func (b bundle) files() fs.FS { return b.archive }

func (b bundle) modules() (*moduleStore, error) {
	r := fileReader{FS: b.archive}
	all := r.glob("modules/*.gz")
	unpacked, err := convertAll(all, gunzip)
	for name, body := range unpacked {
		all[strings.TrimSuffix(name, ".gz")] = body
	}
	return &moduleStore{files: all}, errors.Join(r.err, err)
}
