package timestrip

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func frameOf(s *Strip, width float32) *draw.Frame {
	var frame draw.Frame
	frame.Reset(width, s.Height(width), theme.Light().Paper)
	k := ui.Kit{Pen: draw.On(&frame), T: theme.Light()}
	s.Draw(k, draw.B(0, 0, width, s.Height(width)))
	k.Done()
	return &frame
}

func TestAControlOffersItsOtherValues(t *testing.T) {
	for _, c := range []struct {
		name   string
		slider Slider
		// offers are the commands, filled the number of values that look chosen.
		offers, says string
		filled       int
	}{
		{"a switch that is off", Slider{Form: subject.Switch, Ready: true},
			"slide 1;", "acks: 1", 0},
		{"one that is on", Slider{Form: subject.Switch, Ready: true, Handle: Tick{Value: 1}},
			"slide 0;", "acks: all", 1},
		{"buttons", Slider{Form: subject.Buttons, Ready: true}, "slide 0;slide 1;", "acks: 1", 1},
		{"arrows, with no choice yet", Slider{Form: subject.Arrows, Ready: true, Pending: true},
			"slide 0;slide 1;", "acks", 0},
		{"buttons that are not ready", Slider{Form: subject.Buttons}, "", "acks: 1", 1},
		{"a handle", Slider{Ready: true}, SlideLine + ";", "acks: 1", 1},
		{"one that is not ready", Slider{}, "", "acks: 1", 0},
	} {
		ticks := []Tick{{Label: "1"}, {Label: "all", Value: 1}}
		c.slider.Label, c.slider.Handle = "acks", ticks[c.slider.Handle.Value]
		frame := frameOf(Plain(c.slider, ticks), 400)
		offers, filled := "", 0
		for _, hit := range frame.Hits {
			if hit.Line != "" && !hit.Off {
				offers += hit.Line + ";"
			}
		}
		for _, op := range frame.Ops {
			if op.Fill == theme.Light().Wood && op.Text == "" && op.W > op.H {
				filled++
			}
		}
		assert.Equal(t, c.offers, offers, c.name)
		assert.Equal(t, c.says, frame.Groups[1].Say, c.name)
		assert.Equal(t, c.filled, filled, c.name)
	}
}

func TestALimitIsAFindingWhileTheOutageEndsBeforeIt(t *testing.T) {
	for away, hidden := range map[api.Span]bool{12 * hour: true, 2 * day: false} {
		race := outages(t, away, horizon(hour, day))
		race.Slider.HasFindings = true
		var findings []bool
		for _, shape := range vector.AppendFrame(nil, frameOf(Of(race), 720)) {
			if strings.Contains(shape.Text, "delete.retention.ms") {
				findings = append(findings, shape.Finding != "")
			}
		}
		assert.Equal(t, []bool{hidden}, findings, away)
	}
}

func TestAnOutageIsNotInTimeBeforeItHasEnded(t *testing.T) {
	race := outages(t, 12*hour, horizon(hour, day))
	race.Harmless = true
	assert.NotEmpty(t, Of(race).Lanes[1].InTime)
	race.Intervals[0].To.Step = race.Step + 1
	assert.Empty(t, Of(race).Lanes[1].InTime)
}

func TestALaneShowsTheFullestTextThatFits(t *testing.T) {
	const away = 16 * second
	late := Of(raceAt(t, away, outage(known(away)), fencing(8*second)))
	ahead := outages(t, 2*day, horizon(hour, day))
	ahead.Slider.Ahead = true
	dragged := Of(outages(t, 2*day, horizon(hour, day)))
	for _, c := range []struct {
		name  string
		strip *Strip
		width float32
		text  string
		shown bool
	}{
		{"a setting with its value", late, 900, "timeout.ms = 9 s runs out", true},
		{"in a row of its own on a phone", late, 360, "timeout.ms = 9 s runs out", true},
		{"or only its name", late, 230, "ISR broker.session.timeout.ms b3", true},
		{"a length beside a name", late, 360, "b3 is offline 16 s", true},
		{"a bar with a length is not called late", late, 900, "too late", false},
		{"that of a handle is", dragged, 900, "too late", true},
		{"unless it is too short", Of(outages(t, 26*hour, horizon(hour, day))), 900,
			"too late", false},
		{"a hint above the handle", dragged, 900, "drag to end it sooner", true},
		{"not on a phone", dragged, 599, "drag", false},
		{"not before its stop", Of(ahead), 900, "drag", false},
		{"not over the limit", Of(outages(t, day, horizon(hour, day))), 900, "drag", false},
		{"not for a limit of one part", Of(outages(t, 2*day, fencing(hour))), 900, "drag", false},
		{"a shortened strip has no limits", dragged.Shortened(), 900, "retention", false},
	} {
		assert.Equal(t, c.shown, strings.Contains(painted(t, c.strip, c.width), c.text), c.name)
	}
}

func TestALengthStandsWhereItHidesLeast(t *testing.T) {
	const axisX, axisTenth = 186, 40 // in a width of 600
	for name, c := range map[string]struct {
		bars         []Bar
		marks, tenth int
	}{
		"after its bar":                 {[]Bar{{To: 0.3}}, 0, 3},
		"at the end of a long one":      {[]Bar{{From: 0.5, To: 1}}, 1, 9},
		"before one with marks":         {[]Bar{{From: 0.5, To: 1}}, 2, 4},
		"over it, if nothing is free":   {[]Bar{{To: 1}}, 2, 9},
		"clear of an overhang":          {[]Bar{{To: 1}, {0.6, 1, Overhang}}, 0, 0},
		"unless that leaves it no room": {[]Bar{{To: 1}, {0.05, 1, Overhang}}, 0, 9},
		"or it would hide a short part": {[]Bar{{To: 1}, {0.15, 1, Overhang}}, 0, 9},
	} {
		lane := Lane{Details: []string{"16 s"}, Bars: c.bars, Marks: make([]Mark, c.marks)}
		ops := frameOf(&Strip{Lanes: []Lane{lane}}, 600).Ops
		assert.Equal(t, c.tenth, int(ops[len(ops)-1].X-axisX)/axisTenth, name)
	}
}

func TestACrowdedAxisLabelsWhereTheOutcomeChanges(t *testing.T) {
	var values []string
	tones := make([]subject.Tone, 13)
	for i := range tones {
		values = append(values, fmt.Sprint("value-", i))
	}
	for i := 4; i < len(tones); i++ {
		tones[i] = subject.Bad
	}
	s := Listed("Size", values, tones, 8)
	assert.Regexp(t, "^Size value-8 value-0 value-12 value-3", painted(t, s, 420))
	s.Slider.Thresholds = []Tick{{Value: 6, Label: "edge"}}
	assert.Regexp(t, "^Size value-8 edge value-0 value-12 value-3", painted(t, s, 420))
	s.Slider.Thresholds = append(s.Slider.Thresholds, Tick{Value: 3, Label: "rim"})
	assert.Equal(t, "Size value-8 edge rim value-0 value-12", painted(t, s, 900))
}
