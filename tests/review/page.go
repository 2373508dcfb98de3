package main

import (
	"bytes"
	_ "embed"
	"errors"
	"html/template"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// change lists the files of one stop, or of the moments.
type change struct {
	Name             string
	Captions, Images []pair
}

// pair holds two captions or two image paths. A side is empty if the file does not exist there.
type pair struct{ Name, Before, After string }

func changedStops(dir fs.FS) ([]change, error) { return compare(dir, false) }

// storyboard lists all stops in the order of the story, and then those that it no longer has.
func storyboard(dir fs.FS) ([]change, error) {
	var order []string
	for _, side := range []string{"after", "before"} {
		names, err := fs.ReadFile(dir, side+"/stops.txt")
		if err != nil {
			return nil, err
		}
		order = append(order, strings.Fields(string(names))...)
	}
	if len(order) == 0 {
		return nil, errors.New("the lesson has no such variant")
	}
	stops, err := compare(dir, true)
	slices.SortFunc(stops, func(a, b change) int {
		return slices.Index(order, a.Name) - slices.Index(order, b.Name)
	})
	return stops, err
}

// compare pairs the files of before/STOP/ and after/STOP/.
func compare(dir fs.FS, withEqual bool) ([]change, error) {
	names, err := fs.Glob(dir, "*/*/*")
	if err != nil {
		return nil, err
	}
	for i, name := range names {
		_, names[i], _ = strings.Cut(name, "/")
	}
	slices.Sort(names)
	var changes []change
	for _, name := range slices.Compact(names) {
		var bodies, paths [2]string
		for i, file := range []string{"before/" + name, "after/" + name} {
			body, err := fs.ReadFile(dir, file)
			if err == nil {
				bodies[i], paths[i] = string(body), file
			} else if !errors.Is(err, fs.ErrNotExist) {
				return nil, err
			}
		}
		if bodies[0] == bodies[1] && !withEqual {
			continue
		}
		stop, file, _ := strings.Cut(name, "/")
		if len(changes) == 0 || changes[len(changes)-1].Name != stop {
			changes = append(changes, change{Name: stop})
		}
		last := &changes[len(changes)-1]
		if path.Ext(file) == ".txt" {
			last.Captions = append(last.Captions, pair{file, bodies[0], bodies[1]})
		} else {
			last.Images = append(last.Images, pair{file, paths[0], paths[1]})
		}
	}
	return changes, nil
}

//go:embed page.html
var pageTemplate string

func writePage(name string, r request, changes []change) error {
	var out bytes.Buffer
	page := template.Must(template.New("page").Parse(pageTemplate))
	data := map[string]any{"Base": r.base, "Changes": changes, "Unfolded": !r.onlyChanged}
	if err := page.Execute(&out, data); err != nil {
		return err
	}
	return os.WriteFile(name, out.Bytes(), 0o644)
}
