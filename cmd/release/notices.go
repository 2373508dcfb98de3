package main

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var licenceName = regexp.MustCompile(`^(LICEN[CS]E|COPYING|NOTICE|PATENTS|OFL-)`)

// notices collects the licences of Go, the fonts and every package linked for any target.
func notices() ([]byte, error) {
	// The directories to search, and those that must have a licence, by their titles.
	dirs := map[string]string{"Fonts": "assets/fonts"}
	required := map[string]bool{"Fonts": true}
	const format = "{{with .Module}}{{if not .Main}}{{.Path}}@{{(or .Replace .).Version}}" +
		"\t{{.Dir}}\t{{$.Dir}}{{end}}{{end}}"
	for _, target := range append(slices.Clone(targets), "js/wasm") {
		packages := []string{"./cmd/highwater", "./cmd/desktop"}
		if target == "js/wasm" {
			packages = []string{"./cmd/wasm/..."}
		}
		list, err := goFor(target, append([]string{"list", "-deps", "-f", format}, packages...)...)
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(list) {
			fields := strings.Split(strings.TrimSpace(line), "\t")
			module, root := fields[0], fields[1]
			required[module] = true
			for dir := fields[2]; len(dir) >= len(root); dir = filepath.Dir(dir) {
				dirs[module+filepath.ToSlash(dir[len(root):])] = dir
			}
		}
	}
	out := bytes.NewBufferString("Highwater includes the following third-party work.\n" +
		"The Go runtime and standard library have the same licence as golang.org/x/text, below.\n")
	for _, title := range slices.Sorted(maps.Keys(dirs)) {
		before := out.Len()
		if err := appendLicences(out, title, dirs[title]); err != nil {
			return nil, err
		}
		if required[title] && out.Len() == before {
			return nil, fmt.Errorf("%s has no licence file", title)
		}
	}
	return out.Bytes(), nil
}

func appendLicences(out *bytes.Buffer, title, dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if e.IsDir() || !licenceName.MatchString(strings.ToUpper(e.Name())) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "\n===== %s: %s =====\n\n%s", title, e.Name(), text)
	}
	return err
}
