package damage

import (
	"cmp"
	"slices"

	"highwater/core/world"
	"highwater/viz/i18n"
)

// Headline sums up the worst kind of damage: all such records of the partition that its main cause
// hit, that cause, and how many more there are elsewhere. It is empty if there is no damage.
func Headline(texts *i18n.Texts, lang i18n.Lang, w *world.World) string {
	all, out := w.Damage(), writer{texts, lang, w}
	for _, kind := range Kinds {
		groups := byCause(all, kind)
		if len(groups) == 0 {
			continue
		}
		main := slices.MaxFunc(groups,
			func(a, b []world.Damage) int { return cmp.Compare(count(a), count(b)) })[0]
		here := slices.DeleteFunc(slices.Clone(all), func(d world.Damage) bool {
			return variant(&d) != variant(&main) || d.Cluster != main.Cluster || d.TP != main.TP ||
				d.Cause.Config != main.Cause.Config || d.Cause.Group != main.Cause.Group ||
				(d.From < 0) != (main.From < 0) ||
				kind == "skipped" && d.Cause != main.Cause ||
				kind == "resurrected" && d.Cause.Broker != main.Cause.Broker
		})
		text := out.sentence("damage.text."+variant(&main), here) + " " + out.cause(&main)
		if n := Total(w.Counters(), all, kind) - count(here); n > 0 {
			text += " " + out.say("damage.elsewhere", "n", n)
		}
		return text
	}
	return ""
}
