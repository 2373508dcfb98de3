package timestrip

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/assets"
	"highwater/core/api"
	"highwater/explain/interval"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const stopStep = 5

// known is a moment that the stop knows of, and later one that it does not.
func known(span api.Span) interval.Moment {
	return interval.Moment{At: api.Start.Add(span), Step: 1}
}

func later(span api.Span) interval.Moment {
	return interval.Moment{At: api.Start.Add(span), Step: stopStep + 1}
}

func outage(to interval.Moment) interval.Interval {
	return interval.Interval{Kind: interval.Offline, From: known(0), To: to}
}

func horizon(wait, retention api.Span) interval.Interval {
	return interval.Interval{Kind: interval.Horizon, From: known(0), Timer: known(wait),
		To: known(wait + retention), Config: "delete.retention.ms", Configured: retention}
}

func fencing(after api.Span) interval.Interval {
	return interval.Interval{Kind: interval.Fencing, From: known(0), To: later(after),
		Config: "broker.session.timeout.ms", Configured: 9 * api.Second}
}

var raceTexts, raceTextsErr = i18n.Parse(assets.Texts)

// raceAt is a race at its stop.
func raceAt(t require.TestingT, now api.Span, intervals ...interval.Interval) Race {
	require.NoError(t, raceTextsErr)
	at := api.Start.Add(now)
	for i := range intervals {
		intervals[i].AtStop = interval.Moment{At: at, Step: stopStep}
	}
	return Race{Intervals: intervals, Names: []string{"b3", "b3", "b3"}, Step: stopStep, Now: at,
		End: at, Texts: raceTexts, Lang: i18n.EN}
}

// sliding is the race with one value of a slider.
func sliding(with func(api.Span) Race, value api.Span, ticks ...api.Span) Race {
	r := with(value)
	r.Slider = &Slider{Label: "Outage", Handle: Tick{Value: value.MS()}, Ready: true}
	for _, tick := range ticks {
		r.Ticks = append(r.Ticks, Tick{Value: tick.MS()})
		r.Others = append(r.Others, with(tick).Intervals)
	}
	return r
}

// painted draws a strip without a fault, and returns its texts.
func painted(t *testing.T, s *Strip, width float32) string {
	var frame draw.Frame
	frame.Reset(width, s.Height(width)+2*margin, theme.Light().Paper)
	k := ui.Kit{Pen: draw.On(&frame), T: theme.Light()}
	s.Draw(k, draw.B(0, margin, width, s.Height(width)))
	k.Done()
	assert.Empty(t, draw.Check(&frame), width)
	var words []string
	for _, op := range frame.Ops {
		words = append(words, strings.Fields(op.Text)...)
	}
	return strings.Join(words, " ")
}

func TestALabelSaysWhatItsNumberIs(t *testing.T) {
	const second = api.Second
	unstarted := horizon(api.Hour, api.Day)
	unstarted.Timer, unstarted.To = later(api.Hour), later(25*api.Hour)
	for want, intervals := range map[string][]interval.Interval{
		"2 s":               {outage(known(2 * second))},
		"10 s":              {outage(known(10 * second))},
		"3 s so far":        {outage(later(10 * second))},
		"stopped after 1 s": {{Kind: interval.Mirroring, From: known(0), Cancelled: known(second)}},

		"no removal time yet":                            {outage(later(api.Day)), unstarted},
		"broker.session.timeout.ms = 9 s":                {fencing(9 * second)},
		"until broker.session.timeout.ms = 9 s runs out": {fencing(8 * second)},
		"broker.session.timeout.ms = 9 s + a delay":      {fencing(12 * second)},
	} {
		got := Of(raceAt(t, 3*second, intervals...)).Lanes[0].Details[0]
		assert.Equal(t, want, strings.ReplaceAll(got, i18n.NBSP, " "))
	}
}

func TestALimitNamesItsPartsAndItsSettingAtEveryWidth(t *testing.T) {
	for lang, want := range map[i18n.Lang]string{
		i18n.EN: "1 h until compaction delete.retention.ms = 24 h",
		i18n.RU: "1 ч до компакции delete.retention.ms = 24 ч",
	} {
		for _, width := range []float32{360, 390, 599, 600, 719, 720, 1440} {
			r := sliding(func(away api.Span) Race {
				return raceAt(t, away, outage(known(away)), horizon(api.Hour, api.Day))
			}, 2*api.Day, 6*api.Hour, 2*api.Day, 4*api.Day)
			r.Lang = lang
			assert.Contains(t, painted(t, Of(r), width), want, width)

			r = raceAt(t, 16*api.Second, outage(known(16*api.Second)), fencing(8*api.Second))
			r.Lang = lang
			assert.Contains(t, painted(t, Of(r), width), "broker.session.timeout.ms", width)
		}
	}
}

func TestPartsTooNarrowForTheirLabelsAreLabelledOutside(t *testing.T) {
	life := interval.Interval{Kind: interval.Tombstone, From: known(0)}
	s := Of(raceAt(t, 25*api.Day, life, horizon(api.Hour, api.Day)))
	assert.InDelta(t, 1.0/24, s.Lanes[0].Limit, 0.001, "it is to scale")
	for _, width := range []float32{320, 600, 900} {
		assert.Contains(t, painted(t, s, width), "1 h until compaction delete.retention.ms = 24 h")
	}
}

func TestTheHandleIsPastTheLimitExactlyWhenTheOutageIs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		hours := func(name string, least, most int) api.Span {
			return api.Span(rapid.IntRange(least, most).Draw(t, name)) * api.Hour
		}
		wait, retention, away := hours("wait", 1, 30), hours("keep", 1, 99), hours("away", 6, 96)
		s := Of(sliding(func(away api.Span) Race {
			return raceAt(t, away, outage(known(away)), horizon(wait, retention))
		}, away, 6*api.Hour, api.Day, 30*api.Hour, 4*api.Day))
		bars := s.Lanes[1].Bars
		assert.InDelta(t, bars[0].To, s.place(away.MS()), 0.001)
		assert.InEpsilon(t, away.MS(), s.valueAt(bars[0].To), 0.001)
		assert.Equal(t, away > wait+retention, bars[0].To > s.Lanes[0].Limit)
		assert.Equal(t, away > wait+retention, bars[len(bars)-1].Look == Overhang)
	})
}

func TestTheOverhangBeginsAtTheEarliestLimit(t *testing.T) {
	early, late := horizon(api.Hour, api.Day), horizon(2*api.Hour, api.Day)
	for _, limits := range [][2]interval.Interval{{early, late}, {late, early}} {
		lanes := Of(raceAt(t, 2*api.Day, outage(known(2*api.Day)), limits[0], limits[1])).Lanes
		assert.Equal(t, min(lanes[0].Limit, lanes[1].Limit), lanes[2].Bars[1].From)
	}
}

func TestASliderKeepsTheIntervalsOfItsStop(t *testing.T) {
	const short, long = 4 * api.Second, 20 * api.Second
	unfinished := Of(sliding(func(stall api.Span) Race {
		return raceAt(t, stall, outage(interval.Moment{}), fencing(8*api.Second))
	}, short, short, long))
	require.Len(t, unfinished.Lanes, 2)
	assert.InDelta(t, 0.4, unfinished.Lanes[0].Limit, 0.001)
	assert.InDelta(t, 0.2, unfinished.Lanes[1].Bars[0].To, 0.001)

	ofTheLimit := Of(sliding(func(retention api.Span) Race {
		return raceAt(t, 2*api.Day, outage(known(2*api.Day)), horizon(api.Hour, retention))
	}, api.Day, api.Day, 3*api.Day))
	assert.Regexp(t, "retention.ms = 24 h b3 is offline 2 d .* Outage", painted(t, ofTheLimit, 900))
}

func TestARoundedLengthStaysWithinATwentieth(t *testing.T) {
	for span := api.Millisecond; span < 400*api.Day; span += span / 50 {
		require.InEpsilon(t, int64(span), int64(rounded(span)), 0.05, fmt.Sprint(span))
	}
}

func TestAStripWithoutAHandleIsToScale(t *testing.T) {
	const away = 10 * api.Hour
	s := Of(raceAt(t, away, outage(known(away)), horizon(api.Hour, 3*api.Hour)))
	assert.InDelta(t, 0.1, s.Lanes[0].Bars[0].To, 0.001)
	assert.InDelta(t, 0.4, s.Lanes[0].Limit, 0.001)
	assert.Contains(t, painted(t, s, 880), "1 h until compaction delete.retention.ms = 3 h")
}

func TestTheHandleOfAnAgeMovesWithTheClock(t *testing.T) {
	r := sliding(func(age api.Span) Race {
		return raceAt(t, age, interval.Interval{Kind: interval.Age, From: known(0)})
	}, 8*api.Day, 4*api.Day, 10*api.Day)
	assert.InDelta(t, 0.8, Of(r).handlePlace(), 0.001)
	r.Now = api.Start.Add(5 * api.Day)
	r.Slider.Ahead = true
	assert.InDelta(t, 0.5, Of(r).handlePlace(), 0.001)
}

func TestANarrowStripKeepsItsLabelsOffTheEndOfALimit(t *testing.T) {
	for _, away := range []api.Span{2 * api.Day, 60 * api.Hour} {
		s := Of(raceAt(t, away, outage(known(away)), horizon(api.Hour, api.Day)))
		assert.Contains(t, painted(t, s, 340), "1 h until compaction delete.retention.ms = 24 h")
	}
}

const second, hour, day = api.Second, api.Hour, api.Day

type intervals = []interval.Interval

func plain(text string) string { return oneLine(strings.ReplaceAll(text, i18n.NBSP, " ")) }

func begun(kind interval.Kind, to interval.Moment) interval.Interval {
	return interval.Interval{Kind: kind, From: known(0), To: to}
}

// retries has failed twice of three times.
func retries() interval.Interval {
	v := begun(interval.Retries, later(8*second))
	v.Marks, v.MarksMax = []interval.Moment{known(0), known(second), later(8 * second)}, 3
	return v
}

func TestALaneIsNamedByWhatItMeasures(t *testing.T) {
	life, kept := begun(interval.Tombstone, known(day)), horizon(hour, day)
	stalled, marker := outage(known(day)), kept
	stalled.Stalled, marker.Marker = true, true
	for want, list := range map[string]intervals{
		"b3 is offline":           {outage(known(day))},
		"b3 is stalled":           {stalled},
		"Tombstone is in the log": {life},
		"The tombstone is kept":   {stalled, kept},
		"The marker is kept":      {stalled, marker},
		"Tombstone retention":     {life, kept},
		"Marker retention":        {life, marker},
		"The mirror retries":      {{Kind: interval.Retries, MarksMax: 3}},
	} {
		assert.Equal(t, want, Of(raceAt(t, day, list...)).Lanes[0].Name)
	}
}

func TestAnOpenQuestionIsNotToldHowManyAttemptsAreAllowed(t *testing.T) {
	r := raceAt(t, 4*second, outage(later(day)), retries())
	lane := Of(r).Lanes[0]
	assert.Regexp(t, `^\D*2\D+3\D*$`, lane.Name)
	assert.Equal(t, "all of them take 8 s", plain(lane.Details[0]))
	assert.Equal(t, []Mark{{Reached: true}, {At: 0.125, Reached: true}, {At: 1}}, lane.Marks)
	r.Undecided = true
	lane = Of(r).Lanes[0]
	assert.Regexp(t, `^\D*2\D*$`, lane.Name)
	assert.Equal(t, "4 s so far", plain(lane.Details[0]))
	assert.Len(t, lane.Marks, 2)
	assert.Zero(t, lane.Limit)
}

func TestALimitTellsWhatDecidesItsLength(t *testing.T) {
	const setting, hundredth = "broker.session.timeout.ms", 90 * api.Millisecond
	const then = ", then delete.retention.ms = 24 h"
	removed, postponed, roll := horizon(hour, day), horizon(hour, day), horizon(hour, day)
	removed.To, removed.Timer, removed.Cancelled = interval.Moment{}, interval.Moment{}, known(hour)
	postponed.Postponed, roll.Kind = true, interval.Roll
	for _, c := range []struct {
		name  string
		limit interval.Interval
		want  string
	}{
		{"no setting", begun(interval.Session, later(5*second)), "5 s"},
		{"a hundredth less", fencing(9*second - hundredth), setting + " = 9 s"},
		{"less still", fencing(9*second - hundredth - 1), "until " + setting + " = 9 s runs out"},
		{"a hundredth more", fencing(9*second + hundredth), setting + " = 9 s"},
		{"more still", fencing(9*second + hundredth + 1), setting + " = 9 s + a delay"},
		{"removed without a horizon", removed, "1 h"},
		{"passed over by compaction", postponed, "1 h until countdown" + then},
		{"a segment's age", roll, "1 h until timestamp" + then},
	} {
		lane := Of(raceAt(t, day, outage(later(2*day)), c.limit)).Lanes[0]
		assert.Equal(t, c.want, plain(lane.Details[0]), c.name)
	}
}

func TestTimesAreRoundedAsPeopleCountThem(t *testing.T) {
	assert.Equal(t, 20*day, rounded(20*day+23*hour), "only the days that are over")
	assert.Equal(t, 19*day+23*hour, rounded(19*day+23*hour))
	assert.Equal(t, 11*second, rounded(10500*api.Millisecond))
	assert.EqualValues(t, 1000, RoundStep(5000, 0.2))
	assert.EqualValues(t, 5000, RoundStep(5001, 0.2))
	assert.Equal(t, (500 * day).MS(), RoundStep((1000*day).MS(), 0.2))
}

func TestASlidersAxisBeginsWithTheDeleteOnlyIfItsOutageDoes(t *testing.T) {
	for _, c := range []struct {
		name   string
		from   interval.Moment
		marker bool
		want   string
	}{
		{"within a minute", known(59 * second), false, "delete"},
		{"a minute later", known(api.Minute), false, ""},
		{"not written yet", later(0), false, ""},
		{"a marker is no delete", known(0), true, ""},
	} {
		limit := horizon(hour, day)
		limit.From, limit.Marker = c.from, c.marker
		s := Of(outages(t, day, limit))
		assert.Equal(t, "b3: time offline", s.Lanes[1].Name, "not the slider's label")
		assert.Equal(t, c.want != "", strings.HasSuffix(painted(t, s, 900), " deleted"), c.name)
	}
}

func TestAnAgeHasMilestonesInPlaceOfLanes(t *testing.T) {
	retention := begun(interval.Retention, later(7*day))
	retention.Config, retention.Configured = "retention.ms", 7*day
	s := Of(raceAt(t, 2*day, begun(interval.Age, interval.Moment{}),
		begun(interval.Compaction, known(2*day)), retention))
	reached := map[string]bool{}
	for _, m := range s.Lanes[0].milestones {
		reached[plain(m.Label)] = m.reached
	}
	assert.Equal(t, map[string]bool{"cleaner runs": true, "retention.ms = 7 d": false}, reached)
	assert.Equal(t, "After 2 d", plain(s.sentence(0)))
	assert.Contains(t, painted(t, s, 900), "retention.ms = 7 d cleaner runs")
	assert.Len(t, s.Lanes, 1)
}

func TestARemoteReadGrowsAgainstALimitThatIsThereBeforehand(t *testing.T) {
	r := raceAt(t, 3*api.Second,
		interval.Interval{Kind: interval.RemoteRead, From: known(0), To: known(3 * api.Second)},
		interval.Interval{Kind: interval.RemoteWait, From: known(0), To: known(4 * api.Second)})
	r.Step, r.Now = 0, api.Start
	before := Of(r)
	assert.Positive(t, before.Lanes[0].Limit)
	assert.Empty(t, before.Lanes[1].Bars)

	r.Now = api.Start.Add(2 * api.Second)
	bars := Of(r).Lanes[1].Bars
	require.Len(t, bars, 1)
	assert.InDelta(t, before.Lanes[0].Limit/2, bars[0].To, 0.01)
}
