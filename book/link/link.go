package link

import (
	"errors"
	"fmt"
	"iter"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Link is an address as a value, so that a key can be read or replaced without knowing how it is
// escaped or where it stands. Its methods return a copy, and keep the order of the keys.
type Link struct {
	// Page is the part before the fragment, such as https://host/en/compaction/. It may be empty.
	Page string
	keys []key
}

// key is one item of a fragment. A bare one has no equals sign, as an anchor or "end".
type key struct {
	name, value string
	isBare      bool
}

// ValueError lets a caller name, in its own words, a key that is not percent-encoded UTF-8.
type ValueError struct{ Name, Value string }

func (e *ValueError) Error() string {
	return fmt.Sprintf("the value %.24q of %.24q is not percent-encoded text", e.Value, e.Name)
}

// To returns the link to a lesson.
func To(lesson string) Link { return Link{}.With("lesson", lesson) }

// Parse reads an address, a fragment, or the keys of one. Of two equal keys the later one counts.
// The error joins a ValueError for each key that cannot be read, and the link has all the others.
func Parse(text string) (Link, error) {
	text = strings.ReplaceAll(strings.TrimSpace(text), "&amp;", "&") // as copied from HTML
	page, fragment, hasFragment := strings.Cut(text, "#")
	fragment, _, _ = strings.Cut(fragment, "#") // WordPress appends a second fragment
	if name, _, isKey := strings.Cut(page, "="); !hasFragment && isKey &&
		!strings.ContainsAny(name, "/?") {
		page, fragment = "", page
	}
	l, places := Link{Page: page}, map[string]int{}
	var faults []error
	for item := range strings.SplitSeq(fragment, "&") {
		k, err := parseKey(item)
		place, isRepeated := places[k.name]
		switch {
		case err != nil:
			faults = append(faults, err)
		case isRepeated:
			l.keys[place] = k
		case item != "":
			places[k.name], l.keys = len(l.keys), append(l.keys, k)
		}
	}
	return l, errors.Join(faults...)
}

// MustParse is Parse for a link that the program has written.
func MustParse(text string) Link {
	l, err := Parse(text)
	if err != nil {
		panic(err)
	}
	return l
}

func parseKey(item string) (key, error) {
	rawName, rawValue, hasValue := strings.Cut(item, "=")
	name, nameErr := url.PathUnescape(rawName)
	value, valueErr := url.PathUnescape(rawValue)
	if nameErr != nil || valueErr != nil || !utf8.ValidString(name+"="+value) {
		return key{}, &ValueError{Name: rawName, Value: rawValue}
	}
	return key{name: name, value: value, isBare: !hasValue}, nil
}

func (l Link) index(name string) int {
	return slices.IndexFunc(l.keys, func(k key) bool { return k.name == name })
}

// Has reports whether the link has a key, even without a value.
func (l Link) Has(name string) bool { return l.index(name) >= 0 }

// Get returns the value of a key, or "".
func (l Link) Get(name string) string {
	if i := l.index(name); i >= 0 {
		return l.keys[i].value
	}
	return ""
}

// Anchor returns the name of the first key that has no equals sign, or "".
func (l Link) Anchor() string {
	if i := slices.IndexFunc(l.keys, func(k key) bool { return k.isBare }); i >= 0 {
		return l.keys[i].name
	}
	return ""
}

// All yields the names and values in their order.
func (l Link) All() iter.Seq2[string, string] {
	return func(yield func(name, value string) bool) {
		for _, k := range l.keys {
			if !yield(k.name, k.value) {
				return
			}
		}
	}
}

// With sets a key, in its place or else at the end. An empty value stays, as in "back=".
func (l Link) With(name, value string) Link { return l.with(key{name: name, value: value}) }

// WithOptional is With, but an empty value removes the key.
func (l Link) WithOptional(name, value string) Link {
	if value == "" {
		return l.Without(name)
	}
	return l.With(name, value)
}

// WithAnchor adds a key without an equals sign.
func (l Link) WithAnchor(name string) Link { return l.with(key{name: name, isBare: true}) }

func (l Link) with(k key) Link {
	l.keys = slices.Clone(l.keys)
	if i := l.index(k.name); i >= 0 {
		l.keys[i] = k
	} else {
		l.keys = append(l.keys, k)
	}
	return l
}

// Merge sets every key of another link.
func (l Link) Merge(other Link) Link {
	for _, k := range other.keys {
		l = l.with(k)
	}
	return l
}

// Without removes some keys.
func (l Link) Without(names ...string) Link {
	return l.Filter(func(name string) bool { return !slices.Contains(names, name) })
}

// Filter keeps the keys whose names pass a test.
func (l Link) Filter(keep func(name string) bool) Link {
	l.keys = slices.DeleteFunc(slices.Clone(l.keys), func(k key) bool { return !keep(k.name) })
	return l
}

// On puts the keys on another page.
func (l Link) On(page string) Link {
	l.Page = page
	return l
}

// String prints the page, and the fragment if there is a key.
func (l Link) String() string { return l.print(escape) }

// Readable is String for a link that people read. It keeps colons, commas and all letters.
func (l Link) Readable() string { return l.print(escapeSigns) }

// Fragment prints the keys alone, without the number sign.
func (l Link) Fragment() string { return l.printKeys(escape) }

func (l Link) print(escape func(string) string) string {
	if len(l.keys) == 0 {
		return l.Page
	}
	return l.Page + "#" + l.printKeys(escape)
}

func (l Link) printKeys(escape func(string) string) string {
	items := make([]string, len(l.keys))
	for i, k := range l.keys {
		items[i] = escape(k.name)
		if !k.isBare {
			items[i] += "=" + escape(k.value)
		}
	}
	return strings.Join(items, "&")
}

// In a fragment a plus is no space, and a slash needs no escape.
var fragmentForms = strings.NewReplacer("+", "%20", "%2F", "/")

func escape(text string) string { return fragmentForms.Replace(url.QueryEscape(text)) }

func escapeSigns(text string) string {
	var escaped strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || r == ':' || r == ',' {
			escaped.WriteRune(r)
		} else {
			escaped.WriteString(escape(string(r)))
		}
	}
	return escaped.String()
}
