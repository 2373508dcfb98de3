package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"highwater/sim/conform/history"
)

// playHistory plays a history that was recorded on a real cluster: the folder of its steps.txt is
// one run, and differs.txt beside the runs tells what was not the same in all of them.
func (t *tally) playHistory(file string) error {
	dir := filepath.Dir(file)
	h, err := readHistory(dir)
	if err != nil {
		return err
	}
	h.Version = cmp.Or(h.Version, t.version)
	r, err := history.Play(h)
	return t.report(r, err, dir)
}

// readHistory reads the files of one run.
func readHistory(dir string) (*history.History, error) {
	files, err := readTexts(dir, "*.txt")
	if err != nil {
		return nil, err
	}
	above := filepath.Dir(filepath.Clean(dir))
	differs, err := readLimited(filepath.Join(above, "differs.txt"), caseFileMax)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	h, err := history.Parse(filepath.Base(above), filepath.Base(dir), files, string(differs))
	if err != nil { // it begins with the name of a file
		return nil, fmt.Errorf("%s%c%w", dir, filepath.Separator, err)
	}
	return h, nil
}
