package site

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/book/migrate"
)

// People's posts hold the addresses of stops, variants and lessons that the book has dropped. Each
// gets a copy of its successor's still, as a name in was= does, and a page that leads there.

// successors leads from each gone stop or variant of a lesson, by the key that names it, to its
// place in the site. An author's own file has none.
func (s *studio) successors(lesson, kind, key string) map[string]link.Link {
	places := map[string]link.Link{}
	for _, name := range migrate.Former(lesson, kind) {
		place, _ := migrate.Place(link.To(lesson).With(key, name))
		isInSite := slices.ContainsFunc(s.lessons, hasID(place.Get("lesson")))
		if isInSite && s.ownFiles[lesson]+s.ownFiles[place.Get("lesson")] == "" {
			places[name] = place
		}
	}
	return places
}

// addFormerNames gives a lesson's entries the gone stops that lead to them.
func (s *studio) addFormerNames(lesson string, entries []stillEntry) {
	places := s.successors(lesson, "stop", "at")
	for _, name := range sorted(places) {
		place := places[name]
		for i, e := range entries {
			if place.Get("lesson") == lesson && slices.Contains(e.Stop, place.Get("at")) {
				entries[i].Stop = append(e.Stop, name)
			}
		}
	}
}

// addFormerVariants copies stills for the stops that each gone variant had.
func (s site) addFormerVariants(draw *studio, p still) {
	if draw.content.FewerStills {
		return
	}
	name := func(stop, variant, theme string) string {
		return path.Join(p.lang, p.lesson, stillName(stop, variant, theme))
	}
	for variant, place := range draw.successors(p.lesson, "variant", "variant") {
		for _, stop := range append(migrate.Former(p.lesson, "stills"), "") {
			for _, theme := range draw.content.stillThemes() {
				if f := s[name(stop, place.Get("variant"), theme)]; f != nil {
					s[name(stop, variant, theme)] = new(*f)
				}
			}
		}
	}
}

// addMovedStills draws the gone stops whose successors are in another lesson.
func (s site) addMovedStills(draw *studio, p still, entries []stillEntry) error {
	var variants []string
	for _, entry := range entries {
		variants = append(variants, entry.Variant...)
	}
	places := draw.successors(p.lesson, "stop", "at")
	for _, name := range sorted(places) {
		place := places[name]
		if place.Get("lesson") == p.lesson {
			continue
		}
		picture := still{lang: p.lang, lesson: place.Get("lesson"), stop: place.Get("at")}
		entry := stillEntry{Variant: variants, Stop: []string{name}}
		if err := s.addEntry(draw, picture, p.lesson, entry); err != nil {
			return err
		}
	}
	return nil
}

// addFormerPages stands in for the link previews of gone stops.
func (s site) addFormerPages(draw *studio, lang, lesson string) {
	for name, place := range draw.successors(lesson, "stop", "at") {
		target := place.Without("lesson").On("../../" + place.Get("lesson") + "/")
		s.page(path.Join(lang, lesson, name, "index.html"), fmt.Appendf(nil, redirectPage, target))
	}
}

// retiredFolders are the addresses of the retired lessons that lead to a lesson. They hold copies
// of its files, because a redirect would lose the fragment of a link to a game.
func (l *renderedLesson) retiredFolders() (folders []string) {
	if l.studio.ownFiles[l.id] == "" {
		for _, id := range migrate.Retired(l.id) {
			folders = append(folders, path.Join(l.Lang, id)+"/")
		}
	}
	return folders
}

// copyToRetired gives those folders what the site has in the lesson's own.
func (s site) copyToRetired(l *renderedLesson) {
	for _, folder := range l.retiredFolders() {
		for name, f := range maps.Clone(s) {
			if rest, isOwn := strings.CutPrefix(name, l.Href); isOwn {
				s[folder+rest] = new(*f)
			}
		}
	}
}
