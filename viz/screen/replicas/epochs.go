package replicas

import (
	"slices"

	"highwater/core/replica"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
)

func (s *scene) hasEpochs(*lane) bool { return s.in.Cue.Parts.Shows(partEpochs) }

func (b *broker) drawEpochs(row draw.Box) {
	if b.hasEpochs(b.lane) {
		b.row.DrawEpochs(row, b.ax.Left, b.epochFlag(b.lane))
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
func (s *scene) partingOf(l, leader *lane) (parting, bool) {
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
func (s *scene) epochFlag(l *lane) (flag logrow.EpochFlag) {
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

func (s *scene) hasEpochFlag(l *lane) bool { return s.epochFlag(l).Labels != nil }

func (b *broker) drawEpochFlag(row draw.Box) {
	epochs := slices.IndexFunc(b.inside, func(p brokerPart) bool { return p.Name == partEpochs })
	bottom := max(b.row.Box.Bottom(), b.seat.Rows[epochs].Bottom())
	flag := b.epochFlag(b.lane)
	flag.Draw(b.Kit, row, b.ax.Left(flag.Offset), bottom)
}
