package damage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
)

// How many records, and how many runs of offsets, a sentence names.
const (
	maxNamed = 2
	maxRuns  = 3
)

// run is the offsets from one up to another.
type run struct{ from, to int64 }

// records returns a phrase such as "offsets 12–15 (`alice=v12`, `bob=v13`, …)".
func (w writer) records(entries []world.Damage) string {
	var runs []run
	var names []string
	complete := true
	var repeats int64
	for _, d := range entries {
		for _, r := range d.Records {
			if d.Kind == "reread" && slices.Contains(runs, run{r.Offset, r.Offset + 1}) &&
				slices.Contains(names, w.name(r)) {
				repeats++
				continue
			}
			if len(names) < maxNamed && (r.Key != "" || r.Value != "") {
				names = append(names, w.name(r))
			}
			runs = append(runs, run{r.Offset, r.Offset + 1})
		}
		if d.Count == d.To-d.From || d.Kind == "blocked" {
			runs = append(runs, run{d.From, d.To})
		} else if d.Count > int64(len(d.Records)) {
			runs, complete = append(runs, run{d.To - 1, d.To}), false
		}
	}
	named, more := strings.Join(names, ", "), Count(entries)-repeats > int64(len(names))
	hasOffsets := entries[0].From >= 0 && len(w.partitions(entries)) == 1
	switch {
	case named == "" && hasOffsets:
		return w.offsets(runs, complete)
	case named == "" && entries[0].From < 0:
		return w.say("damage.unnamed")
	case named == "":
		return w.say("damage.see-list")
	case !hasOffsets && more:
		return w.say("damage.and-others", "offsets", named)
	case !hasOffsets:
		return named
	case more:
		named += ", …"
	}
	return w.offsets(runs, complete) + " (" + named + ")"
}

// related returns the offsets of the originals, or of whatever else the records relate to.
func (w writer) related(entries []world.Damage) string {
	var runs []run
	for _, d := range entries {
		for _, r := range d.Records {
			if r.Related >= 0 {
				runs = append(runs, run{r.Related, r.Related + 1})
			}
		}
	}
	if runs == nil {
		return w.say("damage.elsewhere")
	}
	if int64(len(runs)) < Count(entries) {
		return w.say("damage.and-others", "offsets", w.offsets(runs, true))
	}
	return w.offsets(runs, true)
}

// offsets lists the first runs and the last one. Unless they are complete, some are missing before
// the last one.
func (w writer) offsets(runs []run, complete bool) string {
	sorting.Stable(runs, func(a, b run) int { return cmp.Compare(a.from, b.from) })
	merged := runs[:1]
	for _, r := range runs[1:] {
		if last := &merged[len(merged)-1]; r.from <= last.to {
			last.to = max(last.to, r.to)
		} else {
			merged = append(merged, r)
		}
	}
	var list []string
	var n int64
	for _, r := range merged {
		text := strconv.FormatInt(r.from, 10)
		n += r.to - r.from
		if r.to-r.from > 1 {
			text += "–" + strconv.FormatInt(r.to-1, 10)
		}
		list = append(list, text)
	}
	if last := len(list) - 1; last >= maxRuns || !complete && last > 0 {
		list = slices.Replace(list, min(last, maxRuns-1), last, "…")
	}
	if n == 1 || w.lang == i18n.RU { // Russian does not inflect the term
		return w.say("damage.offset", "list", strings.Join(list, ", "))
	}
	return w.say("damage.offsets", "list", strings.Join(list, ", "))
}

func (w writer) name(r world.DamagedRecord) string {
	switch {
	case r.Tombstone:
		return w.say("damage.tombstone", "key", code(r.Key))
	case r.Key == "":
		return code(r.Value)
	}
	return code(r.Key + "=" + r.Value)
}

// code makes a code span of a user's text, which must not be able to end the span.
func code(text string) string {
	return "`" + strings.Map(func(r rune) rune {
		if r == '`' || !unicode.IsPrint(r) {
			return '·'
		}
		return r
	}, text) + "`"
}
