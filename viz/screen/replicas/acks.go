package replicas

import (
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// promise is what a producer knows of a record: it is written at this offset, or it waits for word.
type promise struct {
	offset int64
	key    string
	fate   fate
}

type fate uint8

const (
	waits fate = iota
	confirmed
	broken // lost
)

// promises are what producers have been told, and what they wait for.
func (s *scene) promises() []promise {
	var out []promise
	lost := s.lost()
	for i := range s.copies.Acks {
		a := &s.copies.Acks[i]
		if a.Step > s.in.Step.N || a.Topic != s.topic || a.Part != s.part {
			continue
		}
		// A lost record is listed as such. Its key may be shortened.
		if j := slices.IndexFunc(lost, func(p promise) bool {
			return p.offset == a.Offset && strings.HasPrefix(a.Key, strings.TrimSuffix(p.key, "…"))
		}); j >= 0 {
			lost = slices.Delete(lost, j, j+1)
			continue
		}
		out = append(out, promise{offset: a.Offset, key: a.Key, fate: confirmed})
	}
	if l := s.leading(); l != nil {
		out = append(out, s.waiting(l)...)
	}
	return out
}

// waiting are the records in the leader's log whose producers have no answer yet.
func (s *scene) waiting(l *lane) []promise {
	var out []promise
	for i := range s.in.Overview.Deliveries.Batches {
		b := &s.in.Overview.Deliveries.Batches[i]
		if b.Made > s.in.Step.N || b.Ended != 0 && b.Ended <= s.in.Step.N || b.Topic != s.topic ||
			b.Part != s.part {
			continue
		}
		for _, o := range view.PlacesOf(l.After, b.Heads) {
			for j := range b.Records {
				out = append(out, promise{o + int64(j), b.Records[j].Key, waits})
			}
		}
	}
	return out
}

// shownPromises are the promises about the subject, and the lost records.
func (s *scene) shownPromises() []promise {
	list := slices.DeleteFunc(s.promises(), func(p promise) bool {
		held := s.copies.Last(s.topic, s.part, p.offset, s.in.Step.N)
		return !s.hasAcks() || held == nil || !s.in.Cue.About(s.topic, s.part, &held.Record)
	})
	if s.in.Cue.Question || !s.hasLosses() {
		return list
	}
	return append(list, s.lost()...)
}

// drawAcks writes over the columns what producers know of them.
func (s *scene) drawAcks(row draw.Box) {
	list := s.shownPromises()
	if len(list) == 0 {
		return
	}
	badges, heading := row.CutBottom(flagRow, 0)
	if s.Name > 0 {
		heading, _ = row.CutLeft(s.ax.X-row.X-narrowEdge, 0)
	}
	words, name := s.T.Words(theme.Body).In(s.T.Mute).At(draw.End), s.in.Say("replicas.acks")
	if cue := &s.in.Cue; s.hasLosses() && !cue.Question && !cue.HasOutcome && cue.Subject.HasAll() {
		words, name = words.Bold().In(s.T.Gone.Edge), s.in.Say("replicas.lost", "n", len(s.lost()))
	}
	if s.Name == 0 {
		heading.W = max(s.ax.Left(s.ax.End())-heading.X, words.Width(name))
	}
	logview.Whole(s.Kit, heading, words, name)
	for _, c := range s.ax.Cols {
		if p, ok := promiseIn(list, c); ok {
			s.drawPromise(p, draw.B(s.ax.Left(c.From), badges.Y, s.ax.Width(c.From), badges.H))
		}
	}
}

func (s *scene) drawPromise(p promise, column draw.Box) {
	tint, sign, say := s.T.Flight, "✓", "replicas.acked"
	switch p.fate {
	case waits:
		tint, sign, say = s.T.Wait, "?", "replicas.waits"
	case broken:
		tint, sign, say = s.T.Gone, "✗", "replicas.broken"
	}
	tip := s.in.Say(say, "key", p.key, "offset", p.offset)
	badge := logview.Marker{ID: fmt.Sprint("ack ", p.offset), Say: strings.ReplaceAll(tip, "`", ""),
		Tint: tint, Hollow: true, Names: subject.AnyResponse}
	for _, badge.Label = range []string{strings.TrimSpace(sign + " " + p.key), sign} {
		if badge.Width(s.T) <= column.W {
			s.Hit(draw.Hit{Box: ui.Target(badge.Badge(s.Kit, column.Mid())), Tip: tip, Say: tip})
			return
		}
	}
}
