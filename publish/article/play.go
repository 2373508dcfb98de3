package article

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/sync/errgroup"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/link"
	"highwater/publish/cache"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// Options say how to play a document.
type Options struct {
	Lessons []app.Source // the built-in ones
	Texts   string
	Lang    string // of the figures that name none; it overrides the front matter
	// Images is "png" or "gif" for one plain image of each figure, instead of its stills.
	Images string
	Wide   bool         // plain images have the layout for a large screen
	Cache  *cache.Cache // optional
	// Sessions, if set, is shared with other documents that have the same Texts.
	Sessions *Sessions
	// NoWarnings saves the time that looking for them takes.
	NoWarnings bool
	// TrustsTerms saves the time that checking their objects takes, for a tested text.
	TrustsTerms bool
	// LightStills is for a page on which the recordings at once replace the stills.
	LightStills bool
	// OwnPage is for a page in Highwater's own colours, which the stills of cues then take.
	OwnPage bool
	// RoomyGames is for a page that lets machines and levels leave its column.
	RoomyGames bool
	// NoRecordings leaves the figures' motion to the simulator.
	NoRecordings bool
	// NoTries leaves "Try it yourself" to the simulator, which is half of a recording's time.
	NoTries bool
	// OnlyFirstTake is for a page that makes its figures by script. It leaves out the stills, and
	// leaves the control's other values to the simulator.
	OnlyFirstTake bool
	// StepsWith is for a page on which "Step by step" must not wait for the simulator; see
	// recording.Options.
	StepsWith []string
	// Progress, if set, gets a line now and then during a long recording, from any goroutine.
	Progress func(line string) `json:"-"`
}

// look is the options without what cannot change a drawing, or what its key has in a shorter form.
func (o Options) look() Options {
	o.Lessons, o.Texts, o.Cache, o.Sessions = nil, "", nil, nil
	return o
}

func (o Options) builtin(id string) (app.Source, bool) {
	for _, source := range o.Lessons {
		if source.Name == id+".lesson" {
			return source, true
		}
	}
	return app.Source{}, false
}

// Play checks every block and link, and draws the figures that have no mistakes. If there are
// mistakes, its error is Problems.
func (d *Document) Play(o Options) error {
	o.Sessions = cmp.Or(o.Sessions, &Sessions{})
	err := d.Check(o)
	if _, areMistakes := errors.AsType[Problems](err); err != nil && !areMistakes {
		return err
	}
	d.drawFigures(o)
	return d.err()
}

// prepare completes the options, and gives the blocks their texts.
func (d *Document) prepare(o *Options) error {
	o.Lang = cmp.Or(o.Lang, d.lang)
	if d.texts != nil && d.images == o.Images && d.notesLang == cmp.Or(o.Lang, "en") {
		return nil // figures that have been opened are in use
	}
	texts, err := i18n.Parse(o.Texts)
	if err != nil {
		return err
	}
	d.SetTexts(texts, o.Lang)
	d.texts, d.notesLang, d.images = texts, cmp.Or(o.Lang, "en"), o.Images
	d.shortenNotices(*o)
	return nil
}

// Check is Play without the drawing.
func (d *Document) Check(o Options) error {
	if err := d.prepare(&o); err != nil {
		return err
	}
	byLesson := map[string][]*Figure{}
	for i, f := range d.Figures {
		f.number = i + 1
		name := f.value("lesson")
		if f.holder != nil {
			name = fmt.Sprint("\n", f.holder.number)
		}
		if name != "" {
			byLesson[name] = append(byLesson[name], f)
		}
	}
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, figures := range byLesson {
		group.Go(func() error {
			s, err := d.checkLesson(figures, o)
			if s != nil {
				o.Sessions.retire(figures[0].source, s)
			}
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	err := d.Err()
	d.gatherMoments()
	if o.Lang == "" {
		d.warnOfLanguage()
	}
	return err
}

// Files returns what Play has made, by paths relative to the root of the assets.
func (d *Document) Files() map[string][]byte {
	files := map[string][]byte{}
	for _, f := range d.Figures {
		maps.Copy(files, f.Files)
		if f.file != "" {
			files[f.file] = []byte(f.source.published)
		}
		if f.Image != nil {
			files[f.imageName()] = f.Image
		}
		for i, m := range f.DrawnMoments {
			if m.Image != nil {
				files[f.momentImageName(i)] = m.Image
			}
		}
	}
	return files
}

// Played returns the lesson of each figure that Play could open.
func (d *Document) Played() (lessons []*lesson.Lesson) {
	for _, f := range d.Figures {
		if f.played != nil {
			lessons = append(lessons, f.played)
		}
	}
	return lessons
}

// lessonSource is what a session needs to show a figure's lesson.
type lessonSource struct {
	builtin   app.Source // for an own lesson any one, since a session cannot start without
	own       app.Source
	published string // the text of an own lesson
}

func (s lessonSource) text() string { return cmp.Or(s.published, s.builtin.Text) }

func (f *Figure) isOwn() bool { return f.holder != nil || isLessonFile(f.value("lesson")) }

// checkLesson checks the figures of one lesson in one session, which keeps their runs. It
// returns that session, unless the lesson cannot be played.
func (d *Document) checkLesson(figures []*Figure, o Options) (*app.Session, error) {
	name, own := figures[0].value("lesson"), figures[0].isOwn()
	builtin, found := o.builtin(name)
	if own && len(o.Lessons) > 0 {
		builtin, found = o.Lessons[0], true
	}
	if !found {
		for _, f := range figures {
			f.problems.add(f.lessonLine(), "there is no lesson %.40q; expected a name from "+
				"`highwater lessons`, a .lesson file, or the id of a lesson in an earlier block",
				name)
		}
		return nil, nil
	}
	source := lessonSource{builtin: builtin}
	s, err := o.Sessions.open(source, o.Texts)
	if err != nil {
		return nil, err
	}
	holder := cmp.Or(figures[0].holder, figures[0])
	if own {
		if err := d.openOwnLesson(s, holder, &source); err != nil {
			d.addLessonError(figures[0], err)
			return nil, nil
		}
	}
	l := s.History().Lesson
	for _, f := range figures {
		f.Lesson, f.played, f.source = l.ID, l, source
		f.lang = cmp.Or(f.value("lang"), o.Lang, l.Language(), "en")
		if own && o.Images == "" {
			f.file = hashedName("lessons", l.ID, ".lesson", []byte(source.published))
		}
		for read, again := len(f.problems), true; again; again = d.leaveOutMisfits(f, read) {
			if err := d.checkFigure(f, s, o); err != nil {
				return nil, err
			}
		}
	}
	return s, nil
}

// checkFigure gives the figure its link, unless its block has mistakes.
func (d *Document) checkFigure(f *Figure, s *app.Session, o Options) error {
	checked, err := d.checkWithNames(f, s, o)
	if err != nil {
		return err
	}
	f.checkLines()
	if len(f.problems) == 0 {
		f.readExercise(s)
	}
	if len(f.problems) > 0 {
		return nil
	}
	f.link = checked
	if err := d.checkOutcomes(f, s); err != nil {
		return err
	}
	f.canBeTried = s.CanBeTried()
	if err := s.CheckTries(); err != nil {
		return err
	}
	if err := d.takeInventory(f, s, o); err != nil {
		return err
	}
	return d.review(f, s, o)
}

// hasLink reports whether the figure has been checked, and can be opened.
func (f *Figure) hasLink() bool { return f.link.Has("lesson") }

// open takes a session to the figure's link.
func (f *Figure) open(s *app.Session) error { return s.OpenLink(f.link.String()) }

func isLessonFile(name string) bool { return strings.EqualFold(filepath.Ext(name), ".lesson") }

// resolve finds a file that the document names.
func (d *Document) resolve(name string) string {
	name = filepath.FromSlash(strings.ReplaceAll(name, `\`, "/"))
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(filepath.Dir(d.Name), name)
}

// openOwnLesson plays every variant of a figure's lesson, since its link leads to them all. It
// completes the source.
func (d *Document) openOwnLesson(s *app.Session, f *Figure, source *lessonSource) error {
	if f.inline != "" {
		source.own = app.Source{Name: d.Name, Text: f.held().Text}
		source.published = lesson.Normalize([]byte(f.inline))
	} else {
		name := d.resolve(f.value("lesson"))
		body, err := readFile(name, lesson.BytesMax)
		if err != nil {
			return err
		}
		source.own = app.Source{Name: name, Text: string(body)}
		source.published = lesson.Normalize(body)
	}
	composed := lessonfile.Compose([]byte(source.own.Text))
	l, err := lessonfile.Load(source.own.Name, composed)
	if err != nil {
		return err
	}
	f.warn(app.MissingGlyphs(l, composed))
	var failed []error
	for i := range max(len(l.Variants), 1) {
		var variant string
		if i > 0 {
			variant = l.Variants[i].ID
		}
		run, err := l.Play(variant, nil)
		failed = append(failed, err)
		if err == nil {
			failed = append(append(failed, run.Failed...), app.CheckEdits(d.texts, run))
			f.warn(run.Warnings)
			if i == 0 {
				f.warn(run.TrySliders())
			}
		}
	}
	if err := errors.Join(failed...); err != nil {
		return err
	}
	return s.OpenLesson(source.own)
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

func withParts(l link.Link, parts []linkPart) link.Link {
	for _, p := range parts {
		l = l.With(p.key, p.value)
	}
	return l
}

func (f *Figure) linkParts() (parts []linkPart) {
	for _, key := range keys[1:slices.Index(keys, "ui")] {
		o := cmp.Or(f.options[key], option{line: f.options["task"].line})
		if value := f.published(key); value != "" && key != "set" {
			parts = append(parts, linkPart{key, value, o.line})
			continue
		}
		var names []string
		for _, pair := range settingPairs(o.value) {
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

// settingPairs splits the value of set. A value goes on until the next NAME=, as in "36 hours".
func settingPairs(text string) (pairs []string) {
	for word := range strings.FieldsSeq(text) {
		if n := len(pairs); n > 0 && !strings.Contains(word, "=") && endsInQuantity(pairs[n-1]) {
			pairs[n-1] += " " + word
		} else {
			pairs = append(pairs, word)
		}
	}
	return pairs
}

func endsInQuantity(pair string) bool {
	_, value, _ := strings.Cut(pair, "=")
	return value != "" && unicode.IsDigit(rune(value[0]))
}

// check finds the figure's stops, and returns its link. If the session refuses that link, check
// adds the keys one by one to learn which of them are wrong.
func (f *Figure) check(s *app.Session) link.Link {
	valid, parts := link.Link{}.With("ui", "bare").With("lesson", f.Lesson), f.linkParts()
	open := func(l link.Link) error {
		err := s.OpenKeys(l.With("lang", "en").String()) // the language of the messages
		if err == nil {
			figure := s.FigureReport()
			f.stops, f.Still = append([]string{}, figure.StopIDs()...), figure.Still
		}
		return err
	}
	if whole := withParts(valid, parts); open(whole) == nil {
		return whole
	}
	if err := open(valid); err != nil {
		f.problems.add(f.lessonLine(), "%v", err)
		return link.Link{}
	}
	lost := false // the stops depend on the variant and the parameters
	for _, p := range parts {
		if lost && slices.Contains([]string{"scene", "from", "to", "at"}, p.key) ||
			p.key == "steps" && len(f.problems) > 0 { // it needs the range that was meant
			continue
		}
		if err := open(valid.With(p.key, p.value)); err != nil {
			f.problems.add(p.line, "%s", explain(s.History().Lesson, f, p, err))
			lost = lost || p.key == "variant" || strings.HasPrefix(p.key, "set.")
		} else {
			valid = valid.With(p.key, p.value)
		}
	}
	if lost {
		f.stops = nil
	}
	return valid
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
	return cmp.Or(own, err).Error()
}
