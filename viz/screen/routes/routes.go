package routes

import (
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

const nameConnect = subject.PartPrefix + "connect"

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// DrawProcesses shows where the copying runs.
func DrawProcesses(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.processes(b) }

// DrawBatches shows what becomes of a batch on its way.
func DrawBatches(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.batches(b) }

// routes lays out the two ways into the destination: the mirror's and MirrorMaker 2's. They run
// to the right on a wide stage, and downwards on a narrow one.
type routes struct{ draw.Box }

// route is the part of their breadth that a route takes.
type route struct{ from, to float32 }

var (
	mirrorRoute = route{from: 0, to: 0.43}
	makerRoute  = route{from: 0.47, to: 1}
	bothRoutes  = route{from: 0, to: 1}
)

// acrossLeast is the width from which the routes run to the right.
const acrossLeast = 600

// Height is the height that the routes need in an area.
func Height(area draw.Box) float32 {
	if area.W >= acrossLeast {
		return 220
	}
	return 310
}

// place is the box on a route between two shares of its length.
func (r routes) place(on route, from, to float32) draw.Box {
	if r.W >= acrossLeast {
		return draw.B(r.X+from*r.W, r.Y+on.from*r.H, (to-from)*r.W, (on.to-on.from)*r.H)
	}
	return draw.B(r.X+on.from*r.W, r.Y+from*r.H, (on.to-on.from)*r.W, (to-from)*r.H)
}

// leg draws an arrow along a route, between two shares of its length.
func (s diagram) leg(r routes, on route, from, to float32, pair theme.Pair) {
	s.ArrowBetween(r.place(on, from, from), r.place(on, to, to), pair.Edge)
}

// processes draws where the copying runs: in a thread of the destination's broker, or in a Kafka
// Connect cluster.
func (s diagram) processes(b draw.Box) {
	const padding = 6
	// Where each box begins and ends, as a share of the routes' length.
	const sourceEnd, connectStart, connectEnd, brokerStart = 0.16, 0.23, 0.51, 0.57
	const threadStart, threadEnd, topicStart = 0.61, 0.78, 0.84
	say, mine, theirs := s.In.Say, s.T.Flight, s.T.Plain
	title, rest := b.CutBottom(sitecanvas.LabelRow+padding, 0)
	r := routes{rest.Pad(padding, 0)}
	r.Y, r.H = r.Y+padding, r.H-padding
	topic := cluster.TopicName(s.In.After, s.Topic)
	s.Card(sitelogs.ClusterObject(s.Link.From), r.place(bothRoutes, 0, sourceEnd), s.T.Plain,
		say("mirror.cluster", "n", cluster.Letter(s.Link.From)), say("mirror.topic", "name", topic))

	connect := r.place(makerRoute, connectStart, connectEnd)
	name, worker := connect.CutTop(min(sitecanvas.LabelRow+padding, connect.H), 0)
	s.ProcessFrame(nameConnect, connect, name, theirs, say("mirror.connect"))
	worker, _ = worker.Pad(padding, 0).CutTop(worker.H-padding, 0)
	if worker.H >= sitecanvas.LabelRow {
		s.Card(sitecanvas.NameMaker, worker, s.White(theirs), "MirrorMaker 2", say("mirror.worker"))
	}

	broker := r.place(bothRoutes, brokerStart, 1).Inset(-padding)
	title.X, title.W = broker.X, broker.W
	s.Server(s.Link.To, broker.Join(title), title, s.DestinationBroker(), func() {
		s.Card(subject.NameMirror+" "+sitecanvas.NameFetcher,
			r.place(mirrorRoute, threadStart, threadEnd),
			mine, say("mirror.bill-mirror"), say("mirror.thread"))
		s.Card(subject.NameLog, r.place(mirrorRoute, topicStart, 1), s.White(mine), topic)
		s.Card(subject.NameLog, r.place(makerRoute, topicStart, 1), s.White(theirs),
			cluster.TopicName(s.In.After, s.Relays[0].Copy))
	})

	s.leg(r, mirrorRoute, sourceEnd, threadStart, mine)
	s.leg(r, mirrorRoute, threadEnd, topicStart, mine)
	s.leg(r, makerRoute, sourceEnd, connectStart, theirs)
	s.leg(r, makerRoute, connectEnd, topicStart, theirs)
}

// payload is some batches: the codec of the first one, and the size of all.
type payload struct {
	codec record.Codec
	bytes int64
}

// firstBatches returns the batches in the first segment of a partition in a cluster.
func (s diagram) firstBatches(in int, topic int32) []record.Batch {
	for r := range cluster.AssignedIn(s.In.After, in, topic, s.Part) {
		if len(r.Log.Segments) > 0 && len(r.Log.Segments[0].Batches) > 0 {
			return r.Log.Segments[0].Batches
		}
	}
	return nil
}

func stored(batches []record.Batch) (p payload) {
	for i := range batches {
		p.codec = batches[0].Codec()
		p.bytes += int64(batches[i].Size())
	}
	return p
}

// decompressedMost is how many bytes are decompressed for a frame.
const decompressedMost = 1 << 20

// decompressed is what batches take without their codec. It is empty if they are damaged or too
// large.
func decompressed(batches []record.Batch) (p payload) {
	for i := range batches {
		records, err := batches[i].Records()
		if err != nil || p.bytes > decompressedMost {
			return payload{}
		}
		if len(records) > 0 {
			p.bytes += int64(record.Build(record.NewSpec(record.None), records).Size())
		}
	}
	return p
}

// batches draws what becomes of the source's batches on each route, with their sizes to scale.
func (s diagram) batches(b draw.Box) {
	const sourceEnd, openStart, openEnd, copyStart = 0.26, 0.34, 0.63, 0.71
	say, r, mine, theirs := s.In.Say, routes{b}, s.T.Flight, s.T.Plain
	original := s.firstBatches(s.Link.From, s.Topic)
	source, opened := stored(original), decompressed(original)
	mirrored := stored(s.firstBatches(s.Link.To, s.Topic))
	produced := stored(s.firstBatches(s.Relays[0].To, s.Relays[0].Copy))
	opens, writes := "mirror.decompresses", "mirror.compresses"
	if source.codec == record.None {
		opens = "mirror.parses"
	}
	if produced.codec == record.None {
		writes = "mirror.rebatches"
	}
	most := max(source.bytes, opened.bytes, mirrored.bytes, produced.bytes, 1)
	scale := (r.place(makerRoute, openStart, openEnd).W - 2*barMargin) / float32(most)
	origin := r.place(bothRoutes, 0, sourceEnd)
	title, held := origin.CutTop(sitecanvas.TitleRow, 0)
	s.Server(s.Link.From, origin, title, s.ClusterName(s.Link.From), func() {
		s.payload("", held, s.T.Plain, source, scale)
	})
	destination := " " + sitelogs.ClusterObject(s.Link.To)
	s.payloadCard(sitecanvas.NameMaker, r.place(makerRoute, openStart, openEnd), theirs, opened,
		scale,
		"MirrorMaker 2", say(opens))
	s.payloadCard(sitecanvas.NameMaker+destination, r.place(makerRoute, copyStart, 1), theirs,
		produced, scale,
		s.routeTitle("MirrorMaker 2", s.Relays[0].To), say(writes))
	s.payloadCard(subject.NameMirror+destination, r.place(mirrorRoute, copyStart, 1), mine,
		mirrored, scale, s.routeTitle(say("mirror.bill-mirror"), s.Link.To), say("mirror.as-is"))
	s.leg(r, mirrorRoute, sourceEnd, copyStart, mine)
	s.leg(r, makerRoute, sourceEnd, openStart, theirs)
	s.leg(r, makerRoute, openEnd, copyStart, theirs)
}

// routeTitle names a tool and the cluster that it writes to.
func (s diagram) routeTitle(tool string, destination int) string {
	return s.In.Say("mirror.route-to", "tool", tool, "cluster", cluster.Letter(destination))
}

// The sizes of a payload's bar, in points.
const barHeight, barMargin = 14, 8

// payloadCard draws a card that ends with a payload's codec, its size and a bar of so many points
// a byte. A low card keeps its title and the size.
func (s diagram) payloadCard(object string, b draw.Box, pair theme.Pair, p payload, scale float32,
	lines ...string) {
	s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1.4, 6)) })
	s.payload(object, b, pair, p, scale, lines...)
}

// payload writes the content of such a card.
func (s diagram) payload(object string, b draw.Box, pair theme.Pair, p payload, scale float32,
	lines ...string) {
	if p.bytes == 0 {
		s.Describe(object, b, lines, func() { s.CardLines(b, lines...) })
		return
	}
	size := s.In.Say("mirror.size", "n", p.bytes)
	if p.codec != record.None {
		size = p.codec.String() + " · " + size
	}
	rows := float32(len(lines) + 1)
	if b.H < rows*sitecanvas.CardLine && len(lines) > 1 {
		lines, rows = lines[:1], 2
	}
	text := b
	if b.H >= rows*sitecanvas.CardLine+barHeight+barMargin {
		height := min(rows*sitecanvas.CardLineMost+barHeight+barMargin, b.H)
		var bar draw.Box
		bar, text = b.Pad(0, (b.H-height)/2).CutBottom(barHeight+barMargin, 0)
		width := max(min(float32(p.bytes)*scale, b.W-2*barMargin), 2)
		bar = draw.B(b.Mid().X-width/2, bar.Y+1, width, barHeight)
		s.At(draw.Fx, func() { s.Rect(bar, draw.Fill(pair.Edge).Round(2)) })
	}
	lines = append(lines, size)
	s.Describe(object+" "+sitecanvas.NameBatch, b, lines, func() { s.CardLines(text, lines...) })
}
