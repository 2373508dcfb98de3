package wire

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// scene is one moment of producers, wires and brokers.
//
//	┌ orders ────┐             ┌ Broker 1 · leader ─────────┐
//	│ seq 1 #42 ◔│━━▶▢▷ ······ │ PID 7 [0][1][ ][ ]  next 2 │
//	│ seq 2 #77 ◔│━━━━━━━━━━━▶ │            ▲ held against  │
//	└────────────┘ ···· ◁▢━━━━ │ log   ▢▢▢▢                 │
//	 sent  ▢ ▢ ▢ ▢             ├ Broker 2  ▢▢▢▢ ────────────┤
//	       │  ╳                ├ Broker 3  ▢▢▢▢ ────────────┤
//	 read  ▢ ▢ ▢ ▢             └────────────────────────────┘
type scene struct {
	ui.Kit
	in    *view.Input
	play  strip.Play
	step  int     // of the later world
	clock float64 // microseconds since the start
	up    bool    // clients stand above the brokers: a phone
	slim  bool    // brokers have short names
	dense bool    // batches in flight take the place of the order diagram
	room  room
	parts []partID
	cards []card
	hosts []host
	axes  map[partID]*strip.Axis
	marks map[partID]map[int64]cellState // what is wrong with a record, by its offset
}

// phoneWidth is the width under which clients stand above the brokers.
const phoneWidth = 520

func newScene(k ui.Kit, in *view.Input) *scene {
	s := &scene{Kit: k, in: in, step: in.Step.N, clock: clockOf(in), room: rooms[0]}
	s.play, s.parts = strip.Playing(in), partsOf(in)
	return s
}

// Screen draws the clients and brokers of a run, or of two of them above each other, and the order
// in which the records were sent and are read.
type Screen struct{}

// Draw implements view.Screen.
func (Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	runs := []*view.Input{in}
	if in.Beside != nil {
		runs = append(runs, in.Beside)
	}
	zoom := zoomOf(area, len(runs))
	if in.Cue.Parts.Shows("requests") {
		if in.Cue.LessonHasOutcome && !in.Bare { // the same height with and without an outcome
			area.H = min(area.H, in.H*outcomeShare)
		}
		zoom = diagramZoom(area, in.Bare)
	}
	k.Clipped(area.Pad(0, -2), func() {
		k.Scaled(draw.P(area.X, area.Y), zoom, func() {
			area.W, area.H = area.W/zoom, area.H/zoom
			view.WithLegend(k, in, area.Pad(marginOf(f), 0), func(b draw.Box) {
				drawRuns(k, runs, b)
			})
		})
	})
}

// zoomOf is how much larger than in a usual window a scene is drawn: on a large screen words and
// boxes grow together, in steps of an eighth.
func zoomOf(area draw.Box, runs int) float32 {
	const w, h, most = 1100, 640, 2.25
	k := min(area.W/w, area.H/(h+float32(runs-1)*200), most)
	return max(float32(int(k*8))/8, 1)
}

// diagramZoom is the same for the time diagram, which is whole in less room.
func diagramZoom(area draw.Box, bare bool) float32 {
	const w, h, most = 860, 270, 2.25
	if bare { // its height follows from its content
		return 1
	}
	return max(float32(int(min(area.W/w, area.H/h, most)*8))/8, 1)
}

func marginOf(f view.Form) float32 {
	if f == view.FormFigure {
		return 14
	}
	return 24
}

// besideLeast is the height in which two scenes can stand above each other.
const besideLeast = 340

// diagramWidthLeast is the width in which a time diagram can stand beside another one.
const diagramWidthLeast = 316

func drawRuns(k ui.Kit, runs []*view.Input, area draw.Box) {
	var boxes [2]draw.Box
	least := float32(besideLeast)
	if runs[0].Cue.Parts.Shows("requests") && area.W < 2*diagramWidthLeast {
		least = acrossLeast // two logs alone
	}
	boxes[0], boxes[1] = view.Halves(k, runs[0], area, least)
	if boxes[1].Empty() {
		runs = runs[:1]
	}
	for i, in := range runs {
		newScene(k, in).draw(view.Named(k, in, boxes[i]))
	}
}

// draw fills an area with a run.
func (s *scene) draw(area draw.Box) {
	if len(s.parts) == 0 && len(cluster.Producers(s.in.After)) == 0 {
		w := s.T.Words(theme.Lead).In(s.T.Mute).At(draw.Middle)
		s.At(draw.Labels, func() { s.TextIn(area, s.in.Say("stage.empty"), w) })
		return
	}
	if s.in.Cue.Parts.Wants("round-trips") && len(s.parts) > 0 {
		s.drawRoundTrips(area)
		return
	}
	if s.in.Cue.Parts.Shows("requests") && len(s.parts) > 0 {
		s.drawRequests(area)
		return
	}
	s.up = area.W < phoneWidth
	consumers, area := view.LayClients(s.in, area, nil, func(a *view.Action) bool {
		return (a.Kind == view.Consumed || a.Kind == view.CommittedOffset) &&
			(!s.up || a.Step <= s.in.Cue.To) // a phone cannot reserve the row
	})
	defer consumers.Draw(s.Kit, s.readFrom)
	l := s.newLoom()
	least := float32(leastNetwork)
	if s.up {
		least *= 2
	}
	s.in.Need(area.H, max(least+loomLeast, bareLeast))
	ordered := s.in.Cue.Parts.Shows("order")
	if ordered && area.H < least+loomLeast && (s.in.Name != "" || area.H < least) {
		l.draw(area) // there is room only for what comes of it, which is what a comparison is about
		return
	}
	s.lay(area, l)
	s.network(l.box)
	if ordered && l.box.H >= loomLeast {
		l.draw(l.box)
	}
}

// readFrom finds the end of the leader's log that a consumer is fetching from right now.
func (s *scene) readFrom(a *view.Action) (draw.Box, bool) {
	l := s.leaderLane(partID{a.Topic, a.Part})
	if l == nil || s.in.Phase >= 1 || a.Step != s.step {
		return draw.Box{}, false
	}
	return draw.B(l.box.Right()-18, l.box.Bottom()-s.room.lead, 18, s.room.lead), true
}

// bareLeast is the height in which a card has three rows above the order diagram.
const bareLeast = 240

// leastNetwork is the height that clients and brokers need beside each other.
const leastNetwork = 84

// lay finds the places of brokers, clients and threads: brokers have a side of their own, and
// threads have what clients leave under them.
func (s *scene) lay(area draw.Box, l *loom) {
	ordered, sender := s.in.Cue.Parts.Shows("order"), s.in.Cue.Parts.Shows("producer")
	if s.up || !sender {
		s.slim = s.up
		strip, top := draw.Box{}, area
		loomMost, wireMost := area.H, float32(92)
		if s.in.Bare { // what they take would make the figure higher
			loomMost, wireMost = 104, 48
		}
		if ordered && area.H >= 2*leastNetwork+loomLeast {
			strip, top = area.CutBottom(l.take(min(max(area.H*0.24, loomLeast), loomMost)), 8)
		}
		l.box = strip
		if !sender {
			s.layHosts(top)
			return
		}
		head, rest := top.CutTop(phoneHead+phoneRow, 0)
		wire := min(max(rest.H*0.2, 30), wireMost)
		s.layHosts(draw.B(area.X, rest.Y+wire, area.W, rest.H-wire))
		s.layCards(head)
		return
	}
	client, brokers := min(max(area.W*0.27, 168), 330), min(max(area.W*0.48, 300), 720)
	s.slim = brokers < 420
	s.layHosts(draw.B(area.Right()-brokers, area.Y, brokers, area.H))
	left := area.H - l.least(area.H) - 14
	s.dense = s.in.Name == "" && s.headHeight()+float32(s.unacknowledged())*rowLeast+2 > left
	if left < leastNetwork || s.dense || !ordered {
		left = area.H
	}
	s.layCards(draw.B(area.X, area.Y, client, left))
	y := area.Y
	for i := range s.cards {
		y = max(y, s.cards[i].box.Bottom())
	}
	rest := draw.B(area.X, y+14, area.W-brokers-26, area.Bottom()-y-14)
	l.box, _ = rest.CutBottom(l.take(rest.H), 0)
}

// unacknowledged is the most batches that a producer holds, now or at the next stop.
func (s *scene) unacknowledged() (most int) {
	for _, w := range [...]*world.World{s.in.After, s.in.AtStop().After} {
		for _, p := range cluster.Producers(w) {
			most = max(most, len(p.Client.Batches))
		}
	}
	return most
}

// network draws what lay has found places for.
func (s *scene) network(order draw.Box) {
	for i := range s.cards {
		s.links(&s.cards[i], order)
	}
	for i := range s.cards {
		s.card(&s.cards[i])
	}
	for i := range s.hosts {
		s.host(&s.hosts[i])
	}
	for _, t := range s.tokens() {
		s.message(&t)
	}
}

// partID names a partition.
type partID struct{ topic, part int32 }

// partsMost is how many partitions are shown.
const partsMost = 2

// partsOf are the partitions that the run writes to, or else the first one.
func partsOf(in *view.Input) []partID {
	var out []partID
	add := func(id partID) {
		if !slices.Contains(out, id) && len(out) < partsMost &&
			cluster.PartitionOf(in.After, id.topic, id.part) != nil {
			out = append(out, id)
		}
	}
	if topic, part, ok := in.Cue.Partition(in.After); ok {
		add(partID{topic, part})
	}
	for i := range in.Overview.Deliveries.Sends {
		s := &in.Overview.Deliveries.Sends[i]
		add(partID{s.Topic, s.Part})
	}
	if len(out) == 0 {
		add(partID{cluster.FirstTopic(in.After), 0})
	}
	sort.Slice(out, func(i, j int) bool {
		if out[i].topic != out[j].topic {
			return out[i].topic < out[j].topic
		}
		return out[i].part < out[j].part
	})
	return out
}

// world is what a node shows now: the world before, until the step has come to it.
func (s *scene) world(node api.NodeID) *world.World {
	if s.turn(node) < 0.5 {
		return s.in.Before
	}
	return s.in.After
}

// turn is how far a step is for a node: up to the middle of its first event it shows the world
// before, from there on the world after.
func (s *scene) turn(node api.NodeID) float32 {
	if s.in.Phase >= 1 {
		return 1
	}
	first, last := float32(2), float32(0)
	for i, win := range s.play.Wins {
		if e := &s.in.Step.Events[i]; e.Node == node && e.Kind != event.Arrived {
			first, last = min(first, win.From), max(last, win.To)
		}
	}
	if last == 0 {
		return theme.Phase(s.in.Phase, s.in.Beat.Still(), 1)
	}
	return theme.Phase(s.in.Phase, first, min(last, first+0.35))
}

// time is the clients' clock now.
func (s *scene) time() api.Time { return api.Start + api.Time(s.clock) }

// fit is the first of some texts that fits, or the last one.
func (s *scene) fit(w draw.Words, room float32, tries ...string) string {
	for _, t := range tries {
		if w.Width(t) <= room {
			return t
		}
	}
	return tries[len(tries)-1]
}

// chosen draws the ring around what is selected.
func (s *scene) chosen(b draw.Box, on bool) { nodeview.Ring(s.Kit, b.Inset(-2.5), on) }
