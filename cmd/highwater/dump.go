package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/ops/dump"
	"highwater/ops/inspect"
)

const dumpHelp = `
Prints segments, indexes and producer snapshots exactly as Kafka 4.2's kafka-dump-log.sh does
with --print-data-log and --deep-iteration. For a directory, prints all such files in it. Control
characters are escaped when the output is a terminal.

Of a batch above 256 MiB, stored or decoded, only the header is printed.

Exit status: 0 no record was left out, 1 a file was printed only in part, 2 invalid flags or
paths. As with Kafka's tool, a wrong CRC shows only as "isvalid: false"; inspect checks files.`

// runDump is `highwater dump`.
func runDump(args []string, out io.Writer) (int, error) {
	rest, err := parseMixed(newFlags("dump"), args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater dump DIR|FILE..."+dumpHelp)
		return exitOK, nil
	}
	if err == nil && len(rest) == 0 {
		err = errors.New("specify a directory or file; see `highwater dump -h`")
	}
	if err != nil {
		return exitUsage, err
	}
	if isTerminal(os.Stdout) {
		out = visible{out}
	}
	var faults []error
	for _, path := range rest {
		p, err := openPartition(path)
		if err != nil {
			return exitUsage, err
		}
		defer p.Close()
		files := slices.DeleteFunc(p.Files, func(f inspect.File) bool {
			return !dump.Known(f.Name) || f.Data == nil || p.Only != "" && f.Name != p.Only
		})
		if len(files) == 0 {
			return exitUsage, fmt.Errorf("%s: not a file type that kafka-dump-log.sh "+
				"supports", path)
		}
		for _, f := range files {
			place := path
			if p.Only == "" {
				place = strings.TrimRight(p.Path, "/") + "/" + f.Name
			}
			if err := dump.File(out, f, filepath.ToSlash(place)); err != nil {
				if f.Denied {
					err = fs.ErrPermission // without the path, which stands before it
				}
				faults = append(faults, fmt.Errorf("%s: %w", place, err))
			}
		}
	}
	if len(faults) > 0 {
		return exitFailed, errors.Join(faults...)
	}
	return exitOK, nil
}

// isTerminal tells that a person reads what is written there.
func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// visible escapes what would steer a terminal, in whole lines.
type visible struct{ out io.Writer }

// Write takes text as it comes; characters are not cut by the writers of package dump.
func (v visible) Write(p []byte) (int, error) {
	lines := strings.Split(string(p), "\n")
	for i := range lines {
		lines[i] = inspect.Visible(lines[i])
	}
	_, err := io.WriteString(v.out, strings.Join(lines, "\n"))
	return len(p), err
}
