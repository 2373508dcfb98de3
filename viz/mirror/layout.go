package mirror

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/fit"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The widths of the picture, in points.
const (
	wideLeast      = 620 // from here on, diagrams and comparisons have their wide form
	sideNamesLeast = 440 // from here on, names can stand beside the logs
	sideWidth      = 134
	sideLeast      = 84
	comparedSide   = 210 // for a cluster's name with that of its topic
	logLeast       = 220 // what a short log keeps for the words around it
	logLegible     = 440 // the most that a log takes from the other columns
	clusterEdge    = 8
	outcomeWidth   = 170
)

// picture is the way in which the logs are drawn.
type picture uint8

const (
	mirroredLogs picture = iota // record by record, on one axis
	relayedLogs                 // MirrorMaker 2 alone, to scale
	comparedLogs                // both kinds of replication, in blocks
)

// picture is the one that a stop needs.
func (s *scene) picture() picture {
	switch {
	case s.relay == nil:
		return mirroredLogs
	case s.link == nil:
		return relayedLogs
	}
	return comparedLogs
}

// layout is where things stand at all stops of a scene that have the same picture.
type layout struct {
	picture picture
	stops   []*scene
	text    float32 // the size of words
	// side is the width of the names left of the logs, and aside that of an outcome right of them.
	// Where one is 0, a row takes its place.
	side, aside float32
	ax          strip.Axis
	// A comparison has a column for so many replicated records, and more for those of a failover.
	replicated      int64
	failoverColumns float32

	body  draw.Box // all that the clients stand around
	seats []seat
	// The rows under the seats. Each may be empty.
	states, epochs, costs draw.Box

	clients  view.ClientPlan
	shortage fit.Shortage
}

// seat is the place of one log with the rows that belong to it: a cluster, or a topic of one.
type seat struct {
	box    draw.Box
	rows   table
	owners []string // the brokers whose outcome it holds
}

func (t *seat) row(name string) draw.Box { return t.rows.Row(name, t.box.Pad(clusterEdge, 0)) }

// overLog is a seat's row within the column of the logs.
func (y *layout) overLog(seat int, name string) draw.Box {
	row := y.seats[seat].row(name)
	return draw.B(row.X+y.side, row.Y, row.W-y.side-y.aside, row.H)
}

// gapUnder is the space between a seat and the next one, from the logs' start on.
func (y *layout) gapUnder(seat int) draw.Box {
	top := y.seats[seat].box.Bottom()
	return draw.B(y.ax.X, top, y.body.Right()-y.ax.X, y.seats[seat+1].box.Y-top)
}

func (y *layout) outcomeBox(seat int) draw.Box {
	const twoLines = 40
	if b := y.seats[seat].box; y.aside > 0 && b.H >= twoLines {
		aside, _ := b.Pad(clusterEdge, 1).CutRight(y.aside-clusterEdge, 0)
		return aside
	}
	return y.seats[seat].row(partOutcome).Shift(0, y.seats[seat].rows.Size(rowMargin)/2)
}

// layoutIn returns the layout of the scene or, if none of its stops is like the one that this
// moment leads to, of that alone. Before anything is copied, a scene that will compare already
// does.
func (s *scene) layoutIn(end *scene, area draw.Box) *layout {
	type key struct {
		area        draw.Box
		picture     picture
		topic, part int32
	}
	shared := func(kind picture) *layout {
		return view.Once(s.in, key{area: area, picture: kind, topic: s.topic, part: s.part},
			func() *layout { return layOut(s.in, kind, s.stopsWith(kind), area) })
	}
	var y *layout
	if end.isUncopied() {
		y = shared(comparedLogs)
	}
	if y == nil && s.in.Scene != nil {
		y = shared(end.picture())
	}
	if y == nil || y.picture == mirroredLogs && len(y.seats) < len(s.lanes) {
		return layOut(s.in, end.picture(), []*scene{end}, area)
	}
	return y
}

func (s *scene) isUncopied() bool { return s.link == nil && s.relay == nil }

// stopsWith lists the scene's stops that draw the same partition in a picture.
func (s *scene) stopsWith(kind picture) (list []*scene) {
	for _, in := range s.in.Stops() {
		stop := sceneOf(ui.Kit{T: s.T}, in)
		if stop != nil && stop.topic == s.topic && stop.part == s.part && stop.picture() == kind {
			list = append(list, stop)
		}
	}
	return list
}

// planner makes a layout.
type planner struct {
	*layout
	in      *view.Input
	area    draw.Box
	columns strip.Scene
	// rowsTooHigh is set once a named client has found no room above the logs.
	rowsTooHigh bool
}

func layOut(in *view.Input, kind picture, stops []*scene, area draw.Box) *layout {
	if len(stops) == 0 {
		return nil
	}
	p := planner{layout: &layout{picture: kind, stops: stops, text: theme.Lead}, in: in,
		area: area.Pad(0, 2)}
	p.listSeats()
	p.chooseColumns()
	plan := p.table().Fit(p.area.H, in.Demands())
	if p.side > 0 && kind == mirroredLogs && p.clients.AboveNamed && plan.Size(rowWriters) == 0 {
		p.columns, p.aside, p.rowsTooHigh = nil, 0, true
		p.chooseColumns()
		plan = p.table().Fit(p.area.H, in.Demands())
	}
	if p.side == 0 && kind == mirroredLogs && p.needsNamesRows(plan.Dropped) {
		lacking := plan.Lacking
		p.side = sideLeast // the names give up their rows
		plan = p.table().Fit(p.area.H, in.Demands())
		plan.Lacking = lacking
	}
	if kind == mirroredLogs {
		p.placeAxis()
	} else if kind == comparedLogs {
		p.scaleComparison()
	}
	p.placeRows(plan)
	return p.layout
}

// needsNamesRows reports whether the height of the names is worth more than the width that they
// would take from the logs.
func (p *planner) needsNamesRows(dropped []string) bool {
	legible, _ := p.columns.Widths()
	return slices.Contains(dropped, partRecords) ||
		len(dropped) > 0 && (p.isOneOfTwo() || legible+sideLeast+2*clusterEdge <= p.body.W)
}

// isOneOfTwo reports whether the run is compared with another, under the name of its variant.
func (p *planner) isOneOfTwo() bool { return p.in.Name != "" }

func (p *planner) listSeats() {
	last := slices.MaxFunc(p.stops, func(a, b *scene) int { return len(a.lanes) - len(b.lanes) })
	brokersOf := func(index int) (names []string) {
		for _, b := range cluster.BrokerList(last.in.After, index) {
			names = append(names, b.ID.String())
		}
		return names
	}
	switch p.picture {
	case mirroredLogs:
		for i := range last.lanes {
			p.seats = append(p.seats, seat{owners: brokersOf(i)})
		}
	case relayedLogs:
		p.seats = make([]seat, 1)
	case comparedLogs:
		p.seats = make([]seat, rowCount)
		p.seats[sourceRow].owners = brokersOf(last.relay.From)
		p.seats[makerRow].owners = brokersOf(last.relay.To)
	}
}

// chooseColumns decides what stands beside the logs, and where the clients go.
func (p *planner) chooseColumns() {
	var weakened []string
	for _, s := range p.stops {
		p.columns = append(p.columns, s.columns())
		if rules := s.weakened(); len(rules) > len(weakened) {
			weakened = rules
		}
	}
	log, besideFrom := float32(logLegible), float32(wideLeast)
	p.side = sideWidth
	switch p.picture {
	case mirroredLogs:
		legible, _ := p.columns.Widths()
		log = min(max(legible, logLeast), logLegible)
		besideFrom = max(sideNamesLeast, log+sideWidth)
	case comparedLogs:
		p.side = comparedSide
	}
	if p.area.W < besideFrom {
		p.text, p.side = theme.Body, 0
	}
	width := p.side + log + 2*clusterEdge
	beside := width // what clients at the sides must leave to the clusters
	if p.rowsTooHigh {
		const crowdedShare = 0.8
		beside -= float32(log * (1 - crowdedShare))
	}
	p.clients = view.PlanClients(p.in, p.area, beside, weakened, func(a *view.Action) bool {
		return a.Kind != view.CommittedOffset // its pointer tells that
	})
	p.body = p.area
	p.body.X += p.clients.Left
	p.body.W -= p.clients.Left + p.clients.Right
	for _, seat := range p.seats {
		room := p.in.OutcomeRoom(outcomeWidth, seat.owners...).X
		if room > 0 && p.side > 0 && p.picture == mirroredLogs &&
			width+room+2*clusterEdge <= p.body.W {
			p.aside = max(p.aside, room+2*clusterEdge)
		}
	}
}

// columns is what a stop asks of the axis.
func (s *scene) columns() strip.Layout {
	y := strip.Layout{In: s.in, Bound: s.bound}
	y.Lo, y.Hi = s.span()
	for i := range s.lanes {
		y.Logs = append(y.Logs, &s.lanes[i].Log)
	}
	return y
}

// placeAxis lays out the offsets, and narrows the clusters to what those take.
func (p *planner) placeAxis() {
	const withWords = 380 // a log with the mirror's state under it
	room := max(p.body.W-2*clusterEdge-p.side-p.aside, 1)
	p.ax = p.columns.Axis(p.body.X+clusterEdge+p.side, room)
	if p.side > 0 && p.clients.Above+p.clients.Below == 0 {
		used := max(p.ax.Left(p.ax.End())-p.ax.X+clusterEdge, logLeast, withWords-p.aside)
		p.body.W -= max(room-used, 0)
	}
}

func (p *planner) scaleComparison() {
	const missingAndFresh, withLate = 2, 3
	for _, s := range p.stops {
		rows, bill := s.censuses(s.relay), s.bill()
		p.replicated = max(p.replicated, rows[makerRow].replicated, 1)
		if rows[makerRow].late+rows[makerRow].echoed > 0 {
			p.failoverColumns = withLate
		} else if bill.Mirror.Missing() > 0 || bill.Mirror.Open ||
			bill.Maker.Open ||
			rows[sourceRow].stranded > 0 && rows[mirrorRow].replicated > 0 {
			p.failoverColumns = max(p.failoverColumns, missingAndFresh)
		}
	}
}

func (p *planner) placeRows(plan fit.Plan[*scene]) {
	p.shortage = plan.Shortage
	p.clients.Notice = plan.Size(rowNotice)
	p.clients.Above, p.clients.Below = plan.Size(rowWriters), plan.Size(rowReaders)
	p.body.Y += p.clients.Notice + p.clients.Above
	p.body.H = 0
	take := func(height float32) draw.Box {
		p.body.H += height
		return draw.B(p.body.X, p.body.Bottom()-height, p.body.W, height)
	}
	for i := range p.seats {
		if i > 0 {
			take(plan.Size(rowGap))
		}
		seat := &p.seats[i]
		for _, row := range p.seatParts() {
			if row.Size = plan.Size(row.Name); !p.has(i, row) {
				row.Size = 0
			}
			seat.rows = append(seat.rows, row.part)
		}
		seat.box = take(seat.rows.Total())
	}
	_, p.states = take(plan.Size(partStates)).CutTop(partsApart, 0)
	_, p.epochs = take(plan.Size(partEpochRuler)).CutTop(partsApart, 0)
	_, p.costs = take(plan.Size(partCosts)).CutTop(partsApart, 0)
}
