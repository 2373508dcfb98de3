package disk

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// screen is what sets one storage screen apart from the others.
type screen struct {
	timeAxis bool // a log that expires is drawn along time
	inBytes  bool // batches are always as long as their bytes
	indexed  bool // segments have the marks of their indexes
	startup  bool // the files that a start reads are marked
	// panel, which may be nil, measures the screen's own part at a stop. If panelWidth is set, a
	// wide stage has that part beside the log.
	panel      func(s *shot) part
	panelWidth func(s *shot) float32
}

// part is a row of the picture.
type part = fit.Part[*shot]

// The sizes of a stage, in points.
const (
	besideLeast = 260 // the height in which two runs stand above each other
	wideLeast   = 600 // the width from which parts stand side by side
	narrowEdge  = 8
	topicLeast  = 44 // the height of one of several topics
)

func (sc screen) draw(k ui.Kit, in *view.Input, area draw.Box) {
	margin := view.FormFigure.Margin()
	if area.W < wideLeast {
		margin = narrowEdge
	}
	view.WithLegend(k, in, area.Pad(margin, 2), func(b draw.Box) {
		first, second := view.Halves(k, in, b, besideLeast)
		sc.drawRun(k, in, first)
		if !second.Empty() {
			k.Group(draw.Group{ID: "beside", Role: draw.RoleNote, Say: in.Beside.Name, Box: second},
				func() { sc.drawRun(k, in.Beside, second) })
		}
	})
}

// drawRun draws a box for each log on stage.
func (sc screen) drawRun(k ui.Kit, in *view.Input, area draw.Box) {
	area = view.Named(k, in, area)
	shots := sc.shots(k, in, area)
	if len(shots) == 0 {
		in.Need(area.H, besideLeast)
		sc.open(k, in, area).nothing(area)
		return
	}
	l := sc.layoutFor(shots, area)
	in.Report(l.rows.Shortage)
	if l.shown < len(shots) {
		in.Report(fit.Shortage{Dropped: []string{"cast"}})
		shots = shots[:l.shown]
	}
	k.Clipped(area.Pad(-narrowEdge, -4), func() {
		for i, s := range shots {
			s.layout = l
			s.box = l.box.Shift(0, float32(i)*(l.box.H+topicGap))
			if i == 0 && l.sharesLabels() {
				s.sharedLabels()
			}
			s.drawBroker()
			above, inside, under := l.splitRows()
			under.Draw(s, s.box.Shift(0, above.Total()+inside.Total()))
			above.Draw(s, s.box)
		}
	})
}

// shots has one shot for each topic of a cast of several, and otherwise that of the partition in
// focus. A log that is created on the way to the stop is idle until then.
func (sc screen) shots(k ui.Kit, in *view.Input, area draw.Box) (list []*shot) {
	stop := in.AtStop()
	add := func(now *shot, atStop func() *shot) {
		if now.after == nil {
			now = atStop()
			now.idle = true
		}
		list = append(list, now)
	}
	if cast := in.Cue.Scene.Cast.Topics; len(cast) > 1 {
		stops := in.Stops()
		last := stops[len(stops)-1]
		for _, name := range cast {
			if topic, ok := cluster.TopicNamed(last.After, name); ok {
				add(sc.openLog(k, in, area, topic, 0),
					func() *shot { return sc.openLog(k, last, area, topic, 0) })
			}
		}
	} else {
		add(sc.open(k, in, area), func() *shot { return sc.open(k, stop, area) })
	}
	return slices.DeleteFunc(list, func(s *shot) bool { return s.after == nil })
}
