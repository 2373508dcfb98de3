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
}

// add gives the log a row.
func (b *draft) add(row stage.Row, marks ...stage.Mark) {
	row.Marks = marks
	b.log.Rows = append(b.log.Rows, row)
}

// model has the hosts of a cast with their logs and marks. Without axes it has no cells, and serves
// only for planning.
func (m moment) model(c *cast, axes []stage.Axis) *stage.Model {
	in := m[0].in
	model := &stage.Model{Hosts: make([]stage.Host, len(c.seats)), HasWires: in.InSteps,
		Notice: in.Notice(cluster.Weakened(in.After, m[0].at)), Header: m[0].header()}
	for i, s := range m {
		s.cast, s.index, s.columns = c, i, nil
		if axes != nil {
			s.columns = &axes[i]
		}
		model.Partitions = append(model.Partitions, s.heading(len(m) > 1))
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
			if l.onPartition != nil && s.lanes != nil {
				l.onPartition(s, model)
			}
		}
	}
	model.Gaps = append(model.Gaps, roomForNotes(in)...)
	return model
}

// heading names the partition over its offsets, unless each of its logs does.
func (s *partition) heading(isOneOfMany bool) stage.Partition {
	offset := s.in.Say("replicas.offset")
	p := stage.Partition{Ruler: []string{offset}, HasSubject: !s.in.Cue.Subject.HasAll()}
	stops := s.in.Stops()
	for _, w := range []*cluster.World{stops[len(stops)-1].After, s.in.After} {
		if cluster.PartitionIn(w, s.at, s.topic, s.part) != nil {
			p.Name = w.PartName(s.topic, s.part)
		}
	}
	if !p.HasSubject && !isOneOfMany {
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
		return
	}
	b := &draft{partition: s, seat: seat, lane: l, row: s.rowOf(l), host: host, log: log}
	log.Leads, log.IsOff, log.End = l.state == leads, l.state.Halted(), l.After.EndOffset
	if s.columns != nil {
		b.addCells()
	}
	for _, layer := range shown {
		layer.onLog(b)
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

// header has the topic's name, and what decides the fate of a record: the rules of compaction in a
// compacted topic, and otherwise those of replication.
func (s *partition) header() stage.Words {
	header := stage.Words{ID: partConfigs, Names: stage.PartName(partConfigs)}
	if !s.in.Cue.Parts.ShowsHere(partConfigs) || s.in.Name != "" || s.lanes == nil {
		return header
	}
	name := s.in.Say("object.topic", "name", cluster.TopicName(s.in.After, s.topic))
	header.Texts = []stage.Text{{Forms: []string{name}, IsBold: true}}
	add := func(text string) {
		header.Texts = append(header.Texts, stage.Text{Forms: []string{text}, Tone: stage.Accent})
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
	return header
}
