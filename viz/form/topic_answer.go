package form

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/sim/quantity"
	"highwater/text/amount"
)

// topicOutline says which guarantees follow the headline, and which typical ranges are drawn. The
// details have them all.
type topicOutline struct{ parts, charts []forecast.Kind }

var topicOutlines = map[forecast.Policy]topicOutline{
	forecast.Delete: {
		parts:  []forecast.Kind{forecast.RecordAge, forecast.PartitionSize, forecast.ConsumerAway},
		charts: []forecast.Kind{forecast.RecordAge, forecast.PartitionSize}},
	forecast.Compact: {
		parts: []forecast.Kind{forecast.ValueGone, forecast.PartitionSize, forecast.ConsumerAway},
		charts: []forecast.Kind{forecast.ValueGone, forecast.TombstoneGone,
			forecast.PartitionSize}},
	forecast.CompactDelete: {
		parts: []forecast.Kind{forecast.RecordAge, forecast.ValueGone, forecast.ConsumerAway},
		charts: []forecast.Kind{forecast.RecordAge, forecast.TombstoneGone,
			forecast.PartitionSize}},
}

// Answer has one guarantee as its headline, and the typical ranges last.
func (t *Topic) Answer(lang amount.Lang) *Answer {
	return TopicSetup(t).annotate(t.answer(lang), lang)
}

func (t *Topic) answer(lang amount.Lang) *Answer {
	a := &Answer{Title: forecast.Say("box.topic.title").In(lang), Fields: t.fields(lang),
		Question: t.question(lang), Details: Answers(t.Result, lang, "*")}
	if t.Refusal.EN != "" {
		a.Headline = forecast.Say("box.no-answer").In(lang)
		if t.IsRejected() {
			a.Headline = forecast.Say("box.rejected").In(lang)
		}
		a.Explanation = t.Refusal.In(lang)
		a.Basis = forecast.Say("box.basis.unchecked").In(lang)
		return a
	}
	lead, wording := t.lead()
	args := []any{"value", lead.Value, "setting", t.Words(lead.Setting, lang),
		"roll", t.Words(forecast.SegmentMs, lang),
		"time", quantity.Milliseconds.Words(lang, lead.Min)}
	a.Headline = forecast.Say("box.topic."+wording, args...).In(lang)
	a.Explanation = lead.Why.In(lang)
	if key := "box.topic." + wording + "-why"; forecast.HasText(key) {
		a.Explanation = forecast.Say(key, args...).In(lang)
	}
	if wording == "away" {
		a.Explanation += t.tombstoneNotes(lead, lang)
	}
	a.Decides = lead.Setting
	a.Basis = forecast.Say("box.basis.topic").In(lang)
	a.Conditions = forecast.Say("box.topic.conditions").In(lang)
	a.Scene = t.scene(lead, lang)
	a.Warnings = t.warnings(lang)
	outline := topicOutlines[t.Policy()]
	for _, kind := range outline.parts {
		if part, ok := t.Result.Answer(kind); ok && (kind != lead.Kind || t.setsOnlyOffsets()) {
			a.Parts = append(a.Parts, guaranteePart(part, lang))
		}
	}
	for _, kind := range outline.charts {
		if ranges, _ := t.Result.Answer(kind); len(ranges.Typical) > 0 {
			a.Charts = append(a.Charts, typicalChart(ranges, lang))
			a.ChartNote = t.Result.Workload.In(lang)
		} else {
			a.ChartNote = cmp.Or(a.ChartNote, ranges.NoTypical.In(lang))
		}
	}
	return a
}

// tombstoneNotes say why a tombstone may stay longer or shorter than delete.retention.ms.
func (t *Topic) tombstoneNotes(away forecast.Answer, lang amount.Lang) (notes string) {
	if t.Has(forecast.MinLag) {
		notes += " " + forecast.Say("box.topic.away-lag").In(lang)
	}
	tombstone, _ := t.Result.Answer(forecast.TombstoneGone)
	if tombstone.Min < away.Min {
		notes += " " + forecast.Say("box.topic.away-retention", "name", tombstone.Setting,
			"setting", t.Words(tombstone.Setting, lang)).In(lang)
	}
	return notes
}

// lead is the guarantee of the headline, whose text is box.topic.WORDING.
func (t *Topic) lead() (lead forecast.Answer, wording string) {
	age, _ := t.Result.Answer(forecast.RecordAge)
	size, hasSize := t.Result.Answer(forecast.PartitionSize)
	value, _ := t.Result.Answer(forecast.ValueGone)
	switch away, compacts := t.Result.Answer(forecast.BrokerAway); {
	case t.setsOnlyOffsets():
		return forecast.Answer{Setting: forecast.OffsetsRetention}, "offsets"
	case value.Forever:
		return value, "never-compacted"
	case away.Forever:
		return away, "tombstones-stay"
	case compacts && away.Min == 0:
		return away, "never-away"
	case compacts:
		return away, "away"
	case age.Withheld:
		return age, "withheld"
	case age.Setting == forecast.RetentionBytes && hasSize && !size.Withheld:
		return size, "size"
	case age.Setting == forecast.RetentionMs && !age.Never:
		return age, "age"
	}
	return age, "age-open"
}

// setsOnlyOffsets reports whether the reader has changed how long commits stay, and nothing about
// records. Those then have only Kafka's defaults, which are no answer.
func (t *Topic) setsOnlyOffsets() bool {
	return t.Has(forecast.OffsetsRetention) && !slices.ContainsFunc(forecast.Fields(),
		func(f forecast.Field) bool {
			return t.Has(f.Name) && f.Name != forecast.OffsetsRetention && !f.Workload
		})
}

func (t *Topic) warnings(lang amount.Lang) (list []string) {
	var unmodelled, idle []string
	for _, f := range forecast.Fields() {
		switch {
		case !t.Has(f.Name) || f.Workload:
		case !f.Matters(t.Policy()):
			idle = append(idle, f.Name)
		case f.Rare && f.Name != forecast.CleanerEnable:
			unmodelled = append(unmodelled, f.Name+"="+t.Words(f.Name, lang))
		}
	}
	if unmodelled != nil {
		list = append(list,
			forecast.Say("forecast.not-modelled", "items", strings.Join(unmodelled, ", ")).In(lang))
	}
	if idle != nil {
		list = append(list, forecast.Say("box.topic.idle", "items", strings.Join(idle, ", "),
			"policy", t.Policy().String()).In(lang))
	}
	if t.Result.Warning.EN != "" {
		list = append(list, t.Result.Warning.In(lang))
	}
	return list
}

func guaranteePart(a forecast.Answer, lang amount.Lang) Part {
	part := Part{Title: a.Lane.In(lang), Value: a.Value.In(lang), Lines: []string{a.Why.In(lang)}}
	if total := a.Total.In(lang); total != "" {
		part.Lines = append(part.Lines, total)
	}
	if a.Kind == forecast.ValueGone && a.Never || a.Kind == forecast.ConsumerAway && a.Min == 0 {
		part.Tone = Bad
	}
	return part
}

// typicalChart draws the typical ranges against the limit that people expect.
func typicalChart(a forecast.Answer, lang amount.Lang) Chart {
	const endless = 4 // how far a range without an end runs past the others
	end := max(a.Limit, 1)
	for _, typical := range a.Typical {
		end = max(end, typical.Max)
	}
	if slices.ContainsFunc(a.Typical, func(typical forecast.Answer) bool { return typical.Never }) {
		end *= endless
	}
	at := func(n int64) float32 { return float32(n) / float32(end) }
	chart := Chart{Title: a.Lane.In(lang), MarkAt: at(a.Limit)}
	if a.LimitSetting != "" {
		chart.Mark = a.LimitSetting + " = " + a.LimitWords.In(lang)
	}
	for _, typical := range a.Typical {
		bar := Bar{Label: typical.Lane.In(lang), Value: typical.Value.In(lang),
			Least: at(typical.Min), Most: at(typical.Max),
			Note: cmp.Or(typical.Total,
				forecast.Say("topic.decides", "name", typical.Setting)).In(lang)}
		if typical.Never {
			bar.Most = 1
		}
		chart.Bars = append(chart.Bars, bar)
	}
	return chart
}
