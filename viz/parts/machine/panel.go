package machine

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a panel, in points.
const (
	margin, rowGap = 14, 8
	// From this width on, a counter's label follows its value. Below it, it has two lines under it.
	inLineFrom                           = 600
	valueSize, valueRow, labelLeading    = 22, 28, 15
	tickRadius, checkSize                = 9, 10
	groupGap                             = 18
	dareLeading, dareRowLeast, markWidth = 18, 24, 28
)

// Panel is a machine's state in one moment.
type Panel struct {
	// Moves are those without an object.
	Moves    invite.Moves
	Counters []Counter
	Dares    []Dare
	// Board is nil unless the machine has cards.
	Board *Board
	Saved Saved
}

// On returns the panel for a figure, which stands alone, or else for a lesson's page, which lists
// the tasks itself. A problem takes the place of the line.
func (p Panel) On(isAlone bool, problem string) *Panel {
	if !isAlone {
		p.Dares = nil
	}
	if p.Board != nil {
		p.Board = new(*p.Board)
		p.Board.Alone = isAlone
		p.Board.Line = cmp.Or(problem, p.Board.Line)
		if p.Board.Level != nil {
			p.Board.Level = new(*p.Board.Level)
			p.Board.Level.hasMenu = isAlone
		}
	}
	return &p
}

// Counter is a fact with its label.
type Counter struct {
	Value, Label string
	Tone         subject.Tone
}

// Dare is a task. Its text has `code` and *emphasis*.
type Dare struct {
	Text, Say string
	Done      bool
	// Next marks the first one that is not done.
	Next bool
}

// Height is the room that the panel needs in a width.
func (p *Panel) Height(t *theme.Theme, width float32) float32 {
	width -= 2 * margin
	_, height := p.placeMoves(t, draw.B(0, 0, width, 0))
	height += p.countersHeight(t, width)
	for _, dare := range p.Dares {
		height += dareHeight(t, dare, width)
	}
	return height
}

// Draw draws the panel from the top of a box.
func (p *Panel) Draw(k ui.Kit, b draw.Box) {
	b = b.Pad(margin, 0)
	groups, height := p.placeMoves(k.T, b)
	for _, g := range groups {
		k.At(draw.Labels, func() { k.TextIn(g.name, g.moves[0].Setting, settingWords(k.T)) })
		g.moves.Draw(k, g.buttons)
	}
	_, b = b.CutTop(height, 0)
	row, b := b.CutTop(p.countersHeight(k.T, b.W), 0)
	p.drawCounters(k, row)
	for _, dare := range p.Dares {
		row, b = b.CutTop(dareHeight(k.T, dare, b.W), 0)
		drawDare(k, dare, row)
	}
}

// moveGroup is the values of one setting, or a move of its own.
type moveGroup struct {
	moves         invite.Moves
	name, buttons draw.Box
}

func settingWords(t *theme.Theme) draw.Words { return t.Data(theme.Body) }

// placeMoves sets the groups like words in a paragraph.
func (p *Panel) placeMoves(t *theme.Theme, room draw.Box) (groups []moveGroup, height float32) {
	for _, m := range p.Moves {
		i := slices.IndexFunc(groups,
			func(g moveGroup) bool { return m.Setting != "" && g.moves[0].Setting == m.Setting })
		if i < 0 {
			i, groups = len(groups), append(groups, moveGroup{})
		}
		groups[i].moves = append(groups[i].moves, m)
	}
	x := room.Right()
	for i := range groups {
		g := &groups[i]
		name, buttons := settingWords(t).Width(g.moves[0].Setting), g.moves.Width(t)+1
		if name > 0 {
			name += invite.Gap + 2
		}
		if x+name+buttons > room.Right() {
			x, height = room.X, height+invite.Height+rowGap
		}
		if name == 0 && i > 0 && i == len(groups)-1 { // or it looks like a setting's value
			x = room.Right() - buttons
		}
		row := draw.B(x, room.Y+height-invite.Height-rowGap, min(name+buttons, room.W),
			invite.Height)
		g.name, g.buttons = row.CutLeft(name, 0)
		x = row.Right() + groupGap
	}
	return groups, height
}

func (p *Panel) countersHeight(t *theme.Theme, width float32) float32 {
	switch {
	case len(p.Counters) == 0:
		return 0
	case width < inLineFrom:
		labels := float32(2 * labelLeading)
		for i, column := range p.counterWidths(t, width) {
			labels = max(labels, draw.RichHeight(p.Counters[i].Label, t.Words(theme.Body),
				column-invite.Gap, labelLeading))
		}
		return valueRow + labels + rowGap
	}
	return valueRow + rowGap
}

// counterWidths gives each counter an equal column, so that none moves when another grows. Only a
// word that would break gets a wider one.
func (p *Panel) counterWidths(t *theme.Theme, room float32) (widths []float32) {
	for i, c := range p.Counters {
		width := room / float32(len(p.Counters)-i)
		for word := range strings.FieldsSeq(c.Label) {
			width = max(width, t.Words(theme.Body).Width(word)+invite.Gap+1)
		}
		widths = append(widths, min(width, room))
		room -= widths[i]
	}
	return widths
}

func (p *Panel) drawCounters(k ui.Kit, row draw.Box) {
	inLine := row.W >= inLineFrom
	rest, widths := row, p.counterWidths(k.T, row.W)
	for i, c := range p.Counters {
		words := k.T.Words(valueSize).Bold().In(verdict.Ink(k.T, c.Tone))
		muted := k.T.Words(theme.Body).In(k.T.Mute)
		row, rest = rest.CutLeft(widths[i], 0)
		column, _ := row.CutLeft(row.W-invite.Gap, 0)
		value, label := column.CutTop(valueRow, 0)
		for words.Px > theme.Body && words.Width(c.Value) > value.W {
			words.Px--
		}
		say := c.Value + " " + c.Label
		k.Group(draw.Group{ID: c.Label, Role: draw.RoleNote, Say: say, Box: row,
			Names: subject.PartPrefix + "counters"}, func() {
			k.At(draw.Labels, func() {
				width := k.TextIn(value, c.Value, words)
				if inLine {
					_, label = value.CutLeft(width, invite.Gap)
					height := draw.RichHeight(c.Label, muted, label.W, labelLeading)
					label.Y += (valueRow - height) / 2
					label.H = 2*labelLeading + 2
				}
				k.Rich(label, c.Label, muted, labelLeading, draw.RGBA{})
			})
		})
	}
}

func dareWords(t *theme.Theme) draw.Words { return t.Words(theme.Lead).Bold() }

func dareHeight(t *theme.Theme, dare Dare, width float32) float32 {
	return draw.RichHeight(dare.Text, dareWords(t), width-markWidth, dareLeading) +
		dareRowLeast - dareLeading
}

func drawDare(k ui.Kit, dare Dare, row draw.Box) {
	mark, text := row.CutLeft(markWidth, 0)
	centre, words := draw.P(mark.X+tickRadius+1, row.Y+dareLeading/2), dareWords(k.T)
	if !dare.Next {
		words = words.In(k.T.Mute)
	}
	k.Group(draw.Group{ID: dare.Text, Role: draw.RoleNote, Say: dare.Say, Box: row}, func() {
		k.At(draw.Labels, func() {
			drawTick(k, centre, dare.Done)
			k.Rich(text, dare.Text, words, dareLeading, draw.RGBA{})
		})
	})
}

func drawTick(k ui.Kit, centre draw.Pt, done bool) {
	if done {
		k.Circle(centre, tickRadius, draw.Fill(k.T.Live.Edge))
		k.Icon(ui.Check, centre, checkSize, k.T.Pale)
	} else {
		k.Circle(centre, tickRadius, draw.Fill(k.T.Card).Edged(k.T.Mute, 1.4))
	}
}
