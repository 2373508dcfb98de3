package site

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/publish/cache"
	"highwater/viz/app"
)

// The WebAssembly modules and their loader.
const (
	program    = "highwater.wasm"     // the player, drawing with Ebitengine
	svgProgram = "highwater-svg.wasm" // the smaller player for browsers without a GPU
	finder     = "finder.wasm"        // the worker that searches for failures
	reader     = "reader.wasm"        // the worker that reads partition files
	exporter   = "exporter.wasm"      // the worker that renders images and writes lesson files
	boxProgram = "box.wasm"           // the worker that answers the front page's box
	loader     = "wasm_exec.js"
)

// modules holds the compiled files by name. NAME.gz, if present, is NAME already compressed.
type modules map[string][]byte

// moduleStore keeps the modules of an origin. It is safe for concurrent use.
type moduleStore struct {
	loader []byte
	// compile is nil if files is complete from the start.
	compile func(name string) ([]byte, error)
	// version stands for the hash in the name of a module that is not compiled yet. It is random,
	// so that a browser never takes an earlier store's module for this one's.
	version string

	mu    sync.Mutex // one compiler at a time, since two would both compile the shared packages
	files modules
}

func (m *moduleStore) get(name string) (body []byte, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.files[name] == nil {
		m.files[name], err = m.compile(name)
	}
	return m.files[name], err
}

// versioned does not look like a name with a hash, which web/keeper.js would check.
func (m *moduleStore) versioned(name string) string {
	return strings.TrimSuffix(name, ".wasm") + ".run" + m.version + ".wasm"
}

// all compiles what is missing.
func (m *moduleStore) all() (modules, error) { return m.neededFor(Content{}) }

// neededFor leaves out the modules that a post or a partial site does without.
func (m *moduleStore) neededFor(c Content) (modules, error) {
	for _, name := range slices.DeleteFunc(sorted(builds), c.omitsDownload) {
		if _, err := m.get(name); err != nil {
			return nil, err
		}
	}
	return m.files, nil
}

// origin supplies the inputs of a build: a checkout, or the bundle inside a released program.
type origin interface {
	// files has the layout of the repository.
	files() fs.FS
	modules() (*moduleStore, error)
}

// sources are the inputs and settings of one build.
type sources struct {
	repository repository
	pages      map[string]string // templates, by file name
	css        map[string]string
	js         map[string]string
	plain      map[string][]byte // files that keep their name, by their path in the site
	keeper     string            // the service worker
	fonts      map[string][]byte
	lessons    []app.Source // without comments and expected output
	indexed    []app.Source // the built-in lessons in full, for the search index
	docs       documents
	texts      string
	modules    modules      // only the loader, if compiler is set
	compiler   *moduleStore // compiles each module when the server is first asked for it

	selection
	delivery delivery
	schedule schedule
	cache    *cache.Cache
	address  string // the public URL, if known
	watched  bool   // pages reload themselves when a source changes
	draft    *articleDraft
}

// plainFiles maps the site's files with fixed names to their sources.
var plainFiles = map[string]string{
	"docs/article.html": "docs/article.html",
	"docs/article.css":  "docs/article.css",
	figureStyles:        "web/embed/figure.css",
}

// layerPictures is the folder of the pictures in the manual's table of layers.
const layerPictures = "docs/layers/"

// fileReader remembers its first error, so that a series of reads needs one check.
type fileReader struct {
	fs.FS
	err error
}

func (r *fileReader) file(name string) (body []byte) {
	if r.err == nil {
		body, r.err = fs.ReadFile(r.FS, name)
	}
	return body
}

// glob returns the matching files by base name.
func (r *fileReader) glob(pattern string) map[string][]byte {
	names, _ := fs.Glob(r.FS, pattern)
	if len(names) == 0 && r.err == nil {
		r.err = fmt.Errorf("no file matches %s", pattern)
	}
	files := map[string][]byte{}
	for _, name := range names {
		files[path.Base(name)] = r.file(name)
	}
	return files
}

func readSources(files fs.FS) (src sources, err error) {
	r := fileReader{FS: files}
	src = sources{
		pages: texts(r.glob("web/*.html")), css: texts(r.glob("web/css/*.css")),
		js: texts(r.glob("web/js/*.js")), keeper: string(r.file("web/" + keeper)),
		fonts: r.glob("assets/fonts/*.ttf"), plain: map[string][]byte{},
	}
	for to, from := range plainFiles {
		src.plain[to] = r.file(from)
	}
	for name, body := range r.glob(layerPictures + "*.png") {
		src.plain[layerPictures+name] = body
	}
	if _, err := fs.Stat(files, NoticesFile); err == nil { // only a bundle has it
		src.plain[NoticesFile] = r.file(NoticesFile)
	}
	src.plain[figureFonts] = fontsScript(src.fonts)
	embed := texts(r.glob("web/embed/*.js"))
	lessons := r.glob("assets/lessons/*.lesson")
	for _, name := range ordered(lessons, string(r.file("assets/lessons/order.txt"))) {
		text := lesson.Normalize(lessons[name])
		src.indexed = append(src.indexed, app.Source{Name: name, Text: text})
		src.lessons = append(src.lessons, app.Source{Name: name, Text: quiet(text)})
	}
	if r.err != nil {
		return src, r.err
	}
	src.docs, err = readDocuments(files)
	if err != nil {
		return src, err
	}
	assetFiles, err := fs.Sub(files, "assets")
	if err == nil {
		src.texts, err = assets.ReadTexts(assetFiles)
	}
	if err == nil {
		src.plain[embedScript], err = joinEmbedScript(embed, src)
	}
	return src, err
}
