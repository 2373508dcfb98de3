package article

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"

	"highwater/core/lesson"
	"highwater/internal/lessonfile"
	"highwater/viz/app"
)

// Options say how to play a document.
type Options struct {
	Lessons []app.Source // the built-in ones
	Texts   string
	Lang    string // of the figures that name none; it overrides the front matter
	// Images is "png" or "gif" for one plain image of each figure, instead of its stills.
	Images string
}

// Play checks every block and link, and draws the figures that have no mistakes. If there are
// mistakes, its error is Problems.
func (d *Document) Play(o Options) error {
	o.Lang = cmp.Or(o.Lang, d.lang)
	byLesson := map[string][]*Figure{}
	for i, f := range d.Figures {
		f.number = i + 1
		if f.inline != "" {
			byLesson[fmt.Sprint("\n", i)] = []*Figure{f}
		} else if name := f.value("lesson"); name != "" {
			byLesson[name] = append(byLesson[name], f)
		}
	}
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, figures := range byLesson {
		group.Go(func() error { return d.playLesson(figures, o) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	for _, l := range d.links {
		d.checkLink(l)
	}
	return d.err()
}

// Files returns what Play has made, by paths relative to the root of the assets.
func (d *Document) Files() map[string][]byte {
	files := map[string][]byte{}
	for _, f := range d.Figures {
		maps.Copy(files, f.files)
	}
	return files
}

// playLesson plays the figures of one lesson in one session, which keeps the runs that they share.
func (d *Document) playLesson(figures []*Figure, o Options) error {
	name := figures[0].value("lesson")
	own := figures[0].inline != "" || isLessonFile(name)
	builtin := slices.IndexFunc(o.Lessons, func(s app.Source) bool {
		return own || s.Name == name+".lesson" // a session cannot start without a lesson
	})
	if builtin < 0 {
		for _, f := range figures {
			f.problems.add(f.lessonLine(), "there is no lesson %.40q; `highwater lessons` lists "+
				"them, and the name of a lesson file ends in .lesson", name)
		}
		return nil
	}
	s, err := app.New(app.Options{Lessons: o.Lessons[builtin : builtin+1], Texts: o.Texts,
		Chrome: app.Plate, Theme: "light", Motion: "none"})
	if err != nil {
		return err
	}
	var text string
	if own {
		if text, err = d.openOwnLesson(s, figures[0]); err != nil {
			d.addLessonError(figures[0], err)
			return nil
		}
	}
	l := s.History().Lesson
	for _, f := range figures {
		f.Lesson, f.files = l.ID, map[string][]byte{}
		f.lang = cmp.Or(f.value("lang"), o.Lang, l.Language(), "en")
		if own && o.Images == "" {
			f.file = f.addFile("lessons", ".lesson", []byte(text))
		}
		if link := f.check(s); len(f.problems) == 0 {
			d.warnOfMissingParts(f, l)
			if err := f.draw(s, link, o.Images); err != nil {
				f.stills = nil
				f.problems.add(f.line, "%v", err)
			}
		}
	}
	return nil
}

func isLessonFile(name string) bool { return strings.HasSuffix(name, ".lesson") }

// resolve finds a file that the document names.
func (d *Document) resolve(name string) string {
	if name = filepath.FromSlash(strings.ReplaceAll(name, `\`, "/")); filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(filepath.Dir(d.Name), name)
}

// openOwnLesson plays every variant of a figure's lesson, since its link leads to them all. It
// returns the text to publish.
func (d *Document) openOwnLesson(s *app.Session, f *Figure) (string, error) {
	// The blank lines give a whole lesson the line numbers of the Markdown file.
	source := app.Source{Name: d.Name, Text: strings.Repeat("\n", max(f.inlineAt-1, 0)) + f.inline}
	text := lesson.Normalize([]byte(f.inline))
	if f.inline == "" {
		source.Name = d.resolve(f.value("lesson"))
		body, err := readFile(source.Name, lesson.BytesMax)
		if err != nil {
			return "", err
		}
		source.Text, text = string(body), lesson.Normalize(body)
	}
	composed := lessonfile.Compose([]byte(source.Text))
	l, err := lesson.Load(source.Name, composed)
	if err != nil {
		return "", err
	}
	f.warn(lessonfile.MissingGlyphs(l, composed))
	var failed []error
	for i := range max(len(l.Variants), 1) {
		var variant string
		if i > 0 {
			variant = l.Variants[i].ID
		}
		run, err := l.Play(variant, nil)
		if failed = append(failed, err); err == nil {
			failed = append(failed, run.Failed...)
			f.warn(run.Warnings)
		}
	}
	if err := errors.Join(failed...); err != nil {
		return "", err
	}
	return text, s.OpenLesson(source)
}

// warnOfMissingParts warns of the parts that a figure names and its lesson's screen lacks.
func (d *Document) warnOfMissingParts(f *Figure, l *lesson.Lesson) {
	separates := func(r rune) bool { return r == ',' || r == ' ' }
	for _, err := range l.MissingParts(strings.FieldsFunc(f.value("show")+","+f.value("hide"),
		separates)) {
		f.warn([]*lesson.Error{{File: d.Name, Line: f.line, Err: err}})
	}
}

// warn leaves out the warnings that another variant has already given.
func (f *Figure) warn(warnings []*lesson.Error) {
	for _, w := range warnings {
		if !slices.Contains(f.warnings, w.Error()) {
			f.warnings = append(f.warnings, w.Error())
		}
	}
}

// Warnings lists what Play found in the figures and their own lessons that does not prevent a figure.
func (d *Document) Warnings() (list []string) {
	for _, f := range d.Figures {
		list = append(list, f.warnings...)
	}
	return list
}

// addLessonError reports each line of err where it arose, or else where the figure names its
// lesson.
func (d *Document) addLessonError(f *Figure, err error) {
	for message := range strings.SplitSeq(err.Error(), "\n") {
		line := f.lessonLine()
		if rest, ok := strings.CutPrefix(message, d.Name+":"); ok {
			number, text, _ := strings.Cut(rest, ": ")
			if n, err := strconv.Atoi(number); err == nil {
				line, message = min(max(n, line), f.last), text
			}
		}
		f.problems.add(line, "%s", message)
	}
}

// linkPart is one key of a link to a figure, and the line that it comes from.
type linkPart struct {
	key, value string
	line       int
}

func (p linkPart) String() string {
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	return "&" + escape(p.key) + "=" + escape(p.value)
}

func (f *Figure) linkParts() (parts []linkPart) {
	for _, key := range keys[1:slices.Index(keys, "ui")] {
		o, given := f.options[key]
		if given && key != "set" {
			parts = append(parts, linkPart{key, o.value, o.line})
			continue
		}
		var names []string
		for pair := range strings.FieldsSeq(o.value) {
			name, value, _ := strings.Cut(pair, "=")
			switch {
			case name == "" || value == "":
				f.problems.add(o.line, "set %.40q: expected NAME=VALUE, with spaces between pairs",
					pair)
			case slices.Contains(names, name):
				f.problems.add(o.line, "set: %.40s is given twice", name)
			default:
				names = append(names, name)
				parts = append(parts, linkPart{"set." + name, value, o.line})
			}
		}
	}
	return parts
}

// check finds the figure's stops, and returns its link. If the session refuses that link, check
// adds the keys one by one to learn which of them are wrong.
func (f *Figure) check(s *app.Session) string {
	link, parts := "#ui=bare&lesson="+f.Lesson, f.linkParts()
	open := func(link string) error {
		err := s.OpenLink(link + "&lang=en") // the language of the messages
		if figure := s.Status().Figure; err == nil {
			f.stops, f.Still = append([]string{}, figure.Stops...), figure.Still
		}
		return err
	}
	whole := link
	for _, p := range parts {
		whole += p.String()
	}
	if open(whole) == nil {
		return whole
	}
	if err := open(link); err != nil {
		f.problems.add(f.lessonLine(), "%v", err)
		return ""
	}
	lost := false // the stops depend on the variant and the parameters
	for _, p := range parts {
		if lost && slices.Contains([]string{"from", "to", "at"}, p.key) {
			continue
		}
		if err := open(link + p.String()); err != nil {
			f.problems.add(p.line, "%s", explain(s.History().Lesson, f, p, err))
			lost = lost || p.key == "variant" || strings.HasPrefix(p.key, "set.")
		} else {
			link += p.String()
		}
	}
	if lost {
		f.stops = nil
	}
	return link
}

// explain prefers the lesson's own message, which lists the valid names, to that for a link.
func explain(l *lesson.Lesson, f *Figure, p linkPart, err error) string {
	var own error
	switch name, isParam := strings.CutPrefix(p.key, "set."); {
	case p.key == "variant":
		_, own = l.Settings(p.value, nil)
	case isParam || p.key == "rename":
		v, _ := l.Variant(f.value("variant"))
		_, own = l.Settings(v.ID, []lesson.Setting{{Name: name, Value: p.value}})
	}
	return strings.TrimPrefix(cmp.Or(own, err).Error(), "The link has an ")
}
