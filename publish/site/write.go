package site

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/publish/folder"
)

// suffixes are how hosts name a file's compressed form beside it.
var suffixes = map[string]string{"br": ".br", "gzip": ".gz"}

// save writes the site to its folder.
func (s site) save(out *folder.Folder, log io.Writer) error {
	s.page("_headers", hostHeaders())
	s.putInto(out)
	return folder.Write(log, out)
}

// putInto gives a folder the site's files, for any host that serves files. The assets come first,
// so that a run which is killed leaves no page without them.
func (s site) putInto(out *folder.Folder) {
	var assets, others []string
	for _, name := range sorted(s) {
		if s[name].forever || strings.HasPrefix(name, "figures/") {
			assets = append(assets, name)
		} else {
			others = append(others, name)
		}
	}
	for _, name := range append(assets, others...) {
		out.Put(name, s[name].body)
		for coding, body := range s[name].packed {
			out.Put(name+suffixes[coding], body)
		}
	}
}

// openSiteFolder fails if the directory holds anything but a site.
func openSiteFolder(dir string) (*folder.Folder, error) {
	out, err := folder.Own(dir)
	if err == nil && slices.Contains(out.Names(), seriesFile) {
		return nil, fmt.Errorf("%s holds the assets of articles; choose another -o", dir)
	}
	return out, err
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
