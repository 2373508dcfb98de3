package machine

import (
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Price is what the design on the dials costs, so that the safest value of a dial is not free. All
// designs of a round have the same rows. Without any, nothing is drawn.
type Price struct {
	// Basis says how it was measured, with markup.
	Basis string
	Rows  []subject.Outcome
	// IsUrgent is set while the reader chooses. On a phone, it then takes the place of the bar.
	IsUrgent bool
}

func (p *Price) height() float32 {
	if len(p.Rows) == 0 {
		return 0
	}
	return float32((len(p.Rows)+1)*tableRow) + leadingExtra
}

func (p *Price) draw(k ui.Kit, b draw.Box) {
	if len(p.Rows) == 0 {
		return
	}
	b.H = p.height()
	note(k, "price", "", b, func() {
		k.Rect(b, draw.Fill(k.T.Panel).Round(rowGap))
		words := k.T.Words(smallWords)
		place, rest := b.Pad(promisePad, leadingExtra/2).CutTop(tableRow, 0)
		writeFitted(k, place, p.Basis, words.Bold())
		for _, row := range p.Rows {
			place, rest = rest.CutTop(tableRow, 0)
			drawRow(k, place, row, words, k.T.Words(theme.Body).Bold())
		}
	})
}

// Ruling answers a reader who says that no design holds. It takes the place of the promises, whose
// red would make a right answer look like a defeat. Its texts have markup.
type Ruling struct {
	Title, Text string
	Tone        subject.Tone
}

func (r *Ruling) draw(k ui.Kit, b draw.Box) {
	title, text := b.Pad(promisePad, leadingExtra).CutTop(max(statusRow, b.H/4), 0)
	note(k, "ruling", "", b, func() {
		k.Rect(b, tintOf(k.T, r.Tone).Style(1, boardRadius))
		writeFitted(k, title, r.Title, dareWords(k.T).In(verdict.Ink(k.T, r.Tone)))
		writeFitted(k, text, r.Text, k.T.Words(theme.Lead))
	})
}

// Sentences tell the ruling, the promises and the price in plain text.
func (l *Level) Sentences() (said []string) {
	if l.Ruling.Title != "" {
		said = append(said, markup.Plain(l.Ruling.Title+" "+l.Ruling.Text))
	}
	for _, promise := range l.Promises {
		said = append(said, promise.Press.Name+".")
	}
	if len(l.Price.Rows) > 0 {
		said = append(said, markup.Plain(l.Price.Basis)+".")
	}
	for _, row := range l.Price.Rows {
		said = append(said, markup.Plain(row.Labelled())+".")
	}
	return said
}
