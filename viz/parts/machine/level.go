package machine

import (
	"slices"
	"strconv"

	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a level's board, in points.
const (
	levelHead, levelColumn = 34, 270
	smallWords             = 12
	promisePad, statusRow  = 7, 20
	triesRow, tryHeight    = 40, 34
	underPromises          = 2
	wonRadius              = 6
	// A column takes this share of a wide board, up to levelColumnMost.
	levelColumnShare, levelColumnMost = 0.375, 350
	lowestPicture                     = 150
	// From this width on, the tries stand beside the title, and need no row.
	triesInHeadFrom = 840
	// A level's line has its whole row, so from this width of the picture on, two lines hold it.
	levelLineFrom = 510
	// airMost is the most that a column with height to spare adds to each of its gaps.
	airMost = 10
)

// Level is what a level has around its picture, in place of a board's dares and cards.
type Level struct {
	Rounds   []RoundTab
	Promises []Promise
	// Dials have their values, each with the dial's title as its Setting.
	Dials []invite.Moves
	// Main and GiveUp are buttons, and the others are links.
	Main, Other, GiveUp, Help, Clear invite.Move
	Price                            Price
	Ruling                           Ruling
	// IsWon is set at the moment that wins the round.
	IsWon bool
	// Tries are drawn only where the choices stand beside the picture.
	Tries      []Try
	TriesLabel string
	// Ghost is the line of the button that it is about to press, or empty.
	Ghost string

	// hasMenu is set in a figure, whose menu takes the secondary actions.
	hasMenu bool
}

// Secondary lists the actions that a round can be won without.
func (l *Level) Secondary() invite.Moves {
	return invite.Moves{l.Help, l.Other, l.Clear}.Where(
		func(m *invite.Move) bool { return m.Line != "" })
}

// RoundTab opens a round.
type RoundTab struct {
	Press invite.Move
	IsWon bool
}

// Promise is a card. Its Title and Faults have markup.
type Promise struct {
	Title, Faults, Status string
	Tone                  subject.Tone
	// Excess names the limit that the reader has passed, if any.
	Excess string
	// Press always has a Name, and a Line if there is an accident to watch.
	Press invite.Move
}

// Try is a design that the ghost has attacked.
type Try struct {
	Press  invite.Move
	Result string
	Tone   subject.Tone
}

// around returns the buttons of the picture and the line among the level's own.
func (l *Level) around(middle invite.Moves) (all invite.Moves) {
	for _, tab := range l.Rounds {
		all = append(all, tab.Press)
	}
	for _, promise := range l.Promises {
		all = append(all, promise.Press)
	}
	all = slices.Concat(all, middle, slices.Concat(l.Dials...))
	all = append(all, l.Main, l.GiveUp)
	if !l.hasMenu {
		all = append(all, l.Secondary()...)
	}
	for _, try := range l.Tries {
		all = append(all, try.Press)
	}
	return all
}

// Draw draws all but the picture, the line and the bar. It returns their room, and the least height
// of the whole area.
func (l *Level) Draw(k ui.Kit, area draw.Box, title string, isBeside bool) (draw.Box, float32) {
	head, rest := area.CutTop(levelHead, 0)
	tries := l.drawHead(k, head.Pad(margin, 0), title)
	if isBeside {
		if area.W < triesInHeadFrom {
			tries, rest = rest.CutBottom(triesRow, 0)
			tries = tries.Pad(margin, 0)
		} else {
			_, rest = rest.CutTop(leadingExtra, 0)
		}
		l.drawTries(k, tries)
		width := min(max(float32(int(area.W*levelColumnShare)), levelColumn), levelColumnMost)
		column, rest := rest.CutRight(width+margin, 0)
		column.W = width
		return rest, area.H - column.H + l.drawColumn(k, column)
	}
	inner := rest.Pad(margin, 0)
	controls := l.controlsHeight(k.T, inner.W, false)
	dials, over := inner.CutBottom(controls, underPromises)
	cards := l.drawPromisesInRow(k, over) + underPromises
	l.drawControls(k, dials, false, 0)
	rest.H = max(rest.H-cards-controls, lowestPicture)
	return rest, levelHead + cards + controls + lowestPicture
}

// drawHead returns the room between the title and the rounds.
func (l *Level) drawHead(k ui.Kit, row draw.Box, title string) (spare draw.Box) {
	for _, tab := range slices.Backward(l.Rounds) {
		var place draw.Box
		place, row = row.CutRight(invite.Height, invite.Gap)
		place = place.Pad(0, (levelHead-invite.Height)/2)
		tab.Press.Draw(k, place)
		corner := draw.P(place.Right()-1, place.Y+wonRadius-2)
		if tab.IsWon {
			k.At(draw.Over, func() {
				k.Circle(corner, wonRadius, draw.Fill(k.T.Live.Edge).MayCross())
				k.Icon(ui.Check, corner, wonRadius+1, k.T.Pale)
			})
		}
	}
	row, spare = row.CutLeft(min(dareWords(k.T).Width(title)+2*tickPitch, row.W), 0)
	note(k, "title", "", row, func() {
		words, text := dareWords(k.T), row
		if l.IsWon {
			var tick draw.Box
			tick, text = row.CutLeft(tickPitch, invite.Gap)
			drawTick(k, tick.Mid(), true)
			words = words.In(verdict.Ink(k.T, subject.Good))
		}
		writeFitted(k, text, title, words)
	})
	return spare
}

// drawColumn spreads its parts over the height that it has, and returns the least that it needs.
func (l *Level) drawColumn(k ui.Kit, column draw.Box) (least float32) {
	const aroundPrice = 2
	least = invite.Gap + l.controlsHeight(k.T, column.W, true)
	for i := range l.Promises {
		least += l.Promises[i].height(k.T, column.W) + rowGap
	}
	dials := l.placeDials(k.T, draw.B(0, 0, column.W, 0), 0)
	gaps := len(l.Promises) + int(dials[len(dials)-1].Bottom())/dialRow + aroundPrice
	air := float32(min(max(int(column.H-least)/gaps, 0), airMost))
	y := column.Y + invite.Gap
	var places []draw.Box
	for i := range l.Promises {
		height := l.Promises[i].height(k.T, column.W) + air
		places = append(places, draw.B(column.X, y, column.W, height))
		y += places[i].H + rowGap
	}
	l.drawPromises(k, places, air)
	l.drawControls(k, draw.B(column.X, y, column.W, max(column.H, least)), true, air)
	return least
}

// drawPromisesInRow puts them at the bottom of a room, so that a phone which shows the dials shows
// them too. It returns the height that they take.
func (l *Level) drawPromisesInRow(k ui.Kit, room draw.Box) (height float32) {
	pitch := (room.W + invite.Gap) / float32(len(l.Promises))
	for i := range l.Promises {
		height = max(height, l.Promises[i].height(k.T, pitch-invite.Gap))
	}
	var places []draw.Box
	for i := range l.Promises {
		x := room.X + float32(float32(i)*pitch)
		places = append(places, draw.B(x, room.Bottom()-height, pitch-invite.Gap, height))
	}
	l.drawPromises(k, places, 0)
	return height
}

func (l *Level) drawPromises(k ui.Kit, places []draw.Box, air float32) {
	if l.Ruling.Title != "" {
		l.Ruling.draw(k, places[0].Join(places[len(places)-1]))
		return
	}
	for i, place := range places {
		l.Promises[i].draw(k, i, place, air)
	}
}

func promiseWords(t *theme.Theme) (title, faults draw.Words) {
	return t.Words(theme.Body).Bold(), t.Words(smallWords)
}

func (p *Promise) height(t *theme.Theme, width float32) float32 {
	title, faults := promiseWords(t)
	width -= 2 * promisePad
	return textHeight(p.Title, title, width) + textHeight(p.Faults, faults, width) + statusRow +
		2*leadingExtra
}

func (p *Promise) draw(k ui.Kit, index int, b draw.Box, air float32) {
	titleWords, faultsWords := promiseWords(k.T)
	status, rest := b.Pad(promisePad, leadingExtra+air/2).CutBottom(statusRow, 0)
	title, faults := rest.CutTop(textHeight(p.Title, titleWords, rest.W), 0)
	faults.H = textHeight(p.Faults, faultsWords, rest.W)
	statusWords := k.T.Words(theme.Lead).Bold().In(verdict.Ink(k.T, p.Tone))
	if p.Tone == subject.Plain {
		statusWords = statusWords.In(k.T.Mute)
	}
	note(k, "promise-"+strconv.Itoa(index), p.Press.Name, b, func() {
		k.Rect(b, tintOf(k.T, p.Tone).Style(1, boardRadius))
		writeFitted(k, title, p.Title, titleWords)
		width := k.TextIn(status, p.Status, shrunk(statusWords, p.Status, status.W))
		_, beside := status.CutLeft(width, invite.Gap)
		if p.Excess != "" && faultsWords.Width(p.Excess) > beside.W {
			writeFitted(k, faults, markup.Escape(p.Excess), faultsWords)
			return
		}
		writeFitted(k, faults, p.Faults, faultsWords)
		k.TextIn(beside, p.Excess, faultsWords.At(draw.End))
	})
	if p.Press.Line != "" {
		p.Press.Target(k, b)
	}
}

// drawTries draws the latest ones that fit.
func (l *Level) drawTries(k ui.Kit, row draw.Box) {
	row = row.Pad(0, (row.H-tryHeight)/2)
	words := k.T.Words(smallWords)
	label, row := row.CutLeft(words.Width(l.TriesLabel)+1, rowGap)
	widthOf := func(try Try) float32 {
		return max(words.Bold().Width(try.Press.Label), words.Width(try.Result)) + 2*promisePad + 1
	}
	first := len(l.Tries)
	for left := row.W; first > 0 && widthOf(l.Tries[first-1]) <= left; first-- {
		left -= widthOf(l.Tries[first-1]) + invite.Gap
	}
	if first == len(l.Tries) {
		return
	}
	note(k, "tries", "", label, func() { k.TextIn(label, l.TriesLabel, words.In(k.T.Mute)) })
	for _, try := range l.Tries[first:] {
		var place draw.Box
		place, row = row.CutLeft(widthOf(try), invite.Gap)
		try.draw(k, place, words)
	}
}

func (try *Try) draw(k ui.Kit, b draw.Box, words draw.Words) {
	edge := k.T.Line
	if try.Press.Chosen {
		edge = k.T.Ink
	}
	inner := b.Pad(promisePad, 1)
	upper, lower := inner.CutTop(inner.H/2, 0)
	note(k, try.Press.Line, "", b, func() {
		k.Rect(b, draw.Fill(k.T.Card).Edged(edge, 1).Round(rowGap))
		k.TextIn(upper, try.Press.Label, words.Bold())
		k.TextIn(lower, try.Result, words.In(verdict.Ink(k.T, try.Tone)))
	})
	try.Press.Target(k, b)
}
