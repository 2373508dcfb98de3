package planner

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// The sizes of a card, in points.
const (
	cardGap, cardGapLeast         = 8, 3
	cardPadding, cardPaddingLeast = 5, 2
	cardPaddingDense              = 3
	nameHeight, nameHeightLeast   = 22, 19
	lineHeight, lineHeightLeast   = 17, 15
	// Words and outcomes are wrapped at these widths, unless a card has more.
	wordsWidth, outcomeWidth = 150, 168
	anyWidth                 = 10_000
)

// Card is the place of a client. All but its Box and its Name may be empty.
type Card struct {
	Client *Client
	// Side is that of the brokers on which it stands.
	Side                              draw.Side
	Box, Name, Role, Records, Outcome draw.Box
	Lines                             []draw.Box
	Members                           []Card

	// behind is set if another card stands between it and the brokers.
	behind bool
}

// shifted returns a copy of the card in another place.
func (c Card) shifted(dx, dy float32) Card {
	c.Lines, c.Members = slices.Clone(c.Lines), slices.Clone(c.Members)
	for _, b := range []*draw.Box{&c.Box, &c.Name, &c.Role, &c.Records, &c.Outcome} {
		*b = b.Shift(dx, dy)
	}
	for i := range c.Lines {
		c.Lines[i] = c.Lines[i].Shift(dx, dy)
	}
	for i := range c.Members {
		c.Members[i] = c.Members[i].shifted(dx, dy)
	}
	return c
}

// cardSizer lays out the cards on one side of the brokers, each from its own corner.
type cardSizer struct {
	cast   *Cast
	theme  *theme.Theme
	feet   *fit.Feet
	side   draw.Side
	record draw.Pt
	// crowded lets a card hold fewer records than it should.
	crowded bool
	// cramped lets a low card lose the note of its outcome, and the lines under its name.
	cramped bool
	inGroup bool
	// ease goes from 0, where every height is the least, to 1, where it is the usual one.
	ease float32
}

func (s cardSizer) inColumn() bool { return s.side == draw.Left || s.side == draw.Right }

func (s cardSizer) height(least, usual float32) float32 {
	return draw.Lerp(min(least, usual), usual, s.ease)
}

// cardWidths are those of a card with its parts above each other, the same with room for records of
// the usual size, and with its parts side by side.
type cardWidths struct{ narrow, roomy, wide float32 }

type cardKey struct {
	client            *Client
	inColumn, crowded bool
}

func (s cardSizer) widths(c *Client) cardWidths {
	key := cardKey{client: c, inColumn: s.inColumn(), crowded: s.crowded}
	w, known := s.cast.cardWidths[key]
	if !known {
		w = s.measure(c)
		s.cast.cardWidths[key] = w
	}
	return w
}

func (s cardSizer) measure(c *Client) cardWidths {
	const crowdedRecords, roomyHead, wideOutcome = 2, 214, 280
	if c.Members != nil {
		return s.groupWidths(c)
	}
	stacked, inline := s.headWidths(c)
	outcome, _ := s.cast.outcomeSize(s.theme, c.Owners, outcomeWidth)
	held := c.Records
	if s.crowded {
		held = min(held, crowdedRecords)
	}
	w := cardWidths{narrow: max(stacked, held*s.cast.RecordLeast.X, outcome.X, c.LeastWidth),
		wide: inline}
	records := float32(c.Records*s.cast.Record.X) + c.SpareWidth
	w.roomy = max(w.narrow, records)
	if c.Records > 1 && !c.OutcomeReplacesRecords {
		w.roomy = max(w.roomy, min(inline, roomyHead))
	}
	if s.hasBody(c) {
		outcome, _ = s.cast.outcomeSize(s.theme, c.Owners, wideOutcome)
		w.wide = stacked + cardGap + max(records, outcome.X)
		if !c.OutcomeReplacesRecords && min(records, outcome.X) > 0 {
			w.wide += cardGap + min(records, outcome.X)
		}
	}
	const margins = 2*nodeview.Padding + 1
	return cardWidths{narrow: w.narrow + margins, roomy: w.roomy + margins, wide: w.wide + margins}
}

func (s cardSizer) hasOutcome(c *Client) bool { return s.cast.hasOutcome(c.Owners) }

func (s cardSizer) hasBody(c *Client) bool {
	return c.Records > 0 || c.Members != nil || s.hasOutcome(c)
}

// lines are the places for words after a client's name. The first has its role.
func (s cardSizer) lines(c *Client) []Line {
	role := Line{Texts: []string{c.Role}, Words: s.theme.Words(theme.Body)}
	if s.inColumn() || len(c.Lines) == 0 {
		return append([]Line{role}, c.Lines...)
	}
	lines := slices.Clone(c.Lines)
	lines[0].Texts = append(role.Texts, lines[0].Texts...)
	return lines
}

func (s cardSizer) nameWidth(c *Client) float32 {
	return c.Shape.Width(nodeview.NameSize) +
		s.theme.Words(nodeview.NameSize).Bold().Width(c.Name) + 1
}

// headWidths are those of a client's name and lines, above each other and in one row.
func (s cardSizer) headWidths(c *Client) (stacked, inline float32) {
	stacked = s.nameWidth(c)
	inline = stacked
	for _, line := range s.lines(c) {
		wrapped, _ := line.size(wordsWidth)
		stacked = max(stacked, wrapped)
		if whole, _ := line.size(anyWidth); whole > 0 {
			inline += cardGap + whole
		}
	}
	return stacked, inline
}

// size is the room for any one of the line's texts, wrapped at a width.
func (l Line) size(wrapAt float32) (width float32, rows int) {
	for _, text := range l.Texts {
		for i, row := range Wrap(text, l.Words, wrapAt) {
			width, rows = max(width, l.Words.Width(row)+1), max(rows, i+1)
		}
	}
	return width, rows
}

// Wrap breaks a text into rows, only at plain spaces.
func Wrap(text string, words draw.Words, width float32) (rows []string) {
	if text != "" && words.Width(text) <= width {
		return []string{text}
	}
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ' ' }) {
		if last := len(rows) - 1; last >= 0 && words.Width(rows[last]+" "+word) <= width {
			rows[last] += " " + word
		} else {
			rows = append(rows, word)
		}
	}
	return rows
}

// placeHead sets a client's name and lines like words in a paragraph, and returns where they end.
// The least card with a body has only the lines that fit after its name.
func (s cardSizer) placeHead(card *Card, room draw.Box) (bottom float32) {
	c, rowHeight := card.Client, s.height(lineHeightLeast, lineHeight)
	card.Name = draw.B(room.X, room.Y, min(s.nameWidth(c), room.W),
		s.height(nameHeightLeast, nameHeight))
	bottom = card.Name.Bottom()
	next := draw.P(card.Name.Right()+cardGap, card.Name.Mid().Y-rowHeight/2)
	lines := s.lines(c)
	boxes := make([]draw.Box, len(lines))
	for i, line := range lines {
		width, rows := line.size(room.W)
		if rows > 1 || next.X+width > room.Right() {
			if rows == 0 || s.ease == 0 && s.cramped && s.hasBody(c) {
				continue
			}
			next = draw.P(room.X, bottom)
			bottom += float32(rowHeight * float32(rows))
		}
		boxes[i] = draw.B(next.X, next.Y, min(width, room.W), rowHeight*float32(rows))
		if rows > 1 {
			next.X = room.Right()
		} else if rows == 1 {
			next.X += width + cardGap
		}
	}
	for i := range boxes { // the last of a row has the rest of it, for a text that passes by
		isAfter := func(b draw.Box) bool { return !b.Empty() && b.Y == boxes[i].Y }
		if !boxes[i].Empty() && !slices.ContainsFunc(boxes[i+1:], isAfter) {
			boxes[i].W = room.Right() - boxes[i].X
		}
	}
	card.Role, card.Lines = boxes[0], boxes[len(boxes)-len(c.Lines):]
	return bottom
}

// cardForm says which parts of a card stand side by side.
type cardForm struct{ headBeside, outcomeBeside bool }

// card lays out a client in a width, in the lowest form that has room for it.
func (s cardSizer) card(c *Client, width float32) Card {
	if c.Members != nil {
		return s.group(c, width)
	}
	best, _ := s.cardInForm(c, width, cardForm{})
	if !s.hasBody(c) {
		return best
	}
	forms := []cardForm{{outcomeBeside: true}, {headBeside: true, outcomeBeside: true}}
	for _, form := range forms {
		if card, fits := s.cardInForm(c, width, form); fits && card.Box.H < best.Box.H {
			best = card
		}
	}
	return best
}

func (s cardSizer) cardInForm(c *Client, width float32, form cardForm) (card Card, fits bool) {
	const outcomeLeast = 110
	card = Card{Client: c, Side: s.side}
	padding := s.height(cardPaddingLeast, s.cast.spacing(cardPaddingDense, cardPadding))
	head := draw.B(nodeview.Padding, padding, width-2*nodeview.Padding, 0)
	body := head
	if form.headBeside {
		stacked, _ := s.headWidths(c)
		head, body = head.CutLeft(stacked, cardGap)
	}
	bottom := s.placeHead(&card, head)
	if !form.headBeside && s.hasBody(c) {
		body.Y = bottom + padding/2
	}
	held := c.Records * s.record.X
	card.Records, card.Outcome = body, body
	if c.Records > 0 {
		card.Records.H = s.height(s.cast.RecordLeast.Y, s.record.Y)
	}
	switch {
	case c.OutcomeReplacesRecords, c.Records == 0, !s.hasOutcome(c):
	case form.outcomeBeside:
		card.Records, card.Outcome = card.Records.CutLeft(held+c.SpareWidth, cardGap/2)
	default:
		card.Outcome.Y = card.Records.Bottom() + padding/2
	}
	card.Outcome.H = s.outcomeHeight(c, card.Outcome.W)
	bottom = max(bottom, card.Records.Bottom(), card.Outcome.Bottom())
	for _, b := range []*draw.Box{&card.Records, &card.Outcome} {
		if form.outcomeBeside || c.OutcomeReplacesRecords {
			b.Y += (bottom - b.Bottom()) / 2
		}
	}
	card.Box = draw.B(0, 0, width, bottom+padding+s.feet.Of(c.Name))
	if c.Records > 0 {
		card.Box.H += padding / 2
	}
	whole, _ := s.cast.outcomeSize(s.theme, c.Owners, anyWidth)
	hasRoom := whole.Y == 0 || card.Outcome.H > 0 && card.Outcome.W >= min(whole.X, outcomeLeast)
	return card, held <= body.W && hasRoom
}

// outcomeHeight is 0 if a client has no outcome, or one that is too wide.
func (s cardSizer) outcomeHeight(c *Client, width float32) float32 {
	switch size, least := s.cast.outcomeSize(s.theme, c.Owners, width); {
	case size.X > width:
		return 0
	case s.cramped:
		return s.height(least, size.Y)
	default:
		return size.Y
	}
}
