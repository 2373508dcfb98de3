package wiretap

import (
	"slices"
	"strconv"
	"strings"

	"highwater/sim/conform/history"
)

// Recording is one run of a real client: the lines of a file, or of several that go on from each
// other.
type Recording struct {
	Name string
	// Untold says why it cannot be played: what was done does not stand in its lines.
	Untold string
	// Version is the brokers' version, unless the name tells one. If it is empty, 4.2 is played.
	Version string

	lines []line
	// exchanges are the Produce requests that the proxy saw, in order.
	exchanges []exchange
}

// line is one line of a recording.
type line struct {
	file   string
	number int // from 1
	at     int64
	text   string
}

// Known tells whether a text is a recording of a client: its first line says how many milliseconds
// had gone by, or what a client said to a setting.
func Known(text string) bool {
	first, _, _ := strings.Cut(text, "\n")
	_, timed := readLine(first)
	return timed || isSetting(first)
}

// Read makes recordings of the files of a folder. A file that makes no topic goes on where the one
// before it has ended.
func Read(folder string, files []history.File) []*Recording {
	var out []*Recording
	for _, f := range files {
		r := &Recording{Name: folder + "/" + strings.TrimSuffix(f.Name, ".txt")}
		r.read(f)
		if last := len(out) - 1; last >= 0 && r.Untold == "" && !r.begins() && out[last].begins() {
			out[last].lines = append(out[last].lines, r.lines...)
			continue
		}
		out = append(out, r)
	}
	for _, r := range out {
		if r.Untold == "" && !r.acts() {
			r.Untold = "its lines tell what lay on disk, not which records were sent"
		}
		r.findExchanges()
	}
	return out
}

func (r *Recording) read(f history.File) {
	for i, text := range strings.Split(strings.TrimSuffix(f.Text, "\n"), "\n") {
		l, ok := readLine(text)
		if !ok && !isSetting(text) {
			r.Untold = "it is not a list of what was done and seen"
			return
		}
		l.file, l.number = f.Name, i+1
		r.lines = append(r.lines, l)
	}
}

// readLine takes a line apart: the milliseconds that had gone by, and what happened then.
func readLine(text string) (line, bool) {
	before, after, _ := strings.Cut(strings.TrimLeft(text, " "), "  ")
	ms, err := strconv.ParseInt(before, 10, 64)
	if err != nil {
		return line{text: text}, false
	}
	return line{at: ms, text: strings.TrimLeft(after, " ")}, true
}

// begins tells whether a recording makes what it is about: a topic, or a client for each setting.
func (r *Recording) begins() bool {
	return r.has("topic ") || len(r.lines) > 0 && isSetting(r.lines[0].text)
}

// acts tells whether a recording says what a client did.
func (r *Recording) acts() bool {
	return r.has("send ") || r.has("raw ") || len(r.lines) > 0 && isSetting(r.lines[0].text)
}

func (r *Recording) has(prefix string) bool { return r.next(0, prefix) >= 0 }

// next is the first line at or after one that begins with a text; -1 if there is none.
func (r *Recording) next(from int, prefix string) int {
	at := slices.IndexFunc(r.lines[from:], func(l line) bool {
		return strings.HasPrefix(l.text, prefix)
	})
	if at < 0 {
		return -1
	}
	return from + at
}
