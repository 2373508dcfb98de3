package savedir

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	stagingName = "highwater-incomplete"
	// listName is the file that names what moves out of the staging directory.
	listName = "highwater-incomplete.txt"
)

// Check accepts a directory that is missing, empty, or holds only what an interrupted run has left.
// It changes nothing.
func Check(dir string) error {
	_, err := leftovers(dir)
	return err
}

// leftovers names the entries of a directory. The list comes last, as it vouches for the others.
func leftovers(dir string) (names []string, err error) {
	entries, err := os.ReadDir(filepath.Clean(dir)) // as Join names its files
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	list, err := os.ReadFile(filepath.Join(dir, listName))
	if err != nil && !os.IsNotExist(err) {
		return nil, err
	}
	listed := map[string]bool{}
	for line := range strings.Lines(string(list)) {
		listed[line] = true
	}
	for _, entry := range entries {
		switch name := entry.Name(); {
		case name == stagingName, listed[name+"\n"]:
			names = append(names, name)
		case name != listName:
			return nil, fmt.Errorf("%s is not empty; specify a new or empty directory", dir)
		}
	}
	return append(names, listName), nil
}

// Discard removes the output of a run that has not finished.
func Discard(dir string) error {
	names, err := leftovers(dir)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// Begin makes a directory, and returns the empty one inside it into which the output is written.
func Begin(dir string) (staging string, err error) {
	if err := Discard(dir); err != nil {
		return "", err
	}
	staging = filepath.Join(dir, stagingName)
	return staging, os.MkdirAll(staging, 0o755)
}

// Publish moves the output into place. staged maps each final name to the one that it was written
// under. Whatever else was written is dropped.
func Publish(dir string, staged map[string]string) error {
	staging, list := filepath.Join(dir, stagingName), filepath.Join(dir, listName)
	names := slices.Sorted(maps.Keys(staged))
	if err := os.WriteFile(list, []byte(strings.Join(names, "\n")+"\n"), 0o644); err != nil {
		return err
	}
	for _, name := range names {
		err := os.Rename(filepath.Join(staging, staged[name]), filepath.Join(dir, name))
		if err != nil {
			return err
		}
	}
	if err := os.RemoveAll(staging); err != nil {
		return err
	}
	return os.Remove(list)
}
