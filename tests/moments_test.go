package tests

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/tests/support/stagecheck"
	"highwater/viz/app"
	"highwater/viz/draw"

	"highwater/tests/parity"
)

// moment is a stop of a lesson under a variant.
type moment struct{ lesson, variant, stop string }

func (m moment) String() string { return m.lesson + "/" + m.variant + "/" + m.stop }

// show takes another session, which has the lesson open, to the moment.
func (m moment) show(t testing.TB, s *app.Session) {
	t.Helper()
	if m.variant != "" {
		say(t, s, "variant "+m.variant)
	}
	say(t, s, "seek stop="+m.stop)
}

// session offers all lessons, and parses each when it is opened.
func session(t testing.TB, o app.Options) *app.Session {
	t.Helper()
	sources, err := parity.Sources()
	require.NoError(t, err)
	o.Lessons, o.Texts = sources, assets.Texts
	o.DeferParsing = true
	s, err := app.New(o)
	require.NoError(t, err)
	return s
}

// say says lines that must be understood.
func say(t testing.TB, s *app.Session, lines ...string) {
	t.Helper()
	for _, l := range lines {
		require.NoError(t, s.Do(l), l)
	}
}

// everyStop shows every stop of a lesson under every variant.
func everyStop(t testing.TB, s *app.Session, lesson string, do func(m moment)) {
	t.Helper()
	say(t, s, "lesson "+lesson)
	variants := []string{""}
	for i, v := range s.History().Lesson.Variants {
		variants = append(variants[:i], v.ID)
	}
	for _, v := range variants {
		if v != "" {
			say(t, s, "variant "+v)
		}
		for _, st := range s.Status().Stops {
			say(t, s, "seek stop="+st.ID)
			do(moment{lesson, v, st.ID})
		}
	}
}

// look is how a person has set the program up.
type look struct {
	lang, theme string
	dark        bool // what the system prefers, which decides between the themes of high contrast
}

func (l look) String() string {
	name := l.theme
	if l.theme == "contrast" && l.dark {
		name = "night"
	}
	return l.lang + "-" + name
}

func (l look) in(lang string) look {
	l.lang = lang
	return l
}

// apply switches an open session, which is much cheaper than playing the lesson in a new one.
func (l look) apply(t testing.TB, s *app.Session) {
	t.Helper()
	s.System(l.dark, false)
	say(t, s, "lang "+l.lang, "theme "+l.theme)
}

// languages belong in the outer loop of a walk: a session caches the texts of only one.
var languages = []string{"ru", "en"}

func looks(themes ...look) []look {
	var all []look
	for _, lang := range languages {
		for _, th := range themes {
			all = append(all, th.in(lang))
		}
	}
	return all
}

var (
	light = look{theme: "light"}
	dark  = look{theme: "dark"}
	high  = look{theme: "contrast"}
	night = look{theme: "contrast", dark: true}
)

// size is a viewport in points.
type size struct{ w, h float32 }

func (z size) String() string { return fmt.Sprintf("%.0fx%.0f", z.w, z.h) }

// The three forms — full, article, phone — and the smallest screen that has to do.
var (
	forms    = [...]size{{1440, 900}, {760, 460}, {390, 844}}
	smallest = size{320, 480}
)

// checkFrame reports what a reader would complain about: at most three things of each kind. Themes
// differ only in colour, so collisions and click targets are checked in the light one alone. The
// frame's texts are modified.
func checkFrame(t *testing.T, where string, l look, s *app.Session, f *draw.Frame) {
	t.Helper()
	var faults []draw.Fault
	if l.theme == light.theme {
		faults = targets(s, f)
		for _, fault := range stagecheck.Buttons(f) {
			t.Errorf("%s %s %s: %s", where, l, size{f.W, f.H}, fault)
		}
	} else {
		allowCollisions(f)
	}
	seen := map[draw.FaultKind]int{}
	for _, fault := range append(draw.Check(f), faults...) {
		seen[fault.Kind]++
		if seen[fault.Kind] <= 3 {
			t.Errorf("%s %s %s: %v", where, l, size{f.Boxes[0].W, f.Boxes[0].H}, fault)
		}
	}
}

func allowCollisions(f *draw.Frame) {
	for i := range f.Ops {
		if f.Ops[i].Kind == draw.KindText {
			f.Ops[i].Flags |= draw.MayCross
		}
	}
}

// targets are the things that are too small to be pressed and that nothing larger stands for. What
// the tables, the list of stops and the transcript offer as well may be small in the picture
// (WCAG 2.2, 2.5.8, equivalent), and so may a record, since zooming in makes it larger.
func targets(s *app.Session, f *draw.Frame) []draw.Fault {
	small := slices.DeleteFunc(draw.Targets(f), func(fault draw.Fault) bool {
		line := f.Hits[fault.Op].Line
		return line == "" || recordLine.MatchString(line) // no line: nothing to press
	})
	if len(small) == 0 {
		return nil
	}
	st := s.Status()
	offered := map[string]bool{}
	for _, x := range st.Stops {
		offered[x.Line] = true
	}
	for _, x := range st.Transcript {
		offered[x.Line] = true
	}
	for _, tab := range st.Tables {
		for _, x := range tab.Files {
			offered[x.Line] = true
		}
	}
	var out []draw.Fault
	for _, fault := range small {
		if !offered[f.Hits[fault.Op].Line] {
			out = append(out, fault)
		}
	}
	return out
}

var recordLine = regexp.MustCompile(`^select [^ ]+/b\d+/\d+$`)
