package scene

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/timestrip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// A picture is whole in either of these sizes. In less room it leaves things out.
var tallPicture, widePicture = draw.P(360, 330), draw.P(720, 240)

var twinIDs = [2]string{"own", "other"}

const twinHeading, twinGap, twinMargin = 22, 8, 12

// twins draws the pictures of two runs under their names, and the slider of the setting in which
// they differ. Nothing in either can be pressed, because a command acts on neither.
func twins(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	if in.Panel != nil && in.Panel.Slider != nil {
		setting := in.Panel.Slider
		strip := timestrip.Listed(setting.Label, setting.Values, setting.Tones, setting.At)
		var row draw.Box
		row, area = area.CutBottom(strip.Height(area.W), airLeast)
		in.Room.Rail = strip.Draw(k, row)
	}
	hits, halves := len(k.Hits), halvesOf(k, area, in.Cue.Subject == nil)
	for i, run := range []view.Input{*in, *in.Twin} {
		if halves[i].Empty() {
			continue
		}
		name, words := strings.ReplaceAll(run.Name, "`", ""), k.T.Words(theme.Lead).Bold()
		heading, box := halves[i].CutTop(twinHeading, 0)
		heading = heading.Pad(twinMargin, 0)
		title := name
		if words.Size(theme.Tiny).Width(name) > heading.W { // the verdict has the rest
			title, _, _ = strings.Cut(name, ": ")
		}
		k.Group(draw.Group{ID: twinIDs[i], Role: draw.RoleNote, Say: name, Box: halves[i]}, func() {
			k.At(draw.Labels, func() {
				k.TextIn(heading, title, logview.Fitting(title, heading.W, words))
			})
			alone(k, &run, box, form)
		})
	}
	k.Hits = k.Hits[:hits]
}

// alone draws a run as if a box were the whole frame.
func alone(k ui.Kit, run *view.Input, box draw.Box, form view.Form) {
	if run.Cue.Subject != nil {
		k.T = legible(k.T)
	}
	start := lengthsOf(k.Frame)
	run.W, run.H, run.Theme, run.Name = box.W, box.H, k.T, ""
	picture(k, run, draw.B(0, 0, box.W, box.H), form)
	start.shiftRest(k.Frame, draw.P(box.X, box.Y))
}

// halvesOf divides an area in the way that suits the pictures best, and draws the line between.
// Where both ways do, a grid has the long rows. An area too small for two goes to the second.
func halvesOf(k ui.Kit, area draw.Box, isGrid bool) [2]draw.Box {
	const roomLeast, besideHeightMost = 0.45, 500
	left, right := area.CutLeft((area.W-twinGap)/2, twinGap)
	upper, lower := area.CutTop((area.H-twinGap)/2, twinGap)
	line, middle := draw.Edge(k.T.Line, 1).MayCross(), area.Mid()
	switch above, beside := roomIn(upper), roomIn(left); {
	case max(above, beside) < roomLeast:
		return [2]draw.Box{{}, area}
	case above > beside, isGrid && above == 1:
		k.Line(line, draw.P(area.X, middle.Y), draw.P(area.Right(), middle.Y))
		return [2]draw.Box{upper, lower}
	}
	spare := max(area.H-besideHeightMost, 0) / 2 // so that the names stay close to the pictures
	k.Line(line, draw.P(middle.X, area.Y+spare), draw.P(middle.X, area.Bottom()-spare))
	return [2]draw.Box{left.Pad(0, spare), right.Pad(0, spare)}
}

// roomIn is the share, of at most 1, that a box has of the size in which a picture is whole.
func roomIn(box draw.Box) float32 {
	share := func(size draw.Pt) float32 { return min(box.W/size.X, box.H/size.Y, 1) }
	return max(share(tallPicture), share(widePicture))
}
