package site

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"maps"
	"mime"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"highwater/viz/draw"
)

// file is one file of the site. Forever means that its name contains a hash of its content, so a
// browser may keep it without asking.
type file struct {
	body    []byte
	mime    string
	forever bool
	packed  map[string][]byte      // content coding ("br", "gzip") → compressed body, if smaller
	frame   *draw.Frame            // of a preview: pack renders it into body
	render  func() ([]byte, error) // of a still that the server draws on request
	part    *lazyPart              // stands for the file, or its folder, until it is asked for
}

// site is everything that is served: slash-separated path → file.
type site map[string]*file

// assetDir holds what has a hashed name; pages are everywhere else.
const assetDir = "a"

// mimes are written down, because a machine's own table may lack or misname them, and a module
// that is not application/wasm cannot be compiled while it streams in.
var mimes = map[string]string{
	".html":   "text/html; charset=utf-8",
	".css":    "text/css; charset=utf-8",
	".js":     "text/javascript; charset=utf-8",
	".wasm":   "application/wasm",
	".svg":    "image/svg+xml",
	".png":    "image/png",
	".ttf":    "font/ttf",
	".txt":    "text/plain; charset=utf-8",
	".lesson": "text/plain; charset=utf-8",
	".json":   "application/json",
}

func typeOf(name string) string {
	if t, ok := mimes[path.Ext(name)]; ok {
		return t
	}
	return cmp.Or(mime.TypeByExtension(path.Ext(name)), "application/octet-stream")
}

// page adds a file that keeps its name and is asked for anew each time.
func (s site) page(name string, body []byte) {
	s[name] = &file{body: body, mime: typeOf(name)}
}

// asset adds a file under a name made from its content and returns that name, without the folder.
func (s site) asset(name string, body []byte) string { return s.packedAsset(name, body, body) }

// packedAsset is asset for a .gz file, whose name has the hash of the unpacked content. That is
// what web/keeper.js can check, whether or not the host has made the browser unpack the file.
func (s site) packedAsset(name string, body, content []byte) string {
	ext := path.Ext(name)
	hashed := strings.TrimSuffix(path.Base(name), ext) + "." + digest(content) + ext
	s[path.Join(assetDir, hashed)] = &file{body: body, mime: typeOf(name), forever: true}
	return hashed
}

// digest is 80 bits of SHA-256 in lower-case letters and digits, which every host can serve.
func digest(body []byte) string {
	sum := sha256.Sum256(body)
	code := base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:10])
	return strings.ToLower(code)
}

// ordered are the names of the lessons in their reading order, then those it does not list.
func ordered(lessons map[string][]byte, order string) []string {
	var names []string
	for line := range strings.Lines(order) {
		name := strings.TrimSpace(line) + ".lesson"
		if _, ok := lessons[name]; ok {
			names = append(names, name)
		}
	}
	for _, name := range sorted(lessons) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func texts(files map[string][]byte) map[string]string {
	out := make(map[string]string, len(files))
	for name, body := range files {
		out[name] = string(body)
	}
	return out
}

// hashed are the files with hashed names, by the names that they have in the checkout.
type hashed struct {
	names map[string]string
	sizes map[string]int // bytes of each download, for the progress indication
	build string         // names this build
}

// entryRef finds the scripts and style sheets that a page's template names.
var entryRef = regexp.MustCompile(`\.File "([^"]+\.(js|css))"`)

// addAssets puts everything with a hashed name into the site. Each script and style sheet that a
// page names becomes one file, with all that it imports.
func (s site) addAssets(src sources) (hashed, error) {
	a := hashed{names: map[string]string{}, sizes: map[string]int{}}
	for name, font := range src.fonts {
		a.names[name] = s.asset(name, font)
	}
	if err := s.addDownloads(src, &a); err != nil {
		return a, err
	}
	files := webFiles{}
	files.add("css", src.css)
	files.add("js", src.js)
	for _, page := range sorted(src.pages) {
		for _, m := range entryRef.FindAllStringSubmatch(src.pages[page], -1) {
			name, dir := m[1], m[2]
			if a.names[name] != "" {
				continue
			}
			body, err := files.join(path.Join(dir, name), a.names, api.CharsetUTF8)
			if err != nil {
				return a, err
			}
			a.names[name] = s.asset(name, body)
		}
	}
	a.build = digest(fmt.Append(nil, a.names, src.pages, src.texts, src.address, src.delivery))[:8]
	return a, nil
}

func sorted[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
