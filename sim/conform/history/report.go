package history

import (
	"slices"
	"strings"

	"highwater/core/why"
)

// Report says what a history gave.
type Report struct {
	Name string
	// Compared counts the lines of the recording that were compared, Left those that were not
	// because they were not the same when the history was recorded again.
	Compared, Left int
	// Masked counts those of the compared lines in which some value was left out.
	Masked int
	// Reasons are those that the history came to, each once: what it can vouch for.
	Reasons []why.Why
	// Differences are the first one of each file.
	Differences []Difference
	// used are the dumps that were compared.
	used []string
}

// Difference is a line that Kafka had and what is here in its place.
type Difference struct {
	File      string
	Line      int
	Want, Got string
}

// Equal tells that nothing differs.
func (r *Report) Equal() bool { return len(r.Differences) == 0 }

// compareResult compares what came back.
func (p *player) compareResult(r *Result, got string) {
	if p.h.differed(StepsFile, r.Text) {
		p.report.Left++
		return
	}
	if isNote(r.Text) && got == r.Text {
		p.report.Left++
		return
	}
	p.report.Compared++
	if class(r.Text) != r.Text || strings.Contains(r.Text, "~") {
		p.report.Masked++
	}
	if mask(class(r.Text)) != mask(trimEnd(got)) {
		p.report.Differ(Difference{File: StepsFile, Line: r.Line, Want: r.Text, Got: got})
	}
}

// isNote tells a line that the player only echoes: it holds no result of the simulation.
func isNote(text string) bool {
	return text == "done" || strings.HasPrefix(text, "dump ") ||
		strings.HasPrefix(text, "acknowledged ~")
}

// class leaves out what a Java exception says besides its class.
func class(text string) string {
	if name, _, ok := strings.Cut(text, ": "); ok && strings.HasSuffix(name, "Exception") {
		return name
	}
	return text
}

// Differ notes a difference, if it is the first one of its file.
func (r *Report) Differ(d Difference) {
	known := func(x Difference) bool { return x.File == d.File }
	if !slices.ContainsFunc(r.Differences, known) {
		r.Differences = append(r.Differences, d)
	}
}

// compareDump compares a dump line by line. A line that differed from run to run may read as it
// likes here, or not be there; one that only another run had may stand here too.
func (p *player) compareDump(f File, want, got []row) {
	p.report.Left += len(lines(f.Text)) - len(want)
	for i := range want {
		w := &want[i]
		w.loose = w.loose || p.h.differed(f.Name, w.text)
	}
	for i, w := range want {
		if w.loose {
			p.report.Left++
			if len(got) > 0 && head(w.text) == head(got[0].text) && got[0].text != firm(want[i:]) {
				got = got[1:]
			}
			continue
		}
		p.report.Compared++
		got = p.unlessElsewhere(f.Name, w.text, got)
		if w.masked || strings.Contains(w.text, "~") || len(got) > 0 && got[0].masked {
			p.report.Masked++
		}
		if len(got) == 0 || w.text != got[0].text {
			here := append(got, row{})[0].text
			p.report.Differ(Difference{File: f.Name, Line: w.number, Want: w.text, Got: here})
			return
		}
		got = got[1:]
	}
	if got = p.unlessElsewhere(f.Name, "", got); len(got) > 0 {
		p.report.Differ(Difference{File: f.Name, Line: len(lines(f.Text)) + 1, Got: got[0].text})
	}
}

// firm is the next line that must be there; "" if there is none.
func firm(want []row) string {
	for _, w := range want {
		if !w.loose {
			return w.text
		}
	}
	return ""
}

// unlessElsewhere leaves out what comes before a line and stood there in another run only.
func (p *player) unlessElsewhere(file, until string, got []row) []row {
	for len(got) > 0 && got[0].text != until && p.h.hadElsewhere(file, got[0].text) {
		got = got[1:]
	}
	return got
}

// head is the kind of a line: its first two words.
func head(text string) string {
	words := strings.SplitN(text, " ", 3)
	return strings.Join(words[:min(2, len(words))], " ")
}

// unused is an error if there is a dump that steps.txt does not name.
func (p *player) unused() error {
	for _, f := range p.h.Files {
		if !slices.Contains(p.report.used, f.Name) {
			return &Error{File: f.Name, Line: 1, Text: "no step names this file"}
		}
	}
	return nil
}
