package kafkaconfig

import (
	"path"
	"slices"
	"strings"
)

// withIncludes moves the settings of each file that a command names, as in --add-config-file, into
// that command. It changes none of the files that it gets.
func withIncludes(files []*File) []*File {
	in := newIncluder(files)
	result := make([]*File, len(files))
	for i, f := range files {
		result[i] = in.expand(f)
	}
	for i, f := range files {
		// The settings now hold only for their commands' topics. What could not be read in the
		// file is still to be reported.
		if in.isMoved[f] {
			result[i] = &File{name: f.name, skipped: f.skipped, nothingRead: f.nothingRead}
		}
	}
	return result
}

// includer pairs the paths in commands with the files that were passed. A script often runs in
// another folder, so only the ends of two paths need to agree.
type includer struct {
	// passed has the files by their last elements. One that was passed twice is there
	// once, and one that describes a topic itself is no list of settings.
	passed  map[string][]*passedFile
	isMoved map[*File]bool
}

// passedFile may be what a command includes. It belongs only to the paths that agree with it
// furthest.
type passedFile struct {
	file *File
	path elements
	// claim is the longest of those paths, and fit how many elements they share with the file's.
	claim elements
	fit   int
	// isContested is set if two of them name different files.
	isContested bool
}

func newIncluder(files []*File) *includer {
	in := &includer{passed: map[string][]*passedFile{}, isMoved: map[*File]bool{}}
	for _, f := range files {
		own := elementsOf(f.name)
		isSame := func(c *passedFile) bool { return slices.Equal(c.path, own) }
		if len(f.topics) == 0 && !slices.ContainsFunc(in.passed[own.last()], isSame) {
			in.passed[own.last()] = append(in.passed[own.last()],
				&passedFile{file: f, path: own})
		}
	}
	for _, f := range files {
		for _, e := range f.entries {
			if e.action != actionInclude {
				continue
			}
			named := elementsOf(e.value)
			for _, c := range in.passed[named.last()] {
				c.noteClaim(named)
			}
		}
	}
	return in
}

func (c *passedFile) noteClaim(named elements) {
	switch fit := c.path.sharedEnd(named); {
	case fit > c.fit:
		c.claim, c.fit, c.isContested = named, fit, false
	case fit < c.fit:
	case c.claim.sharedEnd(named) < min(len(c.claim), len(named)):
		c.isContested = true
	case len(named) > len(c.claim):
		c.claim = named
	}
}

// expand returns a copy of a file with the settings of those that it names. An include that stays
// is refused later, and so is every one past maxLines, which bounds the copy.
func (in *includer) expand(f *File) *File {
	whole := *f
	whole.entries = nil
	for _, e := range f.entries {
		var found *File
		if e.action == actionInclude && len(whole.entries) < maxLines {
			found, e.isAmbiguous = in.find(elementsOf(e.value), f)
		}
		if found == nil {
			whole.entries = append(whole.entries, e)
			continue
		}
		in.isMoved[found] = true
		for _, included := range found.entries {
			included.scope = e.scope
			whole.entries = append(whole.entries, included)
		}
	}
	return &whole
}

// find returns the one file that fits a path in a script best, or nil.
func (in *includer) find(named elements, script *File) (found *File, isAmbiguous bool) {
	most := 0
	for _, c := range in.passed[named.last()] {
		switch fit := c.path.sharedEnd(named); {
		case c.file == script, fit < c.fit, fit < most:
		case fit == most:
			isAmbiguous = true
		default:
			found, most, isAmbiguous = c.file, fit, c.isContested
		}
	}
	if isAmbiguous {
		return nil, true
	}
	return found, false
}

// elements are those of a cleaned path, whichever kind of slash it had. There is at least one.
type elements []string

func elementsOf(name string) elements {
	return strings.Split(path.Clean(strings.ReplaceAll(name, `\`, "/")), "/")
}

func (e elements) last() string { return e[len(e)-1] }

// sharedEnd counts the last elements that two paths have in common.
func (e elements) sharedEnd(other elements) (count int) {
	for count < min(len(e), len(other)) && e[len(e)-1-count] == other[len(other)-1-count] {
		count++
	}
	return count
}
