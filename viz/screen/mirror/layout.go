package mirror

import (
	"cmp"
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/strip"
	"highwater/viz/screen/states"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The widths of the picture, in points.
const (
	wideLeast   = sitecanvas.WideLeast // from here on, clients stand beside the logs
	logsLeast   = 400                  // what short logs keep for the words around them
	gableWidth  = 124
	widthMost   = 1100
	sitePadding = sitecanvas.SitePadding
	eaves       = 4  // how far a roof reaches beyond the walls
	wireLength  = 20 // between a client and a log
	nameWidth   = 66 // before each log, where a site has several
)

// layout is where things stand at all stops of a scene.
type layout struct {
	stops []*scene
	sites []*sitelogs.Sites // of those stops
	wide  bool
	// body holds the sites and all under them. logs has the left edge and the width of every log.
	body, logs draw.Box
	// names is the width of the names before the logs, or 0.
	names float32
	// gable is 0, except on a low stage. There each site has its name in a column of that width
	// instead of a roof, and the outcome stands between the sites.
	gable float32
	ax    stage.Axis
	// tiles is nil if records have cells of their own.
	tiles *tileAxis
	// copiers is nil unless two copies stand side by side.
	copiers *copiers
	seats   []seat
	// writers and readers are the places of the clients.
	writers, readers places
	// layerParts has each row that the layers add to some log.
	layerParts table
	// under has the rows below the sites.
	under    table
	notice   draw.Box
	shortage fit.Shortage
}

// seat is the place of one site.
type seat struct {
	box    draw.Box
	logs   []string // by lane.id, from the top
	rows   map[rowKey]draw.Box
	owners []string // the brokers whose outcome it holds
	// besideOutcome is the width for deleted records in the outcome's row, or 0.
	besideOutcome float32
}

// rowKey names a row of a site or, with a lane's id, of one of its logs.
type rowKey struct{ part, log string }

// siteRow is a row that reaches across a site.
func (y *layout) siteRow(site int, part string) draw.Box {
	return y.seats[site].rows[rowKey{part: part}]
}

// logRow is a row that belongs to a log. It is empty if it has no place.
func (y *layout) logRow(l *sitelogs.Lane, part string) draw.Box {
	id, across := l.ID, y.logs
	if y.isAtSide(l.Site, l.ID) {
		id, across = y.copiers.mirrored, y.copiers.side
	}
	row := y.seats[l.Site].rows[rowKey{part: part, log: id}]
	return draw.B(across.X, row.Y, across.W, row.H)
}

// gapUnder is the space between a site and the next one.
func (y *layout) gapUnder(site int) draw.Box {
	top := y.seats[site].box.Bottom()
	return draw.B(y.body.X, top, y.body.W, y.seats[site+1].box.Y-top)
}

// outcomeBox is the place of a site's outcome.
func (y *layout) outcomeBox(site int) draw.Box {
	if y.gable == 0 || len(y.seats) < 2 {
		return cmp.Or(y.siteRow(site, partOutcome), y.siteRow(site, rowLowOutcome))
	}
	left, right := y.gapUnder(0).CutLeft(y.body.W/2, 0)
	if y.hasTies() {
		return left.Pad(wireLength, 0).Shift(-wireLength, 0)
	}
	return right
}

// layoutIn returns the layout of the scene or, if none of its stops is like the one that this
// moment leads to, of that alone.
func (s *scene) layoutIn(area draw.Box) *layout {
	type key struct {
		area        draw.Box
		topic, part int32
	}
	if s.In.Scene != nil {
		shared := view.Once(s.In, key{area: area, topic: s.Topic, part: s.Part},
			func() *layout { return layOut(s.In, s.stops(), area) })
		// A file without scenes may name more in all than a small stage holds.
		if shared != nil && len(shared.seats) >= len(s.Lanes) &&
			(s.In.Cue.Scene.Name != "" || shared.shortage.Dropped == nil) {
			return shared
		}
	}
	return layOut(s.In, []*scene{s.atStop()}, area)
}

// stops lists the scene's stops that draw the same partition.
func (s *scene) stops() (list []*scene) {
	for _, in := range s.In.Stops() {
		stop := sceneOf(ui.Kit{T: s.T}, in)
		if stop != nil && stop.Topic == s.Topic && stop.Part == s.Part {
			list = append(list, stop)
		}
	}
	return list
}

// planner makes a layout.
type planner struct {
	*layout
	in      *view.Input
	layered map[logKey][]stage.Row
}

func layOut(in *view.Input, stops []*scene, area draw.Box) *layout {
	if len(stops) == 0 {
		return nil
	}
	area = area.Pad(max(area.W-widthMost, 0)/2, 2)
	p := planner{layout: &layout{stops: stops, body: area, wide: area.W >= wideLeast}, in: in}
	for _, s := range stops {
		p.sites = append(p.sites, s.Sites)
	}
	p.listSeats()
	p.listLayerRows()
	p.writers, p.readers = p.placesOf(false), p.placesOf(true)
	plan := p.arrange(area)
	lacking := plan.Lacking
	if p.wide && len(plan.Dropped) > 0 && p.copiers == nil {
		p.gable = gableWidth
		plan = p.arrange(area)
		plan.Lacking = lacking // a figure grows into the usual form
	}
	p.placeRows(plan)
	return p.layout
}

func (p *planner) arrange(area draw.Box) fit.Plan[*scene] {
	p.body = area
	p.placeColumns()
	p.planNotice()
	return p.table().Fit(area.H, p.in.Demands())
}

func (p *planner) listSeats() {
	last := slices.MaxFunc(p.stops, func(a, b *scene) int { return len(a.Lanes) - len(b.Lanes) })
	p.seats = make([]seat, len(last.Lanes))
	for site := range p.seats {
		seat := &p.seats[site]
		for _, b := range cluster.BrokerList(last.In.After, site) {
			seat.owners = append(seat.owners, b.ID.String())
		}
		for _, s := range p.stops {
			for i, l := range s.LogsIn(site) {
				if !slices.Contains(seat.logs, l.ID) {
					seat.logs = slices.Insert(seat.logs, i, l.ID)
				}
			}
		}
		if len(seat.logs) > 1 {
			p.names = max(p.names, namesWidth(last.In.Theme, seat.logs))
		}
	}
}

// namesWidth is the room for the names of some logs. It grows for an author's longer topics.
func namesWidth(t *theme.Theme, logs []string) float32 {
	const widest = 112
	width := float32(nameWidth)
	for _, name := range logs {
		width = max(width, t.Words(theme.Body).Bold().Width(name)+partsApart)
	}
	return min(width, widest)
}

// placeColumns lays out the axis in the width that the clients and the names leave.
func (p *planner) placeColumns() {
	_, p.logs = p.body.Pad(sitePadding+logMargin, 0).CutLeft(p.gable, 0)
	if p.wide && p.writers.count > 0 {
		_, p.logs = p.logs.CutLeft(p.writers.width, wireLength)
	}
	if p.wide && p.readers.count > 0 {
		_, p.logs = p.logs.CutRight(p.readers.width, wireLength)
	}
	if p.gable == 0 && p.placeCopiers() {
		return
	}
	_, p.logs = p.logs.CutLeft(p.names, 0)
	if p.anyStop((*scene).needsTiles) {
		p.tiles = tilesFor(p.stops, p.logs)
		p.ax = p.tiles.columns()
		return
	}
	columns := stage.Stops{Theme: p.in.Theme}
	for _, s := range p.stops {
		columns.List = append(columns.List, new(s.columns().Offsets()))
	}
	p.ax = columns.Axis(p.logs.X, max(p.logs.W, 1))
	if p.wide && p.gable == 0 && p.in.Scene != nil && !p.asksFor(partMachine, partStates) {
		least := logsLeast - p.names
		if p.asksFor(partLifeCycle) {
			least = states.LifeCycleWidest
		}
		spare := max(p.logs.W-max(p.ax.Left(p.ax.End())-p.ax.X, least), 0)
		p.logs.W -= spare
		p.body.W -= spare
	}
}

// columns is what a stop asks of an axis of cells.
func (s *scene) columns() strip.Layout {
	y := strip.Layout{In: s.In, Bound: s.bound}
	y.Lo, y.Hi = s.span()
	for _, l := range s.Logs {
		y.Logs = append(y.Logs, &l.Log)
	}
	return y
}

// planNotice measures the notice of weakened rules.
func (p *planner) planNotice() {
	p.notice = draw.B(p.body.X, p.body.Y, p.body.W, 0)
	for _, s := range p.stops {
		p.notice.H = max(p.notice.H, p.in.Notice(s.weakened()).Height(p.in.Theme, p.body.W))
	}
}

func (p *planner) placeRows(plan fit.Plan[*scene]) {
	p.shortage, p.notice.H = plan.Shortage, plan.Size(rowNotice)
	p.body.Y += p.notice.H
	top := p.body.Y
	for site := range p.seats {
		if site > 0 {
			top += plan.Size(rowGap)
		}
		seat := &p.seats[site]
		seat.box, seat.rows = draw.B(p.body.X, top, p.body.W, 0), map[rowKey]draw.Box{}
		seat.besideOutcome = p.widthBesideOutcome(site)
		for _, key := range p.rowsOf(site) {
			height := plan.Size(key.part)
			row := draw.B(p.body.X, top, p.body.W, height).Pad(sitePadding, 0)
			_, seat.rows[key] = row.CutLeft(p.gable, 0)
			top += height
		}
		seat.box.H = top - seat.box.Y
	}
	p.body.H = top - p.body.Y
	p.under = slices.DeleteFunc(plan.Table, func(row part) bool { return row.Draw == nil })
}
