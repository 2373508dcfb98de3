package logrow

import (
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/strip"
	"highwater/viz/view"
)

// Watermarks returns those that matter, from left to right: an LSO or a HW below the log end and,
// at a stop about watermarks, all of them. transactional adds the LSO where it equals the HW.
func (r *Row) Watermarks(transactional bool) (list []logview.Watermark) {
	l, wanted := r.Log, r.In.Cue.Parts.ShowsHere("watermarks")
	if r.In.Cue.Off&view.Watermarks != 0 {
		return nil
	}
	at := func(level logview.Level, m strip.Mark) logview.Watermark {
		return logview.Watermark{Level: level, X: min(r.x(m), r.End()), Offset: m.Off}
	}
	lso := at(logview.LSO,
		r.Axis.Way(l.Before.LastStableOffset(), l.After.LastStableOffset(), r.Play.T))
	hw, leo := at(logview.HW, r.Play.High(l, r.Axis)), at(logview.LEO, r.Play.End(l, r.Axis))
	open := min(l.Before.LastStableOffset()-l.Before.HW, l.After.LastStableOffset()-l.After.HW) < 0
	if open && lso.X < hw.X-2 {
		list = append(list, lso)
	}
	switch behind := hw.X < leo.X-2; {
	case !behind && r.Role != logview.Offline:
		return atEnd(list, hw, transactional, wanted && r.Role == logview.Leader)
	case behind && wanted:
		return append(list, hw, leo)
	case behind && r.Pale:
		return append(list, hw)
	}
	return list
}

// atEnd adds the HW of a log that is committed to its end. It has one name, and follows an LSO only
// if both are wanted.
func atEnd(list []logview.Watermark, hw logview.Watermark,
	transactional, both bool) []logview.Watermark {
	if len(list) > 0 && !both {
		return list
	}
	if len(list) == 0 && transactional {
		hw.Level = logview.LSO
	}
	return append(list, hw)
}

// DrawWatermarks draws a line through the log for each, and its label in the row above.
func (r *Row) DrawWatermarks(list []logview.Watermark, row draw.Box) {
	from := row.X
	for i, m := range list {
		m.Line(r.Kit, draw.B(0, row.Y+min(row.H, 3), 0, r.Box.Bottom()+2-row.Y-min(row.H, 3)))
		if m.Ink.A == 0 {
			r.In.Explain([...]view.Symbol{view.SymbolLSO, view.SymbolHW, view.SymbolLEO}[m.Level])
		}
		to, last := row.Right(), i == len(list)-1
		if !last {
			to = list[i+1].X - 4
		}
		from = m.Label(r.Kit, draw.B(from, row.Y, to-from, row.H), r.Px, last)
	}
}
