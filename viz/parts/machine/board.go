package machine

import (
	"slices"
	"strconv"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a board, in points.
const (
	linkWidth, tickPitch      = 72, 22
	actionWidth               = 84
	lineRow, narrowLineRow    = 40, 60
	columnLineRow             = 84
	leadingExtra              = 4
	boardRadius, boardPadding = 10, 10
	// On a lower stage, the timeline of a lesson's page stands in for the bar.
	barFrom = 470
)

// LineID names the group of the line.
const LineID = "line"

// Board is what stands around the picture of a machine with cards. Its texts have markup, and a
// button without a Line is absent.
type Board struct {
	// Alone is set unless a page with a small stage tells the dares and the line itself.
	Alone bool
	// IsBeside is set if its cards, or a level's choices, stand in a column beside the picture.
	IsBeside bool
	// Of the Dares, only the one that is Next has its text shown. A Title takes their place.
	Dares       []Dare
	Title, Line string
	LineInvites bool
	// Action stands beside the title, and Restore beside the bar.
	Action, Why, Restore invite.Move
	// Because explains the Line. It is not drawn here: the steps that "Why?" opens begin with it.
	Because string
	Bar     Bar
	Cards   []Card
	// Level is nil unless it takes the place of the dares and the cards.
	Level *Level
}

// Around returns the moves of the picture among the board's buttons, in the order of reading.
func (b *Board) Around(moves invite.Moves) invite.Moves {
	all := append(invite.Moves{b.Action}, moves...)
	all = append(all, b.Why, b.Restore)
	for _, card := range b.Cards {
		all = append(all, card.Press)
	}
	if b.Level != nil {
		all = b.Level.around(all)
	}
	return all.Where(func(m *invite.Move) bool { return m.Line != "" })
}

// DrawHead draws the dare at the top of an area, and returns the rest.
func (b *Board) DrawHead(k ui.Kit, area draw.Box) draw.Box {
	if !b.Alone || len(b.Dares) == 0 && len(b.Cards) == 1 {
		return area
	}
	ticksWidth := float32(len(b.Dares) * tickPitch)
	width := area.W - 2*margin - ticksWidth - 2*invite.Gap - actionWidth
	words, height := dareWords(k.T), float32(invite.Height+2*leadingExtra)
	if area.W < inLineFrom {
		words = words.Size(theme.Body)
	}
	for _, dare := range b.Dares {
		height = max(height, textHeight(dare.Text, words, width))
	}
	row, rest := area.CutTop(height, 0)
	action, row := row.Pad(margin, 0).CutRight(actionWidth, invite.Gap)
	if b.Title != "" {
		note(k, "title", "", row, func() { writeFitted(k, row, b.Title, words) })
	} else {
		b.drawDares(k, row, words)
	}
	drawLink(k, &b.Action, action)
	return rest
}

func (b *Board) drawDares(k ui.Kit, row draw.Box, words draw.Words) {
	defer markInviting(k, len(k.Groups))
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
}

// rows returns the heights of the line and the bar on a stage of a size.
func (b *Board) rows(stage draw.Pt) (line, bar float32) {
	switch {
	case b.IsBeside && b.Level == nil:
		return columnLineRow, BarRow
	case b.Alone && b.Level != nil && stage.X >= levelLineFrom:
		return lineRow, BarRow
	case b.Alone && stage.X < inLineFrom:
		return narrowLineRow, BarRow
	case b.Alone:
		return lineRow, BarRow
	case stage.Y >= barFrom:
		return 0, BarRow
	}
	return 0, 0
}

// Height is the room that the board needs under the picture. It is the same at every moment.
func (b *Board) Height(stage draw.Pt) float32 {
	line, bar := b.rows(stage)
	if b.Level != nil {
		return line + bar
	}
	if b.IsBeside {
		return line + bar + float32(float32(len(b.Cards))*(b.Cards[0].height(stage.X, 1)+rowGap))
	}
	return line + bar + b.Cards[0].height(stage.X, len(b.Cards))
}

// Draw draws the line, the bar and the cards.
func (b *Board) Draw(k ui.Kit, room draw.Box, stage draw.Pt) {
	lineHeight, barHeight := b.rows(stage)
	line, room := room.Pad(margin, 0).CutTop(lineHeight, 0)
	bar, room := room.CutTop(barHeight, 0)
	if b.hasPriceForBar() {
		b.Level.Price.draw(k, bar)
		barHeight = 0
	}
	if b.Alone {
		link, text := line.CutRight(linkWidth, invite.Gap)
		if b.Level != nil { // its lines are longer
			text = line
			link, bar = bar.CutRight(linkWidth, 0)
			link.H = railRow + 2*harmRoom
		}
		text.H -= leadingExtra // the play button is higher than the rail
		note(k, LineID, "", text, func() { writeFitted(k, text, b.Line, k.T.Words(theme.Lead)) })
		if b.LineInvites {
			markInviting(k, len(k.Groups)-1)
		}
		drawLink(k, &b.Why, link)
		_, bar = bar.CutLeft(playRoom, 0)
	}
	if barHeight > 0 && b.Restore.Line != "" {
		var link draw.Box
		link, bar = bar.CutRight(linkWidth, invite.Gap)
		drawLink(k, &b.Restore, link)
	}
	if barHeight > 0 {
		b.Bar.draw(k, bar)
	}
	b.drawCards(k, room)
}

func (b *Board) hasPriceForBar() bool {
	hasUrgentPrice := b.Level != nil && b.Level.Price.IsUrgent && len(b.Level.Price.Rows) > 0
	return hasUrgentPrice && b.Alone && !b.IsBeside && b.Why.Line == ""
}

func (b *Board) drawCards(k ui.Kit, room draw.Box) {
	width := (room.W+rowGap)/float32(len(b.Cards)) - rowGap
	for i := range b.Cards {
		var place draw.Box
		if b.IsBeside {
			place, room = room.CutTop(b.Cards[0].height(room.W, 1), rowGap)
		} else {
			place, room = room.CutLeft(width, rowGap)
		}
		b.Cards[i].draw(k, place.Pad(0, cardAir))
	}
}

func note(k ui.Kit, id, say string, b draw.Box, paint func()) {
	k.Group(draw.Group{ID: id, Role: draw.RoleNote, Say: say, Box: b},
		func() { k.At(draw.Labels, paint) })
}

// markInviting declares that the groups from an index on ask the reader to act.
func markInviting(k ui.Kit, first int) {
	for i := first; i < len(k.Groups); i++ {
		k.Groups[i].Invites = true
	}
}

// drawLink draws a button that is only its label, unless it urges. A long one takes two lines.
func drawLink(k ui.Kit, m *invite.Move, b draw.Box) {
	if m.Line == "" {
		return
	}
	defer markInviting(k, len(k.Groups))
	b = b.Pad(0, (b.H-invite.Height)/2)
	words := k.T.Words(theme.Body).Bold().In(k.T.Flight.Edge).At(draw.Middle)
	first, second := inTwoLines(m.Label, words)
	upper, lower := b.CutTop(b.H/2, 0)
	switch {
	case m.Urges:
		m.Paint(k, b)
	case words.Width(m.Label) <= b.W:
		note(k, m.Line, "", b, func() { k.TextIn(b, m.Label, words) })
	default:
		note(k, m.Line, "", b, func() {
			k.TextIn(upper, first, words.Size(theme.Tiny))
			k.TextIn(lower, second, words.Size(theme.Tiny))
		})
	}
	m.Target(k, b)
}

// inTwoLines breaks a label at the space that makes it narrowest.
func inTwoLines(label string, words draw.Words) (first, second string) {
	first, least := label, words.Width(label)
	for i, letter := range label {
		if letter != ' ' {
			continue
		}
		if width := max(words.Width(label[:i]), words.Width(label[i+1:])); width < least {
			first, second, least = label[:i], label[i+1:], width
		}
	}
	return first, second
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
