package threads

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

// The names by which prose points at its boxes.
const (
	nameCoordinator = subject.PartPrefix + "coordinator"
	nameManager     = subject.PartPrefix + "manager"
	nameStateTopic  = subject.PartPrefix + "state-topic"
)

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// Height is what the diagram needs in an area.
func Height(c *sitecanvas.Canvas, area draw.Box) float32 {
	return diagram{c}.componentsHeight(area)
}

// Draw needs a mirror that has a copy.
func Draw(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.components(b) }

// The sizes in the diagram of a destination broker, in points.
const (
	controlGap = 12 // above the manager and the coordinator, for an arrow
	threadMost = 46
	brokerMost = 560 // the width of the diagram
)

// thread is a MirrorFetcherThread.
type thread struct {
	source     api.NodeID
	partitions []string
	runs       bool
	// topics are those of the cast, whose records are drawn as the part "tiles".
	topics []int32
}

// pool is the threads of one mirror.
type pool struct {
	mirror  string
	threads []thread
}

// rows counts the cards of its threads, and the rows of records under them.
func (p *pool) rows() (n float32) {
	for _, t := range p.threads {
		n += float32(1 + len(t.topics))
	}
	return n
}

// pools lists up to so many threads of the destination's leader, and counts the others.
func (s diagram) pools(most int) (list []pool, others int) {
	w, leader := s.In.After, s.Lanes[s.Link.To].Node
	all := w.Broker(leader).MirrorFetchers()
	for _, stop := range s.In.Stops() { // a thread that is stopped keeps its place
		if s.Link.To >= cluster.Clusters(stop.After) {
			continue
		}
		if there := stop.After.Broker(leader).MirrorFetchers(); len(there) > len(all) {
			all = there
		}
	}
	if idle := cluster.Mirrored(w, leader, s.Link.Copy.Of); len(all) == 0 && idle != nil {
		all = append(all, idle) // so does one that runs at none of the stops
	}
	shown := min(most, len(all))
	for _, replicas := range all[:shown] {
		of := replicas[0].Mirror
		t := thread{source: of.Source}
		for _, running := range s.Told().Broker(leader).MirrorFetchers() {
			t.runs = t.runs || running[0].Mirror.Of == of.Of
		}
		for _, r := range replicas {
			t.partitions = append(t.partitions, w.PartName(r.Topic, r.Part))
			if s.In.Cue.Parts.Names(sitelogs.PartTiles) && r.Part == s.Part &&
				s.In.Cue.Scene.Cast.Topics.Allows(cluster.TopicName(w, r.Topic)) {
				t.topics = append(t.topics, r.Topic)
			}
		}
		if len(t.topics) > 0 && s.MirrorState() == mirror.Pausing {
			t.runs = !s.writesPaused() || s.Play.T < threadStopsAt
		}
		i := slices.IndexFunc(list, func(p pool) bool { return p.mirror == of.Of })
		if i < 0 {
			i, list = len(list), append(list, pool{mirror: of.Of})
		}
		list[i].threads = append(list[i].threads, t)
	}
	return list, len(all) - shown
}

// The step that ends a pause stops the thread at this share of its time, and then writes PAUSED.
const threadStopsAt = 0.45

func (s diagram) writesPaused() bool {
	return slices.ContainsFunc(s.In.Step.Events, func(e event.Event) bool {
		return e.Kind == event.MirrorState && mirror.State(e.To) == mirror.Paused
	})
}

// brokerPlan is what the diagram of a destination broker has room for.
type brokerPlan struct {
	pools   []pool
	others  int     // threads that are left out
	heading float32 // the height of a pool's name and credentials
	control bool    // the manager and the coordinator are drawn
}

// threadsMost is how many threads the diagram draws.
const threadsMost = 6

func (s diagram) fullPlan(area draw.Box) brokerPlan {
	p := brokerPlan{heading: sitecanvas.TitleRow,
		control: s.In.Cue.Parts.Shows(sitelogs.PartStates)}
	if area.W < brokerMost {
		p.heading += sitecanvas.CardLine
	}
	p.pools, p.others = s.pools(threadsMost)
	return p
}

// measure returns the number of cards, and the height of everything else.
func (p *brokerPlan) measure() (cards, rest float32) {
	rest = sitecanvas.TitleRow
	for _, pool := range p.pools {
		cards += pool.rows()
		rest += p.heading + (pool.rows()+1)*sitecanvas.FramePadding
	}
	if p.control {
		cards, rest = cards+2, rest+2*controlGap
	}
	if p.others > 0 {
		rest += sitecanvas.LabelRow
	}
	return cards, rest
}

func (s diagram) componentsHeight(area draw.Box) float32 {
	p := s.fullPlan(area)
	cards, rest := p.measure()
	return cards*threadMost + rest
}

// fittedPlan leaves things out until every card has one line, and returns the height of a card.
func (s diagram) fittedPlan(area draw.Box) (p brokerPlan, card float32) {
	p = s.fullPlan(area)
	for most := threadsMost; ; {
		cards, rest := p.measure()
		card = min((area.H-rest)/max(cards, 1), threadMost)
		switch {
		case card >= sitecanvas.LabelRow || most == 0:
			return p, card
		case p.heading > sitecanvas.TitleRow:
			p.heading = sitecanvas.TitleRow
		case p.control:
			p.control = false
		default:
			most--
			p.pools, p.others = s.pools(most)
		}
	}
}

// components draws a destination broker: the fetcher threads of each mirror and, as part of
// mirror-states, what controls them. Each stands beside what it works with.
func (s diagram) components(b draw.Box) {
	p, card := s.fittedPlan(b)
	cards, rest := p.measure()
	b = b.Pad(max(b.W-brokerMost, 0)/2, max(b.H-cards*card-rest, 0)/2)
	peers, broker := b.CutLeft(b.W*0.32, b.W*0.06)
	title, free := broker.CutTop(sitecanvas.TitleRow, 0)
	s.Server(s.Link.To, broker, title, s.DestinationBroker(),
		func() { s.threads(&p, card, free.Pad(sitecanvas.FramePadding, 0), peers) })
}

// threads draws what a destination broker runs, in cards of a height, each beside its peer.
func (s diagram) threads(p *brokerPlan, card float32, free, peers draw.Box) {
	sources := map[api.NodeID]draw.Box{}
	fetcher := free
	for _, pool := range p.pools {
		var frame draw.Box
		height := p.heading + pool.rows()*(card+sitecanvas.FramePadding)
		frame, free = free.CutTop(height, sitecanvas.FramePadding)
		row := s.poolFrame(frame, p.heading, pool.mirror)
		row.H = card
		if pool.mirror == s.Link.Copy.Of {
			fetcher = row
		}
		for _, t := range pool.threads {
			tint, job := s.White(s.T.Flight), strings.Join(t.partitions, ", ")
			names := sitecanvas.NameFetcher
			if len(t.topics) > 0 { // its records show what it copies
				job = s.job(row, "mirror.job-thread")
			}
			if !t.runs {
				names += " " + subject.NameStopped
				tint, job = s.T.Wait, s.job(row, "mirror.thread-off")
			}
			s.reveal(threadWork, names, row,
				func() { s.component(names, row, tint, "MirrorFetcherThread", job) })
			if _, drawn := sources[t.source]; !drawn || len(t.topics) > 0 {
				sources[t.source] = draw.B(peers.X, row.Y, peers.W, card)
				s.threadSource(&t, sources[t.source])
			}
			isTold := pool.mirror == s.Link.Copy.Of && s.feeds(&t, sources[t.source], row)
			if t.runs && s.revealed(threadWork) > 0 && !isTold {
				s.elbow(sources[t.source], row, (peers.Right()+free.X-sitecanvas.FramePadding)/2)
			}
			row.Y += card + sitecanvas.FramePadding
			for _, topic := range t.topics {
				originals := draw.B(peers.X, row.Y, peers.W, card).Pad(sitecanvas.LogMargin, 0)
				s.drawThreadRecords(topic, originals, row)
				row.Y += card + sitecanvas.FramePadding
			}
		}
	}
	if p.others > 0 {
		var row draw.Box
		row, free = free.CutTop(sitecanvas.LabelRow, 0)
		logview.Whole(s.Kit, row, s.T.Words(theme.Body).At(draw.Middle),
			s.In.Say("mirror.more-threads", "n", p.others))
	}
	if p.control {
		s.control(draw.B(free.X, free.Y+controlGap-sitecanvas.FramePadding, free.W, card), fetcher,
			peers)
	}
}

// threadSource draws the broker that a thread fetches from or, around its records, the cluster.
func (s diagram) threadSource(t *thread, b draw.Box) {
	site := t.source.Cluster()
	if len(t.topics) == 0 {
		s.Card(sitelogs.ClusterObject(site), b, s.T.Plain,
			s.In.Say("stage.broker", "n", int(t.source.Local())),
			s.In.Say("mirror.of-cluster", "n", cluster.Letter(site)))
		return
	}
	whole := b
	whole.H = float32(1+len(t.topics)) * (b.H + sitecanvas.FramePadding)
	s.Server(site, whole, b, s.In.Say("mirror.cluster", "n", cluster.Letter(site)), func() {})
}

// job says what a class does, in fewer words if its card is narrow.
func (s diagram) job(card draw.Box, key string) string {
	sentence := s.In.Say(key)
	if s.T.Words(theme.Body).Bold().Width(sentence) > card.W-2*sitecanvas.FramePadding {
		return s.In.Say(key + "-short")
	}
	return sentence
}

// component draws the card of a class. Where records show it at work, its job is the title.
func (s diagram) component(object string, b draw.Box, tint theme.Pair, class, job string) {
	if s.In.Cue.Parts.Names(sitelogs.PartTiles) {
		s.Card(object, b, tint, job, class)
		return
	}
	s.Card(object, b, tint, class, job)
}

// poolFrame draws the frame of a mirror's threads, and returns the room for them.
func (s diagram) poolFrame(b draw.Box, heading float32, name string) draw.Box {
	title, _ := b.CutTop(sitecanvas.TitleRow, 0)
	name, credentials := s.In.Say("mirror.named", "name", name), s.In.Say("mirror.credentials")
	if heading > sitecanvas.TitleRow {
		s.ProcessFrame(subject.NameMirror, b, title, s.T.Flight, name)
		logview.Whole(s.Kit, draw.B(b.X, title.Bottom()-3, b.W, sitecanvas.CardLine),
			s.T.Words(theme.Body).At(draw.Middle), credentials)
	} else {
		s.ProcessFrame(subject.NameMirror, b, title, s.T.Flight, name+" · "+credentials, name)
	}
	_, inside := b.Pad(sitecanvas.FramePadding, 0).CutTop(heading, 0)
	return inside
}

// elbow draws an arrow to a box on the right that changes its height at x.
func (s diagram) elbow(from, to draw.Box, x float32) {
	ink, a, b := s.T.Flight.Edge, draw.P(from.Right(), from.Mid().Y), draw.P(to.X, to.Mid().Y)
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 1.6), a, draw.P(x, a.Y), draw.P(x, b.Y), b)
		s.Triangle(b, draw.Right, 7, draw.Fill(ink))
	})
}

// control draws the manager in a box under the threads, and the coordinator under that.
func (s diagram) control(manager, fetcher, peers draw.Box) {
	say, pair := s.In.Say, s.T.State
	coordinator := manager.Shift(0, manager.H+controlGap)
	controller := draw.B(peers.X, manager.Y, peers.W, manager.H)
	topic := draw.B(peers.X, coordinator.Y, peers.W, manager.H)
	s.reveal(managerWork, nameManager+" controller", manager, func() {
		s.component(nameManager, manager, pair, "MirrorMetadataManager",
			s.job(manager, "mirror.job-manager"))
		s.Card("controller", controller, s.T.Plain, say("mirror.controller"),
			say("mirror.of-cluster", "n", cluster.Letter(s.Link.To)))
		s.ArrowBetween(controller, manager, pair.Edge)
		s.ArrowBetween(manager, manager.Shift(0, -manager.H-controlGap), pair.Edge)
	})
	s.reveal(coordinatorWork, nameCoordinator+" "+nameStateTopic, coordinator, func() {
		s.component(nameCoordinator, coordinator, pair, "ClusterMirrorCoordinator",
			s.job(coordinator, "mirror.job-coordinator"))
		s.Card(nameStateTopic, topic, s.T.Plain, "__mirror_state", s.Link.Copy.State.String())
		s.ArrowBetween(manager, coordinator, pair.Edge)
		s.ArrowBetween(coordinator, topic, pair.Edge)
	})
	s.declareActor(fetcher, coordinator)
	s.drawCommand(controller, manager, fetcher, coordinator, topic)
}

// drawCommand draws an operator's wish on its way to the manager, and each new state on its way to
// the topic. The wish stays with the manager until the partition has reached it.
func (s diagram) drawCommand(controller, manager, fetcher, coordinator, topic draw.Box) {
	token := func(label string, b draw.Box) {
		tag := logview.Marker{ID: "command", Label: label, Tint: s.T.Wait}
		nodeview.InFlight(s.Kit, func() { tag.Badge(s.Kit, draw.P(b.X+tag.Width(s.T)/2, b.Y-2)) })
	}
	wish := map[mirror.Desired]string{mirror.Started: "--start", mirror.Held: "--pause",
		mirror.Ended: "--stop"}[s.Link.Desired]
	for _, e := range s.In.Step.Events {
		switch {
		case s.In.Phase >= 1 || s.In.Current() != s.In.After:
		case e.Kind == event.MirrorAsked:
			token(wish, controller.Lerp(manager, s.Play.T))
			return
		case s.writesPaused() && s.Play.T < threadStopsAt:
			under := fetcher.Shift(fetcher.W/2, fetcher.H+sitecanvas.FramePadding)
			token(wish, manager.Lerp(under, s.Play.T/threadStopsAt))
			return
		case e.Kind == event.MirrorState:
			sent := s.Play.T
			if s.writesPaused() {
				sent = theme.Phase(sent, threadStopsAt, 1)
			}
			token(mirror.State(e.To).String(),
				sitecanvas.Along([]draw.Box{manager, coordinator, topic}, sent))
			return
		}
	}
	if s.Link.Desired.State() != s.MirrorState() {
		token(wish, manager)
	}
}
