package desktop

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"highwater/desktop/figure"
	"highwater/explain/subject"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// pageStill is the place of a cue's still, under its paragraph. It is drawn in the background once
// a frame has wanted it, and its arrival moves no text that is in view.
type pageStill struct {
	// LiveStill is nil while it is awaited, and with a problem.
	*article.LiveStill
	problem error
	// look is the one that it has. wanted is zero unless the last frame had its place, in box.
	look, wanted figure.Look
	box          draw.Box
	// isSettled is set once it has given back the room that was kept for it.
	isSettled bool
}

// awaitedStill is the room that is kept for one, which is enough for the highest of the book.
const awaitedStill = 720

func (c pageColumn) drawStill(index int) {
	s, f := &c.page.cues[index].still, &c.page.figures[c.page.cues[index].cue.Figure]
	if f.problem != nil {
		return
	}
	c.y += c.px * blockGap
	s.wanted = c.figureLook(figureWidthIn(c.width))
	kept := draw.B(c.x, c.y, c.width, cmp.Or(s.box.H, awaitedStill))
	switch {
	case s.look != s.wanted:
		s.isSettled = false
		c.kit.Rect(kept, draw.Fill(c.kit.T.Panel).Round(cardRadius))
	case s.problem != nil:
		c.problem(s.problem)
	default:
		c.stillWithWords(s, "still/"+strconv.Itoa(index))
	}
	// The page keeps the reader's place when something changes well above the view.
	wouldMoveText := kept.Bottom() < c.view.Bottom() && kept.Bottom() > c.view.Y-c.view.H
	s.isSettled = s.isSettled || s.look == s.wanted && !wouldMoveText
	if !s.isSettled {
		c.y = max(c.y, kept.Bottom())
	}
	s.box = draw.B(c.x, kept.Y, c.width, c.y-kept.Y)
	f.hasStillInView = f.hasStillInView || c.visible(s.box)
}

// stillWithWords draws its value, its picture and its line. All of it is one control.
func (c pageColumn) stillWithWords(s *pageStill, id string) {
	const wordsRoom, signSize = 80, 36
	t, top, frame := c.kit.T, c.y, s.Frame
	scale := min(c.width/frame.W, mostNarrowScale, max((c.view.H-wordsRoom)/frame.H, lowScale))
	side := float32(int(c.width-frame.W*scale) / 2)
	inner := c.indented(side, side)
	if s.Value != "" {
		inner.verbatim(s.Value, t.Words(lineSize).Bold())
	}
	if b := inner.row(float32(int(frame.H * scale))); c.visible(b) {
		if frame.Ground != t.Paper { // its block forces a theme
			c.kit.Rect(b, draw.Fill(frame.Ground).Round(cardRadius))
		}
		c.embedScaled(frame, b, c.view)
	}
	sign := draw.B(inner.x+inner.width-signSize, inner.y, signSize, signSize)
	line := inner.indented(0, signSize)
	line.y += (signSize - theme.Leading(lineSize)) / 2
	line.verbatim(s.Line, t.Words(lineSize).In(t.Mute))
	c.y = max(line.y, sign.Bottom())
	if !s.CanPlay() {
		return
	}
	stop := pageStop{id: id, label: c.say("embed.play-still"), press: func() { c.playStill(s) },
		box: draw.B(inner.x, top, inner.width, c.y-top)}
	icon := ui.Play
	if s.IsPlaying() {
		icon, stop.label, stop.press = ui.Pause, c.say("embed.stop-still"), s.Stop
	}
	c.drawPlaySign(sign, icon, c.offer(stop))
}

// loadStill begins to draw the awaited one that is nearest to the view, and reports whether there
// is any. It waits for its figure to open.
func (a *App) loadStill(p *page) bool {
	distance := func(c *cuedParagraph) float32 {
		below := c.still.box.Mid().Y - p.scroller.Box.Mid().Y
		return max(below, -below)
	}
	var next *cuedParagraph
	for i := range p.cues {
		c := &p.cues[i]
		isAwaited := c.still.wanted != figure.Look{} && c.still.wanted != c.still.look
		isDue := isAwaited && p.figures[c.cue.Figure].player != nil
		if isDue && (next == nil || distance(c) < distance(next)) {
			next = c
		}
	}
	if next == nil {
		return false
	}
	s, look, live := &next.still, next.still.wanted, p.figures[next.cue.Figure].player.Live
	var drawn *article.LiveStill
	a.load(func() (err error) {
		drawn, err = live.Still(next.cue, look.Width, look.Commands(live.Theme))
		return err
	}, func(err error) {
		s.LiveStill, s.look, s.problem = drawn, look, nil
		a.operateStill(s, func() error { return err })
	})
	return true
}

// operateStill does some work on one. A mistake or a fault in that stops only the still.
func (a *App) operateStill(s *pageStill, work func() error) {
	a.dirty = true
	if err := contain(work); err != nil {
		s.LiveStill, s.problem = nil, err
		if _, isFault := errors.AsType[*fault](err); isFault {
			a.system.Log(err.Error())
		}
	}
}

// playingStill is nil unless one is playing. No two do at once.
func (p *page) playingStill() *pageStill {
	for i := range p.cues {
		if s := &p.cues[i].still; s.LiveStill != nil && s.IsPlaying() {
			return s
		}
	}
	return nil
}

func (a *App) playStill(s *pageStill) {
	if other := a.shownPage().playingStill(); other != nil {
		other.Stop()
	}
	a.operateStill(s, s.Play)
}

// playStillAround explains a term by the still of its paragraph, and not by a figure that may be
// far away. It reports whether it does. No still has a control or a move.
func (a *App) playStillAround(p *page, l *article.Link) bool {
	i := p.paragraphLinking(l)
	isOperated := l.Term == subject.NameHandle || strings.HasPrefix(l.Term, subject.MovePrefix)
	if i < 0 || l.Term == "" || isOperated {
		return false
	}
	for p.cues[i].sharesMoment {
		i--
	}
	s := &p.cues[i].still
	if s.wanted == (figure.Look{}) {
		return false
	}
	p.scroller.Reveal(s.box)
	if s.LiveStill != nil && s.CanPlay() && !s.wanted.Reduced {
		a.playStill(s)
	}
	return true
}
