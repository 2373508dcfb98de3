package logrow

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Move is a record that a column has, gets or loses in the step that plays.
type Move struct {
	stage.Motion
	// Record is nil for a column without any, inside the log or after its end.
	Record *view.Record
	Column stage.Column
}

// Moves lists what a column shows, unless that is a pile of several records.
func (r *Row) Moves(c stage.Column) (moves []Move, isPile bool) {
	if c.Single() {
		return r.movesAt(c.From), false
	}
	switch had, has := r.Log.Had.Within(c), r.Log.Has.Within(c); {
	case had+has == 0:
		return []Move{{Column: c}}, false
	case has == 1 && had <= 1: // one record needs no pile
		first := slices.IndexFunc(r.Log.Has,
			func(x *view.Record) bool { return x.Offset >= c.From })
		return r.movesAt(r.Log.Has[first].Offset), false
	}
	return nil, true
}

// goneAt is the share of its time in which a record leaves. Only then does its hole appear.
const goneAt = 0.85

// movesAt has what the log has at an offset, had there, or lacks.
func (r *Row) movesAt(o int64) (moves []Move) {
	had, has := r.Log.Had.At(o), r.Log.Has.At(o)
	add := func(record *view.Record, kind stage.MotionKind, done float32) {
		moves = append(moves, Move{Record: record, Column: stage.Column{From: o, To: o + 1},
			Motion: stage.Motion{Kind: kind, Done: done}})
	}
	if strip.Same(had, has) {
		if has == nil && r.copiesGap(o) {
			add(nil, stage.Appears, r.Play.Comes(r.Log, o))
		} else {
			add(has, stage.Rests, 0)
		}
		return moves
	}
	out := r.Play.Goes(r.Log, o)
	cut, _ := r.Play.Cut(r.Log)
	switch {
	case has == nil && out > goneAt:
		add(nil, stage.Appears, theme.Phase(out, goneAt, 1))
	case had != nil && out < goneAt && o >= cut:
		add(had, stage.Falls, out/goneAt)
	case had != nil && out < goneAt:
		add(had, stage.Shrinks, out/goneAt)
	}
	switch {
	case has == nil:
	case had != nil && o < cut: // it is rewritten in place
		add(has, stage.Appears, out)
	case r.Still:
		add(has, stage.Appears, r.Play.Comes(r.Log, o))
	default:
		add(has, stage.Arrives, r.Play.Comes(r.Log, o))
	}
	return moves
}

// copiesGap reports whether the log's end passes an empty offset at which it has missed nothing.
func (r *Row) copiesGap(o int64) bool {
	isPassed := o >= r.Log.Before.EndOffset && o < r.Log.After.EndOffset
	return isPassed && (r.In.Copies == nil ||
		r.In.Copies.MissOf(r.Log.Node, r.Log.Topic, r.Log.Part, o, r.In.Step.N) == nil)
}

// Piles has the records of a folded column, and those that are joining them as a second pile.
func (r *Row) Piles(c stage.Column) (piles []stage.Cell) {
	r.In.Explain(view.SymbolFolded)
	had, has := r.Log.Had.Within(c), r.Log.Has.Within(c)
	done := r.Play.Comes(r.Log, min(c.To, r.Log.After.EndOffset)-1)
	if done >= 1 {
		had = has
	}
	pile := stage.Cell{Column: c, Shape: stage.Pile, Count: had, Tip: r.Folded(c)}
	if r.In.Machine != nil {
		pile.Shape = stage.GamePile
	} else if !r.In.Cue.Subject.HasAll() {
		pile.Shape = stage.QuietPile
	}
	if had > 0 {
		piles = append(piles, pile)
	}
	if has > had {
		pile.Count, pile.Motion = has-had, stage.Motion{Kind: stage.Arrives, Done: done}
		piles = append(piles, pile)
	}
	return piles
}

// Folded says what a column of several offsets holds.
func (r *Row) Folded(c stage.Column) string {
	return r.In.Say("replicas.folded", "n", r.Log.Has.Within(c), "from", c.From, "to", c.To-1)
}

// Present is the cell of a record that the log has. more is added to its tooltip.
func (r *Row) Present(record *view.Record, c logview.Cell, more string) stage.Cell {
	return stage.Cell{Forms: []stage.Form{{Cell: r.In.Worded(c)}}, Tip: r.tip(record, more),
		Selects: []string{r.Selecting(r.Log.Node, record.Offset)}}
}

// Selecting is the command that selects the partition's record at an offset on a broker.
func (r *Row) Selecting(broker api.NodeID, offset int64) string {
	return "select " + r.In.After.PartName(r.Log.Topic, r.Log.Part) + "/" + broker.String() + "/" +
		strconv.FormatInt(offset, 10)
}

func (r *Row) tip(record *view.Record, more string) string {
	if r.In.Bare { // which has no tips
		return ""
	}
	return strings.TrimSpace(r.In.TipOf(record) + "\n" + more)
}

// Missing is the cell of a record that the log does not have; was is nil if it is unknown.
func (r *Row) Missing(was *view.Record, mark logview.Mark, tip string) stage.Cell {
	c := logview.Cell{Quiet: !r.In.Cue.Subject.HasAll()}
	if was != nil {
		c, tip = r.In.Cell(r.Log.Topic, was), r.In.TipOf(was)+"\n"+tip
		c.Names = subject.OffsetName(was.Offset)
		c.Quiet = !r.In.Cue.About(r.Log.Topic, r.Log.Part, was)
	}
	c.Marks = mark
	forms := []stage.Form{{Cell: c}}
	if was != nil && !c.Quiet {
		forms = r.captioned(c)
	}
	for i := range forms {
		forms[i].Cell = r.In.Worded(forms[i].Cell)
	}
	return stage.Cell{Forms: forms, Tip: tip}
}

// captioned says in a gap of the subject what has happened to its record. A marker without room for
// its name keeps its diamond.
func (r *Row) captioned(c logview.Cell) []stage.Form {
	sign, _ := logview.Sign(r.In.Theme, c.Kind)
	name, missed, worded := sign, sign, c
	if c.Kind == logview.Tombstone {
		name, missed = r.In.Say("cell.tombstone"), r.In.Say("cell.the-delete")
	}
	switch {
	case name != "" && c.Marks&logview.Missed != 0:
		short := c // a marker's name alone would say the opposite
		short.Caption = [2]string{r.In.Say("cell.missed-short"), name}
		worded.Caption = [2]string{r.In.Say("cell.missed"), missed}
		return []stage.Form{{Cell: worded, Needs: []string{sign, worded.Caption[0]}},
			{Cell: short, Needs: []string{sign}}, {Cell: c}}
	case c.Marks&logview.Removed == 0:
	case c.Kind == logview.Tombstone && r.Coordinated: // its key tells it from those that stay
		c.Note = r.In.Say("cell.removed")
	case name != "":
		worded.Relabel(name)
		worded.Kind, worded.Note = logview.Value, r.In.Say("cell.expired")
		if r.Coordinated {
			worded.Note = r.In.Say("cell.removed")
		}
		return []stage.Form{{Cell: worded, Needs: []string{name}}, {Cell: c}}
	default:
		c.Note = r.In.Say("replicas.cleaned")
	}
	return []stage.Form{{Cell: c}}
}
