package layers

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/cluster"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// The layer of consumers' offsets: their positions and commits, and where any of them has to wait.

var pointerRow = stage.Row{Name: "pointers", Shape: stage.Pointers, Rank: 80,
	Keep: stage.KeepPointers}

func (b *draft) addPointers() {
	var pointers []stage.Mark
	for _, r := range b.readers(b.lane) {
		pointer := r.Mark(b.in, b.play.Settled(&b.lane.Log))
		if b.isAlone {
			b.followInFiles(&r, &pointer)
		}
		pointers = append(pointers, pointer)
	}
	if b.isAlone && pointers == nil && b.log.Body == stage.OnShelf {
		b.addReadCursors()
	}
	if pointers != nil {
		row := pointerRow
		row.Named = b.in.Cue.Parts.Wants(partPositions)
		b.add(row, pointers...)
	}
}

// followInFiles moves a pointer with a cursor over what it reads. One that is reset first passes
// what it will never read.
func (b *draft) followInFiles(r *logrow.Reader, p *stage.Pointer) {
	files := b.lane.files
	p.At = stage.At(r.From).Toward(r.Offset, files.Done)
	for i, win := range files.Wins {
		if e := &b.in.Step.Events[i]; e.Kind == event.PositionReset && e.From >= 0 &&
			e.To == r.From {
			p.At = stage.At(e.From).Toward(e.To, theme.InOut(win.Ease(b.in.Phase))).
				Toward(r.Offset, theme.Phase(b.in.Phase, win.To, 1))
		}
	}
	logrow.Explain(b.in, []logrow.Reader{*r})
	if r.Committed() {
		return
	}
	p.Select = "select " + b.in.After.Name(r.Client)
	if r.From < r.Offset {
		b.log.Cursors = append(b.log.Cursors, stage.Cursor{At: p.At, Tone: stage.Traffic})
	}
}

// addReadCursors shows where in the files a consumer without a pointer reads just now.
func (b *draft) addReadCursors() {
	files := b.lane.files
	for _, r := range files.Readings() {
		if files.IsReading(r) {
			b.log.Cursors = append(b.log.Cursors,
				stage.Cursor{At: stage.At(r.From).Toward(r.To, files.Done), Tone: stage.Traffic})
		}
	}
}

// pointersInFiles are those of the subject's clients. Two kinds of pointer would need a legend, so
// a member's position stands for its group, unless the picture has every client.
func (s *partition) pointersInFiles(files *logfiles.Log) []logrow.Reader {
	if !files.Draws(partPositions) {
		return nil
	}
	list := slices.DeleteFunc(logrow.Readers(s.in, s.at, s.topic, s.part),
		func(p logrow.Reader) bool {
			if p.Committed() {
				return !files.FollowsClient(p.Group)
			}
			return !files.FollowsClient(s.in.After.Name(p.Client))
		})
	return slices.DeleteFunc(slices.Clone(list), func(p logrow.Reader) bool {
		isMember := func(m logrow.Reader) bool { return !m.Committed() && m.Group == p.Group }
		return p.Committed() && !logrow.FollowsAll(s.in) && slices.ContainsFunc(list, isMember)
	})
}

// pointers are those under a lane: the ones of its broker and, under the leader or else the first
// lane, the ones whose broker has no lane.
func (s *partition) pointers(l *lane) []logrow.Reader {
	if s.isAlone {
		return s.pointersInFiles(l.files)
	}
	isDefault := s.laneAt(l.Node) == max(s.laneAt(s.leader), 0)
	all := append(logrow.Readers(s.in, s.at, s.topic, s.part),
		logrow.Pending(s.in, s.at, s.topic, s.part)...)
	return slices.DeleteFunc(all,
		func(r logrow.Reader) bool {
			return r.Broker != l.Node && (!isDefault || s.laneAt(r.Broker) >= 0) || !s.follows(r)
		})
}

// follows reports whether a pointer is drawn. A single read has its card instead, unless the
// picture has every client.
func (s *partition) follows(r logrow.Reader) bool {
	subject := s.in.Cue.Subject
	if logrow.FollowsAll(s.in) || s.in.Cue.Parts.Names(partPositions) {
		return true
	}
	isNamedMember := func() bool {
		return !r.Committed() && subject.HasClient(s.in.After.Name(r.Client))
	}
	return r.Group != "" && (subject.HasClient(r.Group) || isNamedMember())
}

// readers adds to a lane's pointers the place where consumers wait, unless the scene is about the
// cleaner that waits there.
func (s *partition) readers(l *lane) []logrow.Reader {
	if waiting, ok := s.blocked(l); ok && l.state == leads && !s.watchesCleaner(l) {
		return append(s.pointers(l), waiting)
	}
	return s.pointers(l)
}

// blocked says where and why consumers stop before the end of the leader's log.
func (s *partition) blocked(l *lane) (logrow.Reader, bool) {
	now, say := l.Now, s.in.Say
	if !s.in.Cue.Parts.Shows(partWatermarks) {
		return logrow.Reader{}, false
	}
	if s.in.Cue.Question || now.LastStableOffset() >= now.EndOffset {
		return logrow.Reader{}, false
	}
	label, short := say("reader.copying"), say("reader.waits")
	p := cluster.PartitionIn(s.in.After, s.at, s.topic, s.part)
	switch needs, held := cluster.HeldByMinISR(s.in.After, l.Node, s.topic, s.part); {
	case now.LastStableOffset() < now.HW:
		label = say("reader.open", "level", "read_committed")
		short = say("reader.open-short", "level", "read_committed")
	case held:
		short = say("reader.few", "n", len(p.ISR), "min", needs)
		label = say("reader.waits") + ": " + short
	}
	from, to := l.Before.LastStableOffset(), l.After.LastStableOffset()
	return logrow.Waiting(from, to, label, short), true
}
