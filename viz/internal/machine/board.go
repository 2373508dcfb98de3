package machine

import (
	"slices"
	"strconv"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a board, in points.
const (
	linkWidth, tickPitch      = 72, 22
	lineRow, narrowLineRow    = 40, 60
	leadingExtra              = 4
	boardRadius, boardPadding = 10, 10
	// A lesson's page has a timeline of its own, so only a stage this high gets the bar too.
	barFrom = 470
)

// Board is what stands around the picture of a machine with cards. Its texts have markup, and a
// button without a Line is absent.
type Board struct {
	// Alone is set in a figure. A lesson's page tells the dares and the line itself.
	Alone bool
	// Of the Dares, only the one that is Next has its text shown.
	Dares      []Dare
	Line       string
	Solve, Why invite.Move
	// Reasons lie over the picture, while "Why?" is open.
	Reasons []string
	Bar     Bar
	Cards   []Card
}

// Around returns the moves of the picture among the board's buttons, in the order of reading.
func (b *Board) Around(moves invite.Moves) invite.Moves {
	all := invite.Moves{b.Solve}
	if len(b.Reasons) == 0 || !b.Alone {
		all = append(all, moves...)
	}
	all = append(all, b.Why)
	for _, card := range b.Cards {
		all = append(all, card.Press)
	}
	return all.Where(func(m *invite.Move) bool { return m.Line != "" })
}

// DrawHead draws the dare at the top of an area, and returns the rest.
func (b *Board) DrawHead(k ui.Kit, area draw.Box) draw.Box {
	if !b.Alone || len(b.Dares) == 0 {
		return area
	}
	ticksWidth := float32(len(b.Dares) * tickPitch)
	width := area.W - 2*margin - ticksWidth - invite.Gap - linkWidth
	words, height := dareWords(k.T), float32(invite.Height)
	if area.W < inLineFrom {
		words = words.Size(theme.Body)
	}
	for _, dare := range b.Dares {
		height = max(height, textHeight(dare.Text, words, width))
	}
	row, rest := area.CutTop(height, invite.Gap)
	link, row := row.Pad(margin, 0).CutRight(linkWidth, 0)
	isLater := func(d Dare) bool { return !d.Next && !d.Done }
	shown := slices.DeleteFunc(slices.Clone(b.Dares), isLater)
	ticks, text := row.CutLeft(float32(len(shown)*tickPitch), invite.Gap)
	beside, ticks := ticks.CutRight(tickPitch, 0) // the text has its own tick next to it
	for i, dare := range shown {
		tick := beside
		if !dare.Next && !ticks.Empty() {
			tick, ticks = ticks.CutLeft(tickPitch, 0)
		}
		note(k, "dare-"+strconv.Itoa(i), dare.Say, row, func() {
			drawTick(k, tick.Mid(), dare.Done)
			if dare.Next {
				writeFitted(k, text, dare.Text, words)
			}
		})
	}
	drawLink(k, &b.Solve, link)
	return rest
}

// rows returns the heights of the line and the bar on a stage of a size.
func (b *Board) rows(stage draw.Pt) (line, bar float32) {
	switch {
	case b.Alone && stage.X < inLineFrom:
		return narrowLineRow, barRow
	case b.Alone:
		return lineRow, barRow
	case stage.Y >= barFrom:
		return 0, barRow
	}
	return 0, 0
}

// Height is the room that the board needs under the picture. It is the same at every moment.
func (b *Board) Height(stage draw.Pt) float32 {
	line, bar := b.rows(stage)
	return line + bar + CardHeight(stage.X)
}

// Draw draws the line, the bar and the cards.
func (b *Board) Draw(k ui.Kit, room draw.Box, stage draw.Pt) {
	lineHeight, barHeight := b.rows(stage)
	line, room := room.Pad(margin, 0).CutTop(lineHeight, 0)
	bar, room := room.CutTop(barHeight, 0)
	if b.Alone {
		link, text := line.CutRight(linkWidth, invite.Gap)
		text.H -= leadingExtra // the play button is higher than the rail
		note(k, "line", "", text, func() { writeFitted(k, text, b.Line, k.T.Words(theme.Lead)) })
		drawLink(k, &b.Why, link)
		b.drawReasons(k, draw.B(line.X, rowGap, line.W, line.Y-rowGap))
		_, bar = bar.CutLeft(playRoom, 0)
	}
	if barHeight > 0 {
		b.Bar.draw(k, bar)
	}
	width := (room.W+rowGap)/float32(len(b.Cards)) - rowGap
	for i := range b.Cards {
		var place draw.Box
		place, room = room.CutLeft(width, rowGap)
		b.Cards[i].draw(k, place.Pad(0, 1))
	}
}

// drawReasons numbers the reasons on a sheet at the bottom of a room. The first ones give way.
func (b *Board) drawReasons(k ui.Kit, room draw.Box) {
	const numberWidth = 20
	words, width := k.T.Words(theme.Body), room.W-2*boardPadding-numberWidth
	height, first := float32(2*boardPadding-rowGap), len(b.Reasons)
	for ; first > 0; first-- {
		more := textHeight(b.Reasons[first-1], words, width) + rowGap
		if height+more > room.H && first < len(b.Reasons) {
			break
		}
		height += more
	}
	if first == len(b.Reasons) {
		return
	}
	sheet, _ := room.CutBottom(min(height, room.H), 0)
	k.Ops = slices.DeleteFunc(k.Ops, func(op draw.Op) bool { // or its edge would cut them in half
		return op.Kind == draw.KindText && !op.Box().Meet(sheet).Empty()
	})
	note(k, "reasons", "", sheet, func() {
		k.At(draw.Over, func() {
			k.Rect(sheet, draw.Fill(k.T.Card).Edged(k.T.Flight.Edge, 2).Round(boardRadius))
			rest := sheet.Inset(boardPadding)
			for i, reason := range b.Reasons[first:] {
				var row draw.Box
				row, rest = rest.CutTop(min(textHeight(reason, words, width), rest.H), rowGap)
				number, text := row.CutLeft(numberWidth, 0)
				number.H = words.Px + leadingExtra
				if len(b.Reasons) > 1 {
					k.TextIn(number, strconv.Itoa(i+1), words.Bold().In(k.T.Flight.Edge))
				}
				writeFitted(k, text, reason, words)
			}
		})
	})
}

func note(k ui.Kit, id, say string, b draw.Box, paint func()) {
	k.Group(draw.Group{ID: id, Role: draw.RoleNote, Say: say, Box: b},
		func() { k.At(draw.Labels, paint) })
}

// drawLink draws a button that is only its label.
func drawLink(k ui.Kit, m *invite.Move, b draw.Box) {
	if m.Line == "" {
		return
	}
	b = b.Pad(0, (b.H-invite.Height)/2)
	words := k.T.Words(theme.Body).Bold().In(k.T.Flight.Edge).At(draw.Middle)
	note(k, m.Line, "", b, func() { k.TextIn(b, m.Label, words) })
	m.Target(k, b)
}

func textHeight(text string, words draw.Words, width float32) float32 {
	return draw.RichHeight(text, words, width, words.Px+leadingExtra)
}

// writeFitted centres a text in the height of a box. A long one gets smaller, and then loses words.
func writeFitted(k ui.Kit, b draw.Box, text string, words draw.Words) {
	height := textHeight(text, words, b.W)
	for ; height > b.H+1; height = textHeight(text, words, b.W) {
		switch space := strings.LastIndexByte(text, ' '); {
		case words.Px > theme.Tiny:
			words.Px--
		case space < 0:
			k.TextIn(b, text, words)
			return
		default:
			text = text[:space] + "…"
		}
	}
	k.Rich(b.Pad(0, (b.H-height)/2), text, words, words.Px+leadingExtra, draw.RGBA{})
}
