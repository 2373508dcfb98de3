package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/migrate"
	"highwater/core/event"
	"highwater/ops/inspect"
	"highwater/publish/article"
	"highwater/sim/kafkacli"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/markup"
	steps "highwater/viz/story"
)

const runHelp = `
Plays a lesson and prints every step, its events and the captions. LESSON is a name from
highwater lessons, a lesson file, or a file of console commands. A file with an error is played up
to that line, and the output of show appears in the trace.

With a Markdown file, plays each lesson that its highwater blocks hold, or the one with the id that
follows the file's name.

  -link URL        open a link copied from the page instead of LESSON, and stop at its step
  -variant V       lesson variant (default: the first)
  -until STOP      end at this stop
  -lang L          caption language, ru or en (default en)
  -steps           print the messages and decisions of "Step by step" instead of the trace; with
                   a link, those that its page shows. A history ends with its table of records
  -follow RECORD   with -steps, tell what happened to KEY[=VALUE][@OFFSET]; KEY=null is a tombstone
  -json            print what became of each record as JSON, instead of the trace; with a link to
                   the sandbox, its outcome, its events and the changes of "Run again with…"

Exit status: 0 all expectations passed, 1 one failed, 2 invalid flags, names or lines.`

const lessonsHelp = `
Lists the lessons: id, number of stops, titles in Russian and English, and variants.

With the NAME of a lesson, or a file, prints its parameters with their ranges, its variants, its
stops with their lines and sliders, and Markdown blocks to copy for its scenes, questions and
tasks. The other lessons that match the name follow.

With a QUERY of up to 50 words, prints up to 10 matching lessons, best first, each with the stop
that matches. Search by topic, symptom, config name, error code or Java exception, in English or
Russian. An error that highwater explain knows gets its meaning, and only a lesson that
plays it.

-lang is en or ru (default: en, or the language of a QUERY). With ru, all of it is in Russian.

Exit status: 0 success, 1 no lesson matches, 2 invalid arguments.`

// openLesson parses a lesson of the program, or a file if the name is that of one.
func openLesson(name string) (*lesson.Lesson, error) {
	info, found := os.Stat(name)
	if isLessonFile(name) {
		return openFile(name)
	}
	name = migrate.Successor(name)
	src, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrInvalid) {
		if found == nil {
			return nil, fmt.Errorf("%s: %s", name, noFile(info.Mode()))
		}
		return nil, fmt.Errorf("unknown lesson %q; available: %s", name,
			strings.Join(assets.LessonNames(), ", "))
	}
	if err != nil {
		return nil, err
	}
	return lesson.Parse(name+".lesson", src)
}

// printLines prints each line of a file and what it gives, as the console does, and under what was
// asked for with show the reasons in words.
func printLines(out io.Writer, r *lesson.Run, texts *i18n.Texts, lang i18n.Lang) {
	for i, text := range r.Lesson.Lines() {
		fmt.Fprintln(out, "> "+text)
		printOutput(out, "", r, i+1, texts, lang)
		for n := r.Ends[i] + 1; n <= r.Ends[i+1]; n++ {
			printWarnings(out, r.Timeline.Step(n), texts, lang)
		}
	}
}

// printWarnings translates a step's warnings about settings. The trace has them in English.
func printWarnings(out io.Writer, s event.Step, texts *i18n.Texts, lang i18n.Lang) {
	s.Events = slices.DeleteFunc(slices.Clone(s.Events),
		func(e event.Event) bool { return e.Kind != event.ConfigWarning })
	if lang != i18n.EN && len(s.Events) > 0 {
		fmt.Fprintln(out, "   ", markup.Plain(steps.Tell(texts, lang, world.New(), s)))
	}
}

// printOutput prints the output of a block, and under each line of a show its explanation.
func printOutput(out io.Writer, indent string, r *lesson.Run, block int, texts *i18n.Texts,
	lang i18n.Lang) {
	say := func(key string, values ...any) string { return texts.Say(lang, key, values...) }
	explained, isShow := r.Shown[block]
	for i, line := range r.Outputs[block] {
		fmt.Fprintln(out, indent+line)
		if !isShow {
			continue
		}
		if said := explained[i].Sentence(say); said != "" {
			fmt.Fprintln(out, strings.Join(inspect.Fold(indent+"    ", said), "\n"))
		}
	}
}

// runLessons lists the lessons: id, titles, number of stops, variants.
func runLessons(args []string, out io.Writer) (int, error) {
	f := newFlags("lessons")
	lang := f.String("lang", "", "language, ru or en")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out,
			"usage: highwater lessons [NAME | FILE.lesson | QUERY] [-lang L]"+lessonsHelp)
		return exitOK, nil
	}
	if err := cmp.Or(err, checkFigureLang(*lang)); err != nil {
		return exitUsage, err
	}
	if len(rest) > 0 {
		return findLessons(out, strings.Join(rest, " "), *lang)
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return exitUsage, err
	}
	in := i18n.Lang(cmp.Or(*lang, "en"))
	for _, name := range assets.LessonNames() {
		l, err := openLesson(name)
		if err != nil {
			return exitUsage, err
		}
		_, stops, err := l.Run("")
		if err != nil {
			return exitUsage, err
		}
		title := l.Title.RU
		if in != i18n.RU {
			title += " | " + l.Title.EN
		}
		count := texts.Say(in, "sheet.stop-count", "n", fmt.Sprintf("%2d", len(stops)))
		fmt.Fprintf(out, "%-20s %s  %s", l.ID, count, title)
		separator := "  " + texts.Say(in, "sheet.variants") + ": "
		for _, v := range l.Variants {
			if v.ID != "" {
				fmt.Fprint(out, separator, v.ID)
				separator = ", "
			}
		}
		fmt.Fprintln(out)
	}
	return exitOK, nil
}

// runMemory is where the collector begins to work harder. Only the longest histories get there.
const runMemory = 640 << 20

// runRun plays a lesson and prints its trace.
func runRun(args []string, out io.Writer) (int, error) {
	debug.SetMemoryLimit(runMemory)
	f := newFlags("run")
	variant := f.String("variant", "", "variant")
	address := f.String("link", "", "link copied from the page")
	until := f.String("until", "", "stop")
	lang := f.String("lang", "en", "language of the sentences, ru or en")
	asJSON := f.Bool("json", false, "print a sandbox's outcome as JSON")
	inSteps := f.Bool("steps", false, "print messages and decisions")
	follow := f.String("follow", "", "record")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater run LESSON [flags]"+runHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if *asJSON && (*inSteps || *until != "") {
		return exitUsage, errors.New("-json cannot be combined with -steps or -until")
	}
	if *follow != "" && !*inSteps {
		return exitUsage, errors.New("-follow needs -steps")
	}
	if *inSteps && *address != "" && *until != "" {
		return exitUsage, errors.New("-steps with -link cannot be combined with -until")
	}
	if *address != "" {
		request := linkRequest{overrides: linkOverrides(f)}
		request.link, err = parseLink(*address)
		if err = cmp.Or(checkLinkArgs(rest, *variant), err); err == nil && *asJSON {
			err = printIncident(out, request)
		} else if err == nil && *inSteps {
			err = printLinkSteps(out, request, *follow)
		} else if err == nil {
			err = runLink(out, request, *until)
		}
		if err != nil {
			return exitUsage, err
		}
		return exitOK, nil
	}
	if len(rest) != 1 && (len(rest) != 2 || !article.IsMarkdown(rest[0])) {
		return exitUsage, errors.New("specify one lesson; `highwater lessons` lists them")
	}
	if *lang != "ru" && *lang != "en" {
		return exitUsage, fmt.Errorf("-lang %s: expected ru or en", *lang)
	}
	o := runOptions{variant: *variant, until: *until, lang: *lang, steps: *inSteps, follow: *follow}
	if *asJSON {
		return o.printFates(out, rest[0])
	}
	if article.IsMarkdown(rest[0]) {
		return o.runMarkdown(out, rest[0], strings.Join(rest[1:], ""))
	}
	return o.runLesson(out, rest[0])
}

// runOptions are the flags of run.
type runOptions struct {
	variant, until, lang, follow string
	steps                        bool
}

func (o runOptions) runLesson(out io.Writer, name string) (int, error) {
	bookNames{"lesson": &name, "variant": &o.variant, "at": &o.until}.makeCurrent(out, nil)
	r, broken := playUpToError(name, o.variant, o.until)
	return o.print(out, name, r, broken)
}

// runMarkdown plays the lessons in a file's blocks, or only the one with an id. A file without
// blocks is a lesson or a list of commands, whatever its name.
func (o runOptions) runMarkdown(out io.Writer, name, id string) (status int, err error) {
	doc, err := article.Read(name)
	if id == "" && (err != nil || len(doc.Figures) == 0) {
		return o.runLesson(out, name)
	}
	if err != nil {
		return exitUsage, err
	}
	var ids []string
	var errs []error
	for _, held := range doc.Inlines() {
		ids = append(ids, held.ID)
		if id != "" && held.ID != id {
			continue
		}
		fmt.Fprintln(out, "== lesson", inspect.Visible(held.ID))
		r, broken := playSource(name, []byte(held.Text), o.variant, o.until != "")
		one, err := o.print(out, name, r, broken)
		status, errs = max(status, one), append(errs, err)
	}
	switch {
	case ids == nil:
		return exitUsage, fmt.Errorf("no block of %s holds a lesson; to play one that a block "+
			"names, pass that name", name)
	case errs == nil:
		return exitUsage, fmt.Errorf("%s holds no lesson %q; it has %s", name, id,
			strings.Join(ids, ", "))
	}
	return status, errors.Join(errs...)
}

// print prints the trace of a run, which is nil if not even its first lines could be played.
func (o runOptions) print(out io.Writer, name string, r *lesson.Run, broken error) (int, error) {
	if r == nil {
		return exitUsage, broken
	}
	if o.steps {
		if err := o.printSteps(out, r); err != nil {
			return exitUsage, cmp.Or(broken, err)
		}
	} else if r.Lesson.ID == lesson.LinesID {
		texts, err := i18n.Parse(assets.Texts)
		if err != nil {
			return exitUsage, err
		}
		printLines(out, r, texts, i18n.Lang(o.lang))
		if broken == nil && len(r.Timeline.World(r.Timeline.Len()).Clusters) > 0 {
			printAnswer(out, r, texts, i18n.Lang(o.lang))
		}
	} else if err := printTrace(out, r, r.Timeline.Len(), o.until, o.lang); err != nil {
		return exitUsage, cmp.Or(broken, err)
	}
	if broken == nil && isLessonFile(name) {
		broken = checkEdits(r)
	}
	var warnings []*lesson.Error
	if broken == nil {
		warnings = authorWarnings(name, r)
	} else if isLessonFile(name) && r.Lesson.ID != lesson.LinesID {
		warnings = r.Warnings
	}
	if broken != nil && (o.until == "" || r.Lesson.ID == lesson.LinesID) {
		reportRun(out, r.Failed, warnings)
		return exitUsage, broken
	}
	return reportRun(out, r.Failed, append(warnings, lessonfile.Errors(broken)...)), nil
}

// authorWarnings are those of a user's file that has played to its end, in the order of its lines.
func authorWarnings(name string, r *lesson.Run) (warnings []*lesson.Error) {
	if r.Lesson.ID == lesson.LinesID {
		warnings = lessonfile.Remarks(r)
	} else if isLessonFile(name) {
		warnings = slices.Concat(r.Warnings, r.TrySliders())
	}
	slices.SortStableFunc(warnings, func(a, b *lesson.Error) int { return a.Line - b.Line })
	return warnings
}

// lastStep is the step of the stop until, or last if none is named.
func lastStep(r *lesson.Run, last int, until string) (int, error) {
	if until != "" {
		var ids []string
		last = -1
		for _, s := range r.Stops {
			ids = append(ids, s.ID)
			if s.Named(until) {
				last = s.Step
			}
		}
		if last < 0 {
			return 0, fmt.Errorf("lesson %s has no stop %q; it has %s", r.Lesson.ID, until,
				strings.Join(ids, ", "))
		}
	}
	return last, nil
}

// printTrace prints every step with what the lesson says at its stops, up to a stop if one is
// named.
func printTrace(out io.Writer, r *lesson.Run, last int, until, lang string) error {
	last, err := lastStep(r, last, until)
	if err != nil {
		return err
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return err
	}
	w := r.Timeline.World(last)
	stops, shows := r.Stops, showsOf(r)
	for n := 0; n <= last; n++ {
		if n > 0 {
			s := r.Timeline.Step(n)
			fmt.Fprintf(out, "%d @%s %s\n", n, s.At, s.Cause)
			for _, line := range lesson.StepLines(w, &s) {
				fmt.Fprintln(out, "   ", line)
			}
			printWarnings(out, s, texts, i18n.Lang(lang))
		}
		for ; len(shows) > 0 && r.Ends[shows[0]] == n; shows = shows[1:] {
			fmt.Fprintln(out, "> "+r.Lesson.Blocks[shows[0]].Text)
			printOutput(out, "    ", r, shows[0], texts, i18n.Lang(lang))
		}
		for len(stops) > 0 && stops[0].Step == n {
			caption := inspect.Visible(markup.Plain(stops[0].Say.In(lang)))
			fmt.Fprintf(out, "-- %s: %s\n", stops[0].ID, caption)
			if stops[0].Named(until) {
				return nil
			}
			stops = stops[1:]
		}
	}
	return nil
}

// showsOf returns the indexes of the blocks that have printed something and changed nothing: show,
// and queries by Kafka's tools.
func showsOf(r *lesson.Run) (indexes []int) {
	for i, output := range r.Outputs {
		b := &r.Lesson.Blocks[i]
		asks := b.Verb == "show" || kafkacli.Is(b.Text) && r.Ends[i] == r.Ends[i-1]
		if asks && len(output) > 0 {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
