package timestrip

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/interval"
	"highwater/text/i18n"
)

// A bare number is always the whole length of its bar. A setting's value stands only after its name
// and an equals sign, and a length that still grows says so.

func (r *Race) name(i int) string {
	v := &r.Intervals[i]
	key := "strip." + string(v.Kind)
	switch {
	case v.MarksMax > 0 && v.From.Known(r.Step):
		return r.attempts(v)
	case v.Kind == interval.Horizon && r.Intervals[0].Kind == interval.Tombstone:
		key += "-only" // the record is kept for longer, as the other lane shows
		if v.Marker {
			key += "-marker"
		}
	case v.Marker:
		key += "-marker"
	case (v.Kind == interval.Offline || v.Kind == interval.UntilCleaner) && v.Stalled:
		key += "-stalled"
	case (v.Kind == interval.Fencing || v.Kind == interval.Segment) && v.To.Known(r.Step):
		key += "-ended" // the picture above shows another state by now
	}
	return r.Texts.Say(r.Lang, key, "name", r.Names[i])
}

// sliderName names the quantity that the handle sets. That of an outage also says whose it is.
func (r *Race) sliderName() string {
	switch v := &r.Intervals[0]; {
	case v.Kind != interval.Offline:
		return r.Slider.Label
	case v.Stalled:
		return r.Texts.Say(r.Lang, "strip.stalled-for", "name", r.Names[0])
	}
	return r.Texts.Say(r.Lang, "strip.offline-for", "name", r.Names[0])
}

// origin names the start of a slider's axis, if a tombstone's life begins there.
func (r *Race) origin() string {
	for i := range r.Intervals {
		v := &r.Intervals[i]
		together := api.Span(v.From.At-r.Intervals[0].From.At) < api.Minute
		if v.Kind == interval.Horizon && !v.Marker && v.From.Known(r.Step) && together {
			return r.Texts.Say(r.Lang, "strip.origin-delete")
		}
	}
	return ""
}

// attempts counts those that have failed. An open question is not told how many are allowed.
func (r *Race) attempts(v *interval.Interval) string {
	failed := slices.DeleteFunc(slices.Clone(v.Marks),
		func(m interval.Moment) bool { return !m.Known(r.Step) })
	if r.Undecided {
		return r.Texts.Say(r.Lang, "mirror.attempts", "n", len(failed))
	}
	return r.Texts.Say(r.Lang, "mirror.attempts-of", "n", len(failed), "limit", v.MarksMax)
}

func (r *Race) length(from, to api.Time) string {
	return i18n.Duration(r.Lang, rounded(api.Span(max(to-from, 0))).MS())
}

// elapsed tells how long an interval is up to a time, and whether that is all of it.
func (r *Race) elapsed(v *interval.Interval, end api.Time) string {
	length := r.length(v.From.At, end)
	switch {
	case v.To.Known(r.Step) && end >= v.To.At:
		return length
	case v.Cancelled.Known(r.Step):
		return r.Texts.Say(r.Lang, "strip.cut-short", "length", length)
	}
	return r.Texts.Say(r.Lang, "strip.so-far", "length", length)
}

// openLimitDetails describes a limit whose end is not known.
func (r *Race) openLimitDetails(v *interval.Interval) []string {
	switch {
	case v.Kind != interval.Horizon:
		return []string{r.elapsed(v, r.reached(v))}
	case v.Cancelled.Known(r.Step): // the record was removed without a horizon
		return []string{r.length(v.From.At, v.Cancelled.At)}
	}
	return []string{r.Texts.Say(r.Lang, "strip.no-horizon")}
}

// limitDetails describes a limit of one part.
func (r *Race) limitDetails(v *interval.Interval) []string {
	length := r.length(v.From.At, v.To.At)
	switch {
	case v.MarksMax > 0:
		return []string{r.Texts.Say(r.Lang, "strip.all-attempts", "length", length),
			r.Texts.Say(r.Lang, "strip.up-to", "length", length)}
	case v.Configured == 0:
		return []string{length}
	}
	const precision = 100 // a length within a hundredth of the value is that value
	setting := oneLine(r.settingLabel(v))
	whole, _ := v.Length()
	switch excess := whole - v.Configured; {
	case excess < -v.Configured/precision:
		value := i18n.Duration(r.Lang, v.Configured.MS())
		return []string{
			r.Texts.Say(r.Lang, "strip.rest-of-value", "setting", v.Config, "length", value),
			r.Texts.Say(r.Lang, "strip.rest-of", "setting", v.Config), v.Config}
	case excess > v.Configured/precision:
		return []string{r.Texts.Say(r.Lang, "strip.and-delay", "setting", setting),
			r.Texts.Say(r.Lang, "strip.and-delay", "setting", v.Config), v.Config}
	}
	return []string{setting, v.Config}
}

func (r *Race) settingLabel(v *interval.Interval) string {
	return v.Config + "\n= " + i18n.Duration(r.Lang, v.Configured.MS())
}

// waitLabel describes the first part of a limit. It may wrap before its last word.
func (r *Race) waitLabel(v *interval.Interval) string {
	key := "strip.until-compaction"
	switch {
	case v.Kind == interval.Roll:
		key = "strip.until-timestamp"
	case v.Postponed:
		key = "strip.until-timer"
	}
	label := r.Texts.Say(r.Lang, key, "length", r.length(v.From.At, v.Timer.At))
	if i := strings.LastIndex(label, " "); i >= 0 {
		return label[:i] + "\n" + label[i+1:]
	}
	return label
}

// heldLabel describes the time for which an expired record stays for the slowest replica.
func (r *Race) heldLabel() string {
	return r.Texts.Say(r.Lang, "strip.then-waits") + "\n" +
		r.Texts.Say(r.Lang, "strip.for-replicas")
}

// inSequence writes two parts as one label.
func (r *Race) inSequence(parts []Part) []string {
	then := r.Texts.Say(r.Lang, "strip.then", "setting", oneLine(parts[1].Label))
	return []string{oneLine(parts[0].Label) + ",\n" + then}
}

func oneLine(label string) string { return strings.ReplaceAll(label, "\n", " ") }

// rounded leaves a time within a twentieth of itself, so that a growing one can be read.
func rounded(span api.Span) api.Span {
	if span >= 20*api.Day { // people count the days that are over
		return span - span%api.Day
	}
	for _, r := range []struct{ from, step api.Span }{
		{from: 2 * api.Day, step: api.Hour},
		{from: 2 * api.Hour, step: 10 * api.Minute},
		{from: 10 * api.Minute, step: api.Minute},
		{from: 10 * api.Second, step: api.Second},
		{from: api.Second, step: 100 * api.Millisecond},
	} {
		if span >= r.from {
			return (span + r.step/2) / r.step * r.step
		}
	}
	return span
}
