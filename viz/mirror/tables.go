package mirror

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
)

// table draws rows of a label, the source's value and the destinations' values, under a heading
// row. A value that differs from the source's is highlighted. One that differs from its place in
// earlier, which may be nil, flashes while the step plays.
func (s *scene) table(b draw.Box, rows, earlier [][]string) {
	h, width := min(b.H/float32(len(rows)), 64), b.W/float32(len(rows[0]))
	for i, row := range rows {
		line := draw.B(b.X, b.Y+float32(i)*h, b.W, h)
		if i%2 == 1 {
			s.At(draw.Back, func() { s.Rect(line, draw.Fill(s.T.Panel).Round(4)) })
		}
		for j, text := range row {
			w := s.T.Words(min(theme.Lead, h-5, max(b.W/32, theme.Tiny)))
			if i == 0 {
				w = w.Bold()
			} else if j > 1 && text != row[1] {
				w = w.Bold().In(s.T.Wait.Edge)
			}
			cell := draw.B(b.X+float32(j)*width+4, line.Y, width-6, h)
			if text != "" {
				s.wrapped(cell, w, text)
			}
			if earlier != nil && text != earlier[i][j] && !s.in.Reduced {
				logview.Flash(s.Kit, cell, s.play.T)
			}
		}
	}
}

// metadata compares the topics, the recently set configs and the ACLs of the two clusters.
func (s *scene) metadata(b draw.Box) {
	s.table(b, s.metadataRows(s.in.After), s.metadataRows(s.in.Before))
}

func (s *scene) metadataRows(w *cluster.World) (rows [][]string) {
	say := s.in.Say
	add := func(label string, value func(in int) string) {
		rows = append(rows, []string{label, cmp.Or(value(s.link.From), "—"),
			cmp.Or(value(s.link.To), "—")})
	}
	add("", func(in int) string { return say("mirror.cluster", "n", cluster.Letter(in)) })
	add(say("mirror.row-topics"), func(in int) string {
		var names []string
		for n := range int32(cluster.Topics(w)) {
			if t := cluster.TopicIn(w, in, n); t != nil && !t.Internal() {
				names = append(names, t.Name)
			}
		}
		return strings.Join(names, ", ")
	})
	if end := cluster.TopicIn(s.in.AtStop().After, s.link.From, s.topic); end != nil {
		for _, setting := range end.Settings[max(len(end.Settings)-2, 0):] {
			add(setting.Key, func(in int) string { return s.override(w, in, setting.Key) })
		}
	}
	add(say("mirror.row-denied"), func(in int) string {
		var names []string
		if t := cluster.TopicIn(w, in, s.topic); t != nil {
			for _, id := range t.Denied {
				names = append(names, w.Name(id))
			}
		}
		return strings.Join(names, ", ")
	})
	return rows
}

// override is the topic's own value of a config in a cluster, empty if it has none.
func (s *scene) override(w *cluster.World, in int, key string) string {
	if t := cluster.TopicIn(w, in, s.topic); t != nil {
		for _, setting := range slices.Backward(t.Settings) {
			if setting.Key == key {
				return setting.Value
			}
		}
	}
	return ""
}
