package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
)

// The layer of harm: what has become of a record, in a word on its edge.

// harm completes the marks of a record in a log that scrolls. In a running cluster it returns what
// is wrong with the record, or that it was saved or has its OK.
func (b *draft) harm(c *logview.Cell, offset int64) stage.Chip {
	f, say := b.flow, b.in.Say
	c.Marks |= b.lostMark(offset)
	if f.live != nil && !f.live.KeepsHarm && f.names(partAcks) {
		c.Marks &^= logview.Wrong // in such a game its OK matters, and not its order
	}
	if readsAsTable(b.in) { // a key is back only until it is written again
		c.Marks = c.Marks&^logview.Wrong | b.harmed.markOf(offset)
	}
	switch {
	case c.Marks&logview.Lost != 0 && f.showsTruncation(): // this disk has it until then
		c.Marks &^= logview.Lost
		return tag(stage.Waiting, say("flow.to-cut"), say("flow.to-cut-short"))
	case f.live == nil:
		return stage.Chip{}
	case c.Marks&logview.Lost != 0:
		return tag(stage.Bad, say("flow.lost"))
	case b.log.Leads && slices.Contains(b.saved, offset) &&
		c.Marks&(logview.Wrong|logview.Duplicate) == 0:
		return stage.Chip{Labels: []string{f.saved.Label}, IsLarge: true}
	case c.Marks&(logview.Wrong|logview.Duplicate) == logview.Wrong &&
		b.isReordered(b.lane.Node, b.lane.After, offset):
		return f.reorderedTag()
	case b.harmed.markOf(offset) == logview.Wrong: // it is back only in a consumer
		return stage.Chip{Labels: []string{say("flow.stale")}, Tone: stage.Bad, Overhangs: true}
	}
	if chip := f.damageTag(c.Marks); chip.Labels != nil {
		return chip
	}
	switch blocked := b.blockedAt(offset); {
	case b.log.Leads && slices.Contains(b.stuckOffsets(), offset):
		return tag(stage.Bad, say("damage.mark.stuck"), say("damage.mark.stuck-short"))
	case blocked != nil && offset == blocked.Records[0].Related:
		return tag(stage.Waiting, say("damage.mark.transaction"),
			say("damage.mark.transaction-short"))
	case blocked != nil && c.Kind == logview.Value:
		return tag(stage.Bad, say("damage.mark.blocked"), say("damage.mark.blocked-short"))
	case slices.Contains(f.recognisedOffsets(), offset):
		return tag(stage.State, say("requests.seen"), say("ledger.once"))
	case f.names(partAcks) && b.bearsOK(offset):
		// Beside saved records, only their badges stand out.
		return stage.Chip{Labels: []string{"OK"}, Tone: stage.Good, IsBare: b.saved != nil}
	}
	return stage.Chip{}
}

func tag(tone stage.Tone, labels ...string) stage.Chip {
	return stage.Chip{Labels: labels, Tone: tone}
}

// damageTag names what is wrong with a record. A lost one says so itself.
func (f *flow) damageTag(marks logview.Mark) stage.Chip {
	say := f.in.Say
	switch {
	case f.live == nil:
	case marks&logview.Duplicate != 0:
		return tag(stage.Bad, say("damage.mark.duplicated"), say("damage.mark.duplicated-short"))
	case marks&logview.Wrong != 0:
		return tag(stage.Bad, say("damage.mark.resurrected"), say("damage.mark.resurrected-short"))
	case marks&logview.ReadTwice != 0 && f.isWhole:
		return tag(stage.Bad, say("damage.mark.reread"), say("damage.mark.reread-short"))
	case marks&logview.ReadTwice != 0:
		return tag(stage.Bad, say("flow.again"))
	case marks&logview.Skipped != 0 && f.isWhole:
		return tag(stage.Bad, say("damage.mark.skipped"))
	}
	return stage.Chip{}
}

func (s *partition) isReordered(broker api.NodeID, l *log.Log, offset int64) bool {
	return slices.ContainsFunc(logrow.Damage(s.in, s.topic, s.part),
		func(run world.DamagedRun) bool {
			return run.Kind == "reordered" && run.Covers(broker, l, offset)
		})
}

// blockedAt returns what an open transaction holds back in a whole cluster's leader, if an offset
// is among that.
func (b *draft) blockedAt(offset int64) *world.Damage {
	for i := 0; b.flow.isWhole && b.log.Leads && i < len(b.flow.Damage); i++ {
		d := &b.flow.Damage[i]
		isHere := d.Kind == "blocked" && d.Cluster == b.at && d.TP == b.tp()
		if isHere && d.From <= offset && offset < d.To {
			return d
		}
	}
	return nil
}

func (f *flow) reorderedTag() stage.Chip {
	chip := tag(stage.Bad, f.in.Say("damage.mark.reordered"), f.in.Say("flow.swapped"))
	if f.live.KeepsHarm { // the sandbox's cells are narrower than a game's
		chip.Labels = append(chip.Labels, f.in.Say("flow.late"))
	}
	return chip
}

// bearsOK reports whether an acknowledged record has its badge in this log. That is the leader's,
// unless the leader's log ends before the record.
func (b *draft) bearsOK(offset int64) bool {
	if !b.log.Leads {
		led := cluster.Log(b.in.After, b.leader, b.topic, b.part)
		if b.leader == 0 || led == nil || offset < led.EndOffset {
			return false
		}
	}
	return b.flow.World.IsAcknowledged(b.lane.Node, b.tp(), offset)
}

// harmedKeys are those that a replica has lost, or has wrongly kept.
type harmedKeys struct{ forgotten, revived []world.DamagedRecord }

// harmedIn finds none unless the log is read as a table, or its cleaner is watched.
func (s *partition) harmedIn(id api.NodeID) harmedKeys {
	f := s.flow
	watchesCleaner := f.live != nil && (f.names(partCleaner) || f.isWhole && len(f.Damage) > 0)
	if !watchesCleaner && !readsAsTable(s.in) {
		return harmedKeys{}
	}
	cleanup := f.World.Cleanup(id, s.tp())
	return harmedKeys{forgotten: cleanup.Forgotten(), revived: cleanup.Revived()}
}

// markOf is the mark of an offset that has to do with such a key, or 0.
func (h harmedKeys) markOf(offset int64) logview.Mark {
	for _, r := range h.revived {
		if r.Offset == offset {
			return logview.Wrong
		} else if r.Related == offset {
			return logview.Missed
		}
	}
	for _, r := range h.forgotten {
		if r.Offset == offset {
			return logview.Lost
		}
	}
	return 0
}
