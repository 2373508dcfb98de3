package mirror

import (
	"slices"

	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Screen draws the logs of a partition in all clusters above each other.
type Screen struct{}

// scene is one moment of one partition, with the places of its picture.
type scene struct {
	sitecanvas.Canvas
	clients []client
	ax      stage.Axis
	room    *layout
}

// The height in which two scenes can stand above each other, on a wide stage and on a narrow one.
const besideLeast, besideLeastNarrow = 420, 270

// Draw implements view.Screen.
func (Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	view.WithLegend(k, in, area.Pad(f.Margin(), 0), func(b draw.Box) { drawRuns(k, in, b) })
}

func drawRuns(k ui.Kit, in *view.Input, area draw.Box) {
	least := float32(besideLeast)
	if area.W < wideLeast {
		least = besideLeastNarrow
	}
	first, second := view.Halves(k, in, area, least)
	if drawOne(k, in, view.Named(k, in, first)); !second.Empty() {
		drawOne(k, in.Beside, view.Named(k, in.Beside, second))
	}
}

func drawOne(k ui.Kit, in *view.Input, area draw.Box) {
	s := sceneOf(k, in)
	if s == nil {
		logview.Placeholder(k, area, in.Say("stage.empty"))
		return
	}
	const targetOverhang = 3 // the click target of a squeezed record is higher than its row
	k.Clipped(area.Pad(-10, -targetOverhang), func() { s.draw(area) })
}

// sceneOf reads a moment; nil if there is no partition yet.
func sceneOf(k ui.Kit, in *view.Input) *scene {
	sites := sitelogs.Read(in)
	if sites == nil {
		return nil
	}
	s := &scene{Canvas: sitecanvas.Canvas{Kit: k, Sites: sites}}
	s.clients = s.clientsAt(s.Told(), in.Told())
	return s
}

// finger is the least size of what can be pressed.
const finger = sitecanvas.Finger

// press is something that can be pressed, large enough for a finger however small it is drawn.
func (s *scene) press(h draw.Hit) {
	h.Box = h.Box.Pad(min((h.Box.W-finger)/2, 0), min((h.Box.H-finger)/2, 0))
	s.Hit(h)
}

// atStop is the scene at the end of the transition.
func (s *scene) atStop() *scene {
	if in := s.In.AtStop(); in != s.In {
		if end := sceneOf(s.Kit, in); end != nil && end.Topic == s.Topic {
			return end
		}
	}
	return s
}

// weakened lists the rules that are switched off. Failing without truncation is listed only once
// the mirror has found a divergence: until then it changes nothing and would reveal the outcome.
func (s *scene) weakened() (rules []string) {
	if s.IsLive() || slices.Contains(s.In.Cue.Parts.Hidden, rowNotice) {
		return nil
	}
	diverged := s.Link != nil && slices.ContainsFunc(s.Notes(s.Link),
		func(n sitelogs.Note) bool { return n.Why == why.MirrorDiverged })
	for i := range s.Lanes {
		for _, rule := range cluster.Weakened(s.In.After, i) {
			if (rule != "cut-first" || diverged) && !slices.Contains(rules, rule) {
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

// draw draws the stop's diagram, or else the sites.
func (s *scene) draw(area draw.Box) {
	drawn, wanted := s.diagram(area)
	if drawn {
		return
	}
	y := s.layoutIn(area)
	s.room, s.ax, s.Stops, s.IsWide = y, y.ax, y.sites, y.wide
	if !wanted { // a figure grows to the height of its diagram, and not of this substitute
		s.In.Report(y.shortage)
	}
	s.In.Notice(s.weakened()).Draw(s.Kit,
		draw.B(y.notice.X, y.body.Y-y.notice.H, y.notice.W, y.notice.H))
	for site := range s.Lanes {
		if s.drawSite(site); s.In.Steps != nil {
			s.declareWires(site)
		}
	}
	s.drawClients()
	if y.copiers != nil {
		s.drawCopiers()
	} else {
		s.drawLink()
	}
	s.drawEndLine()
	s.drawTies()
	s.drawTranslation()
	y.under.Draw(s, y.body.Shift(0, y.body.H))
}

// marksEnd reports whether the picture has a line where a copy was stopped.
func (s *scene) marksEnd() bool { return s.Ends != nil && s.In.Cue.Parts.Shows("mirror-end") }

// span is the offsets that some cluster has, or has had a moment ago, or has cut off.
func (s *scene) span() (lo, hi int64) {
	lo = -1
	for i := range s.Lanes {
		l := &s.Lanes[i]
		hi = max(hi, l.Before.EndOffset, l.After.EndOffset)
		if l.CutTo >= l.After.EndOffset {
			hi = max(hi, l.CutFrom)
		}
		if start := l.After.LogStart; l.After.EndOffset > start && (lo < 0 || start < lo) {
			lo = start
		}
	}
	return max(lo, hi-strip.RecordsMost, 0), hi
}

// bound tells that something ends before an offset, or begins to be written by another cluster.
func (s *scene) bound(o int64) bool {
	if s.Ends != nil && s.Ends.Offset == o {
		return true
	}
	for i := range s.Lanes {
		l := &s.Lanes[i]
		if o == l.Before.EndOffset || o == l.After.EndOffset || o == l.After.HW ||
			o == l.CutFrom ||
			o == l.Before.HW || o < l.After.EndOffset && s.Writer(l, o) != s.Writer(l, o-1) ||
			slices.ContainsFunc(l.Readers,
				func(r logrow.Reader) bool { return r.Committed() && r.Offset == o }) {
			return true
		}
	}
	return false
}
