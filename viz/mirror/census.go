package mirror

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// The rows of the comparison between a mirror and MirrorMaker 2.
const (
	sourceRow = iota
	mirrorRow
	makerRow
	rowCount
)

// census counts the records of one topic by their part in a failover.
type census struct {
	replicated int64 // written to the source and replicated in time
	stranded   int64 // in the source only
	missing    int64 // written to the source, and absent here
	fresh      int64 // written to the destination after the failover
	late       int64 // replicated after the failover
	echoed     int64 // fresh records that failback took to the source, and MirrorMaker 2 back
}

// censuses counts the source topic, its mirror, and the topic that MirrorMaker 2 writes.
func (s *scene) censuses(relay *cluster.Relay) (rows [rowCount]census) {
	bill := s.bill()
	for row, at := range [2]int{relay.From, relay.To} {
		if at >= len(s.lanes) {
			continue
		}
		l := &s.lanes[at]
		for i := range l.After.Segments {
			for j := range l.After.Segments[i].Batches {
				switch b := &l.After.Segments[i].Batches[j]; {
				case b.Control():
				case s.writer(l, b.BaseOffset) == relay.From:
					rows[row].replicated += int64(b.Count)
				default:
					rows[row].fresh += int64(b.Count)
				}
			}
		}
	}
	source, maker := &rows[sourceRow], &rows[makerRow]
	source.stranded = min(s.onlyIn(relay.From), source.replicated)
	source.replicated -= source.stranded
	rows[mirrorRow].missing = bill.Mirror.Lost
	if source.stranded == 0 {
		source.missing = bill.Mirror.Lost
	}
	for _, a := range s.in.Cue.Actions {
		if a.Kind == view.Wrote && a.Topic == relay.Copy && a.Part == s.part &&
			a.Step <= s.in.Step.N {
			maker.fresh += a.Last - a.First + 1
		}
	}
	maker.missing, maker.late = bill.Maker.Lost, bill.Maker.Late
	if l := s.logOf(relay.To, relay.Copy).Now; l != nil {
		maker.replicated = l.EndOffset - maker.fresh - maker.late
		maker.echoed = min(max(maker.replicated-source.replicated, 0), source.fresh)
		maker.replicated -= maker.echoed
	}
	return rows
}

// onlyIn counts the partition's records that one end of its mirror has, and the other lacks.
func (s *scene) onlyIn(site int) int64 {
	tp := api.TP{Topic: s.topic, Partition: s.part}
	for _, m := range s.in.After.Mirroring() {
		for _, p := range m.Partitions {
			switch {
			case m.MirrorMaker || p.Source.TP != tp:
			case m.Source == site:
				return p.OnlyInSource
			case m.Target == site:
				return p.OnlyInTarget
			}
		}
	}
	return 0
}

// progress lists how far each consumer group has read in the source cluster, slowest first.
func (s *scene) progress(source int) []cluster.Position {
	var out []cluster.Position
	for _, a := range s.in.Cue.Actions {
		if a.Group() == "" || a.Topic != s.topic || a.Part != s.part ||
			a.Step > s.in.Step.N || a.Broker.Cluster() != source ||
			s.in.Mirrors != nil && s.in.Mirrors.Bill(a.Step).Final {
			continue
		}
		out = slices.DeleteFunc(out, func(p cluster.Position) bool { return p.Group == a.Detail })
		out = append(out, cluster.Position{Group: a.Detail, Offset: a.Last + 1})
	}
	slices.SortStableFunc(out, func(a, b cluster.Position) int {
		return cmp.Compare(a.Offset, b.Offset)
	})
	return out
}
