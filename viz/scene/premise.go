package scene

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// premise writes what the scene rests on, in room for every value of its control, and returns the
// rest of the stage. Only a bare figure can grow, so another stage that is too low goes without it.
func premise(k ui.Kit, in *view.Input, stage draw.Box) draw.Box {
	const margin, gap = 8, 3
	const stageLeast, fullStageLeast = 300, 460 // the full picture has more parts
	if !in.Bare && (stage.H < stageLeast || !in.Cue.Parts.ByName && stage.H < fullStageLeast) {
		return stage
	}
	words := k.T.Words(theme.Body).In(k.T.Mute)
	if !in.Bare && stage.W < figureWidth { // a phone's picture needs the room
		words.Px = theme.Small
	}
	var height float32
	for _, stop := range append([]*view.Input{in}, in.Stops()...) {
		if stop.Premise != "" {
			line := placePremise(stop, words, stage.Pad(margin, 0))
			height = max(height, max(line.badge.Bottom(), line.box.Bottom())-stage.Y+gap)
		}
	}
	row, stage := stage.CutTop(height, 0)
	if in.Premise == "" {
		return stage
	}
	row = row.Pad(margin, 0)
	line := placePremise(in, words, row)
	group := draw.Group{ID: "premise", Role: draw.RoleNote, Box: row, Say: font.Plain(in.Premise),
		IsPremise: true}
	k.Group(group, func() {
		if in.Badge != "" {
			k.At(draw.Boxes,
				func() { k.Rect(line.badge, draw.Edge(k.T.Mute, 1).Round(line.badge.H/2)) })
			logview.Whole(k, line.badge, words.At(draw.Middle), in.Badge)
			paragraph(k, line.beside, line.opening, words)
		}
		paragraph(k, line.box, line.text, words)
	})
	return stage
}

// premiseLine is the places of a premise's badge, which may be empty, of the opening words beside
// it, and of the rest of the text.
type premiseLine struct {
	badge, beside, box draw.Box
	opening, text      string
}

// placePremise lets the text begin beside the badge, and go on under it.
func placePremise(in *view.Input, words draw.Words, row draw.Box) premiseLine {
	const padding = 8
	line := premiseLine{box: row, text: in.Premise}
	if in.Badge != "" {
		row.H = theme.Leading(words.Px)
		line.badge, line.beside = row.CutLeft(words.Width(in.Badge)+2*padding, padding)
		line.opening, line.text = cutFirstLine(in.BadgeNote, words, line.beside.W)
		line.box = row.Shift(0, row.H)
	}
	line.box.H = 0
	if line.text != "" {
		line.box.H = textHeight(line.text, words, line.box.W)
	}
	return line
}

// cutFirstLine cuts a text at the last space that fits a width and is outside its markup.
func cutFirstLine(text string, words draw.Words, width float32) (first, rest string) {
	for end := len(text); end > 0; end = strings.LastIndexByte(text[:end], ' ') {
		first = text[:end]
		isWhole := strings.Count(first, "`")%2 == 0 && strings.Count(first, "**")%2 == 0
		if isWhole && len(font.Wrap(words.Face, words.Px, first, width)) == 1 {
			return first, strings.TrimSpace(text[end:])
		}
	}
	return "", text
}
