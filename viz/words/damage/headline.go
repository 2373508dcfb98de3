package damage

import (
	"cmp"
	"slices"
	"strings"

	"highwater/sim/world"
	"highwater/text/i18n"
)

// Headline sums up the worst kind of damage: the records of its main cause, that cause, and how
// many records have another one. It is empty if there is no damage.
func Headline(texts *i18n.Texts, lang i18n.Lang, w *world.World) string {
	summary, cause := Worst(texts, lang, w, w.Damage())
	return strings.TrimSpace(summary + " " + cause)
}

// Worst is the Headline of some of a world's damage, in its two parts.
func Worst(texts *i18n.Texts, lang i18n.Lang, w *world.World,
	all []world.Damage) (summary, cause string) {
	out := writer{texts, lang, w}
	for _, kind := range Kinds {
		groups := byCause(all, kind)
		if len(groups) == 0 {
			continue
		}
		main := slices.MaxFunc(groups,
			func(a, b []world.Damage) int { return cmp.Compare(Count(a), Count(b)) })
		text := out.cause(main)
		if areRetriesReordered(main) {
			text += " " + out.say("damage.retries-reordered")
		}
		if n := Count(slices.Concat(groups...)) - Count(main); n > 0 {
			text += " " + out.say("damage.other-causes", "n", w.Link.Real(n))
		}
		return out.summary(main), text
	}
	return "", ""
}

// areRetriesReordered reports whether a producer's retries stand in another order than the records
// that they repeat, in the first entry of some damage with one cause. It compares only the copies
// of one leader epoch, because a later one may use their offsets again.
func areRetriesReordered(entries []world.Damage) bool {
	first := &entries[0]
	if first.Kind != "duplicated" || first.Cause.Reason != retried {
		return false
	}
	isLaterCopyOfEarlier := func(a, b world.DamagedRecord) bool {
		return a.Epoch == b.Epoch && a.Offset > b.Offset && a.Related < b.Related
	}
	return slices.ContainsFunc(first.Records, func(a world.DamagedRecord) bool {
		return slices.ContainsFunc(first.Records,
			func(b world.DamagedRecord) bool { return isLaterCopyOfEarlier(a, b) })
	})
}

// Groups sorts damage by kind, worst first, and parts it by cause.
func Groups(all []world.Damage) (groups [][]world.Damage) {
	for _, kind := range Kinds {
		groups = append(groups, byCause(all, kind)...)
	}
	return groups
}

// Short says in a few words what has happened to a group, and what holds of a run without that.
// The second phrase is empty if it would name no record.
func Short(texts *i18n.Texts, lang i18n.Lang, w *world.World,
	group []world.Damage) (short, without string) {
	out, d := writer{texts, lang, w}, &group[0]
	n, first := w.Link.Real(Count(group)), d.Records[0]
	if d.Kind == "blocked" || d.Kind == "reread" && repeatsARecord(group) {
		n = min(n, int64(len(d.Records)), d.To-d.From)
	}
	records := out.name(first)
	switch {
	case first.Key == "" && first.Value == "":
		records = out.say("answer.count", "n", n)
	case d.Kind == "resurrected":
		records = code(first.Key)
	}
	if n > 1 && d.Kind != "blocked" && first.Key+first.Value != "" {
		records = out.say("turn.records-more", "list", records, "n", n-1)
	}
	args := []any{"records", records, "n", min(n, 2), "group", d.Cause.Group}
	if key := "answer.without-" + string(d.Kind); texts.Has(key) {
		without = out.say(key, args...)
	}
	return out.say("answer.short-"+string(d.Kind), args...), without
}
