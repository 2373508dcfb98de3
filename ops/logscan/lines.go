package logscan

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
)

// readLines feeds a text to the scanner, one cleaned line at a time.
func (s *Scanner) readLines(name string, in io.Reader) error {
	blocks := bufio.NewScanner(in)
	blocks.Buffer(make([]byte, 64<<10), maxLine)
	blocks.Split(wholeLines)
	at := Location{File: name}
	for blocks.Scan() {
		for line := range strings.Lines(clean(blocks.Text())) {
			at.Line++
			s.report.Lines++
			afterBlank := at.Text == "" && at.Line > 1
			at.Text = strings.TrimSpace(line)
			if at.Text != "" {
				s.report.TextLines++
			} else if afterBlank {
				continue
			}
			if !s.addJSON(at) {
				s.addLine(at)
			}
		}
	}
	s.endEntry()
	if errors.Is(blocks.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("line %d exceeds %d MiB", at.Line+1, maxLine>>20)
	}
	return blocks.Err()
}

// wholeLines is a bufio.SplitFunc that returns as many complete lines as have been read.
func wholeLines(data []byte, atEOF bool) (int, []byte, error) {
	end := len(data)
	if !atEOF {
		if bytes.IndexByte(data, '\n') < 0 { // much faster than the backward search
			return 0, nil, nil
		}
		end = bytes.LastIndexByte(data, '\n') + 1
	}
	if end == 0 {
		return 0, nil, nil
	}
	return end, data[:end], nil
}

var colourCode = regexp.MustCompile("\x1b\\[[0-9;]*m")

// artefacts are what editors, chats and log rotation do to a text.
var artefacts = []struct{ found, meant string }{
	{"\r\n", "\n"}, {"\r", "\n"}, {"\x00", ""}, {"\ufeff", ""}, {"\u200b", ""}, {"\u00a0", " "},
	{"‘", "'"}, {"’", "'"},
}

func clean(text string) string {
	for _, a := range artefacts {
		text = strings.ReplaceAll(text, a.found, a.meant)
	}
	if strings.Contains(text, "\x1b") {
		text = colourCode.ReplaceAllString(text, "")
	}
	return text
}

type level uint8

const (
	levelNone level = iota
	levelRoutine
	levelWarning
	levelError
)

// levelWidth is how far into a line the level may be, after timestamps and container names.
const levelWidth = 200

// levelOf finds the log level: an upper-case word, or the value of a level= field.
func levelOf(line string) level {
	line = line[:min(len(line), levelWidth)]
	isUpper := func(b byte) bool { return 'A' <= b && b <= 'Z' || b == '_' }
	for i := 0; i < len(line); i++ {
		start := i
		for i < len(line) && isUpper(line[i]) {
			i++
		}
		if i-start >= len("INFO") {
			if l := levelNamed(line[start:i]); l != levelNone {
				return l
			}
		}
	}
	_, value, _ := strings.Cut(line, "level=")
	value, _, _ = strings.Cut(value, " ")
	return levelNamed(strings.ToUpper(value))
}

func levelNamed(word string) level {
	switch word {
	case "ERROR", "FATAL", "SEVERE", "CRITICAL", "FAIL":
		return levelError
	case "WARN", "WARNING":
		return levelWarning
	case "TRACE", "DEBUG", "INFO":
		return levelRoutine
	}
	return levelNone
}

// isStackFrame is false for a message whose stack trace has been flattened into the same line.
func (s *Scanner) isStackFrame(line string) bool {
	if _, frame, ok := strings.Cut(line, "at "); ok {
		method, _, called := strings.Cut(frame, "(")
		prefix := line[:len(line)-len(frame)]
		kind, _ := s.reader.Classify(prefix)
		isCall := called && strings.Contains(method, ".") && !strings.Contains(method, " ")
		return isCall && kind == nil && !isException(prefix) && !isCause(frame)
	}
	return strings.HasPrefix(line, "... ")
}

// isSetting reports whether a line is part of the configuration that Kafka prints at start-up,
// such as "segment.bytes = 1024". Joining these as wrapped lines is slow.
func isSetting(line string) bool {
	before, value, found := strings.Cut(line, " =")
	name := before[strings.LastIndexAny(before, " \t")+1:]
	return found && strings.Contains(name, ".") && !strings.Contains(value, "=")
}

func isException(line string) bool {
	if strings.Contains(line, "Exception:") || strings.HasSuffix(line, "Exception") {
		return true
	}
	namesErrorClass := strings.Contains(line, "Error:") && !strings.Contains(line, " Error:")
	return namesErrorClass || strings.Contains(line, "Caused by: ")
}

func isCause(line string) bool {
	return strings.Contains(line, "Caused by") || strings.Contains(line, "Suppressed: ")
}
