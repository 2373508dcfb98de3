package layers

import (
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// What the cleaner leaves in a picture of files: which record has replaced which, and its map.

var (
	arcRow   = stage.Row{Name: "replaced", Shape: stage.Arcs, Rank: 4, Keep: stage.KeepCleaner}
	noteRow  = stage.Row{Name: "room for a note", Shape: stage.Notes, Rank: 85, Keep: stage.KeepAir}
	timerRow = stage.Row{Name: partRemovalTimer, Shape: stage.Timers, Rank: 86,
		Keep: stage.KeepAir}
	mapRow = stage.Row{Name: "offset-map", Shape: stage.Maps, Rank: 96, Keep: stage.KeepTable}
)

func (b *draft) addCleanersTraces() {
	files := b.lane.files
	if b.isAlone && !b.in.Cue.HasOutcome && len(files.JustReplaced(b.in.Told())) > 0 &&
		cluster.Up(files.Current(), files.Node) {
		b.host.Interim = b.in.Say("disk.old-removed")
	}
	if b.log.Body > stage.InLines {
		return
	}
	if arcs := b.arcs(); arcs != nil {
		b.add(arcRow, arcs...)
	}
	if b.isAlone {
		b.addRoomForNotes()
	}
	if files.Asks(mapRow.Name) {
		b.add(mapRow, offsetMap(files))
	}
	if b.in.Steps != nil && b.columns != nil {
		b.countDropped()
	}
}

// arcs show why each record goes, from the moment at which the cleaner reaches it.
func (b *draft) arcs() (list []stage.Mark) {
	files := b.lane.files
	for _, r := range files.JustReplaced(b.in.Cue.To) {
		newer := files.Original(r.By)
		if newer == nil || !files.Follows(newer) {
			continue
		}
		isReached := r.Step <= b.in.Told()
		if r.Step == b.in.Step.N && files.Sweep != nil && b.columns != nil {
			i := slices.IndexFunc(b.columns.Cols,
				func(c stage.Column) bool { return c.To > r.Offset })
			isReached = isReached || files.Sweep.Line > 0 && files.SweptPast(b.columns.Cols, i-1)
		}
		list = append(list,
			stage.Arc{From: r.By, To: r.Offset, Ink: files.Tint(newer).Edge, IsAhead: !isReached})
	}
	return list
}

// addRoomForNotes keeps room under a record that has a note or a countdown. If a pass has replaced
// nothing, the cleaner stays under a tombstone, since it would leave no other sign of itself.
func (b *draft) addRoomForNotes() {
	files := b.lane.files
	var notes, timers []stage.Mark
	pass := b.latestPass()
	for _, wanted := range slices.Backward(files.Wanted()) {
		r, badge := files.Original(wanted.Offset), stage.Badge{Offset: wanted.Offset}
		line := strings.TrimPrefix(b.row.Selecting(files.Node, r.Offset), "select ")
		isTombstone := r.Kind == view.KindTombstone
		switch {
		case isTombstone && files.Asks(partRemovalTimer) && b.in.Strip == nil:
			timers = append(timers, badge)
		case b.in.Scene != nil && slices.ContainsFunc(b.in.Callouts,
			func(c view.Callout) bool { return len(c.Objects) > 0 && c.Objects[0] == line }):
			notes = append(notes, badge)
		case isTombstone && pass > 0 && len(files.JustReplaced(b.in.Cue.To)) == 0 &&
			!b.in.Cue.Subject.HasAll() && b.pointers(b.lane) == nil:
			badge.Label, pass = b.in.Say("disk.pass-number", "n", pass), 0
			notes = append(notes, badge)
		}
	}
	if timers != nil {
		b.add(timerRow, timers...)
	}
	if notes != nil {
		b.add(noteRow, notes...)
	}
}

// latestPass is the number of the pass that has ended on the way to the stop, or 0 if none has.
func (b *draft) latestPass() (number int) {
	count := 0
	for i := 0; b.in.Diary != nil && i < len(b.in.Diary.Passes); i++ {
		pass := &b.in.Diary.Passes[i]
		if pass.Node != b.lane.Node || pass.Topic != b.topic || pass.Part != b.part {
			continue
		}
		count++
		if max(b.in.Cue.From, b.in.Cue.Scene.From) < pass.Step && pass.Step <= b.in.Told() {
			number = count
		}
	}
	return number
}

// countDropped lets each pile stand for the records that it has lost, in a step that marks those.
// Such a step has too many pairs to show which record replaces which, so only the dropped stay
// marked.
func (b *draft) countDropped() {
	turn := b.in.Steps
	var dropped []string
	lost := make([][]string, len(b.log.Cells))
	for _, r := range b.lane.files.JustReplaced(b.in.Cue.To) {
		if logrow.RecordAt(b.in, b.lane.After, r.Offset) != nil { // the turn lies before that pass
			continue
		}
		dropped = append(dropped, subject.OffsetName(r.Offset))
		for i := range b.log.Cells {
			if c := &b.log.Cells[i]; !c.Single() && c.From <= r.Offset && r.Offset < c.To {
				lost[i] = append(lost[i], subject.OffsetName(r.Offset))
			}
		}
	}
	for i, names := range lost {
		if !slices.ContainsFunc(turn.Marks,
			func(m stepview.Mark) bool { return slices.Contains(names, m.Name) }) {
			continue
		}
		c := &b.log.Cells[i]
		c.Loss = stage.Text{ID: fmt.Sprint("dropped ", c.From), Names: strings.Join(names, " "),
			Forms: []string{fmt.Sprint("−", len(names))}, Tone: stage.Bad, IsBold: true,
			Anchor: draw.Middle}
		turn.Marks = slices.DeleteFunc(turn.Marks, func(m stepview.Mark) bool {
			return strings.HasPrefix(m.Name, subject.OffsetPrefix) &&
				!slices.Contains(dropped, m.Name)
		})
	}
}

// offsetMap has the latest mapped record of each key of the subject, in the order in which the keys
// first appear.
func offsetMap(s *logfiles.Log) stage.Map {
	m := stage.Map{Tag: stage.Tag{ID: mapRow.Name,
		Names: subject.NameCleaner + " " + stage.PartName(mapRow.Name)},
		Title: stage.Text{Tone: stage.State, IsBold: true,
			Forms: []string{s.In.Say("disk.map-title"), s.In.Say("disk.map-short")}}}
	var keys []string
	for read := mapped(s); read.From < read.To; read.From++ {
		r := s.Original(read.From)
		if r == nil || r.NoKey || !s.Follows(r) {
			continue
		} else if !slices.Contains(keys, r.Key) {
			keys, m.Entries = append(keys, r.Key), append(m.Entries, stage.Entry{})
		}
		m.Entries[slices.Index(keys, r.Key)] = stage.Entry{Key: fmt.Sprint(r.Key, " → ", r.Offset),
			Tint: s.Tint(r)}
	}
	if keys == nil && s.Sweep == nil {
		m.Instead = stage.Text{Forms: []string{s.In.Say("disk.map-empty")}, Tone: stage.Muted}
	}
	return m
}

// mapped is the offsets that the scene's latest pass has read into its map so far.
func mapped(s *logfiles.Log) (read view.Offsets) {
	const reachedAt = 0.5 // of a record's width
	if turn := s.In.Steps; turn != nil && turn.Mapped != nil && turn.Mapped.Node == s.Node {
		return view.Offsets{From: turn.Mapped.From, To: turn.Mapped.To}
	}
	now := s.In.CleaningOf(s.Sweep != nil || s.Done >= 1, s.Node, s.Topic, s.Part)
	if now == nil {
		return read
	}
	read = view.Offsets{From: now.FirstDirty, To: now.FirstDirty}
	if w := s.Sweep; w != nil {
		read.From = w.Dirty
		read.To = w.Dirty + int64(float32(float32(read.To-w.Dirty)*w.Build)+reachedAt)
		return read
	}
	for _, stop := range s.Stops() {
		if earlier := stop.Cleaning(); earlier != nil && earlier.FirstDirty < read.To {
			read.From = earlier.FirstDirty
		}
	}
	return read
}
