package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// DeliveryTime is how long a consumer's fetch or commit is shown travelling. The simulator
// performs them at once, so the animation follows the event.
const DeliveryTime = 400 * api.Millisecond

// curve is a cubic Bézier curve.
type curve [4]draw.Pt

func (c curve) at(t float32) draw.Pt {
	for n := 3; n > 0; n-- {
		for i := range n {
			c[i] = draw.P(draw.Lerp(c[i].X, c[i+1].X, t), draw.Lerp(c[i].Y, c[i+1].Y, t))
		}
	}
	return c[0]
}

func (c curve) points() []draw.Pt {
	var points [13]draw.Pt
	for i := range points {
		points[i] = c.at(float32(i) / float32(len(points)-1))
	}
	return points[:]
}

func (s *scene) isConsumer(id api.NodeID) bool {
	return id.IsClient() && cluster.Producer(s.World, id) == nil
}

// route is the path between two nodes. Links among brokers arch through the producers' gutter.
func (s *scene) route(from, to api.NodeID) (c curve, ok bool) {
	from, to = from.Process(), to.Process()
	end := func(id, peer api.NodeID) (port, control draw.Pt) {
		downstream := s.isConsumer(peer) || id.IsMaker() || id.IsClient() && !s.isConsumer(id)
		if s.stacked && id.IsClient() { // its links go around the brokers
			downstream = !downstream
		}
		port, reach := s.port(id, downstream), s.gutter*0.6
		if !downstream {
			reach = -reach
		}
		step := s.flip(draw.B(reach, 0, 0, 0))
		return port, draw.P(port.X+step.X, port.Y+step.Y)
	}
	c[0], c[1] = end(from, to)
	c[3], c[2] = end(to, from)
	return c, from != to && !s.nodes[from].Empty() && !s.nodes[to].Empty()
}

// links draws the links of producers to brokers, of consumers to their leaders, and all cut links.
func (s *scene) links() {
	w := s.World
	for _, p := range w.Producers {
		for _, b := range cluster.BrokerList(w, p.Cluster) {
			if b.Up && !cluster.Cut(w, p.ID, b.ID) {
				s.link(p.ID, b.ID, false)
			}
		}
	}
	s.makerLinks()
	if s.in.Steps != nil {
		s.declareLinks()
	}
	for i := range w.Members {
		m := &w.Members[i]
		for _, owned := range m.Owned {
			p := w.Clusters[m.Cluster].Partition(m.Topic, owned.Partition)
			if p != nil && m.Running && cluster.Up(w, p.Leader) && !cluster.Cut(w, m.ID, p.Leader) {
				s.link(m.ID, p.Leader, false)
			}
		}
	}
	for _, cut := range cluster.CutList(w) {
		// A cut between clusters consists of many links, and is drawn once, beside the mirror.
		isLocal := w.ClusterOf(cut.A) == w.ClusterOf(cut.B) && !s.acrossSplit(cut.A, cut.B)
		involvesClient := cut.A.IsClient() || cut.B.IsClient()
		if isLocal || involvesClient && len(cluster.CutList(w)) <= 4 {
			s.link(cut.A, cut.B, true)
		}
	}
}

func (s *scene) link(from, to api.NodeID, cut bool) {
	path, ok := s.route(from, to)
	if !ok {
		return
	}
	style, middle, layer := draw.Edge(s.T.Line, 1.5), path.at(0.5), draw.Links
	if cut {
		style, layer = draw.Edge(s.T.Gone.Edge, 1.5).Dashed(4, 4), draw.Boxes
	}
	s.At(draw.Links, func() { s.Line(style.MayCross(), path.points()...) })
	s.At(layer, func() {
		underLabel := slices.ContainsFunc(s.bands, func(b draw.Box) bool { return b.Has(middle) })
		radius := min(s.gutter*0.4, 8)
		if cut && !underLabel {
			s.Circle(middle, radius, s.T.Gone.Style(1.2, 0).MayCross())
			s.Icon(ui.Cross, middle, radius, s.T.Gone.Edge)
		}
		s.linkTarget(middle, from, to)
	})
}

func (s *scene) linkTarget(at draw.Pt, from, to api.NodeID) {
	first, second := s.World.Name(from), s.World.Name(to)
	s.target(around(at, 24, 24), "link:"+first+"/"+second,
		s.in.Say("cluster.link", "from", first, "to", second))
}

func around(c draw.Pt, w, h float32) draw.Box { return draw.B(c.X-w/2, c.Y-h/2, w, h) }

// requests draws everything that is in flight at the displayed moment.
func (s *scene) requests() {
	s.At(draw.UI, func() {
		for _, m := range cluster.MessageList(s.World) {
			s.message(m)
		}
		for _, m := range cluster.MessageList(s.in.After) {
			if s.World != s.in.After && s.World.Message(m.ID) == nil {
				s.message(m)
			}
		}
		for i := range s.recent {
			s.deliveries(&s.recent[i], float32(s.now-s.recent[i].At)/float32(DeliveryTime))
		}
		if len(s.recent) == 0 {
			s.deliveries(&s.in.Step, s.change)
		}
	})
}

func (s *scene) message(m *network.Message) {
	path, ok := s.route(m.From, m.To)
	isUnderWay := !m.Arrived && m.Sent <= s.now && s.now <= m.Due
	if !ok || !isUnderWay || s.in.Steps.HidesMessages() {
		return
	}
	progress := theme.Clamp(float32(s.now-m.Sent) / float32(max(m.Due-m.Sent, 1)))
	if s.in.Reduced {
		progress = 0.5
	}
	text, tint := "", s.T.Flight
	switch {
	case m.Lost != why.None || cluster.Cut(s.World, m.From, m.To):
		progress, tint = progress/2, s.T.Gone
	case m.Request.Kind == api.Fetch && m.From.IsBroker() && m.To.IsBroker():
		s.replication(m, progress)
		return
	case m.From.IsController() || m.To.IsController():
		tint = s.T.State
	case m.Request.Kind != api.Produce:
	case !m.Answer && len(m.Request.Parts) > 0:
		text, tint = s.batchLabel(&m.Request.Parts[0].Data)
	case m.Answer && slices.ContainsFunc(m.Response.Parts, rejected):
		text, tint = s.in.Say("cluster.error"), s.T.Gone
	default:
		text, tint = "OK", s.T.Live
	}
	s.messageTarget(s.token(path.at(progress), text, tint), m)
}

func rejected(p api.ResponsePart) bool { return p.Code != errcode.None }

func (s *scene) messageTarget(b draw.Box, m *network.Message) {
	name := network.MessageName(m.ID)
	s.target(ui.Target(b), name, m.Request.Kind.String()+" "+name)
}

// replication draws the batches of a fetch response between the replicas of their partitions.
// Fetch requests and empty responses are left out: they would never leave the picture.
func (s *scene) replication(m *network.Message, progress float32) {
	if !m.Answer {
		return
	}
	body, _ := m.Response.Body.(*api.FetchResponse)
	for i := 0; body != nil && i < len(body.Parts); i++ {
		part := &body.Parts[i]
		if column := slices.Index(s.shown, part.TP); column >= 0 && len(part.Batches) > 0 {
			at := s.slot(m.From, column).Lerp(s.slot(m.To, column), progress)
			text, tint := s.batchLabel(&part.Batches[0])
			s.messageTarget(s.token(at.Mid(), text, tint), m)
		}
	}
}

func (s *scene) batchLabel(b *record.Batch) (string, theme.Pair) {
	return s.recordsLabel(&s.in.Cache.Batch(b).Records[0], int64(b.Count))
}

func (s *scene) recordsLabel(first *view.Record, count int64) (string, theme.Pair) {
	if first == nil || count > 1 || first.Key == "" || len(first.Key) > 10 {
		return view.Times(count), s.T.Flight
	}
	return first.Key, s.tint(first)
}

// deliveries draws the fetches and commits that consumers made in a step.
func (s *scene) deliveries(step *event.Step, progress float32) {
	const eventsMax = 64 // a longer step summarises many seconds
	if progress <= 0 || progress >= 1 || s.in.Reduced {
		return
	}
	for _, e := range step.Events[max(len(step.Events)-eventsMax, 0):] {
		if e.Kind != event.MemberFetched && e.Kind != event.OffsetCommitted {
			continue
		}
		path, ok := s.route(e.Peer, e.Node)
		l := cluster.Log(s.World, e.Peer, e.Topic, e.Part)
		if ok && e.Kind == event.OffsetCommitted {
			s.token(path.at(1-progress), s.in.Say("cluster.commit"), s.T.State)
		} else if ok && l != nil {
			records := eventview.MemberFetched(&e).Records
			text, tint := s.recordsLabel(logrow.RecordAt(s.in, l, e.From), records)
			s.token(path.at(progress), text, tint)
		}
	}
}

// token draws something in flight: a pill with a text, or else a dot. There are only dots
// where pills would cover the labels, and none in a key's colour beside affected records.
func (s *scene) token(at draw.Pt, text string, tint theme.Pair) draw.Box {
	const narrowGutter = 16
	if s.focused && tint != s.T.Gone {
		text, tint = "", s.T.Plain
	} else if s.gutter < narrowGutter || s.stacked {
		text = ""
	}
	words, b := s.T.Words(theme.Small).Bold().At(draw.Middle), around(at, 8, 8)
	if text != "" {
		b = around(at, words.Width(text)+16, 22)
	}
	s.Faded(0.999, func() { // in motion, so it may pass over anything
		s.Rect(b, tint.Style(1.6, b.H/2))
		s.TextIn(b, text, words)
	})
	return b
}
