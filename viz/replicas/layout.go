package replicas

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/fit"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/strip"
	"highwater/viz/view"
)

// The widths of the picture, in points.
const (
	wideLeast  = 600 // from here on, names always stand beside the logs
	logLeast   = 260 // what a short log keeps for the words around it
	logPointed = 400 // the same, with pointers under it
	logLegible = 440 // the most that a log takes from the other columns
	sideGap    = 10
	sideLeast  = 84 // for names without their shapes
	narrowEdge = 6  // between a narrow broker's edge and its columns

	asideGap, reportWidth          = 22, 176
	outcomeWidth, outcomeNarrow    = 176, 120
	tableWidth, isolatedTableWidth = 200, 310
)

// layout is where things stand throughout a scene.
type layout struct {
	area draw.Box
	body draw.Box // the brokers, and the rows over their columns
	// top is the rows above the brokers, and gap the height between two of those.
	top   fit.Table[*broker]
	gap   float32
	seats []seat
	ax    strip.Axis
	// The columns of a broker: side for its name, aside for its report and outcome, and reads for
	// its table. Where one is 0, a row takes its place.
	side, aside, reads float32
	nameLines          float32 // the height of the most words under a broker's state
	anyIsolated        bool
	byEpoch            bool    // records have the colours of their leader epochs
	poles              []int64 // the offsets at which a limit stops the cleaner
	clients            view.ClientPlan
	shortage           fit.Shortage
}

// middle is the x of an offset's column.
func (y *layout) middle(offset int64) float32 { return y.ax.Left(offset) + y.ax.Width(offset)/2 }

// planner makes a layout from the stops of a scene.
type planner struct {
	*layout
	in      *view.Input
	stops   []*scene
	offsets strip.Scene
	// rowsTooHigh is set once the clients have not all found room above and below the logs.
	rowsTooHigh bool
}

// layoutIn returns the layout of the scene or, if none of its stops has the partition, of this
// moment alone.
func (s *scene) layoutIn(area draw.Box) *layout {
	type key struct {
		area        draw.Box
		cluster     int
		topic, part int32
	}
	shared := view.Once(s.in, key{area: area, cluster: s.at, topic: s.topic, part: s.part},
		func() *layout { return layOut(s.in, s.stops(), area) })
	if shared == nil {
		return layOut(s.in, []*scene{s}, area)
	}
	return shared
}

// stops are those of the scene that show the same partition.
func (s *scene) stops() (list []*scene) {
	for _, in := range s.in.Stops() {
		stop := &scene{Kit: s.Kit, in: in, play: strip.Playing(in)}
		if stop.resolve() && stop.at == s.at && stop.topic == s.topic && stop.part == s.part {
			list = append(list, stop)
		}
	}
	return list
}

func layOut(in *view.Input, stops []*scene, area draw.Box) *layout {
	if len(stops) == 0 {
		return nil
	}
	p := planner{layout: &layout{area: area.Pad(0, 2)}, in: in, stops: stops}
	for _, s := range stops {
		p.offsets = append(p.offsets, s.offsets())
		if s.showsCleaner() && !s.hasReports() {
			p.poles = append(p.poles, int64(s.roundShown().limit(s.lead().agreed)))
		}
		p.anyIsolated = p.anyIsolated || s.isolated
		p.byEpoch = p.byEpoch || s.in.Cue.Parts.Names(partEpochs) && s.in.Cue.Parts.ByName
	}
	p.seats = seatsOf(stops, false)
	p.chooseColumns()
	plan := p.fitRows()
	if p.side > 0 && p.area.W >= wideLeast && plan.Size(rowWriters) < p.clients.Above {
		p.rowsTooHigh = true
		p.chooseColumns()
		plan = p.fitRows()
	}
	if p.side == 0 && slices.Contains(plan.Dropped, partRecords) { // names give up their rows
		lacking := plan.Lacking
		p.side = sideLeast
		plan = p.fitRows()
		plan.Lacking = lacking
	} else if p.side > 0 {
		p.measureNames() // seats may have been merged
	}
	p.placeColumns()
	p.placeRows(plan)
	return p.layout
}

// offsets is what a stop asks of the axis.
func (s *scene) offsets() strip.Layout {
	y := strip.Layout{In: s.in, Bound: s.bound, Keep: s.unfolded(), CloseUp: s.isCloseUp()}
	y.Lo, y.Hi = s.span()
	for i := range s.lanes {
		l := &s.lanes[i]
		y.Logs = append(y.Logs, &l.Log)
		for _, r := range l.Has {
			if r.Kind == view.KindTombstone && s.in.Cue.About(s.topic, s.part, r) {
				y.Notes = append(y.Notes, s.fate(l, r))
			}
		}
	}
	return y
}

func (p *planner) anyStop(test func(*scene) bool) bool { return slices.ContainsFunc(p.stops, test) }

// measureNames makes the side as wide as any label of the scene.
func (p *planner) measureNames() {
	const noteLine = 16
	for _, s := range p.stops {
		for i := range p.seats {
			label, lines := s.label(&p.seats[i]), float32(0)
			for _, text := range []nodeview.Text{label.Note, s.memory(s.laneIn(&p.seats[i]), s.T)} {
				if label.Note = text; text.Forms != nil {
					lines += noteLine
				}
				p.side = max(p.side, label.Width(s.T)+sideGap)
			}
			p.nameLines = max(p.nameLines, lines)
		}
	}
}

// chooseColumns decides what stands beside the logs, and where the clients go.
func (p *planner) chooseColumns() {
	legible, _ := p.offsets.Widths()
	legible = min(max(legible, logLeast), logLegible)
	p.measureNames()
	for i := range p.seats {
		room := p.in.OutcomeRoom(outcomeNarrow, p.seats[i].names...)
		if room.Y > logRow {
			room = p.in.OutcomeRoom(outcomeWidth, p.seats[i].names...)
		}
		if room.X > 0 {
			p.aside = max(p.aside, room.X+asideGap)
		}
	}
	if p.anyStop((*scene).hasReports) {
		p.aside = max(p.aside, reportWidth+asideGap)
	}
	if p.anyStop((*scene).hasTable) {
		if p.reads = tableWidth; p.anyIsolated {
			p.reads = isolatedTableWidth
		}
	}
	if p.beside()+legible > p.area.W {
		p.reads = 0
	}
	width := p.beside() + p.widthBetweenClients(legible)
	if !p.hasRoomBeside(legible) {
		p.side, p.aside = 0, 0
	}
	var weakened []string
	at := p.stops[0].at
	for _, s := range p.stops {
		if rules := cluster.Weakened(s.in.After, at); len(rules) > len(weakened) {
			weakened = rules
		}
	}
	p.clients = view.PlanClients(p.in, p.area, width, weakened,
		func(a *view.Action) bool { return a.Broker.Cluster() == at })
}

func (p *planner) shortestLog() float32 {
	return max(logLeast, sizeIf(p.anyStop((*scene).hasPointers), logPointed-p.aside))
}

// widthBetweenClients is what columns of clients must leave to a log. It is less on a stage that
// is too low for rows of them.
func (p *planner) widthBetweenClients(legible float32) float32 {
	const low, share = 260, 0.72
	if (p.area.H < low || p.rowsTooHigh) && !p.in.Bare && legible > logLeast {
		return max(float32(share*legible), logLeast)
	}
	return max(legible, p.shortestLog())
}

// hasRoomBeside reports whether names can stand beside logs that need some width. Those give up a
// part of it where height is scarcer; a figure grows instead.
func (p *planner) hasRoomBeside(legible float32) bool {
	const phone, share = 460, 0.78
	room := p.area.W - p.beside()
	if p.area.W < phone {
		return false
	}
	if p.in.Bare {
		return room >= legible
	}
	return room >= share*legible || p.area.W >= wideLeast
}

// edge is the padding at a broker's left and right.
func (y *layout) edge() float32 {
	if y.side <= sideLeast {
		return narrowEdge
	}
	return nodeview.Padding
}

// beside is the width of a broker without its log.
func (y *layout) beside() float32 { return 2*y.edge() + y.side + y.aside + y.reads }

func (p *planner) placeColumns() {
	p.body = p.area
	p.body.X += p.clients.Left
	p.body.W -= p.clients.Left + p.clients.Right
	var indent float32
	if p.side == 0 && p.anyStop((*scene).stopsCleanerAtStart) {
		indent = cleanerLeast
	}
	room := max(p.body.W-p.beside()-indent, 1)
	p.ax = p.offsets.Axis(p.body.X+p.edge()+p.side+indent, room)
	if p.side > 0 && p.clients.Above+p.clients.Below == 0 {
		p.body.W -= max(room-max(p.ax.Left(p.ax.End())-p.ax.X, p.shortestLog()), 0)
	}
}

// fitRows chooses among the arrangements: replicas that are alike share a seat before records get
// low, or a named part is dropped.
func (p *planner) fitRows() fit.Plan[*broker] {
	apart, merged := seatsOf(p.stops, false), seatsOf(p.stops, true)
	if p.side == 0 && p.in.Bare { // or the figure would outgrow a phone
		apart = merged
	}
	demands := p.in.Demands()
	demands.Large = slices.DeleteFunc(slices.Clone(demands.Large),
		func(name string) bool { return name == partRecords }) // they grow along the axis
	plan, chosen := fit.First(p.area.H, demands,
		p.table(apart, false), p.table(merged, false), p.table(merged, true))
	if p.seats = apart; chosen > 0 {
		p.seats = merged
	}
	return plan
}

// table lists every part of the picture: those above the brokers, theirs, and the rest.
func (p *planner) table(seats []seat, cramped bool) fit.Table[*broker] {
	table := p.topParts()
	for _, part := range p.brokerParts(seats, cramped) {
		for i := range seats {
			if p.has(&seats[i], part) {
				part.Count++
			}
		}
		if part.Count == 0 {
			part.Size = 0
		}
		table = append(table, part.Part)
	}
	return append(append(table, p.gapParts(len(seats)-1)...), p.readersPart())
}

// has reports whether a seat needs a part at some stop.
func (p *planner) has(seat *seat, part brokerPart) bool {
	if part.Name == partOutcome {
		return p.in.OutcomeRoom(outcomeWidth, seat.names...).X > 0
	}
	return part.needed == nil || p.anyStop(func(s *scene) bool {
		l := s.laneIn(seat)
		return l != nil && part.needed(s, l)
	})
}

func (p *planner) placeRows(plan fit.Plan[*broker]) {
	parts := p.brokerParts(p.seats, false)
	p.shortage, p.top = plan.Shortage, plan.Table[:len(p.topParts())]
	rows := plan.Table[len(p.top):][:len(parts)]
	p.gap = plan.Size(rowGap) + plan.Size(partFetches) + plan.Size(rowNotes) +
		plan.Size(partRemovalTimer)
	p.clients.Notice = plan.Size(rowNotice)
	p.clients.Above, p.clients.Below = plan.Size(rowWriters), plan.Size(rowConsumers)
	y := p.area.Y + p.top.Total()
	for i := range p.seats {
		seat := &p.seats[i]
		seat.rows = slices.Clone(rows)
		for j := range seat.rows {
			if seat.rows[j].Count = 1; !p.has(seat, parts[j]) {
				seat.rows[j].Size = 0
			}
		}
		seat.box = draw.B(p.body.X, y, p.body.W, seat.rows.Total())
		y = seat.box.Bottom() + p.gap
	}
	p.body.Y = p.top.Row(rowWriters, p.area).Bottom()
	p.body.H = y - p.gap - p.body.Y
}
