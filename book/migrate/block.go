package migrate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
	"highwater/explain/subject"
)

// ReleaseKey is the key with which a Markdown block asked for the story of an earlier release.
const ReleaseKey = "release"

// Releases are the values that ReleaseKey took.
func Releases() (numbers []string) {
	const first, last = 7, 14
	for number := first; number <= last; number++ {
		numbers = append(numbers, strconv.Itoa(number))
	}
	return numbers
}

// Story translates the stops and objects that a post names outside a figure's link: in the lines
// of its block, and in the prose. The zero value, for an author's own lesson, translates nothing.
type Story struct {
	names          section
	scene, variant string
}

// StoryOf returns the story of a built-in lesson's figure, from its link as its author wrote it.
func StoryOf(written link.Link) Story {
	return Story{names: sections()[written.Get("lesson")], scene: written.Get("scene"),
		variant: written.Get("variant")}
}

// Stop returns the successor of a stop that has gone, and any other name as it is.
func (s Story) Stop(name string) (now string, hasGone bool) {
	if e, hasGone := s.names.spot("stop", name, s.scene); hasGone {
		return e.now, true
	}
	return name, false
}

// Nearest returns the one of a figure's stops that is nearest to a stop of its lesson, by either
// name of that. It is empty for a name that the table does not know.
func (s Story) Nearest(name string, shown []string) string {
	e, _ := s.names.spot("stop", name, s.scene)
	if e == nil || len(shown) == 0 {
		return ""
	}
	if slices.Contains(shown, e.now) {
		return e.now
	}
	follows := func(stop string) bool {
		other := s.names.find("stop", func(other *entry) bool { return other.now == stop })
		return other != nil && other.order > e.order
	}
	if next := slices.IndexFunc(shown, follows); next >= 0 {
		return shown[next]
	}
	return shown[len(shown)-1]
}

// Object returns the successor of a topic, client or key that a term names, if it has gone and has
// one, and any other term as it is.
func (s Story) Object(term string) (now string, hasGone bool) {
	name := strings.TrimPrefix(term, subject.KeyPrefix)
	e := s.names.object(s.variant, name)
	if e == nil {
		return term, false
	}
	return strings.TrimSuffix(term, name) + cmp.Or(e.now, name), true
}
