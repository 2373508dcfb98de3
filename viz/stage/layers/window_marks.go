package layers

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/node"
	"highwater/viz/stage"
)

// The marks of replication, of transactions and of consumers' offsets on logs that scroll.

// addRole says under one of a whole cluster's logs what it is to its partition, where it begins,
// and what its line is.
func (b *draft) addRole() {
	f, l := b.flow, b.lane
	if !f.isWhole {
		return
	}
	var texts []stage.Text
	role := l.status.Role
	if l.deposed {
		role = node.Deposed
	}
	words := role.Text(b.in, b.in.Theme.Words(0))
	text := stage.Text{Forms: words.Forms, Ink: words.Words.Colour, IsBold: role != node.InSync}
	if l.state.Halted() {
		text.Ink = draw.RGBA{}
	}
	isDisplaced := b.replicas[0] == l.Node && b.leader != l.Node && b.leader != 0
	if isDisplaced {
		text.Forms = slices.Insert(text.Forms, 0,
			b.in.Say("cluster.preferred", "role", text.Forms[0]))
	}
	isUnnamed := f.layout != nil && f.layout.HasNumbersOnly()
	if condition := l.status.Condition; isUnnamed && condition != node.Online &&
		b.index == b.seat.partitions[0] {
		texts = append(texts, say(stage.Plain, f.stateText(condition).Forms...))
	}
	if isDisplaced || f.shows(partDetails) ||
		role != node.InSync && (f.cast.partitionColumns() > 1 || isUnnamed) {
		texts = append(texts, text)
	}
	if b.log.Leads && b.columns != nil && len(b.columns.Cols) > 0 && !f.layout.HasRuler(b.index) &&
		b.columns.Cols[0].From > l.After.LogStart {
		first := b.columns.Cols[0].From
		texts = append(texts, say(stage.Muted, b.in.Say("cluster.from-offset", "n", first), "…"))
	}
	marks := []stage.Mark{stage.Words{ID: "role", Texts: texts}}
	if b.log.Leads {
		marks = append(marks, b.watermarks()...)
	} else if f.shows(partDetails) {
		marks[0] = stage.Words{ID: "role", Texts: append(texts, stage.Text{Tone: stage.Muted,
			Anchor: draw.End, Forms: []string{"HW " + number(l.After.HW)}})}
	}
	b.add(stage.Row{Name: "roles", Shape: stage.Tags, Rank: 6, Keep: stage.KeepBackground + 1},
		marks...)
}

// watermarks are a leader's LSO, if that holds readers back, and its high watermark.
func (b *draft) watermarks() (lines []stage.Mark) {
	l := b.lane.After
	hw := stage.Line{Tag: stage.Tag{ID: "hw", Names: subject.NameHW}, At: stage.At(l.HW),
		Tone: stage.Traffic, IsBare: true, Labels: []string{"high watermark", "HW"}}
	if lso := l.LastStableOffset(); lso < l.HW {
		lines = append(lines, stage.Line{Tag: stage.Tag{ID: "lso", Names: subject.NameLSO},
			At: stage.At(lso), Tone: stage.State, IsBare: true,
			Labels: []string{"LSO " + number(lso), "LSO"}})
	}
	if b.flow.shows(partDetails) || lines != nil {
		hw.Labels[0] = "HW " + number(l.HW)
	}
	return append(lines, hw)
}

// hang gives a partition a line through all its logs, whose flag hangs under them. Of partitions
// that stand above each other, only the first can have one.
func (s *partition) hang(m *stage.Model, row stage.Row, lines ...stage.Mark) {
	row.Shape, row.Keep, row.Named, row.Marks = stage.Flags, stage.KeepWires, true, lines
	if !s.flow.isWhole && (s.index == 0 || s.flow.cast.isAbreast) {
		m.Partitions[s.index].Rows = append(m.Partitions[s.index].Rows, row)
	}
}

// addHighWatermark draws the leader's through all replicas.
func (s *partition) addHighWatermark(m *stage.Model) {
	f, row := s.flow, stage.Row{Name: partWatermarks, Rank: 10}
	leader := f.leading(s.tp(), s.at)
	switch {
	case !f.names(partWatermarks):
	case leader == nil:
		s.hang(m, row)
	default:
		l := leader.lane
		s.hang(m, row, stage.Line{At: stage.At(l.Before.HW).Toward(l.After.HW, f.afterCopies()),
			Labels: []string{"high watermark", "HW"}, Tone: stage.Traffic,
			Tag: stage.Tag{ID: s.ownID("hw"), Names: subject.NameHW,
				Say: "high watermark " + number(l.After.HW)}})
	}
}

// ownID tells apart the marks of partitions that stand side by side.
func (s *partition) ownID(id string) string {
	if s.flow.cast.isAbreast {
		return id + "-" + s.name()
	}
	return id
}

// addLSO has the flag of a log's last stable offset. The first flag says what it means.
func (b *draft) addLSO() {
	f, l := b.flow, b.lane
	if !f.names(partTransactions) || f.isWhole {
		return
	}
	now := l.in(f.settled.World)
	lso := now.LastStableOffset()
	name, numbered := "LSO", "LSO "+number(lso)
	if f.live != nil { // a verdict cites offsets, and the flag covers its own
		name = numbered
	}
	line := stage.Line{Tag: stage.Tag{ID: "lso", Say: numbered, Names: subject.NameLSO},
		At: stage.At(l.Before.LastStableOffset()).Toward(l.After.LastStableOffset(),
			f.afterWrites()),
		Labels: []string{b.in.Say("flow.lso", "name", name), name}, Tone: stage.State}
	if lso < now.HW {
		line.Labels[0] = b.in.Say("flow.lso-stops", "name", name, "level", "read_committed")
	}
	if f.logs[0] != b {
		line.Labels = line.Labels[1:]
	}
	b.add(stage.Row{Name: partTransactions, Shape: stage.Flags, Rank: -20, InRuler: true}, line)
	next := f.eventAt(l.Node, b.tp(), now.EndOffset)
	isTaken := next >= 0 && f.progress(next) > 0 || f.live != nil && len(f.World.Traffic) > 0
	if lso < now.HW && !b.log.IsOff && !isTaken {
		b.log.End = now.EndOffset
		b.log.Rest = stage.Text{Forms: []string{b.in.Say("flow.undecided")}, Tone: stage.Waiting,
			IsBold: true}
	}
}

// shownReaders returns the pointers of a partition, without those of a hidden part.
func (s *partition) shownReaders() []logrow.Reader {
	if !s.flow.shows(partCommits) && !s.flow.shows(partPositions) {
		return nil
	}
	return slices.DeleteFunc(logrow.Readers(s.in, s.at, s.topic, s.part),
		func(r logrow.Reader) bool {
			if r.Committed() {
				return !s.flow.shows(partCommits)
			}
			return !s.flow.shows(partPositions)
		})
}

// addGroupPointers gives each group a line under a leader's log, in the group's colour. Those of a
// whole cluster share one, which every log keeps.
func (b *draft) addGroupPointers() {
	const groupsUsual = 2
	f, c := b.flow, b.flow.cast
	if len(c.groups) == 0 || !c.shows(partPositions) && !c.shows(partCommits) ||
		!b.log.Leads && !f.isWhole {
		return
	}
	row := stage.Row{Name: partPositions, Shape: stage.Pointers, Rank: 80, Keep: stage.KeepWires,
		Named: !f.isWhole && (c.names(partPositions) || c.names(partCommits))}
	if len(c.groups) > groupsUsual || f.isWhole { // dropping small parts would not save its lines
		row.Keep = stage.KeepBackground
	}
	var readers []logrow.Reader
	if b.log.Leads && b.columns != nil {
		readers = b.shownReaders()
		logrow.Explain(b.in, readers)
		if f.shows(partCommits) {
			readers = append(readers, logrow.Pending(b.in, b.at, b.topic, b.part)...)
		}
	}
	var pointers []stage.Mark
	for row.Index = range c.groups {
		g := &c.groups[row.Index]
		for _, r := range readers {
			if r.Committed() && r.Group == g.name || g.has(b.in.After.Name(r.Client)) {
				pointers = append(pointers, b.groupPointer(r, g))
			}
		}
		if !f.isWhole {
			b.add(row, pointers...)
			pointers = nil
		}
	}
	row.Index = 0
	if f.isWhole {
		b.add(row, pointers...)
	}
}

// groupPointer has a number that changes once it has arrived.
func (b *draft) groupPointer(r logrow.Reader, g *castGroup) stage.Pointer {
	f, say, done := b.flow, b.in.Say, b.flow.afterReads(b.tp())
	p := r.Mark(b.in, done)
	p.Tone, p.IsRinged = f.groupTone(g), len(b.in.Moves) > 0
	p.IsLeft, p.IsMinor = r.Committed(), !r.Committed()
	offset := p.At.Offset
	name := b.in.After.Name(r.Client)
	switch {
	case r.IsPending:
		return p
	case r.Committed() && f.shows(partPositions):
		p.Label, p.Short = say("cluster.commit")+" "+cluster.Offset(offset), say("cluster.commit")
	case r.Committed():
		p.Label = say("flow.committed") + " " + cluster.Offset(offset)
		p.Short, p.IsAlone = say("cluster.commit")+" "+cluster.Offset(offset), true
	default:
		p.ID, p.Say = "position-"+name, say("reader.at", "name", name, "n", offset)
		p.Label, p.Short = name+" · "+say("cluster.position")+" "+cluster.Offset(offset), name
		p.Names, p.Target, p.Tip = stage.PartName("pointer"), p.Say, p.Say
		return p
	}
	p.ID, p.Say = "commit-"+r.Group, say("mirror.group", "name", r.Group, "n", offset)
	p.Target, p.Tip = p.Say, p.Say
	return p
}
