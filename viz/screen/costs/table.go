package costs

import (
	"highwater/sim/outage"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// cost is one column of the failover cost table.
type cost struct {
	heading       string
	format        string // the key of the text that prints a value
	mirror, maker int64
	pair          theme.Pair
}

// costs lists the columns that are known so far.
func (s diagram) costs() []cost {
	const number = "mirror.bill-number"
	bill, t := s.bill(), s.T
	var out []cost
	if bill.Mirror.Open && bill.Maker.Open {
		out = append(out, cost{"mirror.bill-closed", "mirror.bill-time", bill.Mirror.Silent.MS(),
			bill.Maker.Silent.MS(), t.State})
	}
	if !bill.Mirror.Left || !bill.Maker.Left {
		return out
	}
	out = append(out, cost{"mirror.bill-missing", number, bill.Mirror.Missing(),
		bill.Maker.Missing(), t.Wait})
	if mirror, maker := bill.Twice(); mirror+maker > 0 {
		out = append(out, cost{"mirror.bill-again", number, mirror, maker, t.Wait})
	}
	if bill.Final {
		out = append(out, cost{"mirror.bill-lost", number, bill.Mirror.Lost, bill.Maker.Lost,
			t.Gone})
	}
	return out
}

func (s diagram) bill() outage.Bill {
	if s.In.Mirrors == nil {
		return outage.Bill{}
	}
	return s.In.Mirrors.Bill(s.In.Step.N)
}

// costTable draws the costs of both kinds of replication. A narrow table has a row for each cost,
// a wide one a column.
func (s diagram) costTable(b draw.Box) {
	list := s.costs()
	if len(list) == 0 || b.Empty() {
		return
	}
	s.At(draw.Back, func() { s.Rect(b, draw.Fill(s.T.Panel).Round(6)) })
	b = b.Pad(8, 1)
	cell := func(cost, kind float32) draw.Box {
		if s.IsWide {
			return draw.B(b.X+cost*b.W/5, b.Y+kind*b.H/3, b.W/5-2, b.H/3)
		}
		if kind == 0 {
			return draw.B(b.X, b.Y+cost*b.H/5, b.W/2-2, b.H/5)
		}
		return draw.B(b.X+(kind+1)*b.W/4, b.Y+cost*b.H/5, b.W/4, b.H/5)
	}
	w := s.T.Words(min(theme.Body, cell(0, 0).H-4))
	logview.Whole(s.Kit, cell(0, 1), w.Bold(), s.In.Say("mirror.bill-mirror"))
	logview.Whole(s.Kit, cell(0, 2), w.Bold(), "MirrorMaker 2", "MM2")
	for i, c := range list {
		logview.Whole(s.Kit, cell(float32(i+1), 0), w.In(s.T.Mute), s.In.Say(c.heading))
		for j, n := range [2]int64{c.mirror, c.maker} {
			ink := c.pair.Edge
			if n == 0 {
				ink = s.T.Live.Edge
			}
			logview.Whole(s.Kit, cell(float32(i+1), float32(j+1)), w.Bold().In(ink),
				s.In.Say(c.format, "n", n))
		}
	}
}
