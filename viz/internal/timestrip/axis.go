package timestrip

import (
	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/i18n"
)

// axis maps times to shares, linearly between its knots.
type axis []knot

type knot struct {
	time  api.Time
	share float32
}

func linear(from, to api.Time) axis { return axis{{from, 0}, {max(to, from+1), 1}} }

func (a axis) at(time api.Time) float32 {
	for i := 1; i < len(a); i++ {
		if left, right := a[i-1], a[i]; time <= right.time {
			part := float32(time-left.time) / float32(max(right.time-left.time, 1))
			return draw.Lerp(left.share, right.share, max(part, 0))
		}
	}
	return a[len(a)-1].share
}

// gapLeast is the least share of the axis between two values of a slider.
const gapLeast = 0.055

// through returns an axis with the ends of a slider's bar, which ascend; the last may be api.Never.
// It is to scale unless that would crowd them, and then spaces them evenly.
func through(from api.Time, ends []api.Time, last api.Time) axis {
	a := linear(from, max(last, ends[len(ends)-1]))
	crowded := false
	for i := 1; i < len(ends); i++ {
		crowded = crowded || a.at(ends[i])-a.at(ends[i-1]) < gapLeast
	}
	if !crowded {
		return a
	}
	count := len(ends)
	if last > ends[count-1] {
		count++
	}
	a = a[:1]
	for i, end := range ends {
		a = append(a, knot{end, evenShare(i, count)})
	}
	if count > len(ends) {
		a = append(a, knot{last, 1})
	}
	return a
}

// ticks labels a linear axis with the time since its start.
func (a axis) ticks(lang i18n.Lang) (ticks []Tick) {
	const share = 0.2 // of the axis between two ticks, at least
	span := api.Span(a[1].time - a[0].time).MS()
	step := RoundStep(span, share)
	for ms := int64(0); ms <= span && span > 1; ms += step {
		label := "0"
		if ms > 0 {
			label = i18n.Duration(lang, ms)
		}
		ticks = append(ticks, Tick{At: float32(ms) / float32(span), Label: label})
	}
	return ticks
}

// RoundStep is the least time that people count in which takes a share of a span, both in ms.
func RoundStep(span int64, share float32) int64 {
	const second, minute, hour, day = 1000, 60_000, 3_600_000, 86_400_000
	for _, step := range [...]int64{1, 10, 50, 100, 250, second, 5 * second, 15 * second, minute,
		5 * minute, 15 * minute, 30 * minute, hour, 3 * hour, 6 * hour, 12 * hour, day, 2 * day,
		5 * day, 10 * day, 30 * day, 90 * day} {
		if float32(step)/float32(span) >= share {
			return step
		}
	}
	return max(span/2, 1)
}
