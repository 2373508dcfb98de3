package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sort"
	"strings"

	"highwater/ops/wildcard"
	"highwater/sim/conform/casefile"
	"highwater/sim/conform/history"
)

// expectFile says what is in a directory of recorded segments.
const expectFile = "EXPECT.txt"

// caseFileMax bounds the size of a case file that is read.
const caseFileMax = 64 << 20

const casesHelp = `
Replays recordings of real Kafka in the simulator and compares the results line by line. Searches
directories for storage cases (.case), segment directories (EXPECT.txt), cluster histories
(steps.txt) and client traffic captures (.txt). Shows the first mismatch in each file next to
Kafka's result. Recordings with too little information to replay are counted separately.

  -kafka VERSION   the version for recordings that state none, such as 4.4 (default 4.2)

Exit status: 0 all passed, 1 some failed, 2 a path cannot be read.`

// tally counts and prints the outcomes of cases.
type tally struct {
	out            io.Writer
	passed, failed int
	// left are recordings that do not tell enough to be played.
	left int
	// version is for recordings that state none.
	version string
}

// fail prints a case that does not give what Kafka gave.
func (t *tally) fail(r casefile.Result, file string) {
	t.failed++
	fmt.Fprintf(t.out, "%s\n  %s:%d: %s\n  kafka %s\n  here  %s\n",
		r.Name, file, r.Line, lineOrNothing(r.Op), lineOrNothing(r.Want), lineOrNothing(r.Got))
}

// lineMax is how much of a line of a case is shown.
const lineMax = 4096

func lineOrNothing(s string) string {
	switch {
	case s == "":
		return "(no line)"
	case len(s) > lineMax:
		return s[:lineMax] + "…"
	}
	return s
}

// runCases runs every case below the paths, and compares every directory that says what is in it.
func runCases(args []string, out io.Writer) (int, error) {
	f := newFlags("cases")
	version := f.String("kafka", "", "")
	paths, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater cases PATH... [flags]"+casesHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if len(paths) == 0 {
		return exitUsage, fmt.Errorf("specify a .case file, a directory of them, or a "+
			"segment directory with an %s", expectFile)
	}
	config, err := settings(nil).config(*version)
	if err != nil {
		return exitUsage, err
	}
	t, unread := tally{out: out, version: string(config.Rules.Version)}, 0
	for _, path := range paths {
		found, err := findCases(path)
		if err != nil {
			return exitUsage, err
		}
		for _, file := range found {
			err := t.run(file)
			switch {
			case err != nil && len(paths)+len(found) == 2:
				return exitUsage, err
			case err != nil: // the others are worth running all the same
				fmt.Fprintln(out, err)
				unread++
			}
		}
	}
	fmt.Fprintf(out, "%d passed, %d failed%s\n", t.passed, t.failed, t.notPlayed())
	switch {
	case unread > 0:
		return exitUsage, fmt.Errorf("%d cases could not be read; see above", unread)
	case t.failed > 0:
		return exitFailed, nil
	}
	return exitOK, nil
}

// notPlayed ends the last line, if anything was left out.
func (t *tally) notPlayed() string {
	if t.left == 0 {
		return ""
	}
	return fmt.Sprintf(", %d not played", t.left)
}

// findCases lists the cases at or below a path, in the order of their names.
func findCases(path string) ([]string, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, plain(err)
	}
	if !info.IsDir() {
		return []string{path}, nil
	}
	var found []string
	err = filepath.WalkDir(path, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && isClientFolder(name), !d.IsDir() && isCase(d.Name()):
			found = append(found, name)
		}
		return nil
	})
	if err != nil {
		return nil, plain(err)
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s contains no .case file, %s or %s", path, expectFile,
			history.StepsFile)
	}
	sort.Strings(found)
	return found, nil
}

// isCase tells a file that stands for a case by its name.
func isCase(name string) bool {
	return strings.HasSuffix(name, ".case") || name == expectFile || name == history.StepsFile
}

// run runs one case, compares one directory, or plays one history or recordings of a client.
func (t *tally) run(file string) error {
	switch name := filepath.Base(file); {
	case name == expectFile:
		return t.compareDirectory(file)
	case name == history.StepsFile:
		return t.playHistory(file)
	case strings.HasSuffix(name, ".txt"):
		return t.playClient(filepath.Dir(file), name)
	case isClientFolder(file):
		return t.playClient(file, "*.txt")
	}
	src, err := readLimited(file, caseFileMax)
	if err != nil {
		return err
	}
	c, err := casefile.Parse(file, src)
	if err != nil {
		return err
	}
	r, err := casefile.Run(c)
	if err != nil {
		return err
	}
	if r.Passed {
		t.passed++
		return nil
	}
	t.fail(r, file)
	return nil
}

// readLimited reads a file of at most so many bytes.
func readLimited(path string, most int64) ([]byte, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, plain(err)
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s: %s", path, noFile(info.Mode()))
	case info.Size() > most:
		return nil, fmt.Errorf("%s is larger than %d bytes", path, most)
	}
	data, err := os.ReadFile(path)
	return data, plain(err)
}

// plain drops the name of the system call from an error about a path.
func plain(err error) error {
	if e, ok := err.(*fs.PathError); ok {
		return fmt.Errorf("%s: %w", e.Path, wildcard.Cause(e.Path, e.Err))
	}
	return err
}
