package layers

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/node"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of segments: each file of a log with its label, on offsets or to the scale of its
// bytes.

var (
	besideRow = stage.Row{Name: "staged", Shape: stage.Beside, Rank: 5, Keep: stage.KeepLimits,
		Named: true}
	logStartRow = stage.Row{Name: "log-start", Shape: stage.Flags, Rank: -25,
		Keep: stage.KeepLines}
)

// asksForFiles reports whether some stop of a scene names a part that needs them.
func asksForFiles(in *view.Input) bool {
	asks := func(in *view.Input) bool { return in.Cue.Parts.NeedsFiles() }
	return asks(in) || in.Scene != nil && slices.ContainsFunc(in.Scene.Stops, asks)
}

// readFiles gives each lane its files, once those that the picture leaves out have gone.
func (s *partition) readFiles() {
	s.isFiled, s.isAlone = true, s.in.Cue.Parts.HidesFollowers()
	if s.isAlone && s.lanes != nil {
		i := max(s.laneAt(s.shownReplica()), 0)
		s.lanes = s.lanes[i : i+1]
	}
	for i := range s.lanes {
		l := &s.lanes[i]
		l.files = logfiles.Read(s.in, l.Node, s.topic, s.part)
		l.status = node.ReplicaOf(l.files.Current(), l.Node, s.topic, s.part)
		l.state = l.status.State()
	}
}

// shownReplica is the leader's, unless the cast or the reader has chosen another.
func (s *partition) shownReplica() api.NodeID {
	cue := &s.in.Cue
	switch {
	case s.laneAt(s.in.Select.Node) >= 0:
		return s.in.Select.Node
	case cue.Pinned && s.laneAt(cue.Place.Node) >= 0:
		return cue.Place.Node
	}
	shown, cast := cluster.LeaderOf(s.in.After, s.topic, s.part), cue.Scene.Cast.Brokers
	if s.at > 0 {
		shown = s.leader
	}
	for i := 0; i < len(s.lanes) && !cast.Allows(shown.String()); i++ {
		if cast.Allows(s.lanes[i].Node.String()) {
			shown = s.lanes[i].Node
		}
	}
	return shown
}

// noteForms tells a scene's cast how the files are drawn at one of its stops.
func (s *partition) noteForms(c *cast) {
	for i := 0; s.isFiled && i < len(s.lanes); i++ {
		files := s.lanes[i].files
		_, isReplaced := replacing(files)
		form := files.Form()
		c.hasTiers = c.hasTiers || form == logfiles.AsTiers
		c.hasCells = c.hasCells || !isReplaced && isOnOffsets(form)
		c.hasBodies = c.hasBodies || isReplaced || !isOnOffsets(form) ||
			s.isAlone && form != logfiles.AsTiers
	}
}

func isOnOffsets(f logfiles.Form) bool { return f == logfiles.AsCells || f == logfiles.AsTiers }

// bodyOf is the form of a log at this moment, as far as its scene has room for that.
func (s *partition) bodyOf(files *logfiles.Log) stage.Body {
	switch _, isReplaced := replacing(files); {
	case !s.hasBodies:
		return stage.OneLine
	case isReplaced:
		return stage.Replaced
	case s.hasCells && isOnOffsets(files.Form()):
		return stage.InLines
	}
	return stage.OnShelf
}

func (b *draft) addSegments() {
	files := b.lane.files
	if files == nil {
		return
	}
	b.log.InFiles = true
	switch b.log.Body {
	case stage.OnShelf:
		b.addShelf()
	case stage.OneLine, stage.InLines:
		b.add(stage.SegmentRow, b.segments()...)
		b.addStaged()
	}
	if now := files.Now(); marksLogStart(files) && now.LogStart >= now.Segments[0].BaseOffset {
		b.add(logStartRow, b.logStart(files))
	}
	b.addGauges()
	b.addDiagrams()
}

// marksLogStart reports whether a line stands there, in the tier that has that offset. So it does
// unasked if a file stays with records that nobody can read.
func marksLogStart(files *logfiles.Log) bool {
	now := files.Now()
	return now.LogStart > basesOf(now)[0] || files.Asks("log-start") ||
		files.Draws("log-start") && files.Form() == logfiles.AsTiers
}

func (s *partition) logStart(files *logfiles.Log) stage.Line {
	start := files.Now().LogStart
	return stage.Line{At: stage.At(start), Tone: stage.State,
		Tag:    stage.Tag{ID: "log-start", Names: stage.PartName("log-start")},
		Labels: []string{s.in.Say("tiers.log-start", "n", start)}}
}

// filedOffsets is what a stop asks of an axis that goes segment by segment.
func (s *partition) filedOffsets() stage.Offsets {
	o := stage.Offsets{From: math.MaxInt64, Bases: []int64{}, HasSubject: true,
		IsLarge: slices.Contains(s.in.Cue.Scene.Large, partRecords)}
	for i := range s.lanes {
		files := s.lanes[i].files
		for _, l := range files.Logs() {
			o.From, o.To = min(o.From, l.LogStart), max(o.To, l.EndOffset)
			o.Bounds = append(o.Bounds, l.LogStart)
			o.Bases = append(o.Bases, basesOf(l)...)
		}
		if !isOnOffsets(files.Form()) {
			o.Bases = o.Bases[:0]
			continue
		}
		for _, p := range s.pointers(&s.lanes[i]) {
			o.Bounds = append(o.Bounds, p.Offset)
		}
		for _, unread := range files.Unread() {
			o.From, o.Bounds = min(o.From, unread.From), append(o.Bounds, unread.From)
		}
		o.Named, o.IsEven = append(o.Named, files.Wanted()...), files.ComparesSegments()
		o.IsLarge = o.IsLarge || files.Form() == logfiles.AsTiers
	}
	if !s.isAlone {
		s.addDifferences(&o)
	}
	o.End = o.To
	return o
}

// addDifferences lets columns begin where the replicas differ, or where one of them has a mark.
func (s *partition) addDifferences(o *stage.Offsets) {
	const cutsMost = 12
	plain, kept := s.plainOffsets(), s.unfolded()
	o.To = max(o.To, plain.To)
	for _, weight := range []stage.Weight{stage.CutEnd, stage.CutDifference, stage.CutMark} {
		for _, cut := range plain.Cuts {
			if cut.Weight == weight && len(o.Bounds) < cutsMost {
				o.Bounds = append(o.Bounds, cut.Offset)
			}
		}
	}
	for i := range o.Named {
		if r := &o.Named[i]; kept[r.Offset] {
			r.Weight = max(r.Weight, stage.CutDifference)
		}
	}
}

// segments has a ground for each file, and the outlines of those that retention has deleted.
func (b *draft) segments() (list []stage.Mark) {
	files := b.lane.files
	start := files.Now().LogStart
	for _, f := range files.Files() {
		if f.Seg != nil && f.State != stage.Staged && f.Here > 0 && stands(files, &f) {
			segment := files.Segment(&f)
			segment.Column = stage.Column{From: f.Base, To: b.endOf(&f)}
			list, start = append(list, segment), min(start, f.Base)
		}
	}
	return slices.Concat(b.expired(start), b.leftDisk(), list)
}

// stands picks one of two files with the same offsets: the old one until it is swapped out.
func stands(files *logfiles.Log, f *logfiles.File) bool {
	if f.IsFresh {
		return files.Sweep.Swap >= 0.5
	}
	return f.IsOld || f.Here >= 0.5 || f.Base >= files.Before.EndOffset
}

// endOf is the base of the next file. An open one leaves the columns of a segment that is still to
// come.
func (b *draft) endOf(f *logfiles.File) int64 {
	files, l := b.lane.files, b.lane.files.After
	if f.Is.State == stage.Renamed {
		l = files.Before
	}
	end := int64(math.MaxInt32) + l.EndOffset
	if i := l.SegmentIndex(f.Base) + 1; i < len(l.Segments) {
		end = l.Segments[i].BaseOffset
	}
	if b.columns == nil || !files.IsOpen(f) {
		return end
	}
	for _, c := range b.columns.Segments() {
		if c.From > f.Base && c.From >= view.SegEnd(f.Seg) {
			return min(end, c.From)
		}
	}
	return end
}

// expired outlines the segments below an offset, under one label.
func (b *draft) expired(end int64) (list []stage.Mark) {
	files := b.lane.files
	if b.columns == nil {
		return nil
	}
	for _, c := range b.columns.Segments() {
		if c.From >= end {
			break
		}
		labels := b.expiredLabels()
		gone := stage.Segment{Column: stage.Column{From: c.From, To: min(c.To, end)}, Reach: end,
			Base: c.From, State: stage.Gone,
			Tag: stage.Tag{ID: logfiles.NameAt(c.From), Say: labels[0]}}
		if list == nil {
			gone.Label = []stage.Text{{Forms: labels, Tone: stage.Waiting, IsBold: true}}
		}
		for _, f := range files.Files() {
			if f.Base == c.From && f.State == stage.Renamed {
				own := files.Segment(&f)
				gone.Select, gone.Tip = own.Select, own.Tip
			}
		}
		list = append(list, gone)
	}
	return list
}

// expiredLabels also count the deleted records that a group has not read. The fullest is first.
func (b *draft) expiredLabels() []string {
	start, tp := b.lane.files.Now().LogStart, api.TP{Topic: b.topic, Partition: b.part}
	isTiered := b.lane.files.Form() == logfiles.AsTiers
	if b.in.Overview.DeletedBelowStart(b.lane.Node, tp, start) ||
		isTiered && !b.in.Overview.ExpiredInStore(tp, start) {
		return []string{b.in.Say("disk.deleted")}
	}
	var unread int64
	for _, o := range b.lane.files.Unread() {
		unread = max(unread, min(o.To, start)-o.From)
	}
	if unread == 0 {
		return []string{b.in.Say("disk.expired"), b.in.Say("disk.expired-badge"),
			b.in.Say("disk.deleted")}
	}
	return []string{b.in.Say("disk.expired-unread", "n", unread),
		b.in.Say("disk.unread-count", "n", unread), b.in.Say("disk.deleted")}
}

// addStaged puts under the log the files of a pass that has died, each in the columns that it is to
// replace, or else one that waits for its deletion on an offline broker.
func (b *draft) addStaged() {
	files := b.lane.files
	var list []stage.Mark
	for _, f := range files.Files() {
		waits := f.State == stage.Renamed && f.Base >= files.Now().LogStart && !f.IsOld &&
			!cluster.Up(b.in.After, b.lane.Node) && list == nil && len(files.After.Staged) == 0
		if f.State != stage.Staged && !waits {
			continue
		}
		segment := files.Segment(&f)
		segment.Column = stage.Column{From: f.Base, To: b.endOf(&f)}
		if waits {
			segment.ID, segment.Inside, segment.Label = "file "+segment.ID, segment.Label, nil
			segment.Inside[0].Tone = stage.Plain // its broker is dark
		} else {
			segment.To = max(view.SegEnd(f.Seg), f.Base+1)
			segment.Cells = b.stagedCells(f.Seg, segment.Column)
		}
		list = append(list, segment)
	}
	if list != nil {
		b.add(besideRow, list...)
	}
}
