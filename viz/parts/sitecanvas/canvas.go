package sitecanvas

import (
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/ui"
)

// The sizes that pictures of sites share, in points.
const (
	LabelRow, TextLeast       = 19, 16 // one line of text
	PartsApart                = 5
	LogMargin                 = 3 // between a log's edge and its records
	SitePadding, FramePadding = 8, 6
	TitleRow                  = LabelRow + 4
	// Finger is the least size of what can be pressed.
	Finger = 24
	// From WideLeast on, things stand beside each other.
	WideLeast = 620
)

// The names by which prose points at what several pictures have.
const (
	NameBatch   = subject.PartPrefix + "batch"
	NameFetcher = subject.PartPrefix + "fetcher"
	NameMaker   = subject.PartPrefix + "mirrormaker"
)

// Canvas is all that a diagram of a mirror gets, so that it needs no picture of the sites.
type Canvas struct {
	ui.Kit
	*sitelogs.Sites
	// Stops has the same partition at each stop of the scene. It and IsWide are set only for a
	// diagram under the sites.
	Stops  []*sitelogs.Sites
	IsWide bool
}

// DestinationBroker names the broker that leads the mirror partition.
func (s *Canvas) DestinationBroker() string {
	return s.In.Say("mirror.broker-of", "n", int(s.Lanes[s.Link.To].Node.Local()),
		"cluster", cluster.Letter(s.Link.To))
}

// WriteLines writes as many lines as a box holds in its middle, the first one in bold.
func WriteLines(k ui.Kit, b draw.Box, words draw.Words, lines ...string) {
	const pitch = TextLeast - 1
	lines = lines[:min(len(lines), int(b.H/pitch))]
	row := draw.B(b.X, b.Mid().Y-float32(len(lines))*pitch/2-1, b.W, pitch+2)
	for i, text := range lines {
		style := words
		if i == 0 {
			style = words.Bold()
		}
		k.At(draw.Labels, func() { k.TextIn(row, text, style) })
		row.Y += pitch
	}
}

// Along is the place at a share of a way through some boxes.
func Along(way []draw.Box, t float32) draw.Box {
	t = float32(t * float32(len(way)-1))
	leg := min(int(t), len(way)-2)
	return way[leg].Lerp(way[leg+1], t-float32(leg))
}
