package logrow

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Reader is a pointer under a log: a consumer's position, a group's committed offset, or the offset
// at which any consumer has to wait. For example, after billing has polled offsets 0 to 2, its
// pointer stands at 3.
//
// The offset of a position or a commit is the core's, from World.Pointers. A Reader adds only what
// is needed to draw and to move it.
type Reader struct {
	world.Pointer
	// From is its offset before the step that plays.
	From int64
	// Line is what a click says, on a screen that has no card for the consumer.
	Line string

	label, short string
	// IsPending is set for an offset that an open transaction is committing.
	IsPending bool
	// IsAtCommit is set if its group has committed this offset.
	IsAtCommit bool
}

// FollowsAll reports whether every consumer has its pointer, and not only those of the subject.
func FollowsAll(in *view.Input) bool {
	return in.Cue.Subject.HasAll() && in.Cue.Parts.Shows("clients")
}

func pointers(in *view.Input, w *world.World, cluster int, tp api.TP) []world.Pointer {
	type key struct {
		world   *world.World
		cluster int
		tp      api.TP
	}
	return view.Memo(in.Cache, key{world: w, cluster: cluster, tp: tp},
		func() []world.Pointer { return w.Pointers(cluster, tp) })
}

// Readers returns the pointers of a partition in a cluster.
func Readers(in *view.Input, cluster int, topic, part int32) (list []Reader) {
	tp := api.TP{Topic: topic, Partition: part}
	all := pointers(in, in.After, cluster, tp)
	for _, p := range all {
		r := Reader{Pointer: p, From: p.Offset}
		r.IsAtCommit = slices.ContainsFunc(all, func(other world.Pointer) bool {
			return other.Committed() && other.Group == p.Group && other.Offset == p.Offset
		})
		if in.Phase < 1 {
			before := pointers(in, in.Before, cluster, tp)
			r.From = origin(p, tp, before, in.Step.Events)
			p.Skipped = earlier(p, before).Skipped // a jump is named once it is made
		}
		r.label, r.short = labels(in, p)
		list = append(list, r)
	}
	return list
}

// Pending returns the pointers of the offsets that open transactions are committing.
func Pending(in *view.Input, cluster int, topic, part int32) (list []Reader) {
	type key struct {
		world   *world.World
		cluster int
		tp      api.TP
	}
	k := key{world: shown(in), cluster: cluster, tp: api.TP{Topic: topic, Partition: part}}
	if cluster >= len(k.world.Clusters) {
		return nil
	}
	find := func() []world.Pointer { return k.world.PendingPointers(cluster, k.tp) }
	for _, p := range view.Memo(in.Cache, k, find) {
		list = append(list, Reader{Pointer: p, From: p.Offset, IsPending: true,
			label: in.Say("reader.pending", "name", p.Group, "n", p.Offset),
			short: in.Say("reader.pending-short", "n", p.Offset)})
	}
	return list
}

// earlier is the same consumer's pointer before the step, or zero if it had none.
func earlier(p world.Pointer, before []world.Pointer) world.Pointer {
	for _, old := range before {
		if old.Client == p.Client && old.Group == p.Group {
			return old
		}
	}
	return world.Pointer{}
}

// origin is the offset from which a pointer moves in a step: where its read began, or where it was.
func origin(p world.Pointer, tp api.TP, before []world.Pointer, events []event.Event) int64 {
	for i := range events {
		e := &events[i]
		if e.Kind == event.ConsumerRead && e.Node == p.Client && e.Topic == tp.Topic &&
			e.Part == tp.Partition {
			return e.From
		}
	}
	from := p.Offset
	for _, old := range slices.Backward(before) { // a new owner starts at the committed offset
		if old.Group == p.Group && (old.Client == p.Client || old.Committed()) {
			from = old.Offset
		}
	}
	return from
}

func labels(in *view.Input, p world.Pointer) (label, short string) {
	if p.Committed() && FollowsAll(in) { // among consumers, a group must be called one
		return in.Say("mirror.group", "name", p.Group, "n", p.Offset), p.Group
	}
	if p.Committed() {
		return fmt.Sprintf("%s: %d", p.Group, p.Offset), p.Group
	}
	name := in.After.Name(p.Client)
	switch twice, skipped := view.Offsets(p.Reread), view.Offsets(p.Skipped); {
	case twice.From < twice.To:
		return in.Say("reader.twice", "name", name, "offsets", span(twice)), name
	case skipped.From < skipped.To:
		return in.Say("reader.skipped", "name", name, "offsets", span(skipped)), name
	}
	return name, name
}

func span(o view.Offsets) string {
	if o.To == o.From+1 {
		return fmt.Sprint(o.From)
	}
	return fmt.Sprintf("%d–%d", o.From, o.To-1)
}

// Waiting is the pointer of consumers that cannot read past an offset.
func Waiting(from, to int64, label, short string) Reader {
	return Reader{Pointer: world.Pointer{Offset: to}, From: from, label: label, short: short}
}

// Explain adds the symbols of pointers to the legend, for a screen without cards of consumers.
func Explain(in *view.Input, readers []Reader) {
	for _, r := range readers {
		if r.Committed() {
			in.Explain(view.SymbolCommitted)
		} else {
			in.Explain(view.SymbolGroup)
		}
	}
}

// DrawReaders draws the pointers in the row under the log.
func (r *Row) DrawReaders(row draw.Box) {
	DrawReaders(r.Kit, r.In, r.Readers, row, r.Px, func(from, to int64) float32 {
		return r.x(r.Axis.Way(from, to, r.Play.Settled(r.Log)))
	})
}

// DrawReaders draws pointers in a row. place gives the x of one that moves between two offsets.
func DrawReaders(k ui.Kit, in *view.Input, readers []Reader, row draw.Box, px float32,
	place func(from, to int64) float32) {
	list := make([]stage.PlacedPointer, len(readers))
	for i, r := range readers {
		list[i] = stage.PlacedPointer{Pointer: r.Mark(in, 1), X: place(r.From, r.Offset)}
	}
	stage.DrawPointers(k, list, row, px)
}

// Mark is the pointer once it has come the share done of its way.
func (r Reader) Mark(in *view.Input, done float32) stage.Pointer {
	p := stage.Pointer{At: stage.At(r.From).Toward(r.Offset, done), Label: r.label, Short: r.short,
		Tag: stage.Tag{ID: fmt.Sprint("pointer ", r.Group, r.Client), Say: r.label,
			Names: subject.PartPrefix + "pointer"},
		Group: r.Group, IsCommitted: r.Committed(), Select: r.Line, Target: r.label,
		IsMinor: !FollowsAll(in) && !r.Committed() && r.label == r.short}
	if r.IsPending {
		p.ID, p.IsPending = "pending "+r.Group, true
	} else if r.Committed() {
		p.Names = subject.NameBookmark
		in.Explain(view.SymbolCommitted)
	} else if r.IsAtCommit { // it may stand for both
		p.Names += " " + subject.NameBookmark
	}
	if r.Client != 0 {
		p.Target = in.Say("reader.at", "name", in.After.Name(r.Client), "n", r.Offset)
	}
	if r.Client != 0 && r.label == r.short {
		p.Say = in.Say("reader.at", "name", r.label, "n", r.Offset)
	}
	return p
}
