package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/trace"
)

// reportFunc records a problem with a link, as a text key and its arguments.
type reportFunc = func(key string, args ...any)

// readPath takes the language, lesson and stop from a URL path that ends in LANG/LESSON/ or
// LANG/LESSON/STOP/. Keys in the fragment take precedence.
func (s *Session) readPath(link string, keys map[string]string, report reportFunc) {
	path, _, _ := strings.Cut(link, "#")
	path, _, _ = strings.Cut(path, "?")
	parts := strings.Split(strings.TrimSuffix(strings.TrimSuffix(path, "index.html"), "/"), "/")
	for i := len(parts) - 2; i >= max(len(parts)-3, 0); i-- {
		if parts[i] != "en" && parts[i] != "ru" {
			continue
		}
		if keys["lang"] == "" {
			keys["lang"] = parts[i]
		}
		if keys["lesson"] == "" {
			keys["lesson"] = parts[i+1]
			keys["at"] = cmp.Or(keys["at"], strings.Join(parts[i+2:], ""))
		}
		return
	}
	if keys["lesson"] == "" && path != "" && !strings.Contains(path, "=") {
		report("link.no-lesson")
	}
}

// openAt opens the lesson, variant, parameters, history and moment of a link. It fails only if the
// lesson cannot be opened; other problems are reported and the rest of the link is applied.
func (s *Session) openAt(id string, keys map[string]string, report reportFunc) error {
	invalid := func(key string) {
		report("link.value", "name", short(key), "value", short(keys[key]))
	}
	notOneOf := func(key string, valid []string) { // an author needs the names, a reader does not
		if isBare(s) {
			reportChoice(report, key, keys[key], valid)
		} else {
			invalid(key)
		}
	}
	at := slices.IndexFunc(s.lessons, func(l *lesson.Lesson) bool { return l.ID == id })
	if at < 0 {
		return s.unknownLesson(id)
	}
	if err := s.parse(s.lessons[at]); err != nil {
		return err
	}
	if names := keys[renameKey]; names != "" {
		keys[paramPrefix+renameKey] = names
	}
	var journal trace.Journal
	if text := keys["j"]; text != "" {
		var err error
		if journal, err = trace.ParseLink(text); err != nil {
			report("link.journal", "error", err.Error())
		}
	}
	for _, set := range journal.Set { // older links have their parameters only here
		name, value, _ := strings.Cut(set, "=")
		keys[paramPrefix+name] = value
	}
	variant := keys["variant"]
	if _, ok := s.lessons[at].Variant(variant); !ok {
		notOneOf("variant", variantIDs(s.lessons[at]))
		variant = ""
	}
	params := linkParams(s.lessons[at], variant, keys, func(key string, err error) {
		if key == paramPrefix+renameKey && keys[renameKey] != "" {
			key = renameKey
		}
		if invalid(key); isBare(s) || key == renameKey {
			report("figure.setting", "error", err.Error())
		}
	})
	if err := s.open(id, variant, params); err != nil {
		report("link.journal", "error", err.Error())
		if err := s.open(id, variant, nil); err != nil {
			return err
		}
	}
	form := s.form
	s.form = "" // no range limits the way to the link's place
	place := s.restoreHistory(journal, keys, report)
	if len(journal.Lines) > 0 {
		place = correctStep(s.run.tl, place, keys[afterKey])
		keys["step"] = correctStep(s.run.tl, keys["step"], "")
	}
	if v := keys["compare"]; v != "" && s.compare(v) != nil {
		invalid("compare")
	}
	found := place == "" || s.goToPlace(place)
	if !found && s.run.forked {
		place, found = keys["step"], s.goToPlace(keys["step"])
	}
	if s.form = form; !found {
		notOneOf("at", s.run.stopIDs())
		place = ""
	}
	readFigure(s, keys, place, report)
	openViews(s, keys, invalid)
	s.menu.note = layoutNote(s, keys, report)
	return nil
}

func variantIDs(l *lesson.Lesson) (ids []string) {
	for _, v := range l.Variants {
		ids = append(ids, v.ID)
	}
	return ids
}

// openViews opens the close-up and the comparisons that a link names.
func openViews(s *Session, keys map[string]string, invalid func(key string)) {
	if v := keys["view"]; v != "" && s.perform("view "+v, "") != nil {
		invalid("view")
	}
	if v := keys["fix"]; v != "" && (v != "on" || s.toggleFix() != nil) {
		invalid("fix")
	}
	if v := keys["cure"]; v != "" && (v != "on" || toggleCure(s) != nil) {
		invalid("cure")
	}
}

// linkParams returns the parameter values of a link that the lesson accepts, sorted by name.
func linkParams(l *lesson.Lesson, variant string, keys map[string]string,
	invalid func(key string, err error)) []lesson.Setting {
	const reportedMax = 3
	var names []string
	for key := range keys {
		if name, ok := strings.CutPrefix(key, paramPrefix); ok {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	if i := slices.Index(names, renameKey); i >= 0 { // the other values decide which names exist
		names = append(slices.Delete(names, i, i+1), renameKey)
	}
	var params []lesson.Setting
	for i, name := range names {
		param := lesson.Setting{Name: name, Value: keys[paramPrefix+name]}
		if _, err := l.Settings(variant, append(slices.Clip(params), param)); err == nil {
			params = append(params, param)
		} else if i-len(params) < reportedMax {
			invalid(paramPrefix+name, err)
		}
	}
	slices.SortFunc(params, func(a, b lesson.Setting) int { return cmp.Compare(a.Name, b.Name) })
	return params
}

// placeOf names step n for a link. A link that carries its history can use the number itself. The
// time that the clock has run after the last command is written as ~DURATION.
func (r *run) placeOf(n int) string {
	if first := r.tl.ClockStart(r.tl.Len()); n > first && first > 0 {
		return "~" + api.Span(r.tl.Step(n).At-r.tl.Step(first).At).String()
	}
	if r.forked || n == 0 {
		return itoa(n)
	}
	return relativePlace(r.stops, n)
}

// relativePlace names step n as STOP~STEPS, counted from the last stop before it, so that edits
// elsewhere in the lesson do not move it. STOP is empty before the first stop.
func relativePlace(stops []lesson.Stop, n int) string {
	var from lesson.Stop
	for _, stop := range stops {
		if stop.Step <= n {
			from = stop
		}
	}
	return from.ID + "~" + itoa(n-from.Step)
}

// goToPlace moves to a place, or near it, and reports whether it exists. While the clock runs,
// ~DURATION is a place too.
func (s *Session) goToPlace(place string) bool {
	beat, ok := s.run.beatOf(place)
	if ok || beat > 0 {
		s.rest(beat)
		return ok
	}
	text, relative := strings.CutPrefix(place, "~")
	span, err := api.ParseSpan(text)
	return relative && s.clockRuns() && err == nil && s.skipAhead(span) == nil
}

// beatOf finds a stop, a step number or STOP~STEPS. For a step number past the end, it returns the
// end and false.
func (r *run) beatOf(place string) (float32, bool) {
	if place == "" {
		return 0, false
	}
	if i := r.findStop(place); i >= 0 {
		return r.stopBeat(i), true
	}
	stop, count, relative := strings.Cut(place, "~")
	if !relative {
		stop, count = "", place
	}
	n, err := strconv.Atoi(count)
	if err != nil || n < 0 {
		return 0, false
	}
	if stop != "" {
		i := r.findStop(stop)
		if i < 0 {
			return 0, false
		}
		n = min(n, r.tl.Len()) + r.steps[i]
	}
	// An edit may have shortened the lesson.
	return r.plan.Beat(min(n, r.tl.Len())), relative || n <= r.tl.Len()
}
