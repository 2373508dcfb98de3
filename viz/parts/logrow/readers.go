package logrow

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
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
	x            float32
	// atCommit is set if its group has committed this offset.
	atCommit bool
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
		r.atCommit = slices.ContainsFunc(all, func(other world.Pointer) bool {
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

// apart is the least distance of pointers that have labels of their own.
const apart = 14

// DrawReaders draws pointers in a row. place gives the x of one that moves between two offsets.
func DrawReaders(k ui.Kit, in *view.Input, readers []Reader, row draw.Box, px float32,
	place func(from, to int64) float32) {
	if row.H < 15 {
		return
	}
	var list []Reader
	for _, r := range slices.Backward(readers) {
		r.x = min(place(r.From, r.Offset), row.Right()-6)
		list = append(list, r)
	}
	sorting.Stable(list, byPlace)
	places := together(list, row.X)
	end := row.X - 8
	for i, group := range places {
		room := draw.B(end, row.Y, row.Right()-end, row.H)
		last := i == len(places)-1
		if !last {
			room.W = places[i+1][0].x - 10 - end
		}
		end = drawTogether(k, in, group, room, px, !last)
	}
}

// together groups sorted pointers by place. Committed offsets step just left of positions, as far
// as an edge allows.
func together(list []Reader, edge float32) (places [][]Reader) {
	for len(list) > 0 {
		n := 1
		for n < len(list) && list[n].x-list[n-1].x < apart {
			n++
		}
		group, aside := list[:n], max(list[n-1].x-apart, edge)
		for i := range group {
			if group[i].Committed() &&
				slices.ContainsFunc(group, func(r Reader) bool { return !r.Committed() }) {
				group[i].x = min(group[i].x, aside)
			}
		}
		sorting.Stable(group, byPlace)
		places, list = append(places, group), list[n:]
	}
	return places
}

func byPlace(a, b Reader) int { return cmp.Compare(a.x, b.x) }

// drawTogether draws pointers that stand at one place, and returns where they end. They share a
// label on the side that has more room.
func drawTogether(k ui.Kit, in *view.Input, list []Reader, room draw.Box, px float32,
	preferLeft bool) (end float32) {
	left, right := list[0].x, list[len(list)-1].x
	at := right
	switch {
	case left == right:
	case left-room.X > room.Right()-right:
		at, room.W = left, left-room.X
	default:
		_, room = room.CutLeft(right-room.X, 0)
	}
	label, short := sharedLabel(list)
	if !FollowsAll(in) {
		label, short = sharedLabel(withoutMembers(list))
	}
	labelled := slices.IndexFunc(list, func(r Reader) bool { return r.x == at })
	hasBookmark := slices.ContainsFunc(list, func(r Reader) bool { return r.Committed() })
	for i, r := range list {
		p := logview.Pointer{X: r.x, Committed: r.Committed(), Px: px + 1, Left: preferLeft}
		if i == labelled {
			p.Label, p.Short = label, short
		}
		group := draw.Group{ID: fmt.Sprint("pointer ", r.Group, r.Client), Role: draw.RoleMarker,
			Say: r.label, Box: draw.B(r.x-apart/2, room.Y, apart, room.H),
			Names: subject.PartPrefix + "pointer"}
		if r.Committed() {
			group.Names = subject.NameBookmark
		} else if r.atCommit && !hasBookmark { // it stands for both
			group.Names += " " + subject.NameBookmark
		}
		if r.Client != 0 && r.label == r.short {
			group.Say = in.Say("reader.at", "name", r.label, "n", r.Offset)
		}
		k.Group(group, func() { end = max(end, p.Draw(k, room)) })
		if r.Committed() {
			in.Explain(view.SymbolCommitted)
		}
		box := draw.B(r.x, room.Y, 0, room.H)
		if text := &k.Ops[len(k.Ops)-1]; r.Line != "" && text.Kind == draw.KindText {
			box = draw.B(r.x-8, room.Y, 16, room.H).Join(text.Box())
		}
		hit := draw.Hit{Box: ui.Target(box), Line: r.Line, Tip: label, Say: r.label}
		if r.Client != 0 {
			hit.Say = in.Say("reader.at", "name", in.After.Name(r.Client), "n", r.Offset)
		}
		k.Hit(hit)
	}
	return end
}

// sharedLabel joins the labels of pointers. A group's consumers follow its committed offset.
func sharedLabel(list []Reader) (label, short string) {
	rank := func(r Reader) int {
		return slices.IndexFunc(list, func(first Reader) bool { return first.Group == r.Group })
	}
	var long, brief []string
	for _, r := range sorting.Sorted(slices.Values(list),
		func(a, b Reader) int { return rank(a) - rank(b) }) {
		long, brief = append(long, r.label), append(brief, r.short)
	}
	return strings.Join(long, " · "), strings.Join(slices.Compact(brief), " · ")
}

// withoutMembers leaves out the consumers that have only their names to add to their group's label.
func withoutMembers(list []Reader) []Reader {
	return slices.DeleteFunc(slices.Clone(list), func(r Reader) bool {
		return !r.Committed() && r.label == r.short && slices.ContainsFunc(list,
			func(group Reader) bool { return group.Committed() && group.Group == r.Group })
	})
}
