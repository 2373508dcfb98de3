package timestrip

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/explain/interval"
)

// outages is a slider over an outage of 12 hours, 1 day or 2 days.
func outages(t *testing.T, value api.Span, limits ...interval.Interval) Race {
	return sliding(func(away api.Span) Race {
		return raceAt(t, away, append(intervals{outage(known(away))}, limits...)...)
	}, value, 12*hour, day, 2*day)
}

func TestASlidersAxisIsToScaleWhileItsLabelsHaveRoom(t *testing.T) {
	kept := func(hours api.Span) intervals { return intervals{horizon(hour, hours*hour)} }
	for _, c := range []struct {
		name   string
		limits intervals
		// The slider's values are 10 hours, middle and 100 hours. at is the place of the second.
		middle api.Span
		at     float32
	}{
		{"values apart", nil, 16, 0.16},
		{"crowded values are spaced evenly", nil, 15, 0.6},
		{"a limit beyond them has its own place", intervals{fencing(900 * hour)}, 15, 3.0 / 7},
		{"a setting with room for its label", kept(46), 50, 0.5},
		{"a shorter one skips time before the last value", kept(44), 50, 0.91},
		{"but never time of the limit", kept(44), 45, waitShare + settingShare},
		{"a setting that is still too short is widened", kept(9), 50, 0.87},
	} {
		s := Of(sliding(func(away api.Span) Race {
			return raceAt(t, away, append(intervals{outage(known(away))}, c.limits...)...)
		}, 10*hour, 10*hour, c.middle*hour, 100*hour))
		assert.InDelta(t, c.at, s.Ticks[1].At, 0.005, c.name)
	}
}

func TestBothPartsOfALimitAreWidenedForTheirLabels(t *testing.T) {
	for name, c := range map[string]struct {
		limit            twoParts
		from, timer, end float32
	}{
		"both have room":            {twoParts{0, 30, 30, 80}, 0, 0.3, 0.8},
		"no wait to label":          {twoParts{0, 0, 0, 10}, 0, 0, 0.1},
		"no setting to label":       {twoParts{0, 10, 10, 10}, 0, 0.1, 0.1},
		"the rest gives up time":    {twoParts{40, 50, 50, 60}, 0.13, 0.42, 0.87},
		"a long setting gives some": {twoParts{0, 10, 10, 90}, 0, 0.29, 0.9},
		"a long wait gives some":    {twoParts{0, 80, 80, 90}, 0, 0.45, 0.9},
	} {
		a := linear(0, 100).widened(c.limit)
		assert.InDeltaSlice(t, []float32{c.from, c.timer, c.end},
			[]float32{a.at(c.limit.from), a.at(c.limit.lastTimer), a.at(c.limit.to)}, 0.001, name)
	}
	early, late := horizon(hour, 6*hour), horizon(2*hour, 6*hour)
	lanes := Of(outages(t, day, early, late)).Lanes
	assert.InDelta(t, waitShare, lanes[1].Parts[0].To, 0.001, "up to the first timer")
	assert.InDelta(t, settingShare, lanes[1].Limit-lanes[0].Parts[1].From, 0.001, "while all run")
}

func TestABarShowsByHowMuchALimitWasMissed(t *testing.T) {
	const early, late = 2 * second, 8 * second
	short, long, returned := outage(known(early)), outage(known(late)), outage(known(late))
	returned.From = known(early)
	commit, whole := begun(interval.AutoCommit, later(late)), []Bar{{To: 1}}
	for _, c := range []struct {
		name          string
		racing, limit interval.Interval
		want          []Bar
	}{
		{"past a deadline", long, fencing(early), []Bar{{To: 1}, {0.25, 1, Overhang}}},
		{"exactly at it", short, fencing(early), whole},
		{"before it", short, fencing(late), []Bar{{To: 0.25}}},
		{"begun only at its end", returned, fencing(early), []Bar{{From: 0.25, To: 1}}},
		{"past one that is not known yet", long, begun(interval.Horizon, later(early)), whole},
		{"ended before what it awaits", short, commit, []Bar{{To: 0.25}, {0.25, 1, Missing}}},
		{"ended with it", long, commit, whole},
	} {
		r := raceAt(t, late, c.racing, c.limit)
		assert.Equal(t, c.want, Of(r).Lanes[1].Bars, c.name)
		r.Harmless = true
		assert.Len(t, Of(r).Lanes[1].Bars, 1, "no harm has come of it")
		r.Harmless, r.Undecided = false, true
		assert.Len(t, Of(r).Lanes[1].Bars, 1, "a question is open")
	}
}

func TestOnlyADeadlineThatIsRacedIsDrawnWholeInAdvance(t *testing.T) {
	running := outage(later(day))
	for name, c := range map[string]struct {
		list intervals
		want []Bar
	}{
		"raced":      {intervals{running, fencing(8 * second)}, []Bar{{0, 1, Allowed}}},
		"no setting": {intervals{begun(interval.Session, later(day))}, []Bar{{To: 1}}},
		"not begun":  {intervals{running, {Kind: interval.Fencing}}, nil},
		"alone": {intervals{fencing(8 * second)},
			[]Bar{{0, 0.25, Allowed}, {0.25, 1, Foreseen}}},
		"no deadline": {intervals{running, begun(interval.Session, later(8*second))},
			[]Bar{{0, 0.25, Allowed}, {0.25, 1, Foreseen}}},
	} {
		assert.Equal(t, c.want, Of(raceAt(t, 2*second, c.list...)).Lanes[0].Bars, name)
	}
}

func TestASliderKnowsWhetherALimitLiesBetweenTwoValues(t *testing.T) {
	r := outages(t, day, fencing(day))
	for name, c := range map[string]struct {
		below, above api.Span
		want         bool
	}{
		"ending with the limit passes it": {12 * hour, day, true},
		"the nearest ticks count":         {13 * hour, 14 * hour, true},
		"both are past it":                {day, 2 * day, false},
		"both are before it":              {12 * hour, 12 * hour, false},
		"no tick below":                   {hour, day, false},
		"no tick above":                   {12 * hour, 3 * day, false},
	} {
		assert.Equal(t, c.want, r.HasLimitBetween(c.below.MS(), c.above.MS()), name)
	}
	open := raceAt(t, day, outage(interval.Moment{}), fencing(hour), outage(interval.Moment{}))
	assert.Equal(t, 1, limitsPassed(open.Intervals), "by the stop, and only limits that end")
}
