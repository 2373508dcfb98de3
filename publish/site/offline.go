package site

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// keeper is the service worker that keeps the site on a reader's device. It lies at the root,
// because it may answer only for what is below it.
const keeper = "keeper.js"

// buildFile holds the name of the build, by which a cached page detects that it is out of date.
const buildFile = "build.txt"

// addKeeper gives the service worker the list of the whole site's files to cache. Any change to one
// of them changes the script, which is how a browser learns of a new build.
func (s site) addKeeper(src sources, a hashed, whole site) error {
	files, large, pages := map[string]bool{}, map[string]string{}, map[string]string{}
	for name := range whole {
		if !precached(name) {
			continue
		}
		f, err := whole.find(name)
		switch address := strings.TrimSuffix(name, "index.html"); {
		case err != nil:
			return err
		case address == name:
			files[name] = true
		default:
			pages[address] = string(f.body)
			for _, m := range thumbnailRef.FindAllSubmatch(f.body, -1) {
				files[string(m[1])] = true
			}
		}
	}
	maps.DeleteFunc(files, func(name string, _ bool) bool { return !usedOffline(name, pages) })
	for key, name := range map[string]string{"lessons": lessonsFile, "canvas": program,
		"svg": svgProgram} {
		large[key] = path.Join(assetDir, a.names[name])
	}
	packed, err := s.packPages(pages)
	if err != nil {
		return err
	}
	lessons := []string{sandboxPage}
	for _, l := range src.lessons {
		if idOf(l) != sandboxPage {
			lessons = append(lessons, idOf(l))
		}
	}
	scripts := webFiles{keeper: src.keeper}
	scripts.add("js", src.js)
	script, err := scripts.join(keeper, nil, api.CharsetUTF8)
	if err != nil {
		return err
	}
	list, err := json.Marshal(map[string]any{"build": a.build, "files": sorted(files),
		"downloads": large, "pages": packed, "lessons": lessons,
		"chapters": whole.listedChapters()})
	s.page(keeper, fmt.Appendf(nil, "const version = %q;\nconst site = %s;\n%s", digest(list), list,
		script))
	return err
}

// usedOffline is false for a script or style sheet that only pages outside the offline copy load.
func usedOffline(name string, pages map[string]string) bool {
	if ext := path.Ext(name); path.Dir(name) != assetDir || ext != ".js" && ext != ".css" {
		return true
	}
	for _, page := range pages {
		if strings.Contains(page, path.Base(name)) {
			return true
		}
	}
	return false
}

// thumbnailRef finds the pictures in a partial site's list of lessons.
var thumbnailRef = regexp.MustCompile(`src(?:set)?="[./]*(` + assetDir + `/[^"]+\.svg)"`)

// packPages puts the pages of the offline copy into one compressed file, and returns its path. One
// by one they are several times as large.
func (s site) packPages(pages map[string]string) (string, error) {
	body, err := json.Marshal(pages)
	if err != nil {
		return "", err
	}
	packed, err := gzipModule(body)
	return path.Join(assetDir, s.packedAsset("pages.json.gz", packed, body)), err
}

// precached reports whether a file is cached on the first visit. Offline, the page for opening
// lesson files stands in for every lesson's page.
func precached(name string) bool {
	parts := strings.Split(name, "/")
	if parts[0] == assetDir {
		return slices.Contains([]string{".css", ".js", ".ttf"}, path.Ext(name))
	}
	return len(parts) == 3 && slices.Contains([]string{openPage, contentsPage, "files"}, parts[1])
}
