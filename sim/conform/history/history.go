package history

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// File is a text file of a recording.
type File struct {
	Name string
	Text string
}

// History is a recorded history.
type History struct {
	Name string
	// Version is the Kafka version that steps.txt states. If it is empty, 4.2 is played.
	Version string
	// setup are the clusters and topics that steps.txt states.
	setup []setupLine
	Steps []Step
	// Files are the dumps, by name; differs holds their lines that were not the same when the
	// history was recorded again, elsewhere what stood there in the other run.
	Files              []File
	differs, elsewhere []place
}

// StepsFile is the file that tells what was done.
const StepsFile = "steps.txt"

// Step is one thing that was done and what came back.
type Step struct {
	Line    int // in steps.txt, from 1
	Text    string
	Results []Result
}

// Result is a line of what came back.
type Result struct {
	Line int
	Text string
}

// place is a line of a file, by what stands there without what depends on the clock.
type place struct{ file, text string }

// Error says what is wrong with a recording, or that the player cannot play it.
type Error struct {
	File string
	Line int
	Text string
}

func (e *Error) Error() string { return fmt.Sprintf("%s:%d: %s", e.File, e.Line, e.Text) }

// Parse reads a recording: steps.txt and the dumps of a run, by the name of its folder, and what
// differs.txt says of all runs.
func Parse(name, run string, files []File, differs string) (*History, error) {
	h := &History{Name: name + " " + run}
	h.readDiffers(plainText(differs), run)
	found := false
	for _, f := range files {
		if f.Text = plainText(f.Text); f.Name != StepsFile {
			h.Files = append(h.Files, f)
			continue
		}
		found = true
		if err := h.readSteps(f.Text); err != nil {
			return nil, err
		}
	}
	if !found {
		return nil, &Error{File: name, Text: "there is no " + StepsFile}
	}
	return h, nil
}

// Read reads a run of a recording, NAME/run1, from files that somebody holds.
func Read(files fs.FS, run string) (*History, error) {
	names, err := fs.Glob(files, run+"/*.txt")
	if err != nil {
		return nil, err
	}
	var all []File
	for _, name := range names {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		all = append(all, File{Name: name[len(run)+1:], Text: string(data)})
	}
	name, number, _ := strings.Cut(run, "/")
	differs, err := fs.ReadFile(files, name+"/differs.txt")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return Parse(name, number, all, string(differs))
}

// answer begins a line of what came back.
const answer = "   -> "

func (h *History) readSteps(text string) error {
	for i, line := range lines(text) {
		if result, ok := strings.CutPrefix(line, answer); ok && len(h.Steps) > 0 {
			s := &h.Steps[len(h.Steps)-1]
			s.Results = append(s.Results, Result{Line: i + 1, Text: trimEnd(result)})
			continue
		}
		var err error
		number, sentence, ok := strings.Cut(line, " ")
		switch trimmed := strings.TrimSpace(line); {
		case ok && number == fmt.Sprintf("%02d", len(h.Steps)+1):
			h.Steps = append(h.Steps, Step{Line: i + 1, Text: trimEnd(sentence)})
		case trimmed == "" || trimmed[0] == '#':
		case len(h.Steps) == 0:
			err = h.readHeader(i+1, line)
		case slices.Contains([]string{"kafka", "cluster", "topic"}, number):
			err = fmt.Errorf("a %s line must come before step 01", number)
		default:
			err = errors.New("neither a numbered step nor a result: " + line)
		}
		if err != nil {
			return &Error{File: StepsFile, Line: i + 1, Text: err.Error()}
		}
	}
	return nil
}

func trimEnd(text string) string { return strings.TrimRight(text, " \t") }

// plainText removes what editors add: a byte order mark, CRs and empty lines at the end.
func plainText(text string) string {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n")
	}
	for strings.HasSuffix(text, "\n\n") {
		text = text[:len(text)-1]
	}
	return text
}

// readDiffers reads which lines of a run were different in another one, from a unified diff without
// context. Its line numbers are of no use: of __cluster_metadata it leaves the brokers' lines out.
func (h *History) readDiffers(text, run string) {
	file, side := "", byte(0)
	for _, line := range lines(text) {
		mark, rest, _ := strings.Cut(line, " ")
		switch {
		case mark == "---" || mark == "+++":
			if name, ok := strings.CutPrefix(rest, run+"/"); ok {
				file, side = name, mark[0]
			}
		case line == "" || line[0] != '-' && line[0] != '+':
		case line[0] == side:
			h.differs = append(h.differs, place{file, stable(line[1:])})
		default:
			h.elsewhere = append(h.elsewhere, place{file, stable(line[1:])})
		}
	}
}

// differed tells whether a line was not the same in every run.
func (h *History) differed(file, text string) bool {
	return slices.Contains(h.differs, place{file, stable(text)})
}

// hadElsewhere tells whether a line stood in another run only.
func (h *History) hadElsewhere(file, text string) bool {
	return slices.Contains(h.elsewhere, place{file, stable(text)})
}

func (h *History) file(name string) (File, bool) {
	for _, f := range h.Files {
		if f.Name == name {
			return f, true
		}
	}
	return File{}, false
}

func lines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}
