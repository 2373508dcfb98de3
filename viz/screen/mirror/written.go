package mirror

import (
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// state draws the mirror's state, and what is being done about it. At a stop that names the part,
// it follows the state that the mirror has passed on the way there; in a picture of every record,
// all those that fit.
func (s *scene) state(b draw.Box) {
	list := s.Notes(s.Link)
	if len(list) == 0 {
		return
	}
	first := len(list) - 1
	if first > 0 && s.In.Cue.Parts.Wants(partStates) && list[first-1].Step > s.In.Cue.From &&
		s.In.Cue.From > 0 && (!s.In.InSteps || s.room.wide) {
		first--
	}
	if !s.In.Cue.Subject.HasAll() {
		list = list[first:]
		for i := range list {
			list[i].Times = 1
		}
	}
	w := s.T.Words(theme.Body).In(s.T.Mute)
	if s.room.wide {
		var side draw.Box
		side, b = b.CutLeft(w.Width(s.In.Say("mirror.state"))+1, sitePadding)
		logview.Whole(s.Kit, side, w, s.In.Say("mirror.state"))
	}
	chips := b
	if s.In.Cue.Subject.HasAll() {
		chips.W /= 2
	}
	_, b = b.CutLeft(s.chips(list, chips), 10)
	last, leader := list[len(list)-1], s.Link.Copy
	if leader != nil && last.Kind == event.MirrorState && mirror.State(last.To) != leader.State &&
		(s.In.Phase < 1 || leader.State == mirror.Failed) {
		return // the leader has not read the new state yet
	}
	logview.Whole(s.Kit, b, w, s.does(), firstSentence(s.does()))
}

func firstSentence(text string) string {
	first, _, _ := strings.Cut(text, ". ")
	return first
}

// chip is what was written, as it is drawn.
type chip struct {
	text, tip string
	style     draw.Style
	words     draw.Words
	width     float32
}

// chips draws the last records that there is room for, and returns the width that they take.
func (s *scene) chips(list []sitelogs.Note, b draw.Box) float32 {
	t := s.In.Theme
	const gap = 8
	var row []chip
	used := float32(0)
	for i := len(list) - 1; i >= 0; i-- {
		c := s.chip(list[i], i == len(list)-1, theme.Small)
		if used+c.width > b.W-14 && len(row) > 0 {
			break
		}
		row = append(row, c)
		used += c.width + gap
	}
	x := b.X
	if len(row) < len(list) {
		s.At(draw.Labels, func() {
			s.TextIn(draw.B(x, b.Y, 12, b.H), "…", t.Words(theme.Body).In(t.Mute))
		})
		x += 14
	}
	for i := len(row) - 1; i >= 0; i-- {
		c := row[i]
		at := draw.B(x, b.Y+1, c.width, b.H-2)
		s.At(draw.Boxes, func() { s.Rect(at, c.style) })
		s.At(draw.Labels, func() { s.TextIn(at.Pad(7, 0), c.text, c.words.At(draw.Middle)) })
		s.press(draw.Hit{Box: at, Line: "select " + s.Link.Name, Tip: c.tip, Say: c.tip})
		if i > 0 {
			y := at.Mid().Y
			s.At(draw.Links, func() {
				s.Line(draw.Edge(t.Line, 1.5), draw.P(at.Right(), y), draw.P(at.Right()+gap, y))
			})
		}
		x += c.width + gap
	}
	return x - gap - b.X
}

// chip is one record: a lit one is filled, one that was refused is struck out.
func (s *scene) chip(n sitelogs.Note, lit bool, px float32) chip {
	t := s.In.Theme
	pair := t.State
	is := mirror.State(n.To)
	c := chip{text: is.String()}
	switch {
	case n.Kind == event.MirrorEnds:
		c.text = s.In.Say("mirror.ends", "n", n.B, "epoch", n.A)
		c.tip = s.In.Say("mirror.ends-tip", "n", n.B, "epoch", n.A)
	case n.Kind == event.MirrorFenced:
		c.text, pair = is.String(), t.Gone
		c.tip = s.In.Say("mirror.fenced-tip", "state", is.String(), "version", n.A)
	default:
		c.tip = s.In.Say("mirror.state-tip", "state", is.String(), "version", n.A, "epoch", n.B)
		if is == mirror.Failed {
			pair = t.Gone
		}
	}
	if n.Times > 1 {
		c.text += " " + view.Times(n.Times)
	}
	c.words = t.Data(px).In(pair.Edge)
	c.style = draw.Edge(pair.Edge, 1.2)
	if lit {
		c.words = c.words.Bold().In(t.Pale)
		c.style = draw.Fill(pair.Edge)
	}
	if n.Kind == event.MirrorFenced {
		c.words, c.style = c.words.In(pair.Edge).Struck(), draw.Edge(pair.Edge, 1.2).Dashed(3, 3)
	}
	if n.Kind != event.MirrorEnds {
		c.style = c.style.Round(12)
	}
	c.width = c.words.Width(c.text) + 16
	return c
}

// backoffs lists the delays that followed the latest failed attempts.
func (s *scene) backoffs(attempts int16) string {
	var delays []string
	first := attempts - 5
	if !s.room.wide {
		first = attempts - 2
	}
	for n := max(first, 1); n <= attempts; n++ {
		delays = append(delays, s.In.Say("mirror.bill-time", "n", s.Link.Backoff(s.In.After, n)))
	}
	return strings.Join(delays, " → ")
}

// awaited is an offline follower without which the mirror cannot recover, or nil.
func (s *scene) awaited() *sitelogs.Follower {
	for _, f := range s.Lanes[s.Link.To].Followers {
		if p := s.Link.Copy; p != nil && p.State == mirror.ULERecovery && !f.IsUp {
			return &f
		}
	}
	return nil
}

// does says what is being done about what is written.
func (s *scene) does() string {
	p, say := s.Link.Copy, s.In.Say
	switch {
	case p == nil:
		return say("mirror.does-nobody")
	case !p.Known:
		return say("mirror.does-read")
	case s.In.InSteps && p.Attempt > 0 && p.State == mirror.Failed: // no time strip counts them
		return say("mirror.attempts", "n", int(p.Attempt))
	case s.In.InSteps && p.Attempt > 0:
		return say("steps.mirror-retries", "n", int(p.Attempt))
	case p.Raise > 0:
		return say("mirror.does-raise", "n", int(p.Raise))
	}
	switch p.State {
	case mirror.LogAlignment:
		if p.Step < 2 {
			return say("mirror.does-lookup")
		}
		return say("mirror.does-converge")
	case mirror.ULERecovery:
		if f := s.awaited(); f != nil {
			return say("mirror.does-await", "node", cluster.Number(f.Node), "n", f.End)
		}
		return say("mirror.does-converge")
	case mirror.EpochFencing:
		return say("mirror.does-compare")
	case mirror.Mirroring:
		return say("mirror.does-copy", "n", s.Lanes[s.Link.To].Now.EndOffset)
	case mirror.Pausing, mirror.Paused:
		return say("mirror.does-pause")
	case mirror.Stopping:
		return say("mirror.does-stop")
	case mirror.Stopped:
		return say("mirror.does-own")
	case mirror.Failed:
		reason := ""
		if p.Why != why.None {
			reason = say("why." + p.Why.Key())
		}
		if s.In.Cue.Question && p.Attempt > 0 && p.RetryAt == api.Never {
			return say("mirror.attempts", "n", int(p.Attempt))
		}
		if p.RetryAt == api.Never {
			return say("mirror.does-fail", "why", reason)
		}
		left := max(p.RetryAt.MS()-s.In.Clock().MS(), 0)
		if second := api.Second.MS(); left > second {
			left = (left + second/2) / second * second
		}
		return say("mirror.does-retry", "ms", left, "why", reason, "delays", s.backoffs(p.Attempt))
	}
	return say("mirror.does-read")
}
