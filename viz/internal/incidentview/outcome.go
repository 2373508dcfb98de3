package incidentview

import (
	"strconv"

	"highwater/internal/subject"
	"highwater/viz/draw"
	"highwater/viz/internal/incident"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const (
	headlineLine = 21
	// A table's rows are tableRow high if there is room, and its columns take these shares.
	tableRow    = 38
	labelShare  = 0.46
	ownShare    = 0.27
	cellPadding = 6
	buttonGap   = 6
)

// outcomeRows are the card, with the damage in it, and the other settings.
func (p painter) outcomeRows() (rows []row) {
	if p.Outcome == nil {
		return nil
	}
	add := func(r row) {
		r.rowKey = rowKey{group: "outcome-" + strconv.Itoa(len(rows))}
		if r.text != "" {
			rows = append(rows, r)
		}
	}
	add(row{kind: headlineRow, text: p.Outcome.Headline})
	add(row{kind: causeRow, text: p.Outcome.Totals})
	rows = append(rows, p.damageRows()...)
	for _, cause := range p.Outcome.Causes {
		add(row{kind: obstacleRow, text: cause})
	}
	if !p.buttons {
		return rows
	}
	add(row{kind: titleRow, text: p.Again.Title})
	add(row{kind: noteRow, text: p.Again.Note})
	for _, c := range p.Again.Choices {
		if c.Stale {
			c.Tone = ""
		}
		add(row{kind: choiceRow, text: c.Text(), line: c.Line, tone: c.Tone})
	}
	add(row{kind: buttonsRow, text: p.Again.Title})
	return rows
}

func (p painter) tint(tone string) theme.Pair {
	switch subject.Tone(tone) {
	case subject.Good:
		return p.T.Live
	case subject.Warn:
		return p.T.Wait
	case subject.Bad:
		return p.T.Gone
	}
	return theme.Pair{Fill: p.T.Card, Edge: p.T.Line}
}

// chipRows places buttons in as many rows of a width as they need, from the origin.
func (p painter) chipRows(buttons []incident.Choice, width float32) (boxes []draw.Box) {
	var x, y float32
	for _, c := range buttons {
		w := p.ChipWidth(c.Label)
		if x > 0 && x+w > width {
			x, y = 0, y+buttonHeight+buttonGap
		}
		boxes = append(boxes, draw.B(x, y, w, buttonHeight))
		x += w + buttonGap
	}
	return boxes
}

func (p painter) chipsHeight(buttons []incident.Choice, width float32) float32 {
	boxes := p.chipRows(buttons, width)
	return boxes[len(boxes)-1].Bottom()
}

func (p painter) chips(buttons []incident.Choice, b draw.Box) {
	for i, box := range p.chipRows(buttons, b.W) {
		c := buttons[i]
		p.Chip(box.Shift(b.X, b.Y), c.Label, ui.Say{Line: c.Line, Name: c.Label})
	}
}

// table draws the outcomes of two runs, and as many of the notes as fit.
func (p painter) table(b draw.Box) {
	t := p.Table
	b = b.Pad(margin, 0)
	if p.buttons {
		var buttons draw.Box
		buttons, b = b.CutTop(p.chipsHeight(t.Buttons, b.W), buttonGap)
		p.chips(t.Buttons, buttons)
	}
	columns := func(row draw.Box) (label, own, other draw.Box) {
		label, rest := row.CutLeft(row.W*labelShare, 0)
		own, other = rest.CutLeft(row.W*ownShare, 0)
		return label, own, other
	}
	words := p.T.Words(theme.Lead).Bold()
	title, b := b.CutTop(draw.RichHeight(t.Title, words, b.W, headlineLine), 0)
	p.Rich(title, t.Title, words, headlineLine, draw.RGBA{})
	heading, b := b.CutTop(buttonHeight, 0)
	_, own, other := columns(heading)
	p.TextIn(own.Pad(cellPadding/2, 0), t.Own, p.T.Words(theme.Small))
	p.TextIn(other.Pad(cellPadding/2, 0), t.Other, p.T.Words(theme.Small))
	height := min(tableRow, (b.H-cellPadding)/float32(len(t.Rows)))
	for _, r := range t.Rows {
		var line draw.Box
		line, b = b.CutTop(height, 0)
		label, own, other := columns(line)
		name, number := p.T.Words(theme.Body), p.T.Words(theme.Body)
		if height >= tableRow*0.75 {
			number = p.T.Words(theme.Head)
		}
		if r.Tone != "" {
			name, number = name.Bold(), number.Bold()
			p.Rect(other, draw.Fill(p.tint(r.Tone).Fill))
		}
		p.Rect(draw.B(line.X, line.Y, line.W, 1), draw.Fill(p.T.Line))
		p.TextIn(label, r.Label, view.Fitting(r.Label, label.W, name))
		p.TextIn(own.Pad(cellPadding/2, 0), r.Own, view.Fitting(r.Own, own.W-cellPadding, number))
		p.TextIn(other.Pad(cellPadding/2, 0), r.Other,
			view.Fitting(r.Other, other.W-cellPadding, number))
	}
	muted := p.T.Words(theme.Body).In(p.T.Mute)
	for _, note := range t.Notes {
		_, b = b.CutTop(cellPadding, 0)
		var box draw.Box
		if needed := draw.RichHeight(note, muted, b.W, lineHeight); needed <= b.H {
			box, b = b.CutTop(needed, 0)
			p.Rich(box, note, muted, lineHeight, draw.RGBA{})
		}
	}
}
