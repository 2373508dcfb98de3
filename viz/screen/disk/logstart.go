package disk

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// logStart labels the log start offset of a tiered partition and greys the part of a segment that
// lies below it. The label goes between the rows unless a remote read is shown there.
func (s *shot) logStart(list []column, at places, rows [2]draw.Box, between draw.Box) {
	l := s.now()
	i := len(list) - 1
	for i > 0 && list[i].base > l.LogStart {
		i--
	}
	c, place := &list[i], at[list[i].base]
	if c.active {
		place.w *= float32(c.size) / float32(max(l.Config.SegmentSize(), c.size))
	}
	below := place.w * theme.Clamp(float32(l.LogStart-c.base)/float32(max(c.end-c.base, 1)))
	x := place.x + below - 2
	s.At(draw.Boxes, func() {
		for row, present := range [2]float32{c.disk, c.store} {
			if below > 0 && present >= 1 {
				s.Rect(draw.B(place.x, rows[row].Y, below, rows[row].H), draw.Fill(s.T.Grey().Fill))
			}
		}
		pole := draw.Edge(s.T.State.Edge, 3).MayCross() // it passes behind the broker's outcome
		s.Line(pole, draw.P(x, rows[0].Y), draw.P(x, s.rowBox(outcomeRow).Y))
		s.Line(pole, draw.P(x, s.rowBox(outcomeRow).Bottom()), draw.P(x, rows[1].Bottom()))
	})
	if read, _ := s.remoteRead(); between.H >= 18 && read == nil {
		marker := logview.Marker{ID: "log-start",
			Label: s.in.Say("tiers.log-start", "n", l.LogStart),
			Names: subject.PartPrefix + "log-start"}
		marker.Flag(s.Kit, x, between.Pad(0, (between.H-logview.MarkerHeight)/2))
	}
}
