package scene

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Build fills a frame with the picture of a moment.
func Build(f *draw.Frame, in *view.Input) {
	f.Reset(in.W, in.H, in.Theme.Paper)
	k := ui.Kit{Pen: draw.On(f), T: in.Theme}
	defer k.Done()
	if in.Bare && in.Steps != nil {
		steppedFigure(k, in)
		return
	}
	if in.Bare {
		bare(k, in)
		return
	}
	if in.Panel != nil {
		f.Title = in.Panel.Title
		f.Say = in.Panel.Caption
		if goals := in.Panel.Goals; f.Say == "" && len(goals) > 0 {
			f.Say = goals[len(goals)-1].Text
		}
	}
	content(k, in)
	if in.Menu != nil {
		menu(k, in)
	}
	if in.Tip != "" {
		k.Tip(in.Hover, in.Tip, draw.B(0, 0, in.W, in.H))
	}
}

// content draws the parts that the chrome has.
func content(k ui.Kit, in *view.Input) {
	if in.Steps != nil {
		stepByStep(k, in)
		return
	}
	switch in.Chrome {
	case view.Plate:
		figure(k, in)
	case view.Canvas:
		form, stage := view.FormCanvas, draw.B(0, 0, in.W, in.H).Pad(0, 8)
		if in.Figure { // the same margins as in its still
			form = view.FormFigure
		} else {
			stage = premise(k, in, stage)
		}
		onStage(k, in, stage, form)
	default:
		if in.Panel != nil && in.Panel.Slide != "" {
			slide(k, in)
			break
		}
		if onSandbox(in) {
			sandbox(k, in)
			break
		}
		p := arrange(k, in)
		if !in.NoHeader {
			header(k, in, p.header)
		}
		if !p.stage.Empty() {
			onStage(k, in, premise(k, in, p.stage), p.form)
		}
		words(k, in, p.words)
		transport(k, in, p.transport, p.form)
	}
	light(k, in)
}

// slide draws the picture of a presentation, and its line.
func slide(k ui.Kit, in *view.Input) {
	const lineSize, lineRows, margin = 19, 2, 16
	line, stage := draw.B(0, 0, in.W, in.H).CutBottom(lineRows*theme.Leading(lineSize), 0)
	onStage(k, in, premise(k, in, stage.Pad(0, stageUnder)), formOf(in))
	paragraph(k, line.Pad(margin, 0), in.Panel.Slide, k.T.Words(lineSize).Bold().At(draw.Middle))
}

// onStage draws the worlds, or what has been counted in many.
func onStage(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	if in.TimeBar != nil {
		area = in.TimeBar.DrawUnder(k, area)
	}
	if in.Odds != nil {
		odds(k, in, area)
		return
	}
	if in.Twin != nil {
		twins(k, in, area, f)
		return
	}
	if in.Cue.Subject == nil {
		picture(k, in, area, f)
		return
	}
	defer setTheme(in, k.T)
	k.T = legible(k.T)
	setTheme(in, k.T)
	zoom, area := magnification(in, area)
	k.Scaled(draw.P(area.X, area.Y), zoom, func() {
		picture(k, in, draw.B(area.X, area.Y, area.W/zoom, area.H/zoom), f)
	})
}

// legible is a theme for the picture of a subject, which has no small print.
func legible(t *theme.Theme) *theme.Theme {
	larger := *t
	larger.Least = theme.Body
	return &larger
}

// The size of the stage that a picture is designed for, and the largest that it fills. The full
// picture has more parts.
var (
	stageUsual, stageMost         = draw.P(780, 460), draw.P(920, 640)
	fullStageUsual, fullStageMost = draw.P(1280, 640), draw.P(1440, 900)
)

// magnification makes the labels on a large stage as large as the prose; a presentation is
// enlarged as a whole. It returns the part of the area that the picture then gets.
func magnification(in *view.Input, area draw.Box) (zoom float32, used draw.Box) {
	const likeProse, steps = 1.25, 8
	if in.Bare || in.Beside != nil {
		return 1, area
	}
	usual, most := stageUsual, stageMost
	if hasBoard(in) {
		usual, most = boardStageUsual, boardStageMost
		if in.Machine.Board.Level != nil && area.W < levelBesideWidth {
			most.Y = levelUnderHeight
		}
	} else if !in.Cue.Parts.ByName {
		usual, most = fullStageUsual, fullStageMost
	}
	zoom = min(max(min(area.W/usual.X, area.H/usual.Y), 1), likeProse)
	zoom = float32(int(zoom*steps)) / steps
	margin := func(has, fills float32) float32 {
		return float32(int(max(has-float32(fills*zoom), 0) / 2))
	}
	return zoom, area.Pad(margin(area.W, most.X), margin(area.H, most.Y))
}

func setTheme(in *view.Input, t *theme.Theme) {
	in.Theme = t
	if in.Beside != nil {
		in.Beside.Theme = t
	}
}

// light rings what the sentence speaks of, wherever the picture shows it.
func light(k ui.Kit, in *view.Input) {
	if len(in.Lit) == 0 {
		return
	}
	k.At(draw.Fx, func() {
		for i := range k.Frame.Hits {
			h := &k.Frame.Hits[i]
			name, ok := strings.CutPrefix(h.Line, "select ")
			if !ok || h.Drag != draw.NoDrag || !slices.Contains(in.Lit, name) {
				continue
			}
			k.Rect(h.Box.Inset(-6), draw.Edge(in.Theme.Focus.Fade(0.4), 4).Round(12).MayCross())
		}
	})
}
