package layers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The layer of tiers: remote storage as one more host, with each segment under its place on the
// disk.

// basesOf lists where the segments of a log begin, in either tier. Of many, the oldest count as
// one.
func basesOf(l *log.Log) (bases []int64) {
	for i := range l.Remote {
		bases = append(bases, l.Remote[i].BaseOffset)
	}
	for i := range l.Segments {
		bases = append(bases, l.Segments[i].BaseOffset)
	}
	slices.Sort(bases)
	bases = slices.Compact(bases)
	if more := len(bases) - logfiles.SegmentsMost; more > 0 {
		bases = append(slices.Delete(bases, 1, more+1), l.Segments[0].BaseOffset)
	}
	return bases
}

// hasLeftDisk reports whether only remote storage has an offset.
func (b *draft) hasLeftDisk(offset int64) bool {
	now := b.lane.files.Now()
	return now.LogStart <= offset && offset < now.Segments[0].BaseOffset
}

// leftDisk outlines the places of the segments that only remote storage has.
func (b *draft) leftDisk() (list []stage.Mark) {
	if b.columns == nil {
		return nil
	}
	what, where, _ := strings.Cut(b.in.Say("tiers.left-disk"), " ")
	if b.isOneOfMany { // the picture has no room for that host
		what, where, _ = strings.Cut(b.in.Say("tiers.only-remote"), " ")
	}
	for _, c := range b.columns.Segments() {
		if !b.hasLeftDisk(c.To - 1) {
			continue
		}
		c.From = max(c.From, b.lane.files.Now().LogStart)
		list = append(list, stage.Segment{Column: c, Base: c.From, State: stage.Gone,
			Tag: stage.Tag{ID: fmt.Sprint("left ", c.From), Say: what + " " + where},
			Inside: []stage.Text{{Forms: []string{what}, Tone: stage.Waiting},
				{Forms: []string{where}, Tone: stage.Waiting}}})
	}
	return list
}

// addRemoteTier has the host for every moment of a scene in which the topic is ever tiered.
func (s *partition) addRemoteTier(m *stage.Model) {
	if !s.hasTiers || s.isOneOfMany {
		return
	}
	host := stage.Host{Logs: []stage.Log{{InFiles: true}}, Bridge: stage.Bridge{
		Tag: stage.Tag{ID: "read", Names: subject.AnyRequest}}}
	store, log := actor.Store(s.in, s.in.Current(), m.Partitions[0].Name), &host.Logs[0]
	if s.hasBodies {
		log.Body = stage.InLines
	}
	log.Rows, log.IsOff = []stage.Row{stage.SegmentRow}, store.Down()
	if s.lanes != nil {
		files := cmp.Or(s.leading(), &s.lanes[0]).files
		store = actor.Store(s.in, files.World(), m.Partitions[0].Name)
		s.fillRemote(files, log)
		s.addRemoteRead(files, &host.Bridge)
		if files.Draws("sizes") && !store.Down() {
			host.Details = []stage.Text{{Forms: []string{i18n.Bytes(s.in.Lang, stored(files))}}}
		}
		if now := files.Now(); marksLogStart(files) && now.LogStart < now.Segments[0].BaseOffset {
			row := logStartRow
			row.Marks = []stage.Mark{s.logStart(files)}
			log.Rows = append(log.Rows, row)
		}
	}
	host.Actor = store.Model()
	host.Label = nodeview.Label{Name: store.Say, Px: nodeview.NameSize}
	host.Number = s.in.Say("tiers.store")
	m.Hosts = append(m.Hosts, host)
}

// stored is the size of what remote storage has of a log.
func stored(files *logfiles.Log) (size int64) {
	for _, segment := range files.Now().Remote {
		size += int64(segment.Size)
	}
	return size
}

// fillRemote gives the remote log its segments. One that is uploaded comes from the disk.
func (s *partition) fillRemote(files *logfiles.Log, remote *stage.Log) {
	has := func(l *log.Log, offset int64) bool {
		return slices.ContainsFunc(l.Remote,
			func(r log.RemoteSegment) bool { return r.BaseOffset <= offset && offset < r.Next })
	}
	if s.columns == nil {
		remote.Rows[0].Marks = []stage.Mark{stage.Segment{Column: stage.Column{To: 1}}}
		return
	}
	for _, c := range s.columns.Segments() {
		motion := stage.Motion{Kind: stage.Appears, Done: 1 - files.Done}
		switch had, holds := has(files.Before, c.From), has(files.After, c.From); {
		case had && holds:
			motion = stage.Motion{Done: 1}
		case holds:
			motion = stage.Motion{Kind: stage.Arrives, From: s.hostOf(files.Node),
				Done: theme.InOut(files.When(event.RemoteCopied,
					func(e *event.Event) bool { return e.From == c.From }))}
		case !had || motion.Done == 0:
			continue
		}
		remote.Rows[0].Marks = append(remote.Rows[0].Marks, remoteSegment(files, c, motion.Done))
		for i, column := range s.columns.Cols {
			if c.From <= column.From && column.From < c.To {
				cell := remoteCell(files, column, s.columns.IsQuiet(i))
				cell.Column, cell.Motion = column, motion
				remote.Cells = append(remote.Cells, cell)
			}
		}
	}
}

func remoteSegment(files *logfiles.Log, c stage.Column, presence float32) stage.Segment {
	f, count := logfiles.File{Base: c.From, Here: presence}, 0
	for _, r := range files.After.Remote {
		if c.From < r.Next && r.BaseOffset < c.To {
			f.Base, f.Size, count = min(f.Base, r.BaseOffset), f.Size+int64(r.Size), count+1
		}
	}
	label := []stage.Text{{Forms: files.OffsetsWords(c.From, c.To-1)}}
	if ages := files.AgeLabels(f.Base); ages[0] != "" && files.NamedRecords(c.From, c.To) != nil {
		label[0].Forms = ages
	}
	if count > 1 { // the oldest of many share a column
		label = []stage.Text{{Forms: []string{files.In.Say("tiers.folded", "n", count)}}}
	} else if files.Draws("file-names") {
		label = slices.Insert(label, 0,
			stage.Text{Forms: files.Names(&f), IsData: true, IsBold: true})
	}
	if c.To <= files.Now().LogStart {
		files.In.Explain(view.SymbolBelowStart)
		label = append(label,
			stage.Text{Forms: []string{files.In.Say("tiers.unreadable")}, Tone: stage.Bad})
	} else if files.Draws("sizes") {
		label = append(label, stage.Text{Forms: []string{i18n.Size(files.In.Lang, f.Size)}})
	}
	return stage.Segment{Column: c, Base: c.From, Fade: 1 - presence, Label: label,
		Select: files.Selecting(f.Base), IsSelected: files.Selects(view.SelectSegment, f.Base),
		Tag: stage.Tag{ID: f.Name(), Say: logfiles.Sentence(label),
			Tip: f.Name() + " · " + i18n.Bytes(files.In.Lang, f.Size)}}
}

// remoteCell has the record that the broker once had in a column. A tiered topic is never
// compacted, so each offset of a pile is a record.
func remoteCell(files *logfiles.Log, c stage.Column, isQuiet bool) stage.Cell {
	r := files.Original(c.From)
	switch {
	case c.From < files.Now().LogStart:
		return files.Removed(c, isQuiet)
	case r != nil && !isQuiet:
		return files.Present(r)
	case r != nil:
		return files.Quiet(c, int(c.To-c.From), r)
	}
	cell := stage.Cell{Shape: stage.Tile, Forms: []stage.Form{{
		Cell: logview.Cell{ID: fmt.Sprint(c.From), Tint: files.QuietTint()}}}}
	if !c.Single() {
		cell.Shape, cell.Count = stage.Pile, int(c.To-c.From)
	}
	return cell
}

// remoteRead is the read from remote storage in the step that plays, or nil. The steps tell it one
// press before its reader has the response.
func remoteRead(s *logfiles.Log) (read *event.Event, isAnswered bool) {
	isOwn := func(e event.Event) bool {
		isRemoteRead := e.Kind == event.RemoteRead || e.Kind == event.RemoteUnread
		return isRemoteRead && e.Peer == s.Node && e.Topic == s.Topic && e.Part == s.Part
	}
	for i := 0; s.In.Steps != nil && i < len(s.In.Steps.Ahead); i++ {
		if e := s.In.Steps.Ahead[i]; isOwn(*e) {
			return e, false
		}
	}
	if i := slices.IndexFunc(s.In.Step.Events, isOwn); i >= 0 {
		return &s.In.Step.Events[i], s.Done >= 1
	}
	return nil, false
}

// addRemoteRead shows what the broker has got from the store for a reader, and its price; or that
// it has got nothing.
func (s *partition) addRemoteRead(files *logfiles.Log, bridge *stage.Bridge) {
	const fade = 0.05 // of the step
	e, _ := remoteRead(files)
	if e == nil || s.columns == nil {
		return
	}
	who, tone := s.in.After.Name(e.Node), stage.Traffic
	text := s.in.Say("tiers.reads", "who", who)
	switch isOver := files.Done > 1-fade; { // a failure is known only then
	case e.Why == why.StoreTooSlow && isOver:
		tone, text = stage.Bad, s.in.Say("tiers.gave-up", "ms", eventview.RemoteUnread(e).MaxWaitMS)
	case e.Kind == event.RemoteUnread && isOver:
		tone, text = stage.Bad, s.in.Say("tiers.nothing", "who", who)
	case e.Kind == event.RemoteRead && files.Draws("sizes"):
		read := eventview.RemoteRead(e)
		text = s.in.Say("tiers.price", "who", who, "size", read.Bytes, "ms", read.TookMS)
	}
	bridge.Label = stage.Text{Forms: []string{text}, Tone: tone, IsBold: true,
		IsSelected: slices.Contains(s.in.Lit, who)}
	bridge.Fade, bridge.Select = 1-theme.Phase(files.Done, 0, fade),
		fmt.Sprint("select ", files.Node)
	for _, c := range s.columns.Segments() {
		if c.To > e.From && c.From <= max(e.To, e.From) &&
			c.From < files.After.Segments[0].BaseOffset {
			bridge.Columns = append(bridge.Columns, c)
		}
	}
}

// remoteResponse stands for the records of a reader that has none from remote storage: it still
// waits, or its response was empty.
func remoteResponse(files *logfiles.Log, reader string) stage.Text {
	e, isAnswered := remoteRead(files)
	hasRecords := func(r *view.Reading) bool { return r.Client == e.Node && r.Records > 0 }
	switch {
	case e == nil, files.In.After.Name(e.Node) != reader,
		slices.ContainsFunc(files.Readings(), hasRecords):
	case !isAnswered:
		return stage.Text{Forms: []string{files.In.Say("tiers.awaits", "n", e.From)},
			Tone: stage.Traffic}
	case e.Why == why.StoreTooSlow: // an error is no empty response
		return stage.Text{Forms: []string{files.In.Say("tiers.empty-response")}, Tone: stage.Bad}
	}
	return stage.Text{}
}
