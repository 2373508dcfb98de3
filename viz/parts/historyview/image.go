package historyview

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/parts/column"
	"highwater/viz/parts/fateview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The limits of the image, which has to stay legible when a forum fits it into a page.
const (
	ImageStepsMax                 = 60
	imageCommandsMax              = 24
	imageRowsMax, imageNotesMax   = 8, 4
	imageCellsMax                 = 48
	imageNoteMax, imageCommandMax = 600, 240 // characters
)

// PictureMargins is how much narrower than the image its picture is.
const PictureMargins = 16

// Sizes, in points.
const (
	margin, gap, padding, radius = 16, 12, 4, 6
	numberWidth, timeWidth       = 26, 84
	promptWidth                  = 14
	stepPx                       = 14
	// In a narrower image, the time stands above its step.
	timeBesideFrom = 520
	// Nothing is clipped at the bottom, because the height is known only at the end.
	endless = 1 << 20
)

// page is an image that grows downwards. rest is the room under what has been drawn.
type page struct {
	ui.Kit
	*Summary
	rest draw.Box
}

// Image draws it at a width, and as high as it needs.
func (s *Summary) Image(colours *theme.Theme, width float32) *draw.Frame {
	f := draw.New(width, endless, colours.Paper)
	f.Title, f.Say = markup.Plain(s.Title), s.Say("summary.credit")
	p := page{Kit: ui.Kit{Pen: draw.On(f), T: colours}, Summary: s,
		rest: draw.B(0, 0, width, endless).Inset(margin)}
	quiet := colours.Words(theme.Body).In(colours.Mute)
	p.write(s.Title, colours.Words(theme.Title).Bold(), padding)
	p.write(shortened(s.Note, imageNoteMax), colours.Words(theme.Lead), padding)
	p.remark(s.Scope)
	p.verdict()
	p.remark(s.PictureTime)
	p.picture()
	p.table()
	if len(s.Steps) > 0 {
		p.heading(s.stepsHeading())
	}
	p.story()
	p.write(f.Say, quiet, 0)
	if slices.ContainsFunc(f.Ops, lacksGlyph) {
		p.remark(s.Say("summary.boxes"))
	}
	p.Done()
	f.H = float32(math.Ceil(float64(p.rest.Y + margin)))
	return f
}

func lacksGlyph(op draw.Op) bool {
	return strings.ContainsFunc(op.Text, func(r rune) bool { return !font.Has(op.Face, r) })
}

func heightOf(text string, w draw.Words, width float32) float32 {
	return draw.RichHeight(text, w, width, w.Px+padding+1)
}

// paragraph draws a text at the top of a box, and returns its height.
func (p *page) paragraph(b draw.Box, text string, w draw.Words) float32 {
	b.H = heightOf(text, w, b.W)
	if text != "" {
		p.Rich(b, text, w, w.Px+padding+1, draw.RGBA{})
	}
	return b.H
}

// write adds a paragraph and a space under it, unless the text is empty.
func (p *page) write(text string, w draw.Words, space float32) {
	if text != "" {
		p.rest.Y += p.paragraph(p.rest, text, w) + space
	}
}

func (p *page) remark(text string) {
	p.write(text, p.T.Words(theme.Body).In(p.T.Mute), padding)
}

func (p *page) heading(title, remark string) {
	p.Rect(draw.B(p.rest.X, p.rest.Y, p.rest.W, 1), draw.Fill(p.T.Line))
	p.rest.Y += gap
	p.write(title, p.T.Words(theme.Lead).Bold(), 0)
	p.remark(remark)
}

func (p *page) verdict() {
	if p.Verdict == nil {
		return
	}
	c := column.Column{Kit: p.Kit, X: p.rest.X, Y: p.rest.Y + padding, Width: p.rest.W,
		Body: p.T.Words(theme.Lead), Paper: true}
	p.Verdict.Write(&c, nil)
	p.rest.Y = c.Y
}

// picture leaves out the empty room above and below it.
func (p *page) picture() {
	top, bottom := p.Picture.H, float32(0)
	for i := range p.Picture.Ops {
		op := &p.Picture.Ops[i]
		if ink := op.Box().Meet(p.Picture.Boxes[op.Clip]); !ink.Empty() {
			top, bottom = min(top, ink.Y), max(bottom, ink.Bottom())
		}
	}
	if bottom <= top {
		return
	}
	p.rest.Y += padding
	draw.Nest(p.Frame, p.Picture,
		draw.B(PictureMargins/2, p.rest.Y-top, p.Picture.W, p.Picture.H), draw.Box{})
	p.rest.Y += bottom - top + gap
}

func (p *page) table() {
	columns := 1
	for _, section := range p.Table.Sections {
		columns = max(columns, len(section.Head))
	}
	notes, rows := imageNotesMax, min(max(imageCellsMax/columns, 1), imageRowsMax)
	if p.hasHeadline() && p.Verdict.Tone != "" { // the table only bears out its harm
		notes, rows = notes/2, (rows+1)/2
	}
	table, rest := p.shortTable(notes, rows)
	p.rest.Y += fateview.DrawWhole(table, p.Kit, p.rest) + padding
	p.remark(rest)
	for sentence, output := range p.shortRemarks {
		p.write(sentence, p.T.Words(theme.Body), padding)
		p.output(output)
	}
	p.rest.Y += padding
}

// output keeps the columns of what a command has printed. Those that do not fit follow below.
func (p *page) output(text []string) {
	const blocksMax = 3
	words := p.T.Data(theme.Tiny)
	var lines [][]rune
	for _, line := range text {
		lines = append(lines, []rune(line))
	}
	for range blocksMax {
		cut := commonGap(lines, max(int(p.rest.W/words.Width("m")), 1))
		for i, line := range lines {
			if n := min(cut, len(line)); n > 0 {
				var row draw.Box
				row, p.rest = p.rest.CutTop(words.Px+padding, 0)
				p.Kit.Text(row.X, draw.Baseline(row, words.Face, words.Px),
					font.Ellipsis(words.Face, words.Px, string(line[:n]), row.W), words)
				lines[i] = line[n:]
			}
		}
	}
	if slices.ContainsFunc(lines, func(line []rune) bool { return len(line) > 0 }) {
		p.remark("…")
	}
}

// commonGap is the last column up to a width at which no line has a word to be cut, or that width.
func commonGap(lines [][]rune, width int) int {
	for at := width; at > width/2; at-- {
		cutsWord := func(line []rune) bool { return at < len(line) && line[at-1] != ' ' }
		if !slices.ContainsFunc(lines, cutsWord) {
			return at
		}
	}
	return width
}

// story draws the commands in their order, and each step under the command in whose time it
// happens. The commands have the settings, which the steps name only when they decide.
func (p *page) story() {
	shown := Choose(len(p.Commands), imageCommandsMax, func(i int) int {
		switch {
		case len(p.Steps) > 0 && i+1 < p.Steps[0].Command:
			return 2
		case slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Command == i+1 }):
			return 1
		}
		return 0
	})
	told := 0 // commands
	commandsUpTo := func(last int) {
		var lines []string
		for told < last {
			skipped := 0
			for ; told < last && !slices.Contains(shown, told); told++ {
				skipped++
			}
			if skipped > 0 {
				lines = append(lines, "# "+p.Summary.Say("summary.more-commands", "n", skipped))
			} else {
				lines, told = append(lines, shortened(p.Commands[told], imageCommandMax)), told+1
			}
		}
		p.commands(lines)
	}
	if !slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Command > 0 }) {
		commandsUpTo(len(p.Commands))
	}
	for i, step := range p.Steps {
		p.remark(p.stepsLeftOutBefore(i))
		if step.Command == 0 && i == len(p.Steps)-1 { // the result
			commandsUpTo(len(p.Commands))
		}
		commandsUpTo(step.Command)
		p.step(step)
	}
	commandsUpTo(len(p.Commands))
}

func (p *page) commands(lines []string) {
	if lines == nil {
		return
	}
	words, b := p.T.Data(theme.Body), p.rest
	prompt, text := b.Pad(2*padding, padding).CutLeft(promptWidth, 0)
	b.H = 2 * padding
	for _, line := range lines {
		b.H += heightOf(line, words, text.W)
	}
	p.Rect(b, draw.Fill(p.T.Panel).Edged(p.T.Line, 1).Round(radius))
	for _, line := range lines { // a prompt tells a new command from the rest of a long one
		prompt.Y = text.Y
		p.paragraph(prompt, ">", words.In(p.T.Mute))
		text.Y += p.paragraph(text, line, words)
	}
	p.rest.Y += b.H + 2*padding
}

func (p *page) step(s Step) {
	quiet := p.T.Words(theme.Body).In(p.T.Mute)
	number, b := p.rest.CutLeft(numberWidth, 2*padding)
	if p.rest.W >= timeBesideFrom {
		var time draw.Box
		time, b = b.CutRight(max(timeWidth, quiet.Width(s.Time)+padding), 2*padding)
		p.paragraph(time, s.Time, quiet.At(draw.End))
	} else {
		b.Y += p.paragraph(b, s.Time, quiet)
	}
	number.Y, number.H = b.Y, stepPx+padding+1
	number.X, number.W = number.X-margin/2, number.W+margin/2 // a long one takes from the margin
	p.TextIn(number, strconv.Itoa(s.Number), quiet.At(draw.End))
	headline := p.T.Words(stepPx).Bold()
	if s.IsFailure {
		headline = headline.In(p.T.Gone.Edge)
	}
	b.Y += p.paragraph(b, s.Headline, headline)
	b.Y += p.paragraph(b, s.Detail, p.T.Words(stepPx))
	b.Y += p.paragraph(b, s.Numbers, p.T.Words(theme.Body).In(p.T.Flight.Edge))
	p.rest.Y = b.Y + 2*padding
}
