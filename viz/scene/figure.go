package scene

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// figure draws the form of an article and of a phone: the claim, the stage, a sentence or two, the
// question where one is asked, and the transport with the stops.
func figure(k ui.Kit, in *view.Input, p plan) {
	narrow := in.W < figureWidth
	stage := p.stage
	if in.Panel == nil {
		onStage(k, in, stage, view.FormFigure)
		return
	}
	if in.NoHeader {
		_, stage = stage.CutTop(8, 0)
	} else {
		stage = figureHead(k, in, p.header, stage)
	}
	if p.incident.W < in.W { // else it covers the stage
		words, stage := figureWords(k, in, stage, narrow)
		onStage(k, in, stage, view.FormFigure)
		words()
	}
	if !p.transport.Empty() {
		figureFoot(k, in, p.transport, narrow)
	}
}

// figureHead writes the title, over two lines if it must, and returns what is left of the stage.
func figureHead(k ui.Kit, in *view.Input, b, stage draw.Box) draw.Box {
	t, p := in.Theme, in.Panel
	w := t.Words(theme.Lead).Bold()
	small := t.Words(theme.Small).In(t.Mute)
	right := b.Right() - 16
	if in.W >= figureWidth && in.Chrome != view.Plate && !in.Figure {
		right = toolButtons(k, p, []ui.Icon{ui.Menu, ui.Split}, draw.B(0, 10, right, 28), 28)
	}
	counter := p.StopShort
	if in.Chrome == view.Plate { // a still leads to no other stop
		counter = ""
	}
	stop := small.Width(counter)
	write(k, draw.B(right-stop-10, 12, stop+2, 24), counter, small)
	room := right - stop - 22 - 16
	if w.Width(p.Title) <= room {
		write(k, draw.B(16, 12, room, 24), p.Title, w)
		return stage
	}
	lead := theme.Leading(theme.Lead) - 2
	h := draw.RichHeight(p.Title, w, room, lead)
	k.At(draw.Labels, func() { k.Rich(draw.B(16, 12, room, h), p.Title, w, lead, draw.RGBA{}) })
	extra := max(h-24, 0)
	return draw.B(stage.X, stage.Y+extra, stage.W, stage.H-extra)
}

// The least heights of a stage beside which there is room for a "why?" and for choices.
const whyRoom, choiceRoom = 300, 240

// caption is a figure's sentence, measured.
type caption struct {
	text   string
	words  draw.Words
	lead   float32
	height float32
}

func (c *column) measured(text string, w draw.Words, lead float32) caption {
	return caption{text, w, lead, draw.RichHeight(text, w, c.w, lead)}
}

func (c *column) smallCaption(text string) caption {
	return c.measured(text, c.T.Words(theme.Body), theme.Leading(theme.Body))
}

// figureCaption fits the caption to a stage's height.
func (c *column) figureCaption(height float32, narrow bool) caption {
	w, text := c.T.Words(14), c.in.Panel.Caption
	if narrow {
		w = c.T.Words(theme.Lead)
	}
	said := c.measured(text, w, theme.Leading(w.Px)-1)
	if said.height > height*0.3 {
		said = c.smallCaption(text)
	}
	if said.height > height/2 { // of the sentences of two runs there is room for the first
		text, _, _ = strings.Cut(text, "\n")
		said = c.smallCaption(text)
	}
	return said
}

// headed starts a caption with its heading, in smaller type if it would need another line.
func (c *column) headed(said caption) caption {
	text := "*" + c.in.Panel.Heading + ".* " + said.text
	out := c.measured(text, said.words, said.lead)
	if out.height > said.height {
		out = c.smallCaption(text)
	}
	out.height = max(out.height, said.height)
	return out
}

// stageLeast is the height that the words leave to a figure's stage.
const stageLeast = 150

// figureWords measures what is said under the stage and returns how to draw it and what is left.
func figureWords(k ui.Kit, in *view.Input, stage draw.Box, narrow bool) (func(), draw.Box) {
	p, room := in.Panel, stage.H-stageLeast
	c := &column{Kit: k, in: in, x: stage.X + 16, w: stage.W - 32}
	said, q := c.figureCaption(stage.H, narrow), float32(0)
	if p.Question != nil && (narrow || in.NoHeader || !p.Question.Answered) {
		q = c.questionHeight(p.Question) + 8
	}
	// A question takes the caption's place. A picture on paper keeps both if they fit.
	if q > room {
		q = 0
	} else if q > 0 && (in.Chrome != view.Plate || said.height+q > room) {
		said.text, said.height = "", 0
	}
	goals := c.fittingGoals(room - said.height - q)
	tasks := c.goalsHeight(goals)
	if q == 0 && in.Beside == nil { // two runs need all the room
		said.height = max(said.height, min(c.reserved(said.words, said.lead), stage.H*0.3)-tasks)
	}
	if p.Heading != "" && said.text != "" {
		said = c.headed(said)
	}
	total, choices := said.height+q+tasks+12, p.Choices
	if !in.NoHeader || in.Chrome == view.Plate { // only a window has room for them
		choices = nil
	}
	for len(choices) > 0 && total+c.choicesHeight(choices) > stage.H-choiceRoom {
		choices = choices[:len(choices)-1]
	}
	total += c.choicesHeight(choices)
	var cure []view.Button
	if p.Cure.Line != "" {
		cure, total = []view.Button{p.Cure}, total+chipHeight+choiceGap
	}
	card := float32(0)
	if narrow && q == 0 && len(p.Why) > 0 && in.Beside == nil {
		if card = c.measure(&p.Why[0], c.w-30).total + 14; total+card > stage.H-whyRoom {
			card = 0 // the stage comes first
		}
	}
	words, rest := stage.CutBottom(min(total+card, stage.H), 0)
	return func() {
		c.y, c.end = words.Y+4, words.Bottom()
		if said.text != "" {
			c.prose(draw.B(c.x, c.y, c.w, said.height), said.text, said.words, said.lead)
			c.y += said.height + 8
		}
		c.goals(goals)
		c.row(cure)
		c.choices(choices)
		if q > 0 {
			c.question()
		} else if card > 0 {
			c.why(&p.Why[0])
		}
	}, rest
}

// figureFoot draws the buttons and the stops.
func figureFoot(k ui.Kit, in *view.Input, b draw.Box, narrow bool) {
	p := in.Panel
	if !narrow && (p.Reading || in.NoHeader) {
		transport(k, in, b, view.FormFigure)
		return
	}
	band(k, b, b.Y)
	if narrow {
		const size = 44
		row, stops := draw.B(b.X+12, b.Bottom()-size-4, b.W-24, size), b.Pad(24, 0)
		buttons(k, p, row)
		modeButton(k, p, row)
		if stops.Y, stops.H = b.Y+16, 32; !p.Reading {
			stops.Y = b.Y + 1
			toolRow(k, in, draw.B(b.X+12, b.Y+34, b.W-24, toolHeight), true)
		}
		slider(k, in, stops)
		return
	}
	row := b.Pad(16, 8) // everything shares one row
	_, row = row.CutLeft(buttons(k, p, row), 12)
	row = modeButton(k, p, row)
	list := fitting(k, append(figureActions(in), nextSpeed(p)...), row.W)
	if row.W -= actionBar(k, list, row.Pad(0, 4)) + 12; row.W >= 60 {
		slider(k, in, row.Pad(10, 2))
	}
}
