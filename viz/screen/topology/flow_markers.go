package topology

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawLSO draws the flag of a log's last stable offset. The first flag says what it means.
func (f *flow) drawLSO(k ui.Kit, l *shownLog, role logview.Role) {
	now := l.in(f.settled.World)
	lso := now.LastStableOffset()
	x := l.window.way(l.in(f.in.Before).LastStableOffset(), l.log.LastStableOffset(),
		f.afterWrites())
	name, numbered := "LSO", "LSO "+number(lso)
	if f.live != nil { // a verdict cites offsets, and the flag covers its own
		name = numbered
	}
	meaning := f.in.Say("flow.lso", "name", name)
	if lso < now.HW {
		meaning = f.in.Say("flow.lso-stops", "name", name, "level", "read_committed")
	}
	isTaken := f.isGrowing(l, now.EndOffset) || f.live != nil && len(f.World.Traffic) > 0
	if lso < now.HW && role != logview.Offline && !isTaken {
		_, free := l.row.box.CutLeft(l.window.Left(now.EndOffset)-l.row.box.X, cellGap)
		f.label(free, f.T.Words(theme.Body).Bold().In(f.T.Wait.Edge), f.in.Say("flow.undecided"))
	}
	if l.row.above.Empty() {
		logview.Watermark{Level: logview.LSO, X: x}.Line(f.Kit, l.row.box)
		return
	}
	area := l.row.above.Join(l.row.box)
	flag := logview.Marker{ID: "lso", Say: numbered, Label: meaning, Names: subject.NameLSO}
	if l != f.logs[0] || flag.Width(f.T) > area.W {
		flag.Label = name
	}
	covered := flag.Flag(f.Kit, x, area)
	if f.live != nil {
		f.drawOffsets(k, l, covered)
	}
}

// isGrowing reports whether the place after a log's end is about to be taken.
func (f *flow) isGrowing(l *shownLog, end int64) bool {
	i := f.eventAt(l.id, l.tp, end)
	return i >= 0 && f.progress(i) > 0
}

// pointerLine is the line of one group's pointers under a log.
type pointerLine struct {
	ui.Kit
	in       *view.Input
	box      draw.Box
	window   *window
	ink      draw.RGBA
	progress float32
	// ringed is set if a pointer may have a halo, which its label must stay clear of.
	ringed bool
}

const pointerSize = 14

// drawPointers gives each group a line under a log, in the group's colour.
func (f *flow) drawPointers(k ui.Kit, l *shownLog) {
	if l.row.pointers.Empty() || !l.leads {
		return
	}
	readers, row := f.shownReaders(0, l.tp), l.row.pointers
	row.H /= float32(len(f.panels))
	logrow.Explain(f.in, readers)
	if f.draws(partCommits) {
		readers = append(readers, logrow.Pending(f.in, 0, l.tp.Topic, l.tp.Partition)...)
	}
	for i := range f.panels {
		p := &f.panels[i]
		line := pointerLine{Kit: k, in: f.in, window: l.window, ink: f.groupInk(k.T, p),
			box:      row.Shift(0, row.H*float32(i)),
			progress: f.afterReads(l.tp), ringed: len(f.in.Moves) > 0}
		line.draw(slices.DeleteFunc(slices.Clone(readers), func(r logrow.Reader) bool {
			if r.Committed() {
				return r.Group != p.group
			}
			return p.card(f.in.After.Name(r.Client)) == nil
		}))
	}
}

// draw labels a position to the right, and a committed offset to the left.
func (l *pointerLine) draw(readers []logrow.Reader) {
	var position, commit *logrow.Reader
	for i := range readers {
		if r := &readers[i]; r.Committed() {
			commit = r
		} else {
			position = r
		}
	}
	hasPending := len(readers) > 0 && readers[len(readers)-1].IsPending
	if hasPending || len(readers) > 2 || len(readers) == 2 &&
		(commit == nil || commit.Offset > position.Offset) {
		logrow.DrawReaders(l.Kit, l.in, readers, l.box, theme.Body, l.place)
		return
	}
	free := l.box // left of what is drawn so far
	if position != nil {
		free = l.drawPosition(position, commit)
	}
	if commit != nil {
		l.drawCommit(commit, free)
	}
}

func (l *pointerLine) place(from, to int64) float32 {
	return min(l.window.way(from, to, l.progress), l.box.Right()-pointerSize/2)
}

// offset is the number on a pointer, which changes once it has arrived.
func (l *pointerLine) offset(r *logrow.Reader) int64 {
	if l.progress < 1 {
		return r.From
	}
	return r.Offset
}

// sides returns the room left and right of a pointer.
func (l *pointerLine) sides(x float32) (left, right draw.Box) {
	half := float32(pointerSize/2 + 3)
	if l.ringed {
		half += pointerSize/2 + 2
	}
	return l.box.CutLeft(x-half-l.box.X, 2*half)
}

// drawPosition returns the room that is left of the pointer. The commit may be nil.
func (l *pointerLine) drawPosition(r, commit *logrow.Reader) draw.Box {
	x, name := l.place(r.From, r.Offset), l.in.After.Name(r.Client)
	left, right := l.sides(x)
	between := left
	if commit != nil {
		_, afterCommit := l.sides(l.place(commit.From, commit.Offset))
		between = left.Meet(afterCommit)
	}
	position := l.in.Say("cluster.position") + " " + Offset(l.offset(r))
	label := nodeview.Text{Forms: []string{name + " · " + position, name},
		Words: l.T.Words(theme.Body).Bold().In(l.ink)}
	say := l.in.Say("reader.at", "name", name, "n", l.offset(r))
	l.pointer("position-"+name, say, x, draw.Fill(l.ink), func() {
		if label.Write(l.Kit, right) == 0 {
			label.Words = label.Words.At(draw.End)
			label.Write(l.Kit, between)
		}
	})
	return left
}

// drawCommit labels a committed offset in full if it has the line to itself.
func (l *pointerLine) drawCommit(r *logrow.Reader, free draw.Box) {
	x := min(l.place(r.From, r.Offset), free.Right()-pointerSize/2+2)
	room, right := l.sides(x)
	word, offset := l.in.Say("cluster.commit"), " "+Offset(l.offset(r))
	label := nodeview.Text{Forms: []string{word + offset, word},
		Words: l.T.Words(theme.Body).In(l.ink).At(draw.End)}
	if !l.in.Cue.Parts.Shows(partPositions) {
		label.Forms = slices.Insert(label.Forms, 0, l.in.Say("flow.committed")+offset)
		label.Words = label.Words.Bold()
		if right.W > room.W {
			room, label.Words = right, label.Words.At(draw.Start)
		}
	}
	say := l.in.Say("mirror.group", "name", r.Group, "n", l.offset(r))
	l.pointer("commit-"+r.Group, say, x, draw.Fill(l.T.Card).Edged(l.ink, 1.5),
		func() { label.Write(l.Kit, room) })
}

func (l *pointerLine) pointer(id, say string, x float32, style draw.Style, label func()) {
	b := draw.B(x-pointerSize/2, l.box.Y, pointerSize, l.box.H)
	b = b.Pad(0, max(b.H-textLine, 0)/2)
	group := draw.Group{ID: id, Role: draw.RoleMarker, Say: say, Box: b,
		Names: subject.PartPrefix + "pointer"}
	if strings.HasPrefix(id, "commit-") {
		group.Names = subject.NameBookmark
	}
	l.Group(group, func() {
		l.At(draw.Boxes, func() { l.Triangle(draw.P(x, b.Y+2), draw.Up, pointerSize, style) })
		l.Hit(draw.Hit{Box: ui.Target(b), Say: say, Tip: say})
		label()
	})
}
