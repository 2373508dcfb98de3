package player

import (
	"slices"
	"strings"
	"unicode"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/text/brokerids"
	"highwater/text/i18n"
	"highwater/text/stems"
)

// RenameKey is the link key and the setting that renames topics, keys, clients, values and
// brokers.
const RenameKey = "rename"

// SplitList cuts a list at commas and spaces.
func SplitList(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
}

type renaming struct{ from, to string }

// IsRename reports whether a setting renames, and is not a parameter of that name.
func IsRename(l *lesson.Lesson, set lesson.Setting) bool {
	return set.Name == RenameKey &&
		!slices.ContainsFunc(l.Params, func(p lesson.Param) bool { return p.Name == RenameKey })
}

func renamesIn(l *lesson.Lesson, settings []lesson.Setting) (list []renaming) {
	for _, set := range settings {
		if !IsRename(l, set) {
			continue
		}
		for _, pair := range SplitList(set.Value) {
			from, to, _ := strings.Cut(pair, "=")
			for _, kind := range []string{"value:", brokerids.Prefix} {
				if strings.HasPrefix(from, kind) {
					to = kind + strings.TrimPrefix(to, kind)
				}
			}
			list = append(list, renaming{from, to})
		}
	}
	return list
}

// ShownBrokers returns the numbers that the cluster, the variant and the reader have given to the
// brokers.
func (r *Run) ShownBrokers() brokerids.Shown {
	if r.brokers == nil {
		made := r.Timeline.World(min(1, r.Timeline.Len())) // the first command makes the cluster
		r.brokers = new(brokerids.Of(func(n int) int { return made.BrokerNumber(api.NodeID(n)) }))
	}
	shown := *r.brokers
	variant, _ := r.Lesson.Variant(r.Variant)
	for _, set := range slices.Concat(variant.Set, r.Settings) {
		if IsRename(r.Lesson, set) {
			shown = shown.After(set.Value)
		}
	}
	return shown
}

// Reworded returns texts with the run's numbers of brokers and its spelling of terms.
func (r *Run) Reworded(texts *i18n.Texts) *i18n.Texts {
	var words stems.Pairs
	variant, _ := r.Lesson.Variant(r.Variant)
	for _, set := range slices.Concat(variant.Set, r.Settings) {
		if IsRename(r.Lesson, set) {
			words = words.With(set.Value)
		}
	}
	return texts.WithBrokers(r.ShownBrokers()).WithWords(words)
}

// renamedKeys are those of some keys that a figure or a link has named. They choose their colours
// first, so that a key of another scene cannot take them.
func (r *Run) renamedKeys(keys map[string]int) (renamed []string) {
	for _, pair := range renamesIn(r.Lesson, r.Settings) {
		if _, isKey := keys[pair.to]; isKey {
			renamed = append(renamed, pair.to)
		}
	}
	return renamed
}

// carryRenames adapts a run's renames to a variant and parameters. Variants may call the
// same thing differently. Names that the new run does not use are returned as dormant, under the
// names that the lesson file has for them.
func (f *Figure) carryRenames(from *Run, variant string,
	own []lesson.Setting) ([]lesson.Setting, []renaming) {
	l := from.Lesson
	current := renamesIn(l, from.Settings)
	if !slices.Equal(renamesIn(l, own), current) {
		return own, nil // the command itself renames
	}
	old, _ := l.Variant(from.Variant)
	next, _ := l.Variant(variant)
	undo, redo := renamesIn(l, old.Set), renamesIn(l, next.Set)
	for i, r := range current {
		if at := slices.IndexFunc(undo, func(u renaming) bool { return u.to == r.from }); at >= 0 {
			current[i].from = undo[at].from
		}
	}
	own = slices.DeleteFunc(slices.Clone(own),
		func(o lesson.Setting) bool { return IsRename(l, o) })
	var dormant []renaming
	var pairs []string
	for _, r := range append(current, f.dormant...) {
		name := r.from
		if at := slices.IndexFunc(redo, func(u renaming) bool { return u.from == name }); at >= 0 {
			name = redo[at].to
		}
		same := lesson.Setting{Name: RenameKey, Value: name + "=" + name}
		if _, err := l.Settings(variant, append(slices.Clone(own), same)); err != nil {
			dormant = append(dormant, r)
		} else {
			pairs = append(pairs, name+"="+r.to)
		}
	}
	if len(pairs) > 0 {
		own = WithSetting(own, RenameKey, strings.Join(pairs, ","))
	}
	return own, dormant
}

// Replay plays a run's lesson with another variant or other values, and keeps its renames.
func (f *Figure) Replay(lib *Library, from *Run, variant string,
	own []lesson.Setting) (*Run, error) {
	own, dormant := f.carryRenames(from, variant, own)
	r, err := lib.Play(from.Lesson, variant, own)
	if err == nil {
		f.dormant = dormant
	}
	return r, err
}

// OtherVariant plays another variant to show beside a run, with the same values and renames.
func (f *Figure) OtherVariant(lib *Library, from *Run, variant string) (*Run, error) {
	own, _ := f.carryRenames(from, variant, from.Settings)
	return lib.Play(from.Lesson, variant, own)
}
