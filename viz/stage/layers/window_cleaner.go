package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// On a log that scrolls, the cleaner is a bar, as far as that is compacted. A pass takes no
// simulated time, so the cleaner goes along that bar just after it.
const (
	sweepTime = 1400 * api.Millisecond
	// passShown is for how long after a pass the cleaner is in view.
	passShown = 2 * api.Second
)

// addCleanedBar has a log's bar, or else says how retention cleans it up.
func (b *draft) addCleanedBar() {
	row, config := compactedRow, b.lane.After.Config
	row.Name, row.Keep = partCleaner, stage.KeepWires
	switch {
	case !b.flow.cast.names(partCleaner):
	case config.Compact:
		bar := b.cleanedBar()
		b.sweepAlong(&bar)
		b.add(row, bar)
	case config.RetentionMs >= 0:
		b.add(row, stage.Words{ID: "retention", Texts: []stage.Text{
			say(stage.Muted, b.in.Say("flow.retention", "ms", config.RetentionMs))}})
	default:
		b.add(row)
	}
}

// cleanedBar ends at the cleaner's checkpoint or, where replicas coordinate, at the MCCO.
func (b *draft) cleanedBar() stage.Span {
	bar := stage.Span{Tag: stage.Tag{ID: "compacted", Names: subject.NameCleaner}, Look: stage.Rail,
		Tone: stage.Traffic, Spills: true, Points: true,
		To:     stage.At(max(b.lane.After.CleanerCheckpoint, 0)),
		Labels: []string{b.in.Say("replicas.clean"), b.in.Say("flow.compacted")}}
	if agreed := b.lane.agreed; agreed != nil {
		bar.To.Offset = int64(max(agreed.MCCO, agreed.Measured.MCCO, 0))
		bar.ID, bar.Names = "MCCO", "mcco"
		bar.Labels[0] = b.in.Say("flow.compacted-to", "n", bar.To.Offset)
	} else if bar.To.Offset == 0 {
		bar.Labels = []string{b.in.Say("flow.not-compacted")}
	}
	return bar
}

// sweepAlong puts the cleaner on a bar just after its pass. A record that it has removed keeps a
// trace of its colour until the cleaner is there.
func (b *draft) sweepAlong(bar *stage.Span) {
	f := b.flow
	if f.live == nil || b.columns == nil || !cluster.Up(f.World, b.lane.Node) {
		return
	}
	cleanup := f.World.Cleanup(b.lane.Node, b.tp())
	since := api.Span(f.live.Now - cleanup.Pass.At)
	if cleanup.Pass.At == 0 || since >= passShown {
		return
	}
	bar.Sweeper, bar.Swept = b.in.Say("replicas.cleaner"), 1
	if !b.in.Reduced {
		bar.Swept = theme.Clamp(float32(since) / float32(sweepTime))
	}
	reached := bar.Swept * b.columns.Within(bar.To.Offset)
	for i := range b.log.Cells {
		c := &b.log.Cells[i]
		was, isKnown := cleanup.Written(c.From)
		isAhead := b.columns.At(c.From)+0.5 > reached
		if isKnown && isAhead && c.Single() && slices.Contains(cleanup.Pass.Offsets(), c.From) {
			c.Trace = b.writtenCell(was).Tint.Fill
		}
	}
}

// addMTRO draws the agreed limit for tombstones through all replicas, and explains it under them.
func (s *partition) addMTRO(m *stage.Model) {
	f, row, logs := s.flow, stage.Row{Name: partMTRO, Rank: 20}, s.logs()
	if !f.cast.names(partCleaner) || len(f.cast.seats) < 2 {
		return
	}
	leader := f.leading(s.tp(), s.at)
	for _, b := range logs { // the limit outlasts an election
		if leader == nil && cluster.Up(f.World, b.lane.Node) {
			leader = b
		}
	}
	if leader == nil || leader.lane.agreed == nil || s.columns == nil {
		s.hang(m, row)
		return
	}
	limit := f.World.Cleanup(leader.lane.Node, s.tp()).HighestMTRO
	line := stage.Line{Tag: stage.Tag{ID: s.ownID("MTRO"), Names: "mtro"}, At: stage.At(limit),
		Tone: stage.State, IsHollow: limit == 0 && leader.lane.agreed.MTRO < 0}
	label := s.in.Say("flow.mtro-stale", "n", limit)
	holds := func(b *draft) bool { return b.cleanedBar().To.Offset <= limit && !line.IsHollow }
	if slices.ContainsFunc(logs, holds) {
		label = s.in.Say("flow.mtro", "n", limit)
	}
	for _, b := range logs {
		if id := b.lane.Node; holds(b) && !cluster.Up(f.World, id) {
			label = s.in.Say("flow.mtro-held", "n", limit, "broker", cluster.Number(id))
		}
	}
	for _, c := range s.columns.Cols {
		if c.From < limit && limit < c.To { // it would cross the number on a pile
			line.At = stage.At(c.From)
		}
	}
	line.Labels = []string{label}
	s.hang(m, row, line)
}

// tombstoneTimer says for how long a running broker keeps a tombstone, if that is asked for.
func (s *partition) tombstoneTimer(id api.NodeID) (forms []string) {
	f := s.flow
	tellsCleaner := s.in.InSteps && f.names(partCleaner) // its steps name the timer
	if !f.names(partRemovalTimer) && !tellsCleaner {
		return nil
	}
	if absent := s.awaitedReplica(id); absent != 0 {
		return []string{s.in.Say("flow.tombstone-held", "n", cluster.Number(absent)),
			s.in.Say("flow.tombstone-held-short")}
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind != world.TombstoneRemoval || d.Node != id {
			continue
		}
		left := api.Span(d.At - f.World.Now)
		if left > api.Hour {
			left = (left + api.Hour/2) / api.Hour * api.Hour
		}
		ms := (left - left%api.Second).MS()
		forms = []string{s.in.Say("flow.tombstone-left", "ms", ms),
			s.in.Say("flow.tombstone-left-short", "ms", ms)}
		if left <= 0 {
			forms = []string{s.in.Say("flow.tombstone-due")}
		}
	}
	return forms
}

// awaitedReplica is one that is off, and whose last report is behind a coordinating leader, or 0.
func (s *partition) awaitedReplica(leader api.NodeID) api.NodeID {
	r := cluster.ReplicaOf(s.flow.World, leader, s.topic, s.part)
	if r == nil || r.Agreed == nil {
		return 0
	}
	for _, peer := range r.Agreed.Peers {
		if !cluster.Up(s.flow.World, peer.Node) &&
			peer.Report.MCCO < max(r.Agreed.MCCO, r.Agreed.Measured.MCCO) {
			return peer.Node
		}
	}
	return 0
}
