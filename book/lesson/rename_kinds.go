package lesson

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/line"
	"highwater/text/brokerids"
	"highwater/text/stems"
)

// valuePrefix marks the pair of a record's value in a rename, as in value:paid=settled.
const valuePrefix = "value:"

// renameKind is the prefix of an old name: that of a value, a broker or a word, or none.
func renameKind(from string) string {
	for _, prefix := range []string{valuePrefix, brokerids.Prefix, stems.Prefix} {
		if strings.HasPrefix(from, prefix) {
			return prefix
		}
	}
	return ""
}

// isBrokerNumber accepts what a broker's card has room for.
func isBrokerNumber(text string) bool {
	const most = 9999
	n, err := strconv.Atoi(text)
	return err == nil && n >= 0 && n <= most && strconv.Itoa(n) == text
}

func (l *Lesson) shownBrokers(set []Setting) (shown brokerids.Shown) {
	for _, s := range set {
		if l.renames(s) {
			shown = shown.After(s.Value)
		}
	}
	return shown
}

func (l *Lesson) respelled(set []Setting) (words stems.Pairs) {
	for _, s := range set {
		if l.renames(s) {
			words = words.With(s.Value)
		}
	}
	return words
}

// renamable is what the commands of a lesson name. Values and brokers have their prefixes.
type renamable struct {
	names, topics, values, brokers []string
}

// find returns the list that an old name must be in, and what its items are called.
func (r *renamable) find(from string) (list []string, kind string) {
	switch renameKind(from) {
	case valuePrefix:
		return r.values, "value"
	case brokerids.Prefix:
		return r.brokers, "broker"
	}
	return r.names, "topic, key or client"
}

// displacedBy gives a free name, such as orders_2, to whatever already has one of the new names. A
// figure draws only a part of a lesson with several scenes, so it may never show both.
func (r *renamable) displacedBy(list []renaming) (displaced []renaming) {
	all := slices.Concat(r.names, r.values)
	kept, taken := slices.Clone(all), slices.Clone(all)
	for _, pair := range list {
		kept = slices.DeleteFunc(kept, func(name string) bool { return name == pair.from })
		taken = append(taken, pair.result())
	}
	for _, name := range kept {
		at := slices.IndexFunc(list, func(pair renaming) bool { return pair.result() == name })
		if at < 0 {
			continue
		}
		aside := renaming{from: name, to: list[at].to}
		for n := 2; slices.Contains(taken, aside.result()); n++ {
			aside.to = list[at].to + "_" + strconv.Itoa(n)
		}
		// Beyond the limits of a rename, check reports the clash.
		if len(aside.to) <= newNameLength && len(list)+len(displaced) < renamesMax {
			displaced = append(displaced, aside)
		}
	}
	return displaced
}

// check requires that each old name exists and means one thing, and that no two things become one.
func (r *renamable) check(lesson string, list []renaming) error {
	all := slices.Concat(r.names, r.values, r.brokers)
	after := slices.Clone(all)
	for _, pair := range list {
		if renameKind(pair.from) == stems.Prefix { // the picture's own texts may have it
			continue
		}
		if known, kind := r.find(pair.from); !slices.Contains(known, pair.from) {
			return fmt.Errorf("rename: lesson %s has no %s %.40q; it has %s%s", lesson, kind,
				pair.from, listOrNone(known), r.suggest(pair.from))
		}
		after[slices.Index(all, pair.from)] = pair.result()
	}
	for at, name := range after {
		if other := slices.Index(after, name); other != at {
			return fmt.Errorf("rename: %s and %s would both be %q", all[other], all[at], name)
		}
	}
	for _, pair := range list {
		old, isValue := strings.CutPrefix(pair.from, valuePrefix)
		for _, word := range []string{old, pair.to} {
			if isValue && (slices.Contains(all, word) || slices.Contains(after, word)) {
				return fmt.Errorf("rename: %q would be both a value and a topic, key or client, "+
					"which a caption cannot tell apart", word)
			}
		}
	}
	return nil
}

func listOrNone(names []string) string {
	if len(names) == 0 {
		return "none"
	}
	return strings.Join(names[:min(len(names), renamesMax)], ", ")
}

// suggest names the prefix that an unknown name lacks.
func (r *renamable) suggest(name string) string {
	for _, meant := range []string{valuePrefix + name,
		brokerids.Prefix + strings.TrimPrefix(name, "b")} {
		if known, kind := r.find(meant); slices.Contains(known, meant) {
			return fmt.Sprintf("; for the %s, write %s=NEW", kind, meant)
		}
	}
	return ""
}

var (
	// valuePlaces are the parts of a command or a condition in which a value follows "=".
	valuePlaces = regexp.MustCompile(` records=(?:\([^)]*\)|\S+)| value=\S+|` +
		`(?:\bkey:|\.value\.)[^\s,()=]+=[^\s,()]+`)
	assigned = regexp.MustCompile(`=[^\s,()=]+=?`)
	// quotedValues are `VALUE`, `KEY VALUE`, `KEY=VALUE` and `KEY` = VALUE in a text.
	quotedValues = regexp.MustCompile("`[^`]*`(?: = [\\pL\\d_#-]+(?:\\.\\d+)?)?")
	lastValue    = regexp.MustCompile(
		"^(`(?:([^\\s=`]+)(?: = | |=))?|`([^`]*)` = )([^\\s=`]+)(`?)$")
)

func newValue(old string, list []renaming) string {
	for _, r := range list {
		if r.from == valuePrefix+old {
			return r.to
		}
	}
	return old
}

func renameValuesInCommand(text string, list []renaming) string {
	return valuePlaces.ReplaceAllStringFunc(text, func(place string) string {
		return assigned.ReplaceAllStringFunc(place, func(value string) string {
			return "=" + newValue(value[1:], list)
		})
	})
}

func renameValuesInText(text string, list []renaming) string {
	return quotedValues.ReplaceAllStringFunc(text, func(span string) string {
		m := lastValue.FindStringSubmatch(span)
		if m == nil {
			return span
		}
		before, key, value, after := m[1], m[2]+m[3], m[4], m[5]
		_, isVerb := line.Find(key)
		if isVerb || strings.Contains(key, ".") || key == "acks" || key == "retries" {
			return span // a command or a config
		}
		return before + newValue(value, list) + after
	})
}

// blameRename explains why a lesson does not play. If it does without the reader's rename, the
// reason is that rename, and the lesson's line numbers would not help.
func (l *Lesson) blameRename(variant string, own []Setting, err error) error {
	at := slices.IndexFunc(own, l.renames)
	var first *Error
	if at < 0 || !errors.As(err, &first) {
		return err
	}
	if _, other := l.Play(variant, slices.DeleteFunc(slices.Clone(own), l.renames)); other != nil {
		return err
	}
	reason, _, _ := strings.Cut(first.Err.Error(), "\n")
	blamed := own[at].Value
	list, _ := parseRenames(blamed) // Settings has accepted it
	for _, r := range list {
		if strings.Contains(reason, strconv.Quote(r.to)) {
			blamed = r.from + "=" + r.to
		}
	}
	return fmt.Errorf("rename %.80q: lesson %s does not play with it: %s", blamed, l.ID,
		columnOfLine.ReplaceAllString(reason, ""))
}

var columnOfLine = regexp.MustCompile(`^column \d+: `)
