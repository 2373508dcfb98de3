package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// endWithRow gives a result the followed record's row, and the turns that have made its cells.
func (ch *chooser) endWithRow(result *Turn, row *fate.Row) {
	o := result.Outcome
	result.Records, o.Row, o.Section = only(row.Record), row, ch.fates.SectionOf(row)
	own := func(matches func(*Turn) bool) *Turn {
		return latest(ch.turns, func(t *Turn) bool {
			return matches(t) && !t.has(forgotten) && t.Records.has(row.Record)
		})
	}
	result.follow(own(called(Fail, CallFails)))
	for _, l := range o.Section.Logs {
		for _, cell := range l.Cells(row) {
			for i := 0; cell.IsThere() && i < len(l.Brokers); i++ {
				result.Lit = append(result.Lit,
					Object{Part: RecordAt, Node: l.Brokers[i], TP: l.TP, Offset: cell.Offset})
			}
			if l.Leader != 0 && cell.IsThere() && row.Marker == "" {
				ch.explainCell(result, &l, &cell)
			} else if cell.Removal != nil && o.Harm == nil {
				result.follow(own(func(t *Turn) bool {
					return ch.removesFrom(t, &l)
				}))
			}
		}
	}
	if len(result.after) == 0 && o.isHeldUp() {
		result.follow(own(func(t *Turn) bool { return t.Event.Kind == event.Appended }))
		result.follow(latest(ch.turns, func(t *Turn) bool {
			return row.Answer.Told != fate.OK && !t.has(forgotten) && t.holdsUp(row)
		}))
	}
}

// removesFrom reports whether a turn takes its records out of a log: a removal that is told, or a
// command such as delete-records.
func (ch *chooser) removesFrom(t *Turn, l *fate.Log) bool {
	if t.Name == Command {
		return slices.Contains(l.Brokers, t.From)
	}
	return called(Drop, RemoveSegment, Truncate, LogStart)(t) && ch.told[t.whole()] &&
		slices.Contains(l.Brokers, t.Event.Node)
}

// holdsUp reports whether a turn explains why a record has no OK: its producer retries, or its
// partition has lost its leader.
func (t *Turn) holdsUp(row *fate.Row) bool {
	isOwnRetry := t.Name == Retry && t.From == row.ID.Producer
	leavesNoLeader := t.Name == Leader && t.Event.To == 0
	return t.Partition() == row.TP() && (isOwnRetry || leavesNoLeader)
}

// explainCell gives a result the test by which a leader hides or keeps its record.
func (ch *chooser) explainCell(result *Turn, l *fate.Log, cell *fate.Cell) {
	o, leader := result.Outcome, replicaOf(ch.end, l.Leader, l.TP)
	switch wait := ch.waits[route{node: l.Leader, TP: l.TP}]; {
	case cell.State == fate.Uncommitted && wait != nil && wait.Event.From == leader.Log.HW:
		result.Test = wait.Test
		result.follow(first(ch.turns, func(t *Turn) bool { // in which that wait has begun
			isSameWait := t.pattern() == wait.pattern() && t.From == wait.From &&
				t.Event.Peer == wait.Event.Peer
			holdsRecord := t.Event.From == leader.Log.HW && t.Event.To >= cell.Offset
			return isSameWait && holdsRecord && t.role > mechanics
		}))
	case cell.State == fate.Undecided:
		result.Test = decision.Test{Rule: decision.Stable, Value: leader.Log.LastStableOffset(),
			Limit: leader.Log.HW}
	case cell.State == fate.Aborted:
		result.follow(latest(ch.turns, func(t *Turn) bool {
			return called(AppendMarker, CopyMarker)(t) && t.From.Cluster() == l.Cluster &&
				ch.carries(t)
		}))
	case cell.State == fate.Readable && o.Harm == nil && cell.Missed == nil && !cell.IsRemote:
		d, keeps := ch.end.Broker(l.Leader).Keeps(ch.end.Now, leader, cell.Offset)
		if cell.Hold != nil || keeps && len(o.Section.Logs) == 1 {
			stay := ch.stay(ch.end, &d, cell.Offset)
			o.Stays, result.Test = append(o.Stays, stay), stay.Test
			result.follow(latest(ch.turns, func(t *Turn) bool {
				return t.Event.Kind == event.Appended && t.From.Cluster() == l.Cluster &&
					t.Records.Covers(stay.Others)
			}))
		}
	}
}

// isHeldUp reports whether the followed record, though unharmed, has yet to reach some leader.
func (o *Outcome) isHeldUp() bool {
	if o.Row == nil || o.Harm != nil {
		return false
	}
	isReached := map[fate.Place]bool{}
	for _, l := range o.Section.Logs {
		isReached[l.Place] = isReached[l.Place] || l.Leader != 0 &&
			slices.ContainsFunc(l.Cells(o.Row),
				func(c fate.Cell) bool { return c.IsThere() || c.State == fate.Removed })
	}
	return slices.ContainsFunc(o.Section.Logs, func(l fate.Log) bool { return !isReached[l.Place] })
}

// isGone reports whether there is a followed record, and no log has it.
func (o *Outcome) isGone() bool { return o.Row != nil && o.Section.Holders(o.Row) == nil }

// stay is the turn of a broker's answer to why it keeps the record at an offset.
func (r *reader) stay(w *world.World, d *trace.Decision, offset int64) *Turn {
	node, tp := d.Event.Node, partitionOf(d)
	t := &Turn{Kind: Decision, Name: Stays, Case: d.Verdict, From: node, Event: d.Event,
		Test: d.Test, World: w, Records: r.inLog(w, node, tp, offset, offset)}
	for _, successor := range d.Others {
		t.Others = r.inLog(w, node, tp, successor, successor)
	}
	t.note(timeLeft, api.Span(d.Event.Time-w.Now).MS())
	t.lightRecords(node, t.Records.with(t.Others))
	return t
}

// firstHold is the stay of the first wanted record that waits to leave a leader's log, or nil.
func (ch *chooser) firstHold(w *world.World, cluster int, tp api.TP) *Turn {
	if tp.Topic < 0 || cluster >= len(w.Clusters) || fate.IsInternal(w, tp.Topic) {
		return nil
	}
	leader, replica := w.ActiveLeader(cluster, tp)
	if replica == nil {
		return nil
	}
	holds := w.Broker(leader).Holds(w.Now, replica)
	for i := range holds[:min(len(holds), askedRepeats)] {
		if t := ch.stay(w, &holds[i], holds[i].Offsets[0]); t.Records.any(ch.isWanted) {
			return t
		}
	}
	return nil
}
