package links

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/text/sorting"
	"highwater/viz/app/player"
)

// Read parses a link, and puts under their keys the lesson, the stop and the language that it names
// in other ways.
func Read(text string, report Report) link.Link {
	l, err := link.Parse(text)
	if joined, hasFaults := err.(interface{ Unwrap() []error }); hasFaults {
		for _, err := range joined.Unwrap() {
			if bad, isValue := errors.AsType[*link.ValueError](err); isValue && isOurs(bad.Name) {
				report("link.value", "name", Short(bad.Name), "value", Short(bad.Value))
			}
		}
	}
	if machine := l.Get("machine"); machine != "" && l.Get("lesson") == "" {
		id, _, _ := strings.Cut(machine, "~") // see web/embed/shared-game.js
		l = l.With("lesson", id)
		isEnd := func(key string) bool { return strings.HasPrefix(key, "end") } // a chat adds signs
		if l.Filter(isEnd).Fragment() == "" {
			report("embed.link-cut")
		}
	}
	return withPath(l, report)
}

func isOurs(key string) bool {
	return slices.Contains(linkNames[:], key) || strings.HasPrefix(key, ParamPrefix)
}

// withPath reads a page that ends in LANG/LESSON/ or LANG/LESSON/STOP/. Keys in the fragment take
// precedence.
func withPath(l link.Link, report Report) link.Link {
	path, _, _ := strings.Cut(l.Page, "?")
	parts := strings.Split(strings.TrimSuffix(strings.TrimSuffix(path, "index.html"), "/"), "/")
	for i := len(parts) - 2; i >= max(len(parts)-3, 0); i-- {
		if parts[i] != "en" && parts[i] != "ru" {
			continue
		}
		l = l.With("lang", cmp.Or(l.Get("lang"), parts[i]))
		if l.Get("lesson") != "" {
			return l
		}
		stop := strings.Join(parts[i+2:], "")
		return l.With("lesson", parts[i+1]).With("at", cmp.Or(l.Get("at"), stop))
	}
	if l.Get("lesson") == "" && path != "" {
		report("link.no-lesson")
	}
	return l
}

// HasSteps reports whether a link opens "Step by step".
func HasSteps(keys link.Link) bool {
	return keys.Get("steps")+keys.Get("follow")+keys.Get("whatif") != ""
}

// Params returns the parameter values of a link that the lesson accepts, sorted by name.
func Params(l *lesson.Lesson, variant string, keys link.Link,
	invalid func(key string, err error)) []lesson.Setting {
	const reportedMax = 3
	var given []string
	for key := range keys.All() {
		if strings.HasPrefix(key, ParamPrefix) && key != ParamPrefix+player.RenameKey {
			given = append(given, key)
		}
	}
	slices.Sort(given)
	// The other values decide which names exist.
	if keys.Get(player.RenameKey) != "" {
		given = append(given, player.RenameKey)
	} else if keys.Has(ParamPrefix + player.RenameKey) {
		given = append(given, ParamPrefix+player.RenameKey)
	}
	var params []lesson.Setting
	for i, key := range given {
		param := lesson.Setting{Name: strings.TrimPrefix(key, ParamPrefix), Value: keys.Get(key)}
		if _, err := l.Settings(variant, append(slices.Clip(params), param)); err == nil {
			params = append(params, param)
		} else if i-len(params) < reportedMax {
			invalid(key, err)
		}
	}
	sorting.Stable(params, func(a, b lesson.Setting) int { return cmp.Compare(a.Name, b.Name) })
	return params
}
