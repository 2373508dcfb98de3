package logrow

import (
	"fmt"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// Watermarks returns those that matter, from left to right: an LSO or a HW below the log end and,
// at a stop about watermarks, all of them. transactional adds the LSO where it equals the HW.
func (r *Row) Watermarks(transactional bool) (list []stage.Line) {
	const apart = 0.03 // of an offset
	l, wanted := r.Log, r.In.Cue.Parts.ShowsHere("watermarks")
	if !r.In.Cue.Parts.Shows("watermarks") {
		return nil
	}
	moved := r.Play.Settled(l)
	at := func(name string, tone stage.Tone, from, to int64) (stage.Line, float32) {
		line := stage.Line{Tag: stage.Tag{ID: name, Names: strings.ToLower(name)}, Tone: tone,
			At: stage.At(from).Toward(to, moved), IsHollow: tone == stage.Muted}
		line.Labels = []string{fmt.Sprint(name, " ", line.At.Offset)}
		return line, draw.Lerp(float32(from-l.After.LogStart), float32(to-l.After.LogStart), moved)
	}
	lso, lsoAt := at("LSO", stage.State, l.Before.LastStableOffset(), l.After.LastStableOffset())
	hw, hwAt := at("HW", stage.Traffic, l.Before.HW, l.After.HW)
	leo, leoAt := at("LEO", stage.Muted, l.Before.EndOffset, l.After.EndOffset)
	open := min(l.Before.LastStableOffset()-l.Before.HW, l.After.LastStableOffset()-l.After.HW) < 0
	if open && lsoAt < hwAt-apart {
		list = append(list, lso)
	}
	switch behind := hwAt < leoAt-apart; {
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

// ExplainWatermarks adds some to the legend.
func (r *Row) ExplainWatermarks(list []stage.Line) {
	for _, line := range list {
		switch line.Tone {
		case stage.State:
			r.In.Explain(view.SymbolLSO)
		case stage.Traffic:
			r.In.Explain(view.SymbolHW)
		default:
			r.In.Explain(view.SymbolLEO)
		}
	}
}

// DrawWatermarks draws each as a flag in a row above the log, with its pole through the log.
func (r *Row) DrawWatermarks(list []stage.Line, row draw.Box) {
	var flags []logview.Flag
	for i := range list {
		flags = append(flags, list[i].Flag(r.T, min(r.Axis.XOf(list[i].At), r.End()), row.W))
	}
	r.ExplainWatermarks(list)
	top := min(row.Y, r.Box.Y-logview.MarkerHeight)
	logview.Flags(r.Kit, flags, draw.B(row.X, top, row.W, r.Box.Bottom()-top))
}
