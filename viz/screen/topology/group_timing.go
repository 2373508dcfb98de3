package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// unreadScale is the time that fills a bar. It is fixed, so that two runs can be compared.
const unreadScale = 15 * api.Second

// protocolOf names the rebalance protocol of a classic group, and is empty for any other.
func protocolOf(list []assignment) string {
	for _, a := range list {
		if m := a.member; m != nil && m.Running && m.Config.Classic {
			return m.Config.Protocol()
		}
	}
	return ""
}

// memberNotes returns the text with the key state and what is unusual about it, from long to short.
func (s *scene) memberNotes(m *world.Member, state string) (forms []string) {
	notes := []string{s.in.Say(state)}
	if m.Processing > 0 {
		notes = slices.Insert(notes, 0, s.in.Say("member.per-record", "ms", m.Processing.MS()))
	}
	if m.Config.InstanceID != "" {
		notes = slices.Insert(notes, 0, s.in.Say("member.static"))
	}
	for i := range notes {
		forms = append(forms, strings.Join(notes[i:], " · "))
	}
	return forms
}

// batchProgress draws how much of its batch a member has processed, along the foot of its box.
func (s *scene) batchProgress(b draw.Box, m *world.Member) {
	if !m.Busy() || b.W < 24 {
		return
	}
	done := float32(s.now-m.Batch.Start) / float32(m.Batch.End-m.Batch.Start)
	if width := (b.W - 16) * min(done, 1); width >= 1 {
		s.Rect(draw.B(b.X+8, b.Bottom()-2.5, width, 2), draw.Fill(s.T.Flight.Edge).MayCross())
	}
}

// unprocessedHeight is the room for the records that a group's lag leaves out. A group with a slow
// member always has it, so that its rows do not jump.
func (s *scene) unprocessedHeight(g *world.GroupDescription) float32 {
	if s.hides(partDetails) || !slices.ContainsFunc(s.World.Members,
		func(m world.Member) bool {
			return m.Group == g.Name && m.Cluster == g.Cluster && (m.Processing > 0 || m.Busy())
		}) {
		return 0
	}
	return 14
}

// unprocessed writes those records under the lag, and returns the rest of the box.
func (s *scene) unprocessed(b draw.Box, g *world.GroupDescription) draw.Box {
	const leastRoom = 60
	height := s.unprocessedHeight(g)
	if height == 0 || b.H < leastRoom {
		return b
	}
	line, rest := b.CutTop(height, 0)
	if g.Unprocessed > 0 {
		words := s.T.Words(theme.Tiny).In(s.in.Pair(view.ToneWait).Edge).At(draw.End)
		s.label(line.Pad(6, 0), words, s.in.Say("damage.unprocessed", "n", g.Unprocessed),
			s.in.Say("damage.unprocessed-short", "n", g.Unprocessed))
	}
	return rest
}

// unreadLines is the height of a group's bars of unread time.
func (s *scene) unreadLines(g *world.GroupDescription) float32 {
	if !slices.ContainsFunc(g.Partitions,
		func(p world.GroupPartition) bool { return p.Unread > 0 }) {
		return 0
	}
	return 2.4
}

// unread draws for how long each partition had no reader, at a box's foot. It returns the rest.
func (s *scene) unread(b draw.Box, g *world.GroupDescription) draw.Box {
	if s.unreadLines(g) == 0 || b.H < 24 {
		return b
	}
	var title draw.Box
	bars, rest := b.CutBottom(17, 3)
	if b.H < 44 { // the members keep one line
		bars, rest = b.CutBottom(13, 0)
	}
	bars.H = min(bars.H, 15)
	if s.tall || b.H < 120 {
		title, bars = bars.CutLeft(min(bars.W/3, 76), 2)
	} else {
		title, rest = rest.CutBottom(14, 0)
	}
	s.label(title.Pad(2, 0), s.muted(theme.Tiny), s.in.Say("cluster.unread"),
		s.in.Say("cluster.unread-short"))
	pitch := bars.W / float32(len(g.Partitions))
	for i, p := range g.Partitions {
		bar := draw.B(bars.X+pitch*float32(i), bars.Y, max(pitch-2, 1), bars.H)
		time := s.unreadBar(bar, p.Unread)
		s.label(bar, s.T.Words(theme.Tiny).At(draw.Middle), "P"+s.partNumber(p.TP)+": "+time, time)
	}
	return rest
}

// unreadBar draws a time as a share of a box, and returns it in words.
func (s *scene) unreadBar(bar draw.Box, unread api.Span) string {
	s.Rect(bar, draw.Fill(s.T.Card))
	if width := bar.W * min(float32(unread)/float32(unreadScale), 1); width >= 1 {
		s.Rect(draw.B(bar.X, bar.Y, width, bar.H), draw.Fill(s.T.Gone.Fill).MayCross())
	}
	ms := unread.MS() / 100 * 100
	if unread >= api.Minute {
		ms = ms / 1000 * 1000
	}
	if ms == 0 {
		return "0"
	}
	return s.in.Say("countdown.time", "ms", ms)
}
