package timestrip

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/machine"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Cards show a control with two values as a machine shows its two worlds.
type Cards struct {
	// Results has the outcome of each value.
	Results []subject.Outcome
	// Try is the label of a closed card's button, and Shown stands on the one that is on screen.
	Try, Shown string
	// IsConfig is set if the control is named in code, and its values are shown as typed.
	IsConfig bool
}

// The room between and beside the cards, and on both sides of a title together, in points.
const cardGap, titleMargins = 8, 24

func cardWidth(width float32) float32 { return (width - 3*cardGap) / 2 }

func (s *Strip) fullTitle(t Tick) string {
	if s.Slider.Cards.IsConfig {
		return s.Slider.Label + "=" + t.Label
	}
	return s.Slider.Label + ": " + t.Label
}

// cardsNameRow is the height of the control's name above the cards, or 0 if their titles have it.
func (s *Strip) cardsNameRow(width float32) float32 {
	words := theme.Light().Words(theme.Body).Bold()
	isLong := func(t Tick) bool {
		return words.Width(s.fullTitle(t))+titleMargins > cardWidth(width)
	}
	if slices.ContainsFunc(s.Ticks, isLong) {
		return nameRow
	}
	return 0
}

func (s *Strip) cardsHeight(width float32) float32 {
	const spare = 4 // a scene may be scaled down, so two lines of a price must keep their size
	return s.cardsNameRow(width) + machine.CardHeight(width) + spare
}

// drawCards returns their box.
func (s *Strip) drawCards(k ui.Kit, b draw.Box) draw.Box {
	b.H = s.cardsHeight(b.W)
	name, row := b.Pad(cardGap, 0).CutTop(s.cardsNameRow(b.W), 0)
	group := draw.Group{ID: "control", Role: draw.RoleControl, Say: s.Slider.Label, Box: row}
	paint := func() {
		label := s.Slider.Label
		if name.H > 0 {
			k.TextIn(name, label, logview.Fitting(label, name.W, k.T.Words(theme.Body).Bold()))
		}
		place, _ := row.Pad(0, 1).CutLeft(cardWidth(b.W), 0)
		for i, tick := range s.Ticks {
			title := s.fullTitle(tick)
			k.Hit(draw.Hit{Box: place, Line: pressLine(i), Say: title, Off: !s.Slider.Ready})
			if name.H > 0 {
				title = tick.Label
			}
			s.drawCard(k, place, i, title)
			place.X += place.W + cardGap
		}
	}
	k.Group(group, func() { k.At(draw.UI, paint) })
	return row
}

// drawCard draws a card without its result, and covers that with the whole card, as a finding.
func (s *Strip) drawCard(k ui.Kit, b draw.Box, position int, title string) {
	cards, tick := s.Slider.Cards, s.Ticks[position]
	isShown := tick.Value == s.Slider.Handle.Value
	card := machine.Card{Title: title, Closed: !isShown || s.Slider.Urges,
		Rows: []subject.Outcome{{}, {Text: cards.Shown}}}
	card.Press = invite.Move{Line: pressLine(position), Label: cards.Try, Chosen: !card.Closed,
		Urges: s.Slider.Urges || !s.Slider.Ahead}
	group := draw.Group{ID: "value-" + tick.Label, Role: draw.RoleNote, Say: tick.Label, Box: b}
	if isShown {
		group.Say += " (" + cards.Shown + ")"
	}
	k.Group(group, func() { card.Paint(k, b.Inset(0.5)) }) // so that its edge is covered too

	card.Closed, card.Press.Chosen = false, isShown
	result := cards.Results[position]
	card.Rows = []subject.Outcome{{Text: result.Text, Tone: result.Tone}, {Text: result.Note}}
	if k.T.Words(theme.Body).Bold().Width(result.Text)+titleMargins > b.W {
		card.Rows[1].Text = "" // the result needs its row
	}
	s.finding(k, tick.At, b, func() { k.At(draw.Over, func() { card.Paint(k, b) }) })
}

// finding draws what a figure's reader is to find at a share of the axis.
func (s *Strip) finding(k ui.Kit, share float32, b draw.Box, paint func()) {
	if s.Slider == nil || !s.Slider.HasFindings {
		paint()
		return
	}
	k.Group(draw.Group{ID: bare.FindingID(share), Role: draw.RoleNote, Box: b}, paint)
}
