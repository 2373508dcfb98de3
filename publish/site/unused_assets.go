package site

import (
	"bytes"
	"maps"
	"path"
	"strings"
)

// dropUnusedAssets removes the hashed files that no page leads to, such as the front page's.
// It searches each text file that stays for the names of further files to keep.
func (s site) dropUnusedAssets() {
	unused := map[string]bool{}
	var queue []*file
	for name, f := range s {
		if isPrunable(name, f) {
			unused[name] = true
		} else {
			queue = append(queue, f)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if !strings.HasPrefix(queue[0].mime, "text/") {
			continue
		}
		for name := range unused {
			if bytes.Contains(queue[0].body, []byte(path.Base(name))) {
				delete(unused, name)
				queue = append(queue, s[name])
			}
		}
	}
	maps.DeleteFunc(s, func(name string, _ *file) bool { return unused[name] })
}

// isPrunable reports whether a file may be removed when no text file names it. That holds for every
// hashed file except a lesson. Lessons are named only inside packed (compressed) files, and the
// search for names cannot see into those, so every lesson would seem unused.
func isPrunable(name string, f *file) bool {
	return f.forever && !strings.Contains(name, ".lesson")
}
