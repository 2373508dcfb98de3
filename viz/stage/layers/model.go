package layers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// draft is one log of a model in the making, to which the layers add their marks.
type draft struct {
	*partition
	seat *seat
	lane *lane
	row  *logrow.Row
	host *stage.Host
	log  *stage.Log
	// harmed is only found for a log that scrolls.
	harmed harmedKeys
}

// add gives the log a row.
func (b *draft) add(row stage.Row, marks ...stage.Mark) {
	row.Marks = marks
	b.log.Rows = append(b.log.Rows, row)
}

// remember says what the replica knows: after its broker's name or, if that has several, in a row.
func (b *draft) remember(text stage.Text) {
	if !b.isOneOfMany && b.host.Memory.Forms == nil {
		b.host.Memory = text
		return
	}
	b.add(stage.Row{Name: text.ID, Shape: stage.Tags, Rank: 95, Keep: stage.KeepDetail},
		stage.Words{ID: text.ID, Texts: []stage.Text{{Forms: text.Forms, Tone: text.Tone}}})
}

// model has the hosts of a cast with their logs and marks. Without axes it has no cells, and serves
// only for planning.
func (m moment) model(c *cast, axes []stage.Axis) *stage.Model {
	in := m[0].in
	model := &stage.Model{Hosts: make([]stage.Host, len(c.seats)), HasWires: in.InSteps}
	if m[0].at < cluster.Clusters(in.After) {
		model.Notice = in.Notice(cluster.Weakened(in.After, m[0].at))
	}
	for i, s := range m {
		s.cast, s.columns = c, nil
		if axes != nil {
			s.columns = &axes[i]
		}
		if axes != nil && c.hasBodies && axes[i].Cols == nil && s.lanes != nil {
			s.columns = s.newestColumns()
		}
		model.Partitions = append(model.Partitions, s.heading())
	}
	shown := layersOf(&in.Cue)
	for i := range c.seats {
		seat, host := &c.seats[i], &model.Hosts[i]
		m.nameHost(seat, host)
		host.Logs = make([]stage.Log, len(seat.partitions))
		for j, index := range seat.partitions {
			m[index].fill(seat, host, &host.Logs[j], shown)
		}
	}
	for _, s := range m {
		for _, l := range shown {
			if l.onPartition != nil && (s.lanes != nil || l.parts == nil) {
				l.onPartition(s, model)
			}
		}
		if c.hasBodies {
			moveIntoLog(model, s.index)
		}
	}
	model.Header, model.Gaps = m.header(c), append(model.Gaps, roomForNotes(in)...)
	return model
}

// moveIntoLog gives a partition's rows to its first log, where the logs share no columns. Messages
// between them then have no place.
func moveIntoLog(m *stage.Model, partition int) {
	rows := m.Partitions[partition].Rows
	m.Partitions[partition].Rows, m.Messages = nil, nil
	for i := range m.Hosts {
		for j := range m.Hosts[i].Logs {
			if log := &m.Hosts[i].Logs[j]; log.Partition == partition {
				for _, row := range rows {
					row.Rank = cmp.Or(row.Rank, -1) * 2 // the offsets stay next to the records
					log.Rows = append(log.Rows, row)
				}
				return
			}
		}
	}
}

// heading names the partition over its offsets, unless each of its logs does.
func (s *partition) heading() stage.Partition {
	offset := s.in.Say("replicas.offset")
	p := stage.Partition{Ruler: []string{offset}, HasSubject: !s.in.Cue.Subject.HasAll()}
	for _, in := range append([]*view.Input{s.in}, s.in.Stops()...) {
		if s.at < cluster.Clusters(in.After) &&
			cluster.PartitionIn(in.After, s.at, s.topic, s.part) != nil {
			p.Name = in.After.PartName(s.topic, s.part)
			break
		}
	}
	if !p.HasSubject && !s.isOneOfMany {
		p.Ruler = []string{p.Name + " · " + offset, p.Name}
	}
	return p
}

// fill gives a seat's log of the partition its cells and its marks.
func (s *partition) fill(seat *seat, host *stage.Host, log *stage.Log, shown []layer) {
	log.Partition = s.index
	l := s.laneIn(seat)
	if l == nil {
		log.Absent = stage.Text{ID: "absent", Forms: []string{s.in.Say("replicas.none")},
			Tone: stage.Muted}
		if s.lanes == nil { // the partition does not exist
			log.Absent.Forms = []string{"–"}
		}
		if s.hasBodies {
			log.Body = stage.Replaced
		}
		return
	}
	b := &draft{partition: s, seat: seat, lane: l, row: s.rowOf(l), host: host, log: log}
	log.Leads, log.IsOff, log.End = l.state == leads, l.state.Halted(), l.After.EndOffset
	if s.isOneOfMany && !s.isAlone {
		log.State = s.stateOf(l)
	}
	if s.isFiled {
		log.Body = s.bodyOf(l.files)
	}
	if s.columns != nil && log.Body <= stage.InLines {
		b.addCells()
	}
	for _, layer := range shown {
		if layer.onLog != nil {
			layer.onLog(b)
		}
	}
	sorting.Stable(log.Rows, func(a, b stage.Row) int { return a.Rank - b.Rank })
}

// roomForNotes widens the gaps between the hosts for what is drawn over the stage.
func roomForNotes(in *view.Input) (gaps []stage.Row) {
	parts := &in.Cue.Parts
	// A countdown at a record takes the place of the time strip.
	if parts.Names(partRemovalTimer) && slices.Contains(parts.Hidden, "time-axis") {
		gaps = append(gaps, stage.Row{Name: partRemovalTimer, Shape: stage.Countdown, Rank: 1})
	}
	isAtRecord := func(c view.Callout) bool { return strings.Contains(cmp.Or(c.Objects...), "/") }
	if in.Scene != nil && slices.ContainsFunc(in.Callouts, isAtRecord) {
		gaps = append(gaps, airRow)
	}
	return gaps
}

var airRow = stage.Row{Name: "room for notes", Shape: stage.Air, Rank: 2}

// header has the configs of each topic, and counts the partitions that have no log in the picture.
func (m moment) header(c *cast) stage.Words {
	header, in := stage.Words{ID: partConfigs, Names: stage.PartName(partConfigs)}, m[0].in
	if m[0].isAlone && m.differInPolicy() {
		header.Texts = []stage.Text{{Forms: []string{"cleanup.policy"}, Tone: stage.Muted}}
		return header
	} else if m[0].isFiled && !m[0].isOneOfMany {
		header.Texts = m[0].withFileConfigs()
		return header
	}
	var drawn int
	for i, s := range m {
		isDrawn := func(x seat) bool { return slices.Contains(x.partitions, i) }
		if s.lanes != nil && slices.ContainsFunc(c.seats, isDrawn) {
			drawn++
		}
		if s.lanes != nil && (i == 0 || s.topic != m[i-1].topic) &&
			in.Cue.Parts.ShowsHere(partConfigs) && in.Name == "" {
			header.Texts = append(header.Texts, s.configs()...)
		}
	}
	if !m[0].isOneOfMany || m[0].isAlone {
		return header
	}
	if more := len(partitionsOfCast(in, m[0].at)) - drawn; more > 0 {
		header.Texts = append(header.Texts, stage.Text{Tone: stage.Muted,
			Forms: []string{in.Say("stage.partitions-left-out", "n", more)}})
	}
	return header
}

// configs has the topic's name, and what decides the fate of a record: the rules of compaction in a
// compacted topic, and otherwise those of replication.
func (s *partition) configs() []stage.Text {
	name := s.in.Say("object.topic", "name", cluster.TopicName(s.in.After, s.topic))
	texts := []stage.Text{{Forms: []string{name}, IsBold: true}}
	add := func(text string) {
		texts = append(texts, stage.Text{Forms: []string{text}, Tone: stage.Accent})
	}
	config := s.lanes[0].After.Config
	switch {
	case config.Compact && s.lanes[0].cleaning.Coordinated != nil:
		add(s.in.Say("replicas.coordinated"))
	case config.Compact:
		add("cleanup.policy=compact")
		add("delete.retention.ms=" + i18n.Duration(s.in.Lang, config.DeleteRetentionMs))
	case len(s.lanes) > 1:
		add(fmt.Sprint("min.insync.replicas=", config.MinInSyncReplicas))
	}
	if config.UncleanLeaderElection {
		add("unclean.leader.election.enable=true")
	}
	if !config.TransactionVerification {
		add("transaction.partition.verification.enable=false")
	}
	return texts
}
