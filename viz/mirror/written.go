package mirror

import (
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// note is a state change. A run of failed retries is one note.
type note struct {
	*view.Note
	times int
}

// notes are what has been written of a copy so far, and what came too late to be written.
func (s *scene) notes(m *cluster.Mirror) []note {
	var out []note
	if s.in.Mirrors == nil {
		return nil
	}
	for i := range s.in.Mirrors.Notes {
		n := note{&s.in.Mirrors.Notes[i], 1}
		if n.Step <= s.in.Step.N && n.Topic == s.topic && n.Part == s.part &&
			n.Node.Cluster() == m.To && n.Kind != event.Truncated &&
			(n.Kind != event.MirrorState || n.From != n.To || n.failed() || len(out) == 0) {
			if last := len(out) - 2; last >= 0 && n.failed() && out[last].failed() &&
				n.Why == out[last].Why {
				n.times, out = out[last].times+1, out[:last]
			}
			out = append(out, n)
		}
	}
	return out
}

func (n note) failed() bool {
	return n.Kind == event.MirrorState && mirror.State(n.To) == mirror.Failed
}

// written shows what stands in __mirror_state of the copy, the newest last, and what is being done
// about it.
func (s *scene) written(b, area draw.Box) {
	t := s.in.Theme
	does := s.does()
	list := s.notes(s.link)
	w := t.Words(min(s.room.text, theme.Body))
	if b.H < 40 { // one line, with room for a finger below
		up := max(b.Y+finger+1-area.Bottom(), 0)
		if up > s.room.space+3 { // it would lie on the last log
			return
		}
		b.Y -= up
		most := 1
		if s.in.Cue.Wants(view.MirrorStates) && (s.room.abreast || s.room.scale > 0) {
			most = 2 // a caption often names the state that has just ended
		}
		width := s.chips(list, draw.B(b.X, b.Y, b.W, b.H-2), most)
		at := draw.B(b.X+width+8, b.Y, b.W-width-8, b.H-2)
		text := sentences(does, at.W, w)
		view.Whole(s.Kit, at, w, text)
		return
	}
	if b.H >= 60 {
		title, rest := b.CutTop(18, 2)
		text := s.in.Say("mirror.written", "n", cluster.Letter(s.link.To))
		s.At(draw.Labels, func() {
			s.Rich(title, text, t.Words(theme.Small).In(t.Mute), title.H, draw.RGBA{})
		})
		b = rest
	}
	row, rest := b.CutTop(24, 0)
	s.chips(list, row, len(list))
	at := draw.B(b.X+16, rest.Y, b.W-16, min(rest.H, 22))
	s.At(draw.Labels, func() {
		s.Triangle(draw.P(b.X+9, at.Mid().Y), draw.Right, 8, draw.Fill(t.State.Edge))
		text := sentences(does, at.W, w)
		view.Whole(s.Kit, at, w, text)
	})
	hit := draw.B(b.X, min(at.Y, area.Bottom()-finger), b.W, max(at.H, finger))
	s.Hit(draw.Hit{Box: hit, Line: "select " + s.link.Name, Tip: does, Say: does})
	if s.in.Select.Kind == view.SelectMirror {
		s.At(draw.Fx, func() {
			s.Rect(draw.B(b.X-6, row.Y-4, b.W+12, at.Bottom()-row.Y+6),
				draw.Edge(t.Focus, 2).Round(8).MayCross())
		})
	}
}

// sentences are as many of a text as there is room for, at least the first.
func sentences(text string, room float32, w draw.Words) string {
	for w.Size(theme.Tiny).Width(text) > room {
		i := strings.LastIndex(text, ". ")
		if i < 0 {
			break
		}
		text = text[:i]
	}
	return text
}

// chip is what was written, as it is drawn.
type chip struct {
	text, tip string
	style     draw.Style
	words     draw.Words
	width     float32
}

// chips draws the last records that there is room for, at most as many as asked for, and returns
// the width that they take.
func (s *scene) chips(list []note, b draw.Box, most int) float32 {
	t := s.in.Theme
	const gap = 8
	var row []chip
	used := float32(0)
	for i := len(list) - 1; i >= 0 && len(row) < most; i-- {
		c := s.chip(list[i], i == len(list)-1, min(s.room.text, theme.Small))
		if used+c.width > b.W-14 && len(row) > 0 {
			break
		}
		row = append(row, c)
		used += c.width + gap
	}
	x := b.X
	if len(row) < len(list) && most > 1 {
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
		s.press(draw.Hit{Box: at, Line: "select " + s.link.Name, Tip: c.tip, Say: c.tip})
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
func (s *scene) chip(n note, lit bool, px float32) chip {
	t := s.in.Theme
	pair := t.State
	is := mirror.State(n.To)
	c := chip{text: is.String()}
	switch {
	case n.Kind == event.MirrorEnds:
		c.text = s.in.Say("mirror.ends", "n", n.B, "epoch", n.A)
		c.tip = s.in.Say("mirror.ends-tip", "n", n.B, "epoch", n.A)
	case n.Kind == event.MirrorFenced:
		c.text, pair = is.String(), t.Gone
		c.tip = s.in.Say("mirror.fenced-tip", "state", is.String(), "version", n.A)
	default:
		c.tip = s.in.Say("mirror.state-tip", "state", is.String(), "version", n.A, "epoch", n.B)
		if is == mirror.Failed {
			pair = t.Gone
		}
	}
	if n.times > 1 {
		c.text += " " + view.Times(n.times)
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
	if !s.room.abreast {
		first = attempts - 2
	}
	for n := max(first, 1); n <= attempts; n++ {
		delays = append(delays, s.in.Say("mirror.bill-time", "n", s.link.Backoff(s.in.After, n)))
	}
	return strings.Join(delays, " → ")
}

// awaited is an offline follower without which the mirror cannot recover, or nil.
func (s *scene) awaited() *follower {
	for _, f := range s.lanes[s.link.To].followers {
		if p := s.link.Copy; p != nil && p.State == mirror.ULERecovery && !f.up {
			return &f
		}
	}
	return nil
}

// does says what is being done about what is written.
func (s *scene) does() string {
	p, say := s.link.Copy, s.in.Say
	switch {
	case p == nil:
		return say("mirror.does-nobody")
	case !p.Known:
		return say("mirror.does-read")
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
			return say("mirror.does-await", "node", cluster.Number(f.node), "n", f.end)
		}
		return say("mirror.does-converge")
	case mirror.EpochFencing:
		return say("mirror.does-compare")
	case mirror.Mirroring:
		return say("mirror.does-copy", "n", s.lanes[s.link.To].Now.EndOffset)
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
		if s.in.Cue.Question && p.Attempt > 0 && p.RetryAt == api.Never {
			return say("mirror.attempts", "n", int(p.Attempt))
		}
		if p.RetryAt == api.Never {
			return say("mirror.does-fail", "why", reason)
		}
		return say("mirror.does-retry", "ms", p.RetryAt.MS()-s.in.After.Now.MS(), "why", reason,
			"delays", s.backoffs(p.Attempt))
	}
	return say("mirror.does-read")
}
