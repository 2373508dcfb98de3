package main

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// jobs returns the arguments of `go test` for each package with full tests in the given parts.
func jobs(project fs.FS, packages []testPackage, parts []string) (lines []string, err error) {
	for _, part := range slices.Clone(parts) {
		if err := checkPart(project, part); err != nil {
			return nil, err
		}
		if lesson, ok := strings.CutPrefix(part, "lesson="); ok {
			chapters, err := chaptersWith(project, lesson)
			if err != nil {
				return nil, err
			}
			parts = append(parts, chapters...)
		}
	}
	// In reverse, because viz/app is slow, and would otherwise end the run alone on one processor.
	for _, p := range slices.Backward(packages) {
		patterns := p.patterns(parts)
		if len(patterns) == 0 {
			continue
		}
		args := "-run " + strings.Join(patterns, "|")
		if p.startsPrograms { // the cache cannot see what those read
			args += " -count=1"
		}
		lines = append(lines, args+" ./"+p.dir)
	}
	return lines, nil
}

func checkPart(project fs.FS, part string) error {
	known := slices.Concat([]string{"quick", "lint", "package"}, mainParts,
		slices.Sorted(maps.Keys(smallParts)))
	kind, name, _ := strings.Cut(part, "=")
	if !slices.Contains(known, kind) {
		return fmt.Errorf("unknown part %q: expected accept, changed, or some of %s", part,
			strings.Join(known, " "))
	}
	if !namesWhatExists(project, part) {
		return fmt.Errorf("there is no %s %q", kind, name)
	}
	return nil
}

// patterns returns the alternatives of -run. They leave out what the quick suite has just run.
func (p testPackage) patterns(parts []string) (patterns []string) {
	for _, test := range p.tests {
		if !test.differsWhenFull && slices.Contains(parts, "quick") {
			continue
		}
		whole, subtests := p.chosen(test, parts)
		switch {
		case whole:
			patterns = append(patterns, "^"+test.name+"$")
		case len(subtests) > 0: // Go turns a space after the name into an underscore
			patterns = append(patterns, "^"+test.name+"$/^("+strings.Join(subtests, "|")+")(_|$)")
		}
		for _, part := range parts {
			for _, s := range smallParts[part] {
				if !whole && s.below != "" && s.has(p.dir, test) {
					patterns = append(patterns, "^"+test.name+"$/"+s.below)
				}
			}
		}
	}
	return patterns
}

// chosen reports whether the parts have all of a test, or else which of its subtests.
func (p testPackage) chosen(test testFunction, parts []string) (whole bool, subtests []string) {
	if slices.Contains(parts, mainPartOf(p.dir)) || slices.Contains(parts, "package="+p.dir) {
		return true, nil
	}
	for _, part := range parts {
		kind, name, _ := strings.Cut(part, "=")
		for _, s := range smallParts[kind] {
			if !s.has(p.dir, test) || s.below != "" {
				continue
			}
			if !s.byName {
				return true, nil
			}
			subtests = append(subtests, name)
		}
	}
	return false, subtests
}

func (s selection) has(dir string, test testFunction) bool {
	return s.dir == dir && regexp.MustCompile(s.tests).MatchString(test.name) &&
		regexp.MustCompile("^("+s.files+")").MatchString(test.file)
}
