package migrate

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"highwater/sim/quantity"
)

//go:embed names.txt
var namesText string

// entry is one of today's names in names.txt, with the former names that lead to it.
type entry struct {
	kind, now string
	was       []string
	// A scene or a stop lies in a lesson and a scene, and order compares two stops.
	lesson, scene string
	order         int
}

// section holds the entries of one lesson, so that a link searches only those.
type section []entry

// sections has the section of each lesson, also under the ids of the lessons that it succeeds.
var sections = sync.OnceValue(func() map[string]section {
	byLesson := map[string]section{}
	for text := range strings.SplitSeq(namesText, "\n\n") {
		s := parseSection(text)
		if len(s) == 0 {
			continue
		}
		for _, id := range append([]string{s[0].now}, s[0].was...) {
			byLesson[id] = s
		}
	}
	return byLesson
})

func parseSection(text string) (s section) {
	var lesson, scene string
	for line := range strings.Lines(text) {
		kind, items, _ := strings.Cut(line, " ")
		if kind == "#" {
			continue
		}
		for item := range strings.FieldsSeq(items) {
			now, was, _ := strings.Cut(item, "<")
			if kind == "scene" {
				lesson, scene = s[0].now, now
				if other, name, hasMoved := strings.Cut(now, "/"); hasMoved {
					lesson, scene, now = other, name, name
				}
			}
			s = append(s, entry{kind: kind, now: now, lesson: lesson, scene: scene, order: len(s),
				was: strings.FieldsFunc(was, func(r rune) bool { return r == ',' })})
		}
	}
	return s
}

// find returns the first entry of a kind that passes a test, or nil.
func (s section) find(kind string, test func(e *entry) bool) *entry {
	for i := range s {
		if s[i].kind == kind && test(&s[i]) {
			return &s[i]
		}
	}
	return nil
}

// successor returns the entry to which a former name leads, or nil.
func (s section) successor(kind, name string) *entry {
	return s.find(kind, func(e *entry) bool { return slices.Contains(e.was, name) })
}

// spot returns the entry of a scene or a stop, by its former or its present name, or nil. Beside
// are the other places that its link names.
func (s section) spot(kind, name string, beside ...string) (e *entry, hasGone bool) {
	for _, other := range beside {
		e = cmp.Or(e, s.successor(kind, other+"/"+name))
	}
	if e := cmp.Or(e, s.successor(kind, name)); e != nil {
		return e, true
	}
	return s.find(kind, func(e *entry) bool { return e.now == name && e.lesson == s[0].now }), false
}

// object returns the entry to which a former name in a variant's story leads, or nil.
func (s section) object(variant, name string) *entry {
	spares := func(e *entry) bool { return e.now == variant && slices.Contains(e.was, name) }
	if s.find("spares", spares) != nil {
		return nil
	}
	return s.successor("name", name)
}

// value returns the entry to which a former parameter, or a former value of one, leads, or nil.
func (s section) value(param, value string) *entry {
	isFormer := func(was string) bool {
		name, values, hasValues := strings.Cut(was, "=")
		if name != param || !hasValues || values == value {
			return name == param
		}
		times, err := quantity.Time.ParseRange(values)
		n, isTime := quantity.Time.Parse(value)
		return err == nil && isTime && times.Has(n)
	}
	return s.find("set", func(e *entry) bool { return slices.ContainsFunc(e.was, isFormer) })
}

// Successor returns today's id of a retired lesson, and any other id as it is.
func Successor(lessonID string) string {
	if s := sections()[lessonID]; s != nil {
		return s[0].now
	}
	return lessonID
}

// Retired lists the retired lessons that lead to one of today's.
func Retired(lessonID string) []string {
	if s := sections()[lessonID]; s != nil {
		return s[0].was
	}
	return nil
}

// Former lists a lesson's old names of one kind in names.txt, so that a site can keep their
// addresses.
func Former(lessonID, kind string) (names []string) {
	for _, e := range sections()[lessonID] {
		if e.kind == kind {
			names = append(names, e.was...)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "/") })
}
