//go:build full

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestWhatIsFoundPlays: the lesson that find prints is one that run plays, with any number of
// workers.
func TestWhatIsFoundPlays(t *testing.T) {
	var first string
	for _, workers := range []string{"1", "3"} {
		var out, errs bytes.Buffer
		status := run([]string{"find", "same-table", "-workers", workers}, &out, &errs)
		require.Equal(t, exitOK, status, errs.String())
		_, text, _ := strings.Cut(out.String(), "\n") // the line that was given
		if first == "" {
			first = text
		}
		require.Equal(t, first, text)
	}
	file := filepath.Join(t.TempDir(), "found.lesson")
	require.NoError(t, os.WriteFile(file, []byte(first), 0o600))
	var out, errs bytes.Buffer
	require.Equal(t, exitOK, run([]string{"run", file}, &out, &errs), errs.String())
	require.Contains(t, out.String(), "-- fault: The violation does not occur without this step.")
	require.Contains(t, out.String(), "-- broken: This invariant no longer holds")
}

func TestFindSaysWhatItCovered(t *testing.T) {
	for args, want := range map[string]string{
		"find same-table -faults=":       "in any state reachable within these limits",
		"find same-table -steps 3":       "in any schedule of up to 3 commands",
		"find same-table -states 50":     "before the -states limit",
		"find same-table -coordinated":   "none found",
		"find read-kept -faults kill=1":  "none found",
		"find same-table -moves":         "produce app t records=(k)",
		"sweep outage -runs 2 -seed 3":   "not production failure rates",
		"find same-table same-lso -help": "Exit status",
	} {
		var out, errs bytes.Buffer
		run(strings.Fields(args), &out, &errs)
		require.Empty(t, errs.String(), args)
		require.Contains(t, out.String(), want, args)
	}
	for args, want := range map[string]string{
		"find":                                 "specify an invariant",
		"find same-tabel":                      `no invariant "same-tabel"; try same-table`,
		"find same-table -memory 63":           "-memory 63: expected megabytes, from 64",
		"find same-table -without x":           `no rule "x"`,
		"find same-table -faults x=1":          `"x=1": expected kill=N`,
		"find same-table -lesson a -setup b":   "not both",
		"find same-table -lesson nothing":      `unknown lesson "nothing"`,
		"find same-table -setup /nowhere/file": "no such file",
		"sweep x":                              "outage, cleaner, fetch",
	} {
		var out, errs bytes.Buffer
		require.Equal(t, exitUsage, run(strings.Fields(args), &out, &errs), args)
		require.Contains(t, errs.String(), want, args)
	}
}
