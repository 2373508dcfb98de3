package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/logscan"
)

// scanLogs reads the arguments of `explain`: files, standard input, or the words of a message.
func scanLogs(args []string) (logscan.Report, error) {
	text := strings.Join(args, " ")
	if text == "" {
		if isTerminal(os.Stdin) {
			return logscan.Report{}, errors.New("specify a log line or a file, or use " +
				"`explain -` to read standard input")
		}
		args = []string{"-"}
	} else if _, err := os.Stat(text); err == nil {
		args = []string{text}
	}
	scanner := logscan.New()
	if !isLogPath(args[0]) || slices.ContainsFunc(args, isMessageWord) && !pathExists(args[0]) {
		if _, err := strconv.Atoi(text); err == nil {
			text = "error code " + text
		}
		err := scanner.Read("", strings.NewReader(text))
		return scanner.Report(), err
	}
	logs := logFiles{scanner: scanner}
	for _, path := range args {
		if err := logs.add(path); err != nil {
			return logscan.Report{}, err
		}
	}
	if report := scanner.Report(); report.TextLines > 0 || logs.failed == nil {
		return report, nil
	}
	return logscan.Report{}, logs.failed
}

// logFiles reads files and directories of logs. A file that is damaged or is not text does not hide
// the others: the report names it.
type logFiles struct {
	scanner *logscan.Scanner
	// failed is the first such error, which is the answer if no file had any text.
	failed error
	files  int
}

// add fails only if a path that the user named cannot be opened.
func (l *logFiles) add(path string) error {
	if info, err := os.Stat(path); path == "-" || err != nil || !info.IsDir() {
		return readInput(path, "a broker or client log", l.read)
	}
	before := l.files
	// The separator makes WalkDir follow a link to the directory.
	err := filepath.WalkDir(path+string(filepath.Separator), l.visit)
	if l.files == before {
		l.failed = cmp.Or(l.failed, fmt.Errorf("%s is a directory without files", path))
	}
	return err
}

func (l *logFiles) visit(path string, e fs.DirEntry, err error) error {
	if err == nil && !e.IsDir() {
		err = readInput(path, "a broker or client log", l.read)
	}
	l.scanner.Skip(path, err)
	l.failed = cmp.Or(l.failed, plain(err))
	return nil
}

func (l *logFiles) read(name string, in io.Reader) error {
	l.files++
	l.failed = cmp.Or(l.failed, l.scanner.Read(name, in))
	return nil
}

// skippedListed is how many files that are not text are named. A log directory has thousands.
const skippedListed = 10

// printSkipped names the files that were not read, or not to their end.
func (e *explaining) printSkipped(out io.Writer) {
	for i, name := range e.report.Skipped {
		if i == skippedListed {
			fmt.Fprintln(out, e.say("skipped-more", "n", len(e.report.Skipped)-i))
			break
		}
		fmt.Fprintln(out, e.say("skipped", "name", inspect.Visible(name)))
	}
	for _, f := range e.report.Incomplete {
		fmt.Fprintln(out, e.say("incomplete", "name", inspect.Visible(f.File),
			"error", inspect.Visible(f.Error)))
	}
}

func pathExists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// isLogPath also accepts a mistyped path, so that it is reported as missing.
func isLogPath(arg string) bool {
	hasDirectory := strings.Contains(filepath.ToSlash(arg), "/")
	hasLogExtension := slices.Contains([]string{".log", ".log*", ".txt", ".gz"}, filepath.Ext(arg))
	looksLikePath := !strings.Contains(arg, " ") && (hasDirectory || hasLogExtension)
	return arg == "-" || pathExists(arg) || looksLikePath
}

func isMessageWord(arg string) bool { return !isLogPath(arg) }

// readInput passes a file to read, or standard input with an empty name if the path is "-".
func readInput(path, expected string, read func(name string, r io.Reader) error) error {
	if path == "-" {
		return read("", os.Stdin)
	}
	info, err := os.Stat(path)
	if err != nil {
		return plain(err)
	}
	// A shell passes <(command) as a pipe under /dev/fd. Any other pipe may never get a writer.
	inherited := strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/self/fd/") ||
		path == "/dev/stdin"
	if !info.Mode().IsRegular() && (!inherited || info.Mode()&os.ModeNamedPipe == 0) {
		return fmt.Errorf("%s is not a file: expected %s", path, expected)
	}
	f, err := os.Open(path)
	if err != nil {
		return plain(err)
	}
	defer f.Close()
	return read(path, f)
}
