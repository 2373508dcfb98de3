package kafkaconfig

import (
	"slices"
	"strings"
)

// withIncludes moves the settings of each file that a command names, as in --add-config-file, into
// that command. Files are matched by the last element of their paths.
func withIncludes(files []*File) []*File {
	base := func(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }
	isInclude := func(e entry) bool { return e.action == actionInclude }
	files = slices.Clone(files)
	given := slices.Clone(files)
	moved := make([]bool, len(files))
	for i, f := range given {
		if !slices.ContainsFunc(f.entries, isInclude) {
			continue
		}
		whole := *f
		whole.entries, files[i] = nil, &whole
		for _, e := range f.entries {
			n := -1
			if isInclude(e) && len(whole.entries) < maxLines {
				n = slices.IndexFunc(given, func(other *File) bool {
					return other != f && len(other.topics) == 0 && base(other.name) == base(e.value)
				})
			}
			if n < 0 {
				whole.entries = append(whole.entries, e)
				continue
			}
			moved[n] = true
			for _, included := range given[n].entries {
				included.scope = e.scope
				whole.entries = append(whole.entries, included)
			}
		}
	}
	for i, f := range given {
		if moved[i] {
			files[i] = &File{name: f.name, skipped: f.skipped, nothingRead: f.nothingRead}
		}
	}
	return files
}
