package replicas

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// The widths of the picture, in points.
const (
	wideLeast  = 600 // from here on, the picture has its usual margins
	logLeast   = 260 // what a short log keeps for the words around it
	logPointed = 400 // the same, with pointers under it
	logLegible = 440 // the most that a log takes from the clients and the names
	sideGap    = 10
	narrowEdge = 6 // between a narrow broker's edge and its columns

	reportWidth                    = 176
	tableWidth, isolatedTableWidth = 200, 390
)

// layout is where things stand throughout a scene.
type layout struct {
	*planner.Layout
	seats []seat
	// inside are the rows of every broker, and notice the place of the weakened rules.
	inside []brokerPart
	notice view.ClientPlan
	ax     strip.Axis
	// reads is the width of a table after the log. Where it is 0, a row takes the table's place.
	reads       float32
	nameLines   float32 // the height of the most words under a broker's state
	anyIsolated bool
	poles       []int64 // the offsets at which a limit stops the cleaner
}

// middle is the x of an offset's column.
func (y *layout) middle(offset int64) float32 { return y.ax.Left(offset) + y.ax.Width(offset)/2 }

// needs is what the stops of a scene ask of the planner.
type needs struct {
	*layout
	in      *view.Input
	stops   []*scene
	parted  []api.NodeID // the brokers that share no seat
	area    draw.Box
	offsets strip.Scene
	legible float32 // the width of a log in which all named records can be read
}

// layoutIn returns the layout of the scene or, if none of its stops has the partition, of this
// moment alone. Brokers that agree at every stop can still differ at this moment, as after a fault
// of the reader's. They then get the scene's layout with a seat for each, if there is room.
func (s *scene) layoutIn(area draw.Box) *layout {
	type key struct {
		area        draw.Box
		cluster     int
		topic, part int32
		parted      string
	}
	ofScene := func(parted []api.NodeID) *layout {
		return view.Once(s.in, key{area: area, cluster: s.at, topic: s.topic, part: s.part,
			parted: fmt.Sprint(parted)},
			func() *layout { return layOut(s.in, s.stops(), parted, area) })
	}
	shared := ofScene(nil)
	if shared == nil {
		return layOut(s.in, []*scene{s}, nil, area)
	}
	parted := s.disagreeing(shared.seats)
	if parted == nil {
		return shared
	}
	apart := ofScene(parted)
	if apart.Lacking > shared.Lacking {
		s.in.Report(apart.Shortage) // a figure that is being measured grows for it
		return shared
	}
	return apart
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

func layOut(in *view.Input, stops []*scene, parted []api.NodeID, area draw.Box) *layout {
	if len(stops) == 0 {
		return nil
	}
	n := needs{layout: &layout{}, in: in, stops: stops, parted: parted, area: area.Pad(0, 2)}
	var weakened []string
	for _, s := range stops {
		n.offsets = append(n.offsets, s.offsets())
		if s.showsCleaner() && (!s.hasReports() || s.isCloseUp()) {
			n.poles = append(n.poles, int64(s.roundShown().limit(s.lead().agreed)))
		}
		if rules := cluster.Weakened(s.in.After, s.at); len(rules) > len(weakened) {
			weakened = rules
		}
		n.anyIsolated = n.anyIsolated || s.isolated
	}
	if weakened != nil {
		n.notice = view.PlanClients(in, n.area, n.area.W, weakened,
			func(*view.Action) bool { return false })
	}
	n.legible, _ = n.offsets.Widths()
	n.legible = min(max(n.legible, logLeast), logLegible)
	n.plan()
	return n.layout
}

// plan gives replicas that are alike one seat, before records get low or a named part is dropped.
func (n *needs) plan() {
	stage := planner.Stage{Area: n.area, Theme: n.in.Theme, Grows: n.in.Bare,
		Demands: n.in.Demands()}
	stage.Demands.Large = slices.DeleteFunc(slices.Clone(stage.Demands.Large),
		func(name string) bool { return name == partRecords }) // they grow along the axis
	cast := view.CastClients(n.in, n.stops[0].isOnCard)
	cast.Dense = n.in.Compact
	apart, merged := seatsOf(n.stops, n.parted, false), seatsOf(n.stops, n.parted, true)
	var owners []string
	for i := range apart {
		owners = append(owners, apart[i].names...)
	}
	width := n.logWidth(owners)
	tight, cramped := n.brokers(merged, width, false), n.brokers(merged, width, true)
	n.Layout = planner.Plan(stage, cast, n.brokers(apart, width, false), tight, cramped)
	n.seats = merged
	const phoneWidth = 480
	isNarrow := n.Name == 0 || n.area.W < phoneWidth       // squeezed, it has side names
	if isNarrow && n.in.Bare && len(merged) < len(apart) { // it would outgrow a phone
		n.Layout = planner.Plan(stage, cast, tight, cramped)
	} else if n.Choice == 0 {
		n.seats = apart
	}
	for i := range n.seats {
		n.seats[i].Broker = &n.Brokers[i]
	}
	_, n.nameLines = n.measureNames(n.seats)
	n.reads, n.inside = n.tableBeside(n.Columns), n.brokerParts(n.Columns, false)
	var indent float32
	if n.Name == 0 && n.anyStop((*scene).stopsCleanerAtStart) {
		indent = cleanerLeast
	}
	n.ax = n.offsets.Axis(n.Brokers[0].Rows[0].X+indent, max(n.Rows-n.reads-indent, 1))
}

// isOnCard reports whether an action concerns the cluster on stage, and belongs on a client's card.
func (s *scene) isOnCard(a *view.Action) bool {
	return a.Broker.Cluster() == s.at && (a.Client != view.TxnCoordinator || !s.seatsCoordinator())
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

func (n *needs) anyStop(test func(*scene) bool) bool { return slices.ContainsFunc(n.stops, test) }

// brokers describes some seats to the planner.
func (n *needs) brokers(seats []seat, width planner.Width, cramped bool) planner.Brokers {
	// A name with its state and a remark, with its state and some air, and with its state alone.
	const usualHeight, compactHeight, leastHeight, leastWidth = 59, 47, 43, 84
	nameWidth, lines := n.measureNames(seats)
	b := planner.Brokers{Width: width, Name: draw.P(nameWidth, usualHeight),
		NameLeast: draw.P(leastWidth, leastHeight),
		Rows:      func(c planner.Columns) planner.Rows { return n.rows(seats, c, cramped) }}
	if n.anyStop(func(s *scene) bool { return s.forgot >= 0 }) {
		b.NameLeast.Y = usualHeight
	} else if n.in.Compact && lines == 0 {
		b.Name.Y = compactHeight
	}
	b.NameRow = sizeIf(n.in.Compact, flagRow+1)
	if n.anyStop((*scene).hasReports) {
		b.Note = draw.P(reportWidth, flagRow)
	} else if n.savesNameRows(leastWidth) {
		b.Names = planner.NamesBeside
	}
	for i := range seats {
		b.Owners = append(b.Owners, seats[i].names)
	}
	return b
}

// savesNameRows reports whether a phone has names of some width beside the logs. Above them, each
// would add a second row that is mostly empty to that of a sweeping cleaner.
func (n *needs) savesNameRows(nameWidth float32) bool {
	legible, _ := n.offsets.Widths()
	sweeps := func(s *scene) bool {
		return slices.ContainsFunc(s.lanes, func(l lane) bool { return s.hasSweep(&l) })
	}
	return n.in.Compact && nameWidth+legible+2*narrowEdge <= n.area.W && n.anyStop(sweeps)
}

// measureNames returns the width of the widest label of the scene, and the height of the most words
// under a state.
func (n *needs) measureNames(seats []seat) (width, linesHeight float32) {
	const noteLine = 16
	for _, s := range n.stops {
		for i := range seats {
			label, lines := s.label(&seats[i]), float32(0)
			for _, text := range []nodeview.Text{label.Note, s.memory(s.laneIn(&seats[i]), s.T)} {
				label.Note = text
				if text.Forms != nil {
					lines += noteLine
				}
				width = max(width, label.Width(s.T))
			}
			linesHeight = max(linesHeight, lines)
		}
	}
	return width, linesHeight
}

// logWidth is that of a log with its table. A figure grows, and so never narrows its logs.
func (n *needs) logWidth(owners []string) planner.Width {
	const leastShare, besideLog = 0.75, 140
	usual := n.legible
	if n.anyStop((*scene).hasPointers) { // their words go on in the column of the outcomes
		outcome := n.in.OutcomeRoom(logPointed-logLeast, owners...)
		usual = max(usual, logPointed-outcome.X)
	}
	axis := n.offsets.Axis(0, n.area.W)
	width := planner.Width{Least: n.legible, Usual: usual, Most: max(axis.Left(axis.End()), usual)}
	if !n.in.Bare {
		width.Least = max(float32(leastShare*n.legible), logLeast)
	}
	if table := n.tableBeside(planner.Columns{Name: 1, Rows: n.area.W - besideLog}); table > 0 {
		width.Usual, width.Most = n.legible+table, width.Most+table
	}
	return width
}

// tableBeside is the width of the table after a log. It is 0 if the log would not be legible.
func (n *needs) tableBeside(c planner.Columns) float32 {
	width := float32(tableWidth)
	if n.anyIsolated {
		width = isolatedTableWidth
	}
	return sizeIf(c.Name > 0 && n.legible+width <= c.Rows && n.anyStop((*scene).hasTable), width)
}
