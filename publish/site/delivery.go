package site

import (
	"encoding/json"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// delivery is how the large downloads reach the browser; web/js/download.js is the other side.
type delivery string

const (
	// served files come from this program's own server.
	served delivery = ""
	// gzipOnly files are written compressed, and the page decompresses them. Any host will do.
	gzipOnly delivery = "gzip"
	// precompressed files have .br and .gz copies. The page falls back to the .gz copy if the host
	// does not compress.
	precompressed delivery = "precompressed"
)

// downloads are the large files.
var downloads = append([]string{lessonsFile, program, svgProgram}, workers...)

// workers are the modules that run beside a page.
var workers = []string{finder, reader, exporter, boxProgram}

// notPlayed are the files of texts that only pages, authors' tools and the desktop app show.
var notPlayed = []string{"review.txt", "accuracy.txt", "contact-sheet.txt", "desktop.txt",
	"front.txt", "search.txt"}

var textComment = regexp.MustCompile(`(?m)^#( .*)?\n`)

// playerTexts leaves those and the comments out of every reader's download.
func playerTexts(texts string) string {
	const mark = "#file: "
	texts = textComment.ReplaceAllString(texts, "")
	return strings.Join(slices.DeleteFunc(strings.Split(texts, mark), func(file string) bool {
		name, _, _ := strings.Cut(file, "\n")
		return slices.Contains(notPlayed, path.Base(name))
	}), mark)
}

// addCompiled adds a module that is compiled on request, and returns its name as asset does.
func (s site) addCompiled(src sources, name string) string {
	versioned := src.compiler.versioned(name)
	target := path.Join(assetDir, versioned)
	s[target] = &file{part: src.schedule.part(func(s site) error {
		body, err := src.compiler.get(name)
		s[target] = &file{body: body, mime: typeOf(name), forever: true}
		return err
	})}
	return versioned
}

func (c Content) omitsDownload(name string) bool {
	return (name == reader || name == boxProgram) && c.partial() || c.omits(name)
}

// addDownloads adds the lessons and the WebAssembly modules, and records their names and sizes.
func (s site) addDownloads(src sources, a *hashed) (err error) {
	files := modules{}
	maps.Copy(files, src.modules)
	if err := s.addFigureContent(src, a); err != nil {
		return err
	}
	content := map[string]any{"lessons": src.lessons, "texts": playerTexts(src.texts)}
	files[lessonsFile], err = json.Marshal(content)
	if err != nil {
		return err
	}
	a.names[loader] = s.asset(loader, files[loader])
	for _, name := range downloads {
		if src.omitsDownload(name) {
			continue
		}
		if src.compiler != nil && name != lessonsFile {
			a.names[name] = s.addCompiled(src, name)
			continue
		}
		body, gzipped := files[name], files[name+".gz"]
		a.sizes[name] = len(body)
		if src.delivery == gzipOnly {
			if gzipped == nil {
				gzipped, err = compressOnce(src.cache, body, "gzip", full.gzip)
				if err != nil {
					return err
				}
			}
			a.names[name] = s.packedAsset(name+".gz", gzipped, body)
			continue
		}
		a.names[name] = s.asset(name, body)
		if src.delivery == precompressed && slices.Contains(workers, name) {
			a.names[name] += ".gz" // workers do not ask whether the host compresses
		}
	}
	return nil
}
