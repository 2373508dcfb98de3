package main

import (
	"fmt"
	"io"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/core/event"
	"highwater/ops/advice"
	"highwater/ops/inspect"
	"highwater/ops/logscan"
	"highwater/ops/pasted"
	"highwater/text/amount"
	"highwater/text/secret"
	"highwater/viz/form"
)

// print lists the kinds if there are several, and explains the first. If that is not an error, it
// also explains the worst error: an old election must not hide why the broker stopped.
func (e *explaining) print(out io.Writer) {
	first := e.report.Findings[0]
	if len(e.report.Findings) > 1 || first.Count > 1 {
		for _, c := range e.report.Findings {
			fmt.Fprintf(out, "%7d × %-31s %s\n", c.Count, c.Key, e.say("weight-"+c.Weight.String()))
		}
		fmt.Fprintf(out, "%s.\n\n", e.say("counted", "n", e.report.Recognised,
			"rest", max(e.report.TextLines-e.report.Recognised, 0)))
		printLocation(out, e.say("first", "line", first.Line), first.Location)
	}
	e.explain(out, first)
	if worst := e.report.WorstError(); worst != nil && worst != first {
		printLocation(out, "\n"+e.say("first-error", "line", worst.Line), worst.Location)
		e.explain(out, worst)
	}
}

func printLocation(out io.Writer, heading string, at logscan.Location) {
	fmt.Fprintf(out, "%s%s:\n%s\n\n", heading, inFile(at.File),
		inspect.Visible(secret.Quote(at.Text)))
}

// printUnread lists the skipped files and the errors that were not recognised.
func (e *explaining) printUnread(out io.Writer) {
	e.printSkipped(out)
	unlisted := e.report.UnrecognisedLines
	if unlisted == 0 {
		return
	}
	fmt.Fprintln(out, e.say("unrecognised", "n", unlisted))
	for _, u := range e.report.Unrecognised {
		unlisted -= u.Count
		place := strings.TrimPrefix(fmt.Sprintf("%s:%d", u.File, u.Line), ":")
		fmt.Fprintf(out, "%7d × %s\n", u.Count, inspect.Visible(place+": "+secret.Quote(u.Text)))
	}
	if unlisted > 0 {
		fmt.Fprintln(out, e.say("unlisted", "n", unlisted))
	}
	fmt.Fprintln(out)
}

func (e *explaining) words(f *logscan.Finding) (logscan.Words, *advice.Notes) {
	return logscan.Noted(e.texts, amount.Lang(e.lang), f)
}

func inFile(name string) string {
	if name == "" {
		return ""
	}
	return " (" + inspect.Visible(name) + ")"
}

// lessonLink is the address of a kind's lesson relative to the site, or "" if it has none.
func (e *explaining) lessonLink(k *pasted.Kind) string {
	if k.Lesson == "" {
		return ""
	}
	page := link.Link{Page: fmt.Sprintf("%s/%s/", e.lang, k.Lesson)}
	return page.WithOptional("variant", k.Variant).With("at", k.Stop).String()
}

// operation says what failed, or "" if the log does not.
func (e *explaining) operation(f *logscan.Finding) string {
	if f.Operation == "" {
		return ""
	}
	return e.say("operation-" + f.Operation)
}

// explain tells all about one line.
func (e *explaining) explain(out io.Writer, finding *logscan.Finding) {
	f := &finding.Found
	words, notes := e.words(finding)
	paragraph := func(indent, text string) {
		for _, line := range inspect.Fold(indent, text) {
			fmt.Fprintln(out, line)
		}
	}
	if operation := e.operation(finding); operation != "" {
		paragraph("", e.say("operation")+": "+operation+".")
	}
	paragraph("", words.Meaning(finding))
	for _, related := range finding.Related {
		fmt.Fprintf(out, "\n%s:\n", e.say("related"))
		paragraph("  ", words.OfKind(related, finding))
	}
	if finding.RootCause != "" {
		fmt.Fprintf(out, "\n%s:\n  %s\n", e.say("root-cause"),
			inspect.Visible(secret.Quote(finding.RootCause)))
	}
	var numbers []string
	for _, n := range f.Numbers {
		numbers = append(numbers, e.say("value-"+n.Name)+" "+inspect.Visible(n.Value))
	}
	if len(numbers) > 0 {
		fmt.Fprintf(out, "\n%s:\n", e.say("numbers"))
		paragraph("  ", strings.Join(numbers, " · "))
	}
	fmt.Fprintf(out, "\n%s:\n", e.say("causes"))
	for i, c := range finding.LikelyCauses() {
		lines := inspect.Fold("     ", words("cause-"+c))
		lines[0] = fmt.Sprintf("%3d. ", i+1) + strings.TrimSpace(lines[0])
		fmt.Fprintln(out, strings.Join(lines, "\n"))
	}
	if remedy := words.Remedy(finding); remedy != "" {
		fmt.Fprintf(out, "\n%s:\n", e.say("remedy"))
		paragraph("  ", remedy)
	}
	for _, line := range linkLines(notes) {
		fmt.Fprintln(out, "  "+line)
	}
	fmt.Fprintln(out)
	paragraph("", notes.Basis())
	fmt.Fprintf(out, "\n%s:\n  %s\n", e.say("look"), inspect.Visible(nextCommand(finding)))
	if s := sceneOf(f); s != nil {
		fmt.Fprintf(out, "\n%s:\n", e.say("scene"))
		for line := range strings.SplitSeq(s.lines, "\n") {
			fmt.Fprintln(out, "  > "+line)
		}
		fmt.Fprintln(out, "  "+s.answer)
	}
	if f.Lesson != "" {
		fmt.Fprintf(out, "\n%s\n", e.say("open", "url", localSite+e.lessonLink(f.Kind)))
	}
	e.printProcedures(out, notes.Procedures())
}

// localSite is where `highwater serve` listens by default.
const localSite = "http://127.0.0.1:8080/"

func linkLines(notes *advice.Notes) (lines []string) {
	for _, link := range notes.Links() {
		lines = append(lines, link.Label+": "+link.URL)
	}
	return lines
}

// scene is what makes a simulated cluster say what a line says.
type scene struct {
	// source has the commands as the message's kind writes them, and lines one a line.
	source, lines string
	answer        string
}

// sceneOf plays the scene of a message with the numbers of the line. Where the simulation does not
// take them, as a record of a gigabyte, it plays with its own. It is nil if there is no scene.
func sceneOf(f *pasted.Found) *scene {
	if f.Scene == "" {
		return nil
	}
	for _, numbers := range []*pasted.Found{f, {Kind: f.Kind}} {
		source := numbers.Fill(f.Scene)
		l, err := lesson.ParseLines(f.Key, []byte(source))
		if err != nil {
			continue
		}
		s := scene{source: source, lines: strings.Join(l.Lines(), "\n")}
		r, err := l.Play("", nil)
		if err != nil {
			continue
		}
		for n := r.Timeline.Len(); n > 0; n-- {
			for _, ev := range r.Timeline.Step(n).Events {
				if f.Shows(&ev) {
					w := r.Timeline.World(n)
					s.answer = strings.Join(w.Lines([]event.Event{ev}), "\n  ")
					return &s
				}
			}
		}
	}
	return nil
}

type jsonNumber struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

type jsonExplained struct {
	Kind    string       `json:"kind"`
	Weight  string       `json:"weight"`
	Count   int          `json:"count"`
	Line    int          `json:"line"`
	Numbers []jsonNumber `json:"numbers"`
	Says    string       `json:"says"`
	Causes  []string     `json:"causes"`
	Look    string       `json:"look"`
	Lesson  string       `json:"lesson"`
	Stop    string       `json:"stop"`
	Scene   string       `json:"scene"`

	File      string   `json:"file"`
	RootCause string   `json:"rootCause"`
	Link      string   `json:"link"`
	Operation string   `json:"operation"`
	Related   []string `json:"related"`
	Remedy    string   `json:"remedy"`

	Basis         []string         `json:"basis"`
	Sources       []string         `json:"sources"`
	Procedures    []form.Procedure `json:"procedures"`
	Documentation []form.Link      `json:"documentation"`
}

type jsonUnrecognised struct {
	File  string `json:"file"`
	Line  int    `json:"line"`
	Text  string `json:"text"`
	Count int    `json:"count"`
}

type jsonExplain struct {
	Schema int             `json:"schema"`
	Lines  int             `json:"lines"`
	Kinds  []jsonExplained `json:"kinds"`

	Unrecognised      []jsonUnrecognised `json:"unrecognised"`
	UnrecognisedLines int                `json:"unrecognisedLines"`
	Skipped           []string           `json:"skipped"`

	Incomplete []logscan.Incomplete `json:"incomplete"`
}

// object is the answer for -json.
func (e *explaining) object() any {
	out := jsonExplain{Schema: jsonSchema, Lines: e.report.Lines, Kinds: []jsonExplained{},
		Unrecognised: []jsonUnrecognised{}, UnrecognisedLines: e.report.UnrecognisedLines,
		Skipped:    append([]string{}, e.report.Skipped...),
		Incomplete: append([]logscan.Incomplete{}, e.report.Incomplete...)}
	for _, u := range e.report.Unrecognised {
		out.Unrecognised = append(out.Unrecognised, jsonUnrecognised{File: u.File, Line: u.Line,
			Text: secret.Quote(u.Text), Count: u.Count})
	}
	for _, c := range e.report.Findings {
		out.Kinds = append(out.Kinds, e.explained(c))
	}
	return out
}

func (e *explaining) explained(c *logscan.Finding) jsonExplained {
	words, notes := e.words(c)
	x := jsonExplained{Kind: c.Key, Weight: c.Weight.String(), Count: c.Count, Line: c.Line,
		Numbers: []jsonNumber{}, Says: words.Meaning(c), Look: nextCommand(c),
		Lesson: c.Lesson, Stop: c.Stop,
		File: c.File, RootCause: secret.Quote(c.RootCause), Link: e.lessonLink(c.Kind),
		Operation: e.operation(c), Related: []string{}}
	if s := sceneOf(&c.Found); s != nil {
		x.Scene = s.source
	}
	for _, related := range c.Related {
		x.Related = append(x.Related, words.OfKind(related, c))
	}
	for _, n := range c.Numbers {
		x.Numbers = append(x.Numbers, jsonNumber(n))
	}
	for _, cause := range c.LikelyCauses() {
		x.Causes = append(x.Causes, words("cause-"+cause))
	}
	// A program that shows only the remedy must not lose the checks of its procedures.
	var remedy strings.Builder
	fmt.Fprintln(&remedy, words.Remedy(c))
	for _, line := range linkLines(notes) {
		fmt.Fprintln(&remedy, line)
	}
	e.printProcedures(&remedy, notes.Procedures())
	x.Remedy = strings.TrimSpace(remedy.String())
	x.Basis = notes.Grounds()
	x.Sources = append([]string{}, notes.Sources()...)
	x.Procedures = append([]form.Procedure{}, notes.Procedures()...)
	x.Documentation = append([]form.Link{}, notes.Links()...)
	return x
}
