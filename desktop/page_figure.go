package desktop

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"highwater/desktop/figure"
	"highwater/desktop/prose"
	"highwater/publish/article"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/theme"
)

// A figure is laid out in one of two widths, as on the site, and then scaled to its place.
const (
	wideFigure, narrowFigure = 720, 360
	// leastScale keeps its smallest text legible.
	leastScale, mostNarrowScale = 0.85, 1.25
	// leastSteppedScale keeps a step's picture, words and buttons in a low window together.
	leastSteppedScale = 0.78
	// leastTriedScale does the same for a try's picture and its result.
	leastTriedScale = 0.7
	// lowScale keeps its labels at 12 points in a low window, as in web/css/chapter.css.
	lowScale      = 0.925
	awaitedHeight = 440
)

func figureWidthIn(room float32) float32 {
	if room < wideFigure*leastScale {
		return narrowFigure
	}
	return wideFigure
}

// figurePrefix begins the ids of a figure's controls, which go on with its index.
const figurePrefix = "figure/"

// figureOf returns the figure that a control belongs to, or nil.
func (p *page) figureOf(id string) *pageFigure {
	_, rest, _ := strings.Cut(id, figurePrefix)
	number, _, _ := strings.Cut(rest, "/")
	index, err := strconv.Atoi(number)
	if err != nil || index < 0 || index >= len(p.figures) {
		return nil
	}
	return &p.figures[index]
}

// figureView draws one figure at one place.
type figureView struct {
	pageColumn
	*figure.Player
	index   int
	picture draw.Box
}

func (v figureView) id(name string) string {
	return figurePrefix + strconv.Itoa(v.index) + "/" + name
}

// questionHead is how much of a question must be on screen for a reader to notice it, in points.
const questionHead = 110

// figure draws the picture, its line and its controls, and then its caption and its exercise.
func (c pageColumn) figure(index int) { c.figureAsking(index, c) }

// figureAsking is figure with the exercise in a given column, which may be the figure's own.
func (c pageColumn) figureAsking(index int, asking pageColumn) {
	f, top := &c.page.figures[index], c.y
	defer func() { f.height = c.y - top - f.pin.shift }()
	f.pin.shift = 0
	if f.player == nil {
		c.awaited(index)
		return
	}
	defer c.guardFigure(f)
	v := figureView{pageColumn: c, Player: f.player, index: index}
	exercise := figureView{pageColumn: asking, Player: f.player, index: index}
	f.pin.isAsked = f.pin.isBeside && asking.y+questionHead <= c.view.Bottom()
	if c.visible(draw.B(c.x, c.y, c.width, cmp.Or(f.height, awaitedHeight)+f.pin.travel)) {
		f.player.SetLook(c.figureLook(v.layoutWidth()))
	}
	if v.AsksFirst {
		exercise.exercise()
		asking.y += controlsGap
	}
	under := v.lineHeight() + controlsHeight + v.tryRowHeight()
	v.picture = v.placePicture(f, under)
	v.pinPicture(f, under)
	f.box = v.picture
	f.box.H += under
	f.share = f.box.Meet(c.view).H / min(f.box.H, c.view.H)
	v.drawPicture()
	v.ringStandIn(index)
	v.followTry(f)
	v.followSteps(f)
	v.drawUnderPicture()
	if v.Quiz != nil {
		v.Quiz.InView = v.AsksFirst || asking.y+questionHead <= c.view.Bottom()
	}
	if !v.AsksFirst {
		exercise.exercise()
	}
}

func (v figureView) drawUnderPicture() {
	t := v.kit.T
	if line := v.row(v.lineHeight()); v.visible(line) {
		v.drawLine(line.Pad(0, lineMargin), t.Words(lineSize))
	}
	v.drawControls(draw.B(v.picture.X, v.row(controlsHeight).Y, v.picture.W, controlsHeight))
	if v.tryRowHeight() > 0 {
		v.drawTryButton(v.row(v.tryRowHeight()))
	}
	if v.page.figures[v.index].hasPanelBelow() {
		v.drawPanel()
	}
	v.drawTaught()
	if v.Refusal != "" && v.Task == nil && v.Panel() == nil {
		v.rich(v.Refusal, t.Words(lineSize).In(t.Gone.Edge))
	}
	if v.Caption != "" {
		v.verbatim(v.Caption, t.Words(lineSize).In(t.Mute))
	}
}

// placePicture takes the next row, and leaves some height for what stands under it.
func (v figureView) placePicture(f *pageFigure, under float32) draw.Box {
	if v.gameRoom() > 0 {
		return v.placeGame(under)
	}
	scale := v.width / v.Frame.W
	if v.Frame.W == narrowFigure {
		scale = min(scale, mostNarrowScale)
	} else if v.view.H < largeHeight && v.page.scene == nil {
		scale = min(scale, lowScale) // so that it fits with the words that lead to it
	}
	least := float32(lowScale)
	switch {
	case v.ShowsSteps():
		least = leastSteppedScale
	case v.HasTry() && f.hasPanelBelow():
		least, under = leastTriedScale, under+f.tryCard.answer
	case f.pin.isBeside:
		least = leastScale
	}
	scale = min(scale, max((v.view.H-under-v.px)/v.Frame.H, least))
	row := v.row(float32(int(v.Frame.H * scale)))
	return row.Pad(float32(int(v.width-v.Frame.W*scale)/2), 0)
}

// awaited keeps the place of a figure that is being opened, or shows why it cannot be.
func (c pageColumn) awaited(index int) {
	f := &c.page.figures[index]
	if _, hasStopped := errors.AsType[*fault](f.problem); hasStopped {
		c.recovery(index)
		return
	}
	if f.problem != nil {
		c.problem(f.problem)
		return
	}
	b := c.row(cmp.Or(f.height, awaitedHeight))
	f.share = b.Meet(c.view).H / b.H
	c.kit.Rect(b, draw.Fill(c.kit.T.Panel).Round(cardRadius))
}

const lineSize, lineMargin = 15, 4

// lineHeight is the room for the line, which is the same throughout the figure.
func (v figureView) lineHeight() float32 {
	rows := float32(2)
	if v.width < wideFigure*leastScale {
		rows++
	}
	if v.IsMachine && v.width < wideFigure*leastScale {
		rows++
	}
	if !v.IsMachine && !v.HasLines && !v.HasTry() || v.Game() != nil || v.ShowsSteps() {
		return 0
	}
	return rows*theme.Leading(lineSize) + 2*lineMargin
}

// drawLine centres the line in the top of a box.
func (v figureView) drawLine(b draw.Box, w draw.Words) {
	if v.Game() != nil {
		return
	}
	text := v.Line()
	isBelow := !v.isTalking() && !v.page.figures[v.index].pin.isAsked
	if v.PointsToQuestion() && text != "" && isBelow {
		text = v.say("embed.question-below") + " " + text
	}
	for _, line := range wrap(text, w, b.W) {
		var row draw.Box
		row, b = b.CutTop(theme.Leading(w.Px), 0)
		v.kit.TextIn(row, strings.TrimSpace(line), w.At(draw.Middle))
	}
}

// place turns shares of the picture into a box of the window.
func (v figureView) place(b bare.Box) draw.Box {
	p := v.picture
	return draw.B(p.X+b[0]*p.W, p.Y+b[1]*p.H, b[2]*p.W, b[3]*p.H)
}

// drawPicture draws the frame with what can be done in it.
func (v figureView) drawPicture() {
	if v.visible(v.picture) {
		if v.Theme != "" { // it may be of the other kind than the page
			v.kit.Rect(v.picture, draw.Fill(v.Frame.Ground).Round(cardRadius))
		}
		v.embedScaled(v.Frame, v.picture, v.view)
		v.drawTies()
		if v.CanHurry() {
			v.clickable(v.picture, "page/"+v.id("hurry"), "", v.Hurry)
		}
	}
	v.offerMoves()
	v.offerHandle()
	v.offerTimeBar()
}

// embedScaled draws a frame in the width of a box, on the layer of the page and within a clip.
func (c *column) embedScaled(src *draw.Frame, b, clip draw.Box) {
	frame := c.kit.Frame
	ops, hits, boxes := len(frame.Ops), len(frame.Hits), len(frame.Boxes)
	c.kit.Scaled(draw.P(b.X, b.Y), b.W/src.W, func() { draw.Nest(frame, src, b, draw.Box{}) })
	frame.Hits = frame.Hits[:hits]
	for i := ops; i < len(frame.Ops); i++ {
		frame.Ops[i].Layer = draw.UI
	}
	for i := boxes; i < len(frame.Boxes); i++ {
		frame.Boxes[i] = frame.Boxes[i].Meet(clip)
	}
}

// draws reports whether the figure's present picture has an object.
func (f *pageFigure) draws(object string) bool {
	return slices.ContainsFunc(vector.AppendNames(nil, f.player.Frame), func(s vector.Shape) bool {
		return slices.Contains(strings.Fields(s.Names), object)
	})
}

// drawTies notes where the objects of terms are, and rings those that are lit or being read of.
func (v figureView) drawTies() {
	const apart, radius, tenthsInPoint = 3, 10, 10
	spoken, hand := v.page.figures[v.index].spoken, &v.page.hand
	if len(spoken) == 0 {
		return
	}
	scale := v.picture.W / v.Frame.W / tenthsInPoint
	for _, shape := range vector.AppendNames(nil, v.Frame) {
		b := draw.B(v.picture.X+float32(shape.X)*scale, v.picture.Y+float32(shape.Y)*scale,
			float32(shape.W)*scale, float32(shape.H)*scale)
		for name := range strings.FieldsSeq(shape.Names) {
			t := tiePlace{tie{figure: v.index, object: name}, b.Meet(v.view)}
			if !slices.Contains(spoken, name) || slices.Contains(hand.ties, t) {
				continue
			}
			isNamed := func(l *article.Link) bool { return l.Object.Name == name }
			hand.ties = append(hand.ties, t)
			if hand.lit() == t.tie {
				v.kit.Rect(b.Inset(-apart), prose.Lit.Round(radius))
			} else if slices.ContainsFunc(v.page.linksBeingRead(v.index), isNamed) {
				v.kit.Rect(b.Inset(-apart), prose.Cued.Round(radius))
			}
		}
	}
}
