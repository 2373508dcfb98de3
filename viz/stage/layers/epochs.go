package layers

import (
	"slices"

	"highwater/core/replica"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
)

// The layer of leader epochs: those of each log, and where a follower leaves its leader.

var (
	epochRow = stage.Row{Name: partEpochs, Shape: stage.Bars, Rank: 30,
		Keep: stage.KeepBackground}
	epochFlagRow = stage.Row{Name: "epoch flag", Shape: stage.Flags, Rank: -10,
		Keep: stage.KeepBackground, Named: true}
)

func (b *draft) addEpochs() {
	b.add(epochRow, marks(b.row.Epochs())...)
	if flag := b.epochFlag(b.lane); flag.Labels != nil {
		line := flag.Line()
		line.Through = epochRow.Name
		b.add(epochFlagRow, line)
	}
}

// parting is where a follower's log leaves the present leader's: at the end of an epoch.
type parting struct {
	epoch  int32
	offset int64
	// truncated is set once the follower has deleted what came after it.
	truncated bool
}

// partingOf looks at the present, and then at the scene's earlier stops under the same leader
// epoch, so that the place stays marked after the truncation.
func (s *partition) partingOf(l, leader *lane) (parting, bool) {
	if epoch, offset, diverges := replica.Parting(l.Now, leader.Now); diverges {
		return parting{epoch: epoch, offset: offset}, true
	}
	for _, stop := range slices.Backward(s.in.Stops()) {
		if stop.Step.N >= s.in.Step.N || s.at >= cluster.Clusters(stop.After) {
			continue
		}
		own := cluster.Log(stop.After, l.Node, s.topic, s.part)
		leaders := cluster.Log(stop.After, leader.Node, s.topic, s.part)
		if own == nil || leaders == nil ||
			!slices.Equal(leaders.Epochs.Entries, leader.Now.Epochs.Entries) {
			continue
		}
		if epoch, offset, diverges := replica.Parting(own, leaders); diverges {
			return parting{epoch: epoch, offset: offset, truncated: true}, true
		}
	}
	return parting{}, false
}

// epochFlag marks on a follower where it is cut, and on the leader the end of the epoch that
// decides it.
func (s *partition) epochFlag(l *lane) (flag logrow.EpochFlag) {
	leader := s.leading()
	if leader == nil || !s.in.Cue.Parts.Names(partEpochs) || s.in.Cue.Question {
		return flag
	}
	for i := range s.lanes {
		switch p, found := s.partingOf(&s.lanes[i], leader); {
		case found && l.Node == s.lanes[i].Node:
			return logrow.CutFlag(s.in, p.offset, p.truncated)
		case found && l.Node == leader.Node:
			_, flag.Offset = l.Now.Epochs.EndOffsetFor(p.epoch, l.Now.EndOffset)
			flag.Labels = []string{s.in.Say("epochs.ends", "n", int(p.epoch))}
			return flag
		}
	}
	return flag
}
