package disk

import (
	"iter"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// layout is where things stand throughout a scene. Several topics share one.
type layout struct {
	stops  []*shot // of every log at every stop
	topics int
	shown  int // the topics that have room
	wide   bool

	// box is that of the first topic. Its rows from brokerStart up to brokerEnd are in the broker.
	box                    draw.Box
	rows                   fit.Plan[*shot]
	brokerStart, brokerEnd int

	// padding is inside the broker's edge. left and right are the columns beside the log.
	padding, left, right float32
	outcome              draw.Pt
	panel                part

	grid  *grid // nil if no stop has cells, or they do not fit
	cards cardLayout
}

// The sizes of a layout, in points.
const (
	topicGap      = 6
	columnSpace   = 18
	brokerLeast   = 580 // its width around a short log
	narrowPadding = 7
	logTight      = 60 // the height to which a named part may squeeze a log in bytes
)

// The names of the rows that show= does not know.
const (
	headRow    = "head"
	recordsRow = "records"
	outcomeRow = "outcome"
	remoteRow  = "remote"
)

type layoutKey struct {
	area        draw.Box
	topic, part int32
	zoomed      bool
}

// layoutFor returns the layout of the scene's stops that show the same logs as some shots.
func (sc screen) layoutFor(shots []*shot, area draw.Box) *layout {
	first := shots[0]
	in := first.in
	key := layoutKey{area: area, topic: first.topic, part: first.part, zoomed: in.View.Zoom > 1}
	l := view.Once(in, key, func() *layout {
		var stops []*shot
		for _, shared := range in.Stops() {
			stop := *shared
			stop.View = in.View
			list := sc.shots(ui.Kit{T: first.T}, &stop, area)
			if len(list) > 0 && list[0].topic == key.topic && list[0].part == key.part {
				stops = append(stops, list...)
			}
		}
		if len(stops) == 0 {
			return nil
		}
		return layOut(stops, len(shots), area)
	})
	if l == nil { // the log exists only between two stops
		return layOut(shots, len(shots), area)
	}
	return l
}

func layOut(stops []*shot, topics int, area draw.Box) *layout {
	l := &layout{stops: stops, topics: topics, box: area, wide: area.W >= wideLeast,
		padding: narrowPadding}
	least := float32(topicLeast + labelHeight)
	if l.wide {
		l.padding, least = nodeview.Padding+2, topicLeast
	}
	l.shown = min(topics, max(int(area.H/least), 1))
	for _, s := range stops {
		s.layout = l
	}
	l.divideWidth()
	*l = l.bestFit()
	if l.grid != nil {
		l.grid.stack(l.rows.Size(recordsRow))
	}
	return l
}

// divideWidth sets aside the columns beside the log.
func (l *layout) divideWidth() {
	sc := l.stops[0].screen
	l.outcome = l.outcomeRoom()
	if sc.panel != nil {
		l.panel = l.largest(sc.panel)
	}
	switch {
	case l.inColumns():
		l.left = l.most((*shot).titleWidth) + columnSpace
		l.right = l.outcome.X + l.padding
	case l.panelBeside():
		l.right = min(l.most(sc.panelWidth), l.innerWidth()/2) + columnSpace
	}
}

// inColumns reports whether a topic's name and outcome stand beside its log.
func (l *layout) inColumns() bool { return l.wide && l.topics > 1 }

func (l *layout) panelBeside() bool {
	return l.wide && l.topics == 1 && l.panel.Size > 0 && l.stops[0].panelWidth != nil
}

func (l *layout) innerWidth() float32 { return l.box.W - 2*l.padding }
func (l *layout) logWidth() float32   { return l.innerWidth() - l.left - l.right }

// splitRows returns the rows above the broker, in it and under it.
func (l *layout) splitRows() (above, inside, under fit.Table[*shot]) {
	all := l.rows.Table
	return all[:l.brokerStart], all[l.brokerStart:l.brokerEnd], all[l.brokerEnd:]
}

// bestFit takes the first arrangement that keeps all named parts. A named part goes before a named
// record does.
func (l *layout) bestFit() layout {
	var best layout
	var lacking float32
	for next := range l.arrangements() {
		isFirst := best.stops == nil
		if isFirst {
			lacking = next.rows.Lacking
		}
		cramped := slices.Contains(best.rows.Dropped, recordsRow)
		if !isFirst && !cramped && next.foldsNamed() {
			break
		}
		if isFirst || cramped || len(next.rows.Dropped) < len(best.rows.Dropped) {
			best = next
		}
		if len(best.rows.Dropped) == 0 {
			break
		}
	}
	if best.foldsNamed() && len(l.cellStops()) > 0 && lacking > 0 {
		best.rows.Dropped = append(best.rows.Dropped, recordsRow)
	}
	best.rows.Lacking = lacking * float32(l.topics)
	return best
}

// foldsNamed reports whether a record that the scene names has lost its cell or its value.
func (l *layout) foldsNamed() bool {
	if l.grid == nil {
		return len(l.cellStops()) > 0
	}
	return l.grid.foldsNamed || l.grid.keysOnly
}

// arrangements yields the ways to draw the scene, the roomiest first.
func (l *layout) arrangements() iter.Seq[layout] {
	return func(yield func(layout) bool) {
		for _, keysOnly := range []bool{false, true} {
			for g := range l.grids() {
				g.keysOnly = keysOnly
				if !yield(l.fitted(g, l.box.H)) {
					return
				}
			}
		}
		for _, squeezed := range []float32{filesMost, min(logTight, l.box.H/4/float32(l.topics))} {
			if !yield(l.fitted(nil, squeezed)) {
				return
			}
		}
	}
}

// fitted is the layout with a grid, which may be nil. Any other log may shrink to some height.
func (l layout) fitted(g *grid, squeezed float32) layout {
	l.grid = g
	l.cards = l.layOutCards()
	if g != nil && len(l.cellStops()) == len(l.stops) && l.panel.Size == 0 {
		around := l.box.W - l.logWidth()
		width := min(max(g.width+around, l.cards.width, brokerLeast), l.box.W)
		l.box = l.box.Pad((l.box.W-width)/2, 0)
	}
	if l.sharesLabels() {
		_, l.box = l.box.CutTop(labelHeight, 2)
	}
	inside := l.brokerParts(squeezed)
	above, under := l.outerParts()
	room := (l.box.H+topicGap)/float32(l.shown) - topicGap
	l.brokerStart = len(above)
	l.brokerEnd = l.brokerStart + len(inside)
	l.rows = slices.Concat(above, inside, under).Fit(room, l.stops[0].in.Demands())
	l.box.H = l.rows.Total()
	return l
}

// outerParts lists the parts around the broker. Consumers talk only to the broker, so it stands
// between them and remote storage.
func (l *layout) outerParts() (above, under fit.Table[*shot]) {
	if remote := l.largest((*shot).remotePart); remote.Size > 0 {
		return fit.Table[*shot]{l.cards.part}, fit.Table[*shot]{remote}
	}
	return nil, fit.Table[*shot]{l.cards.part}
}

// brokerParts lists the parts in the broker.
func (l *layout) brokerParts(squeezed float32) fit.Table[*shot] {
	edge := part{Size: l.padding, Least: 3, Priority: fit.Essential}
	head, configs := l.headParts()
	log := l.largest(func(s *shot) part { return s.logPart(l, squeezed) })
	panel := l.panel
	if l.panelBeside() {
		log.Size = max(log.Size, panel.Size)
		log.Least = max(log.Least, min(panel.Least, squeezed))
		panel = part{}
	}
	top, bottom := edge, edge
	top.Size = narrowPadding
	if l.topics > 1 {
		bottom.Size = bottom.Least
	}
	foot := l.stops[0].in.Demands().Feet.Of(l.stops[0].node.String())
	bottom.Size, bottom.Least = bottom.Size+foot, bottom.Least+foot
	return fit.Table[*shot]{
		top,
		head,
		configs,
		log,
		l.largest((*shot).offsetMapPart),
		l.largest((*shot).zoomPart),
		l.gaugePart("size-limit", (*shot).hasFillLevel, (*shot).fillLevel),
		l.gaugePart("retention-size", (*shot).hasSizeLimit, (*shot).sizeLimit),
		l.gaugePart("dirty-ratio", (*shot).hasDirtyRatio, (*shot).dirtyRatio),
		panel,
		l.outcomePart(),
		bottom,
	}
}

// The priorities of the parts: the lowest is dropped first.
const (
	configsPriority = iota
	zoomPriority
	gaugePriority
	cardsPriority
	panelPriority
	outcomePriority
)

// largest is a part with room for every stop.
func (l *layout) largest(measure func(*shot) part) (all part) {
	for _, s := range l.stops {
		if p := measure(s); p.Size > 0 {
			p.Size = max(p.Size, all.Size)
			p.Least = max(p.Least, all.Least)
			p.Named = p.Named || all.Named || s.asks(p.Name)
			all = p
		}
	}
	return all
}

func (l *layout) most(measure func(*shot) float32) (most float32) {
	for _, s := range l.stops {
		most = max(most, measure(s))
	}
	return most
}

func (l *layout) anyStop(holds func(*shot) bool) bool { return slices.ContainsFunc(l.stops, holds) }

// rowBox is the place of a part, inside the broker's padding.
func (s *shot) rowBox(name string) draw.Box {
	return s.layout.rows.Row(name, s.box.Pad(s.layout.padding, 0))
}

// logBox is the place of the log, between the columns beside it.
func (s *shot) logBox() draw.Box {
	b := s.rowBox(recordsRow)
	return draw.B(b.X+s.layout.left, b.Y, s.layout.logWidth(), b.H)
}
