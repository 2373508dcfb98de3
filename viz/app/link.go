package app

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Link names the present moment: "#lesson=…&at=…", with the journal if the learner has acted.
func (s *Session) Link() string { return s.linkTo(s.place()) }

// linkTo names another moment of the present run.
func (s *Session) linkTo(place string) string {
	if s.fix != nil {
		return s.fix.link
	}
	r := s.run
	var b strings.Builder
	add := func(name, value string) {
		if b.Len() > 0 {
			b.WriteByte('&')
		}
		b.WriteString(name + "=" + escape(value))
	}
	add("lesson", r.lesson.ID)
	if s.journey.cameBy != "" {
		add("route", s.journey.cameBy)
	}
	if r.variant != "" {
		add("variant", r.variant)
	}
	if s.beside != nil {
		add("compare", s.beside.variant)
	}
	for _, o := range r.own {
		if isRename(r.lesson, o) {
			add(renameKey, o.Value)
		} else {
			add(paramPrefix+o.Name, o.Value)
		}
	}
	if r.forked {
		if r.journal == "" {
			r.journal = r.tl.FoldClock(r.tl.ClockStart(r.tl.Len()), 0).Journal().Link()
		}
		add("j", r.journal)
		add("own", itoa(r.ownFrom))
		if i := r.findStop(place); i >= 0 {
			add("step", itoa(r.steps[i])) // a later edit of the lesson may move the stop
		}
	}
	add("at", place)
	if n, err := strconv.Atoi(place); err == nil && n > 0 && r.forked {
		add(afterKey, stepAsTime(r.tl, n))
	}
	if c := shownCure(s); c != nil && place == r.stops[c.stop].ID {
		add("cure", "on")
	}
	if s.zoomLevel() != levelCluster {
		add("view", levelNames[s.zoomLevel()]+" "+s.closeUp.object)
	}
	add("lang", string(s.lang))
	if s.theme != "auto" {
		add("theme", s.theme)
	}
	if s.motion != "auto" {
		add("motion", s.motion)
	}
	if s.form != "" {
		add("ui", s.form)
	}
	figureKeys(s, add)
	return "#" + b.String()
}

// place names the moment: a stop if the playhead rests on one, else the step.
func (s *Session) place() string {
	n, still := s.step()
	if i := s.run.stopAt(s.beat); still && i >= 0 && s.run.stops[i].Step == n {
		return s.run.stops[i].ID
	}
	return s.run.placeOf(n)
}

// OpenLink opens the moment that a link names, or the nearest sensible one. What could not be read
// is said in Status.Alert and returned.
func (s *Session) OpenLink(link string) error {
	var faults []string
	fault := func(key string, args ...any) { faults = append(faults, s.say(key, args...)) }
	p := splitLink(link, fault)
	s.readPath(link, p, fault)
	s.take(p, fault)
	id := cmp.Or(p["lesson"], s.run.lesson.ID)
	route := linkedRoute(s, p["route"], fault)
	if route != nil && p["lesson"] == "" {
		id = route.Required()[0]
	}
	if err := s.openAt(id, p, fault); err != nil {
		if fault("link.lesson", "lesson", id); isBare(s) {
			fault("figure.setting", "error", err.Error())
		}
	}
	if s.journey.cameBy = ""; route != nil {
		s.journey.cameBy = route.ID
	}
	s.alert = strings.Join(faults, " ")
	s.changed()
	if s.alert != "" {
		return errors.New(s.alert)
	}
	return nil
}

// linkNames are what a link may say; other names belong to the page and are let be.
var linkNames = [...]string{"lesson", "variant", "compare", "j", "at", "lang", "theme", "motion",
	"ui", "speed", "own", "step", afterKey, "view", "fix", "route", "cure",
	"from", "to", "show", "hide", "control", renameKey, "brokers", "partitions"}

// paramPrefix marks the link keys that set a lesson parameter: set.late=6.
const paramPrefix = "set."

func splitLink(link string, fault func(key string, args ...any)) map[string]string {
	p := map[string]string{}
	if i := strings.IndexByte(link, '#'); i >= 0 {
		link, _, _ = strings.Cut(link[i+1:], "#") // WordPress appends a second fragment
	}
	for _, item := range strings.Split(link, "&") {
		name, value, ok := strings.Cut(item, "=")
		if !ok || !slices.Contains(linkNames[:], name) && !strings.HasPrefix(name, paramPrefix) {
			continue
		}
		v, ok := unescape(value)
		if !ok {
			fault("link.value", "name", short(name), "value", short(value))
			continue
		}
		p[name] = v
	}
	return p
}

// take sets language, theme and the like.
func (s *Session) take(p map[string]string, fault func(key string, args ...any)) {
	set := func(name string) {
		v := p[name]
		if v == "" || name == "lang" && v == "auto" {
			return
		}
		if name == "theme" && v == "contrast" {
			s.theme = v
			return
		}
		if err := s.perform(name+" "+v, ""); err != nil {
			fault("link.value", "name", name, "value", short(v))
		}
	}
	for _, name := range [...]string{"lang", "theme", "motion", "ui", "speed"} {
		set(name)
	}
}

func short(v string) string {
	if len(v) > 24 {
		return strings.ToValidUTF8(v[:24], "") + "…"
	}
	return v
}

const hexDigits = "0123456789ABCDEF"

// escape writes a value as the fragment of an address may hold it.
func escape(v string) string {
	var b strings.Builder
	for i := 0; i < len(v); i++ {
		c := v[i]
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9',
			strings.IndexByte("-_.~/", c) >= 0:
			b.WriteByte(c)
		default:
			b.WriteString("%" + string(hexDigits[c>>4]) + string(hexDigits[c&15]))
		}
	}
	return b.String()
}

// unescape is the inverse of escape; ok is false if a % is not followed by two hexadecimal digits
// or the text is not UTF-8.
func unescape(v string) (string, bool) {
	var b strings.Builder
	for i := 0; i < len(v); i++ {
		if v[i] != '%' {
			b.WriteByte(v[i])
			continue
		}
		if i+2 >= len(v) {
			return "", false
		}
		n, err := strconv.ParseUint(v[i+1:i+3], 16, 8)
		if err != nil {
			return "", false
		}
		b.WriteByte(byte(n))
		i += 2
	}
	return b.String(), utf8.ValidString(b.String())
}
