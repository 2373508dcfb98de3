package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const (
	navWidth  = 76
	buttonGap = 6
)

// play is a position in Panel.Transport.
const play = 2

// transport draws Back, Next and the stops. While the reader experiments, it has the tools above
// them and the lanes below.
func transport(k ui.Kit, in *view.Input, b draw.Box, f view.Form) {
	band(k, b, b.Y)
	p := in.Panel
	if p == nil {
		return
	}
	if in.W < figureWidth {
		narrowFoot(k, in, b)
		return
	}
	b = b.Pad(24, 0)
	if f == view.FormFigure {
		b = b.Pad(-8, 0)
	}
	if !p.Reading {
		toolRow(k, in, draw.B(b.X, b.Y+8, b.W, toolHeight))
		_, b = b.CutTop(toolRowHeight, 0)
	}
	row := draw.B(b.X, b.Y+8, b.W, transportHeight-16)
	_, row = row.CutLeft(buttons(k, p, row), 16)
	row = modeButton(k, p, row)
	if !p.Reading && f != view.FormFigure {
		lanes(k, in, &row, b)
	}
	slider(k, in, row.Pad(10, 2))
}

// narrowFoot is the transport of a phone, with the stops in a row of their own.
func narrowFoot(k ui.Kit, in *view.Input, b draw.Box) {
	const size = 44
	row, stops := draw.B(b.X+12, b.Bottom()-size-4, b.W-24, size), b.Pad(24, 0)
	stops.Y, stops.H = b.Y+16, 32
	if !in.Panel.Reading {
		stops.Y = b.Y + 1
		toolRow(k, in, draw.B(b.X+12, b.Y+34, b.W-24, toolHeight))
	}
	buttons(k, in.Panel, row)
	modeButton(k, in.Panel, row)
	slider(k, in, stops)
}

// buttons draws Back and Next, with Play before them for experiments, and returns their width. A
// panel without navigation gets all of its transport buttons instead.
func buttons(k ui.Kit, p *view.Panel, b draw.Box) float32 {
	list := p.Transport
	if len(p.Navigation) >= 2 && len(p.Transport) > play {
		list = p.Navigation
		if !p.Reading {
			list = []view.Button{p.Transport[play], p.Navigation[0], p.Navigation[1]}
		}
	}
	x := b.X
	k.At(draw.UI, func() {
		for _, it := range list {
			box := draw.B(x, b.Y, b.H, b.H)
			if it.Icon == ui.NoIcon {
				box.W = max(navWidth, k.T.Words(theme.Body).Bold().Width(it.Label)+24)
				navButton(k, box, it)
			} else {
				k.Round(box, it.Icon, sayOf(it))
			}
			x += box.W + buttonGap
		}
	})
	return x - buttonGap - b.X
}

func sayOf(it view.Button) ui.Say {
	return ui.Say{Line: it.Line, Tip: it.Tip, Name: it.Label, Off: it.Off, On: it.On}
}

// modeButton draws the way back to reading at the right end of a row, with the switch
// for the full picture where it fits, and returns what is left of the row.
func modeButton(k ui.Kit, p *view.Panel, row draw.Box) draw.Box {
	const timelineLeast = 320
	for i, it := range []view.Button{p.Experiment, p.Picture} {
		box, rest := row.CutRight(k.T.Words(theme.Body).Bold().Width(it.Label)+24, 12)
		if it.Line != "" && !it.Off && (i == 0 || rest.W >= timelineLeast) {
			k.At(draw.UI, func() { navButton(k, box, it) })
			row = rest
		}
	}
	return row
}

// flatButton draws a button with its icon or else its label. One that is On stands out.
func flatButton(k ui.Kit, b draw.Box, it view.Button, words draw.Words, radius float32) {
	style := draw.Fill(k.T.Card).Edged(k.T.Line, 1)
	switch {
	case it.Off:
		style, words = draw.Edge(k.T.Line, 1).Dashed(4, 3), words.In(k.T.Mute)
	case it.On:
		style, words = draw.Fill(k.T.Wood), words.In(k.T.Pale)
	}
	k.Rect(b, style.Round(radius))
	if it.Icon == ui.NoIcon {
		k.TextIn(b, it.Label, words.At(draw.Middle))
	}
	k.Icon(it.Icon, b.Mid(), 13, words.Colour)
	k.Hit(draw.Hit{Box: b, Line: it.Line, Tip: it.Tip, Say: it.Label, Off: it.Off})
}

func navButton(k ui.Kit, b draw.Box, it view.Button) {
	it.On = it.Line == "next" || it.Line == "picture" && it.On
	flatButton(k, b, it, k.T.Words(theme.Body).Bold(), b.H/2)
}

// toolRow draws the menus of an experiment, as far as they fit.
func toolRow(k ui.Kit, in *view.Input, b draw.Box) {
	actions := fitting(k, barActions(in), b.W)
	left, _ := b.CutLeft(barWidth(k, actions), 0)
	actionBar(k, actions, left)
}

// barActions is the action bar. It opens the incident, unless that stands beside the stage.
func barActions(in *view.Input) []view.Button {
	list := slices.Clone(in.Panel.ActionBar)
	if running(in) && !beside(in) {
		list = slices.Insert(list, min(len(list), 1), in.Panel.IncidentButton)
	}
	return list
}

const barGap = 4

func barButtonWidth(k ui.Kit, it view.Button) float32 {
	if it.Icon != ui.NoIcon {
		return 28
	}
	return max(k.T.Words(theme.Small).Width(it.Label)+12, 32)
}

func barWidth(k ui.Kit, list []view.Button) (width float32) {
	for _, it := range list {
		width += barButtonWidth(k, it) + barGap
	}
	return max(width-barGap, 0)
}

// fitting drops the last buttons of a bar until it fits a width.
func fitting(k ui.Kit, list []view.Button, width float32) []view.Button {
	for len(list) > 0 && barWidth(k, list) > width {
		list = list[:len(list)-1]
	}
	return list
}

// actionBar draws small buttons that end at the right edge of a box.
func actionBar(k ui.Kit, list []view.Button, box draw.Box) {
	x := box.Right() - barWidth(k, list)
	for _, item := range list {
		b := draw.B(x, box.Y, barButtonWidth(k, item), box.H)
		k.At(draw.UI, func() { flatButton(k, b, item, k.T.Words(theme.Small), 7) })
		x = b.Right() + barGap
	}
}
