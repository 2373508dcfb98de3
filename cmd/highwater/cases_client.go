package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"highwater/sim/conform/casefile"
	"highwater/sim/conform/history"
	"highwater/sim/conform/wiretap"
)

// isClientFolder tells whether a folder holds recordings of a real client.
func isClientFolder(dir string) bool {
	files, err := readTexts(dir, "*.txt")
	return err == nil && slices.ContainsFunc(files, func(f history.File) bool {
		return wiretap.Known(f.Text)
	})
}

// playClient plays what was recorded of a real client in files of a folder.
func (t *tally) playClient(dir, pattern string) error {
	files, err := readTexts(dir, pattern)
	if err != nil {
		return err
	}
	for _, r := range wiretap.Read(filepath.Base(dir), files) {
		if r.Untold != "" {
			t.left++
			fmt.Fprintf(t.out, "%s: not played: %s\n", r.Name, r.Untold)
			continue
		}
		r.Version = t.version
		got, err := wiretap.Play(r)
		if err := t.report(got, err, dir); err != nil {
			return err
		}
	}
	return nil
}

// readTexts reads files of a folder by a pattern of their names.
func readTexts(dir, pattern string) ([]history.File, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, plain(err)
	}
	var files []history.File
	for _, e := range entries {
		if fits, err := filepath.Match(pattern, e.Name()); !fits || err != nil {
			continue
		}
		data, err := readLimited(filepath.Join(dir, e.Name()), caseFileMax)
		if err != nil {
			return nil, err
		}
		files = append(files, history.File{Name: e.Name(), Text: string(data)})
	}
	return files, nil
}

// report prints what playing a recording in a folder gave.
func (t *tally) report(r history.Report, err error, dir string) error {
	var bad *history.Error
	if errors.As(err, &bad) {
		t.failed++
		fmt.Fprintf(t.out, "%s\n  %s:%d: cannot be played: %s\n", r.Name,
			filepath.Join(dir, bad.File), bad.Line, bad.Text)
		return nil
	}
	if err != nil {
		return err
	}
	if r.Equal() {
		t.passed++
		fmt.Fprintf(t.out, "%s: %d lines equal, %d equal after masking, %d not compared\n", r.Name,
			r.Compared-r.Masked, r.Masked, r.Left)
		return nil
	}
	for _, d := range r.Differences {
		t.fail(casefile.Result{Name: r.Name, Line: d.Line, Want: d.Want, Got: d.Got,
			Op: fmt.Sprintf("the first of this file that differs; %d compared in all",
				r.Compared)}, filepath.Join(dir, d.File))
	}
	t.failed -= len(r.Differences) - 1 // it is one recording
	return nil
}
