package migrate

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"highwater/book/link"
)

// Renamed is a key that Place has changed, so that a caller can tell an author what to write now.
// Now is empty if the key was dropped.
type Renamed struct{ Key, Was, Now string }

// Place leads a link to a built-in lesson from the names that the book has dropped to the nearest
// ones in today's book. It leaves alone a name that no release had.
func Place(old link.Link) (link.Link, []Renamed) {
	s := sections()[old.Get("lesson")]
	if s == nil {
		return old, nil
	}
	l := s.withRange(s.withSettings(old.With("lesson", s[0].now)))
	var changes []Renamed
	for key, was := range old.All() {
		if now := l.Get(key); now != was {
			changes = append(changes, Renamed{Key: key, Was: was, Now: now})
		}
	}
	return l, changes
}

const paramPrefix = "set."

// withSettings translates the keys that choose how a lesson is played.
func (s section) withSettings(l link.Link) link.Link {
	for _, key := range []string{"variant", "compare"} {
		if e := s.successor("variant", l.Get(key)); e != nil {
			l = l.WithOptional(key, e.now)
		}
	}
	for key, value := range l.All() {
		param, isParam := strings.CutPrefix(key, paramPrefix)
		switch {
		case key == "rename" || key == paramPrefix+"rename":
			l = l.WithOptional(key, s.renames(l.Get("variant"), value))
		case key == "control" && cmp.Or(s.successor("set", value), s.successor(key, value)) != nil:
			l = l.Without(key)
		case key == "again":
			param, value, _ = strings.Cut(value, "=")
			if e := s.value(param, value); e != nil {
				l = l.WithOptional(key, e.now)
			}
		case isParam:
			if e := s.value(param, value); e != nil {
				_, now, _ := strings.Cut(e.now, "=")
				l = l.WithOptional(key, now)
			}
		}
	}
	return l
}

// renames translates the old names in pairs of OLD=NEW. No name may be given twice.
func (s section) renames(variant, text string) string {
	pairs := strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	hasChanged := false
	for i, pair := range pairs {
		from, to, _ := strings.Cut(pair, "=")
		e := s.object(variant, from)
		if e == nil {
			continue
		}
		pairs[i], hasChanged = "", true
		isGiven := func(other string) bool { return strings.HasPrefix(other, e.now+"=") }
		if e.now != "" && !slices.ContainsFunc(pairs, isGiven) {
			pairs[i] = e.now + "=" + to
		}
	}
	if !hasChanged {
		return text
	}
	return strings.Join(slices.DeleteFunc(pairs, func(p string) bool { return p == "" }), ", ")
}

// withRange translates a scene and its stops. Their successors may lie in another order, scene or
// lesson, so one of them leads and the others make room for it.
func (s section) withRange(l link.Link) link.Link {
	scene, anyHasGone := s.spot("scene", l.Get("scene"))
	stops := map[string]*entry{}
	for _, key := range []string{"from", "to", "at"} {
		name, _, _ := strings.Cut(l.Get(key), "~")
		stop, hasGone := s.spot("stop", name, l.Get("scene"), l.Get("from"), l.Get("at"))
		stops[key], anyHasGone = stop, anyHasGone || hasGone
	}
	if !anyHasGone {
		return l
	}
	lead := cmp.Or(stops["at"], stops["to"], stops["from"], scene)
	if stops["at"] == nil && stops["from"] != nil && stops["from"].lesson == lead.lesson {
		lead = stops["from"]
	}
	for key, stop := range stops {
		if stop == nil {
			continue
		}
		if stop.lesson != lead.lesson || key == "from" && stop.order > lead.order ||
			key == "to" && stop.order < lead.order {
			stop = lead
		}
		l = l.With(key, stop.now) // steps after a stop were counted in the former story
	}
	if scene != nil {
		l = l.With("scene", lead.scene)
	}
	if lead.lesson != l.Get("lesson") {
		l = l.With("lesson", lead.lesson).Filter(isNoSetting)
	}
	return l.Without("cure", "move") // the former stop offered them
}

func isNoSetting(key string) bool {
	return !strings.HasPrefix(key, paramPrefix) &&
		!slices.Contains([]string{"variant", "compare", "control", "rename", "again"}, key)
}
