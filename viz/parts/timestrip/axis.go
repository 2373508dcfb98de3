package timestrip

import (
	"slices"

	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/viz/draw"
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
	if a.crowds(ends) {
		return even(from, ends, last)
	}
	return a
}

func (a axis) crowds(ends []api.Time) bool {
	for i := 1; i < len(ends); i++ {
		if a.at(ends[i])-a.at(ends[i-1]) < gapLeast {
			return true
		}
	}
	return false
}

// even spaces the ends of a slider's bar evenly.
func even(from api.Time, ends []api.Time, last api.Time) axis {
	count := len(ends)
	if last > ends[count-1] {
		count++
	}
	a := axis{{from, 0}}
	for i, end := range ends {
		a = append(a, knot{end, evenShare(i, count)})
	}
	if count > len(ends) {
		a = append(a, knot{last, 1})
	}
	return a
}

// The shares of the axis that the two parts of a limit need for their labels.
const waitShare, settingShare = 0.29, 0.45

// twoParts is the time in which all limits wait for their timers to start, up to firstTimer, and
// the time in which all those timers run.
type twoParts struct{ from, firstTimer, lastTimer, to api.Time }

// scaled returns an axis that is to scale, at least up to the last value but one, if that leaves
// the setting of a limit the room for its label.
func scaled(from api.Time, ends []api.Time, last api.Time, limit twoParts) (a axis, ok bool) {
	const beyondBreak = 0.09
	hasRoom := func(a axis) bool {
		return !a.crowds(ends) && a.at(limit.to)-a.at(limit.lastTimer) >= settingShare
	}
	end := ends[len(ends)-1]
	a = linear(from, max(last, end))
	if hasRoom(a) || len(ends) < 2 {
		return a, hasRoom(a)
	}
	near := ends[len(ends)-2]
	a = axis{{from, 0}, {near, 1 - beyondBreak}, {max(last, end), 1}}
	return a, limit.to < near && hasRoom(a)
}

// widened gives each part of a limit the room for its label, and takes that from the rest of the
// time. An axis that has the room stays to scale.
func (a axis) widened(limit twoParts) axis {
	from, to := a.at(limit.from), a.at(limit.to)
	firstTimer, lastTimer := a.at(limit.firstTimer), a.at(limit.lastTimer)
	wait, setting := firstTimer-from, to-lastTimer
	if wait >= waitShare && setting >= settingShare || wait <= 0 || setting <= 0 {
		return a
	}
	const restMost = 1 - waitShare - settingShare
	rest := 1 - wait - setting
	shrink := restMost / max(rest, restMost)
	both := 1 - min(rest, restMost)
	wait = min(max(wait, waitShare), both-settingShare)
	start, end := float32(from*shrink), 1-float32((1-to)*shrink)
	before := []float32{0, from, firstTimer, lastTimer, to, 1}
	after := []float32{0, start, start + wait, end - (both - wait), end, 1}

	times := []api.Time{limit.from, limit.firstTimer, limit.lastTimer, limit.to}
	for _, k := range a {
		times = append(times, k.time)
	}
	slices.Sort(times)
	var wide axis
	for _, time := range slices.Compact(times) {
		wide = append(wide, knot{time, moved(a.at(time), before, after)})
	}
	return wide
}

// moved is where a share lies once some ascending shares have gone to new places.
func moved(share float32, before, after []float32) float32 {
	for i := 1; i < len(before); i++ {
		if share < before[i] {
			return draw.Lerp(after[i-1], after[i], (share-before[i-1])/(before[i]-before[i-1]))
		}
	}
	return 1
}

// bends are the knots between the ends of a slider's bar, with the values that would end there.
func (a axis) bends(ticks []Tick, ends []api.Time) (bends []Tick) {
	for _, k := range a {
		i, isEnd := slices.BinarySearch(ends, k.time)
		if isEnd || i == 0 || i == len(ends) {
			continue
		}
		part := float64(k.time-ends[i-1]) / float64(ends[i]-ends[i-1])
		value := ticks[i-1].Value + int64(part*float64(ticks[i].Value-ticks[i-1].Value))
		bends = append(bends, Tick{At: k.share, Value: value})
	}
	return bends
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
