package logrow

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// Watermarks returns those that matter, from left to right: an LSO or a HW below the log end and,
// at a stop about watermarks, all of them. transactional adds the LSO where it equals the HW.
func (r *Row) Watermarks(transactional bool) (list []logview.Watermark) {
	l, wanted := r.Log, r.In.Cue.Parts.ShowsHere("watermarks")
	if !r.In.Cue.Parts.Shows("watermarks") {
		return nil
	}
	moved := r.Play.Settled(l)
	at := func(level logview.Level, from, to int64) logview.Watermark {
		m := r.Axis.Way(from, to, moved)
		return logview.Watermark{Level: level, X: min(r.x(m), r.End()), Offset: m.Off}
	}
	lso := at(logview.LSO, l.Before.LastStableOffset(), l.After.LastStableOffset())
	hw := at(logview.HW, l.Before.HW, l.After.HW)
	leo := at(logview.LEO, l.Before.EndOffset, l.After.EndOffset)
	open := min(l.Before.LastStableOffset()-l.Before.HW, l.After.LastStableOffset()-l.After.HW) < 0
	if open && lso.X < hw.X-2 {
		list = append(list, lso)
	}
	switch behind := hw.X < leo.X-2; {
	case !behind && r.Role != logview.Offline:
		if len(list) == 0 && transactional {
			return append(list, lso)
		}
		if len(list) == 0 || wanted && r.Role == logview.Leader {
			return append(list, hw)
		}
	case behind && wanted:
		return append(list, hw, leo)
	case behind && r.Pale:
		return append(list, hw)
	}
	return list
}

// DrawWatermarks draws each as a flag in a row above the log, with its pole through the log.
func (r *Row) DrawWatermarks(list []logview.Watermark, row draw.Box) {
	var flags []logview.Flag
	for _, m := range list {
		r.In.Explain([...]view.Symbol{view.SymbolLSO, view.SymbolHW, view.SymbolLEO}[m.Level])
		flags = append(flags, logview.Flag{Marker: m.Marker(r.T), X: m.X})
	}
	top := min(row.Y, r.Box.Y-logview.MarkerHeight)
	logview.Flags(r.Kit, flags, draw.B(row.X, top, row.W, r.Box.Bottom()-top))
}
