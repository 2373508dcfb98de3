package wildcard

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
)

// Expand returns the paths that match an argument, sorted. Like a Unix shell, it skips hidden files
// and returns the argument itself if nothing matches. A path that exists is never a pattern, and
// brackets are ordinary characters. Case is ignored on Windows.
func Expand(arg string) []string {
	volume := filepath.VolumeName(arg)
	rest := filepath.ToSlash(arg[len(volume):])
	if _, err := os.Lstat(arg); err == nil || !strings.ContainsAny(rest, "*?") {
		return []string{arg}
	}
	paths := []string{volume}
	for part := range strings.SplitAfterSeq(rest, "/") {
		var longer []string
		for _, dir := range paths {
			longer = append(longer, extend(dir, part)...)
		}
		paths = longer
	}
	if len(paths) == 0 {
		return []string{arg}
	}
	return paths
}

// Cause returns why a path could not be opened: that nothing matches, if it is a pattern, or else
// err. Windows would call the name invalid.
func Cause(name string, err error) error {
	if strings.ContainsAny(name[len(filepath.VolumeName(name)):], "*?") && !os.IsPermission(err) {
		if _, err := os.Lstat(name); err != nil {
			return errNoMatch
		}
	}
	return err
}

var errNoMatch = errors.New("no file or directory matches this pattern")

var literal = strings.NewReplacer(`\`, `\\`, "[", `\[`)

// extend appends a part of the pattern, which ends in a slash unless it is the last.
func extend(dir, part string) (paths []string) {
	pattern := strings.TrimSuffix(part, "/")
	names := []string{pattern}
	if strings.ContainsAny(pattern, "*?") {
		names = matching(dir, pattern)
	}
	for _, name := range names {
		p := dir + name + filepath.FromSlash(part[len(pattern):])
		// A directory that cannot be entered stays, so that the command reports it.
		if _, err := os.Lstat(p); err == nil || os.IsPermission(err) {
			paths = append(paths, p)
		}
	}
	return paths
}

func matching(dir, pattern string) (names []string) {
	entries, err := os.ReadDir(dir + ".")
	if os.IsPermission(err) {
		return []string{pattern}
	}
	for _, e := range entries {
		matches, _ := path.Match(fold(literal.Replace(pattern)), fold(e.Name())) // always valid
		if matches && (e.Name()[0] != '.' || pattern[0] == '.') {
			names = append(names, e.Name())
		}
	}
	return names
}

func fold(name string) string {
	if runtime.GOOS == "windows" {
		return strings.ToLower(name)
	}
	return name
}
