package wire

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a layout, in points.
const (
	// Under narrowWidth, an actor's name has a row instead of a column.
	narrowWidth, narrowMargin = 470, 3
	headWidth                 = 124
	widthUsual                = 660
	outcomeWidth              = 250
	textLine                  = 16
	tileLeast                 = 36
	lowCell                   = 24
)

// layout is where things stand throughout a scene.
type layout struct {
	spacing
	needs
	rows   fit.Plan[*diagram]
	area   draw.Box
	narrow bool
	// window is the part of the area that the plot runs through, and skipped how much of the plot's
	// beginning is left out once there are requests.
	window  draw.Box
	skipped float32

	sender  senderBoxes
	network draw.Box
	leaders []leaderBoxes
}

// needs is what any stop of a scene has to show.
type needs struct {
	outbox   bool
	inFlight bool // the part "in-flight"
	timed    bool // a strip measures the time
	passes   bool // a batch goes to its place under a request that was stopped
	ordinals bool // some batches are marked with their order
	open     bool // the learner can add to the history
	// pinsErrors gives error codes fixed places under the log. Otherwise they take any free one.
	pinsErrors bool
	footer
	overflow
}

// overflow is what finds no free place among the columns, and so needs a row.
type overflow struct {
	reasons, senderOutcome, leaderOutcome bool
	errorRows                             int
}

type senderBoxes struct{ outbox, whole, name, limit, tags, cells, outcome draw.Box }

// leaderBoxes are those of a broker. Requests come in through the gate, which stops some of them.
// The others go through the chute, if there is one, to their places.
type leaderBoxes struct {
	whole, gate, chute, memory, log, cells, offsets, reasons, outcome, name draw.Box
}

// layOut finds the layout for all the stops of the scene that have as many partitions.
func (s *scene) layOut(area draw.Box) *layout {
	var stops []*scene
	for _, stop := range s.in.Stops() {
		moment := *stop // a rehearsal must leave no trace in it
		if other := newScene(s.Kit, &moment); len(other.parts) == len(s.parts) {
			stops = append(stops, other)
		}
	}
	if len(stops) == 0 {
		moment := *s.in
		stops = append(stops, newScene(s.Kit, &moment))
	}
	l := &layout{narrow: area.W < narrowWidth && len(s.parts) == 1}
	l.survey(stops)
	l.pinsErrors = !l.inFlight
	l.arrange(stops, area)
	if l.errorRows > 0 && l.cramped() {
		lacking := l.rows.Lacking
		l.pinsErrors, l.overflow = false, overflow{}
		l.arrange(stops, area)
		l.rows.Lacking = lacking
	}
	if !l.logsAlone && slices.Contains(l.rows.Dropped, "records") {
		lacking := l.rows.Lacking
		l.logsAlone, l.inFlight, l.overflow = true, false, overflow{}
		l.arrange(stops, area)
		l.rows.Lacking = lacking
		l.rows.Dropped = append(l.rows.Dropped, "producer")
	}
	return l
}

// cramped reports whether a named part, a leader's row or the producer's heading lacks room.
func (l *layout) cramped() bool {
	const headingHeight = 56
	lacksRow := len(l.rows.Dropped) > 0 || l.rows.Size("offsets") == 0
	lacksProducerState := l.numbers && l.rows.Size("producer-state") == 0
	return lacksRow || l.sender.whole.H < headingHeight || lacksProducerState
}

func (l *layout) survey(stops []*scene) {
	l.logsAlone = true
	for _, s := range stops {
		parts := &s.in.Cue.Parts
		l.logsAlone = l.logsAlone && (s.hides("producer") || s.client == 0)
		l.inFlight = l.inFlight || parts.Names("in-flight")
		l.numbers = l.numbers || parts.Shows("producer-state") && s.hasNumbers()
		l.timed = l.timed || s.in.Strip != nil && len(s.in.Strip.Lanes) > 1
		l.open = l.open || s.in.Panel != nil && s.in.Panel.InTask
		l.outbox = l.outbox || parts.Names("outbox") && s.in.Name == "" // two runs need the room
		l.footer.survey(s)
	}
}

// surveyPlots finds the needs that depend on the spacing.
func (l *layout) surveyPlots(stops []*scene) {
	l.passes, l.ordinals = false, false
	for _, s := range stops {
		p := s.newPlot(l.spacing)
		l.passes = l.passes || p.passesRefusal()
		l.ordinals = l.ordinals ||
			slices.ContainsFunc(p.trips, func(t *trip) bool { return p.ordinalOf(t.key) > 0 })
	}
}

// arrange makes the picture as wide as its columns. What finds no place among those gets more width
// if that helps, and otherwise a row.
func (l *layout) arrange(stops []*scene, area draw.Box) {
	margins := area.W - l.windowIn(area).W
	width := max(l.chooseSpacing(stops, area.W-margins)+margins, widthUsual)
	l.surveyPlots(stops)
	if l.open || stops[0].in.Scene == nil {
		width = area.W
	}
	l.place(stops[0], area, width)
	missing := l.rehearse(stops)
	if missing != (overflow{}) && width < area.W {
		l.place(stops[0], area, width+outcomeWidth)
		if wider := l.rehearse(stops); wider != missing {
			missing, width = wider, width+outcomeWidth
		}
	}
	for {
		l.overflow = missing
		l.place(stops[0], area, width)
		if missing == (overflow{}) {
			return
		}
		missing = l.rehearse(stops)
		if missing == l.overflow { // else a row has crowded another
			return
		}
	}
}

func (l *layout) windowIn(area draw.Box) draw.Box {
	const narrowPadding, shortHead = 7, 100
	if l.narrow {
		return area.Pad(narrowPadding, 0)
	}
	head := float32(headWidth)
	if area.W < narrowWidth {
		head = shortHead
	}
	return draw.B(area.X+head, area.Y, area.W-head-nodeview.Padding, area.H)
}

// chooseSpacing takes the roomiest spacing in which every stop fits a width, and returns the width
// that it needs. The time axis goes first. Then a retry takes over the column of the attempt that
// failed, which hides its cause, and only then does the plot scroll.
func (l *layout) chooseSpacing(stops []*scene, width float32) float32 {
	least, usual := cellWidths(stops)
	for _, form := range []spacing{{}, {untimed: true}, {untimed: true, byBatch: true}} {
		if l.inFlight && !form.byBatch {
			continue
		}
		l.untimed, l.byBatch = form.untimed, form.byBatch
		for _, room := range []float32{1, 0.75, 0.5, 0.25, 0.125, 0} {
			l.space(draw.Lerp(least, usual, room), room)
			extent, lead := l.measure(stops)
			l.skipped = min(max(extent-width, 0), lead)
			if extent <= width || room == 0 && extent-lead <= width {
				return extent
			}
		}
	}
	return width
}

// space sets the distances between the tightest, with room 0, and the usual ones, with room 1.
func (sp *spacing) space(cell, room float32) {
	const gapLeast, gapUsual, slopeLeast, slopeUsual, waitUsual = 2, 10, 8, 30, 186
	sp.cell, sp.stacked = cell, room < 0.75
	sp.gap = draw.Lerp(gapLeast, gapUsual, room)
	sp.slope = draw.Lerp(slopeLeast, slopeUsual, room)
	sp.wait = draw.Lerp(waitWidthLeast, waitUsual, room)
	sp.tile = draw.Lerp(tileLeast, logview.RecordWidth, room)
	if sp.untimed || sp.logsAlone {
		sp.slope = 0
	}
}

// measure returns the end of the longest plot, and how much of its beginning is not the story.
func (l *layout) measure(stops []*scene) (extent, lead float32) {
	for _, s := range stops {
		if p := s.newPlot(l.spacing); p.extent > extent {
			extent, lead = p.extent, when(p.lead > 0, p.lead-p.slope+p.gap)
		}
	}
	return extent, lead
}

// cellWidths are the least and the usual width in which the subject's records can be read.
func cellWidths(stops []*scene) (least, usual float32) {
	const narrowest, widest, spareMargin, large = 52, 112, 8.9, 1.3
	least, usual = narrowest, logview.RecordWidth
	seen := map[[2]string]bool{}
	for _, s := range stops {
		add := func(id partID, r *view.Record) {
			if words := [2]string{r.Key, r.Value}; !seen[words] &&
				s.in.Cue.About(id.topic, id.part, r) {
				seen[words] = true
				c := logview.Cell{Key: r.Key, Value: r.Value}
				least = max(least, c.Width(s.T, theme.Body)-spareMargin)
				usual = max(usual, c.Width(s.T, theme.Lead))
			}
		}
		for _, id := range s.parts {
			for _, r := range s.leaderLog(id).Has {
				add(id, r)
			}
			for _, send := range sentIn(s.in, id) {
				add(id, &view.Record{Key: send.Record.Key, Value: send.Record.Value, Offset: -1})
			}
		}
	}
	if slices.Contains(stops[0].in.Cue.Scene.Large, "records") {
		usual *= large
	}
	return min(least, widest), min(usual, widest)
}

// rehearse draws the stops that have an outcome or a verdict, and returns what needs a row.
func (l *layout) rehearse(stops []*scene) overflow {
	var frame draw.Frame
	missing := l.overflow
	for _, s := range stops {
		judged := slices.ContainsFunc(s.in.Overview.Deliveries.Decisions,
			func(d view.Decision) bool { return s.since() < d.Step && d.Step <= s.step })
		if judged || len(s.in.Outcomes) > 0 {
			frame.Reset(s.in.W, s.in.H, s.T.Paper)
			s.Pen = draw.On(&frame)
			d := s.newDiagram(l)
			d.missing, d.rehearsal = missing, true
			d.drawActors()
			missing = d.missing
		}
	}
	return missing
}
