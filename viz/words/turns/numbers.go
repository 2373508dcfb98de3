package turns

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/text/i18n"
)

// rounded is a span in milliseconds, without the small change that latencies and timers add.
func rounded(span api.Span) int64 {
	const tolerance = 25 // one part in so many
	for _, unit := range []api.Span{api.Hour, api.Minute} {
		if near := nearest(span, unit); max(near-span, span-near) <= span/tolerance {
			return near.MS()
		}
	}
	return nearest(span, api.Second).MS()
}

func nearest(span, unit api.Span) api.Span { return (span + unit/2) / unit * unit }

// timeRules find a duration above a limit, or above zero.
var timeRules = []decision.Rule{decision.SegmentMS, decision.RetentionMS, decision.LocalRetentionMS,
	decision.Lagging, decision.HorizonAhead, decision.HorizonPassed, decision.RequestTimeout,
	decision.ProducerIdle, decision.CompactionLag, decision.SegmentJitter}

// legible rounds a test's duration as far as leaves it on its side of the limit.
func legible(t decision.Test) int64 {
	exact := api.Span(t.Value) * api.Millisecond
	if t.Rule == decision.RetentionAhead {
		return min(rounded(exact), t.Limit)
	}
	for _, ms := range []int64{rounded(exact), nearest(exact, api.Second).MS()} {
		if slices.Contains(timeRules, t.Rule) && ms > t.Limit {
			return ms
		}
	}
	return t.Value
}

// wordlessRules are those whose numbers would add nothing to the sentences of their turns.
var wordlessRules = []decision.Rule{decision.Uncleanable, decision.Unclean}

// test is a comparison in one line, in which each number stands beside its name.
func (c *Told) test(t decision.Test) string {
	if t.Rule == "" || slices.Contains(wordlessRules, t.Rule) {
		return ""
	}
	var set []string
	for _, m := range t.Set {
		set = append(set, strconv.FormatInt(m.Value, 10))
	}
	value := legible(t)
	span := i18n.Duration(c.Lang, value)
	if value > t.Limit && span == i18n.Duration(c.Lang, t.Limit) {
		span += " + " + i18n.Duration(c.Lang, value-t.Limit)
	}
	return c.say("turn.test-"+string(t.Rule), "set", strings.Join(set, ", "), "value", value,
		"span", span, "limit", t.Limit, "added", t.Added, "last", t.Value-1)
}
