package article

import (
	"maps"
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/viz/app"
)

// A post may have been written for a story that the book no longer has. Package migrate knows the
// successors of its names. What today's story cannot do for such a figure is left out, and every
// change is a warning.

// warnOfSuccessor also notes that the figure was written for a former story.
func (d *Document) warnOfSuccessor(f *Figure, line int, key, was, now string) {
	f.isFormer = true
	if now == "" {
		f.warnOn(d.Name, line, "%s: %.80s is not in today's story, and is left out", key, was)
	} else {
		f.warnOn(d.Name, line, "%s: %.80s is not in today's story; write %s", key, was, now)
	}
}

// migrateBlock gives the block of a built-in lesson today's names.
func (d *Document) migrateBlock(f *Figure) {
	release, hasRelease := f.options[migrate.ReleaseKey]
	if f.isOwn() {
		if hasRelease {
			f.problems.add(release.line, "release: only a built-in lesson has releases; remove it")
		}
		return
	}
	if hasRelease {
		f.isFormer = true
		f.warnOn(d.Name, release.line, "release: the figure plays today's story; check the text "+
			"around it, and remove this line")
	}
	written := withParts(link.To(f.value("lesson")), f.linkParts())
	f.story = migrate.StoryOf(written)
	placed, changes := migrate.Place(written)
	for _, change := range changes {
		key, now := change.Key, change.Now
		if strings.HasPrefix(key, settingPrefix) {
			key, now = "set", settingsOf(placed)
		}
		d.warnOfSuccessor(f, f.options[key].line, change.Key, change.Was, change.Now)
		f.options[key] = option{value: now, line: f.options[key].line}
	}
	maps.DeleteFunc(f.options, func(_ string, o option) bool { return o.value == "" })
	d.migrateStops(f)
}

// settingsOf is the value of the key set for a link.
func settingsOf(l link.Link) string {
	var pairs []string
	for key, value := range l.All() {
		if name, isSetting := strings.CutPrefix(key, settingPrefix); isSetting {
			pairs = append(pairs, name+"="+value)
		}
	}
	return strings.Join(pairs, " ")
}

// migrateStops translates the question and the lines. Of two lines for one stop, one is left out.
func (d *Document) migrateStops(f *Figure) {
	ask := f.options["ask"]
	if now, hasGone := f.story.Stop(ask.value); hasGone {
		d.warnOfSuccessor(f, ask.line, "ask", ask.value, now)
		f.options["ask"] = option{value: now, line: ask.line}
	}
	for _, key := range f.lineKeys() {
		stop, tone := splitLineKey(key)
		now, hasGone := f.story.Stop(stop)
		if !hasGone {
			continue
		}
		line, successor := f.options[key], strings.TrimSpace(linePrefix+now+" "+tone)
		delete(f.options, key)
		if f.value(successor) == "" {
			f.options[successor] = line
		} else {
			now = ""
		}
		d.warnOfSuccessor(f, line.line, "line", stop, now)
	}
}

// leaveOutMisfits takes from the block of a former story the keys that today's has refused, and
// reports whether there were any. The block's first problems come from reading it, and stay.
func (d *Document) leaveOutMisfits(f *Figure, read int) bool {
	if !f.isFormer || read > 0 {
		return false
	}
	given := len(f.options)
	for _, p := range f.problems {
		isMisfit := func(key string, o option) bool { return o.line == p.Line && key != "lesson" }
		maps.DeleteFunc(f.options, isMisfit)
	}
	if len(f.options) == given {
		return false
	}
	for _, p := range f.problems {
		f.warnOn(d.Name, p.Line, "in today's story this line is left out: %s", p.Text)
	}
	if f.value("moments") == "" {
		f.ownMoments, f.Moments = nil, nil
	}
	f.problems = nil
	return true
}

// leadStop returns the stop of a checked figure that stands for one which the text names. Only a
// stop of a former story is changed.
func (d *Document) leadStop(f *Figure, line int, key, name string) string {
	_, hasGone := f.story.Stop(name)
	now := f.story.Nearest(name, f.linkedStops())
	if now == "" || !hasGone && !f.isFormer || slices.Contains(f.linkedStops(), name) {
		return name
	}
	d.warnOfSuccessor(f, line, key, name, now)
	return now
}

// leadCue is checkCue for a cue that may be of a former story. That keeps at least its stop.
func (d *Document) leadCue(c *cueLink, f *Figure, s *app.Session) error {
	c.Stop, c.From = d.leadStop(f, c.line, "cue", c.Stop), d.leadStop(f, c.line, "from", c.From)
	d.checkCue(c, f, s)
	if err := f.open(s); err != nil || !f.isFormer || c.problems == nil {
		return err
	}
	f.warnOn(d.Name, c.line, "in today's story only the cue's stop is kept: %s", c.problems[0].Text)
	c.From, c.Choice, c.move, c.problems = "", "", "", nil
	d.checkCue(c, f, s)
	return f.open(s)
}

// leadLink gives today's names to a link or a term, once its figures have been checked.
func (d *Document) leadLink(l *stopLink) {
	own, keys := d.figureOf(*l), l.query()
	if own == nil {
		return
	}
	candidates := []*Figure{own}
	if !l.isTerm() && !keys.Has("figure") {
		candidates = append(candidates, d.Figures...)
	}
	stop, term := keys.Get("at"), keys.Get("object")
	shows := func(f *Figure) bool { return slices.Contains(f.linkedStops(), stop) }
	for _, f := range candidates {
		if !slices.ContainsFunc(candidates, shows) {
			stop = d.leadStop(f, l.line, "at", stop)
		}
	}
	if l.isTerm() {
		term = d.leadTerm(own, l.line, term)
	}
	if stop != keys.Get("at") || term != keys.Get("object") {
		l.lead(keys.WithOptional("at", stop).WithOptional("object", term))
	}
}

func (d *Document) leadTerm(f *Figure, line int, term string) string {
	now, hasGone := f.story.Object(term)
	if !hasGone || f.list == nil || f.hasObject(term) {
		return term
	}
	f.isFormer = true
	if now != term {
		d.warnOfSuccessor(f, line, "object", term, now)
	}
	return now
}
