package synced

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/theme"
)

// Height is that of the table, in points.
const Height = 200

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// Draw needs a mirror.
func Draw(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.metadata(b) }

// metadata compares the topics, the recently set configs and the ACLs of the two clusters.
func (s diagram) metadata(b draw.Box) {
	rows, earlier := s.metadataRows(s.In.After), s.metadataRows(s.In.Before)
	size := draw.P(b.W/float32(len(rows[0])), b.H/float32(len(rows)))
	cell := func(row, column int) draw.Box {
		return draw.B(b.X+float32(column)*size.X, b.Y+float32(row)*size.Y,
			size.X-sitecanvas.FramePadding,
			size.Y)
	}
	words := s.T.Words(theme.Lead)
	if b.W < sitecanvas.WideLeast {
		words = words.Size(theme.Body)
	}
	for i := 1; i < len(rows); i++ {
		s.Wrapped(cell(i, 0), words, rows[i][0])
	}
	for j := 1; j < len(rows[0]); j++ {
		site := []int{s.Link.From, s.Link.To}[j-1]
		s.Server(site, cell(0, j).Join(cell(len(rows)-1, j)), cell(0, j), rows[0][j], func() {
			for i := 1; i < len(rows); i++ {
				s.metadataValue(cell(i, j).Inset(sitecanvas.LogMargin), words, rows[i], j,
					earlier[i][j])
			}
		})
	}
}

// metadataValue draws one of a row of a label, the source's value and the destination's. It is
// highlighted if it differs from the source's, and flashes when it changes.
func (s diagram) metadataValue(b draw.Box, words draw.Words, row []string, column int, was string) {
	label, source, value := row[0], row[1], row[column]
	ground := s.T.Card
	if value != source {
		words, ground = words.Bold().In(s.T.Wait.Edge), s.T.Wait.Fill
	}
	s.Group(draw.Group{ID: label, Role: draw.RoleNote, Say: label + " " + value, Box: b,
		Names: subject.PartPrefix + "metadata"}, func() {
		s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(ground).Round(sitecanvas.SitePadding)) })
		s.Wrapped(b.Pad(sitecanvas.LogMargin, 0), words.At(draw.Middle), value)
		if value != was && !s.In.Reduced {
			logview.Flash(s.Kit, b, s.Play.T)
		}
	})
}

func (s diagram) metadataRows(w *cluster.World) (rows [][]string) {
	say := s.In.Say
	add := func(label string, value func(in int) string) {
		rows = append(rows, []string{label, cmp.Or(value(s.Link.From), "—"),
			cmp.Or(value(s.Link.To), "—")})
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
	stops := s.In.Stops() // a config has its row before it is set
	if end := cluster.TopicIn(stops[len(stops)-1].After, s.Link.From, s.Topic); end != nil {
		for _, setting := range end.Settings[max(len(end.Settings)-2, 0):] {
			add(setting.Key, func(in int) string { return s.config(w, in, setting.Key) })
		}
	}
	add(say("mirror.row-denied"), func(in int) string {
		var names []string
		if t := cluster.TopicIn(w, in, s.Topic); t != nil {
			for _, id := range t.Denied {
				names = append(names, w.Name(id))
			}
		}
		return strings.Join(names, ", ")
	})
	return rows
}

// config is the topic's own value of a config in a cluster, or else the default that applies.
func (s diagram) config(w *cluster.World, in int, key string) string {
	t := cluster.TopicIn(w, in, s.Topic)
	if t == nil {
		return ""
	}
	for _, setting := range slices.Backward(t.Settings) {
		if setting.Key == key {
			return setting.Value
		}
	}
	if value, known := t.Config.Get(key); known {
		return s.In.Say("mirror.by-default", "value", value)
	}
	return ""
}
