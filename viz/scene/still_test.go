package scene

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/i18n"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// still makes the input of a film's moment.
func still(t testing.TB, f *film, step int, phase float32, w, h float32) *view.Input {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	cache := view.NewCache()
	plan := story.Make(f, nil, nil)
	in := &view.Input{W: w, H: h, Theme: theme.Light(), Texts: texts, Lang: i18n.EN, Cache: cache,
		Overview: view.NewOverview(f, cache), Phase: phase, View: view.View{Zoom: 1},
		Screen: filesScreen{}}
	in.After = f.World(step)
	in.Before = in.After
	if step > 0 {
		in.Before = f.World(step - 1)
		in.Step, in.Beat = f.Step(step), plan.Beats[step-1]
	}
	in.Cleanings = [2][]view.Cleaning{view.Cleanings(in.Before), view.Cleanings(in.After)}
	in.Panel = panelFor(in)
	in.Track = trackFor(f, &plan, step)
	return in
}

func panelFor(in *view.Input) *view.Panel {
	b := func(icon ui.Icon, line string) view.Button {
		return view.Button{Icon: icon, Line: line,
			Label: line, Tip: line}
	}
	return &view.Panel{Part: "Storage", Title: "Where a topic's records are on disk",
		StopOf: "Stop 3 of 6",
		Caption: "The segment is full: 1 044 420 bytes and 5070 more would pass `segment.bytes`. " +
			"The broker closes it and goes on in a new file that is named after its first offset.",
		Clock: "1.8 s passed",
		Tools: []view.Button{b(ui.Menu, "panel lessons"), {Label: "RU", Line: "lang ru"},
			b(ui.Moon, "theme dark"), b(ui.Share, "panel link"), b(ui.Help, "panel keys")},
		Transport: []view.Button{b(ui.ToStart, "begin"), b(ui.Back, "back"), b(ui.Play, "toggle"),
			b(ui.Forward, "step"), b(ui.ToEnd, "end")},
		Question: &view.Question{Text: "How many files will there be after 600 records?",
			Answers: []view.Button{{Label: "one"}, {Label: "two"}, {Label: "three"}}},
		Why: []view.Why{{Title: "Why was the segment closed?",
			Text: "A roll comes when size + incoming > segment.bytes: " +
				"1 044 420 + 5070 > 1 048 576.", Source: "segment.bytes · LogSegment.shouldRoll"}},
	}
}

func trackFor(f *film, plan *story.Plan, step int) *view.Track {
	tr := &view.Track{Total: plan.Total, Now: plan.Beat(step)}
	lane := view.TrackLane{Name: "Broker 1"}
	for n := 1; n <= f.Len(); n++ {
		lane.Marks = append(lane.Marks, view.Mark{At: plan.Beat(n), Tone: view.ToneFlight,
			Line: "seek", Tip: "x"})
		tr.Stops = append(tr.Stops, view.TrackStop{At: plan.Beat(n), Now: n == step})
	}
	tr.Lanes = []view.TrackLane{lane, {Name: "Broker 2"}, {Name: "Broker 3"}}
	return tr
}
