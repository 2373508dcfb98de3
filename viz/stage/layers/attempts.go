package layers

import (
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/stage"
)

// The layer of attempts: each batch stays in its producer under its numbers, a request is an arrow,
// and a response a dashed one. The leader shows the numbers that it remembers.

// hasAttempts reports whether the picture has arrows from the producer's batches.
func (f *flow) hasAttempts() bool { return f.requester() != nil && len(f.logs) > 0 }

// requester is the producer whose attempts are drawn, or nil.
func (f *flow) requester() *world.Producer {
	if f.cast.lane < stage.AttemptsLane {
		return nil
	}
	return f.World.Producer(f.cast.producers[0])
}

// needsOffsets reports whether a request is on its way that the leader is going to write.
func needsOffsets(a *world.Attempt) bool {
	isOnItsWay := a.Message != nil && !a.Message.Answer && !a.Accepted
	return isOnItsWay && (a.Offset < 0 || a.Batch.BaseSeq < 0)
}

// destination is the offset at which an attempt meets a log, which will have an end by then.
func destination(a *world.Attempt, all []world.Attempt, end int64) int64 {
	if a.Offset >= 0 && !needsOffsets(a) {
		return a.Offset
	}
	offset := end
	for i := range all {
		if other := &all[i]; a.Message != nil && needsOffsets(other) &&
			other.Message.ID < a.Message.ID {
			offset += int64(len(other.Batch.Records))
		}
	}
	return offset
}

// addAttempts has the producer's requests and responses, and returns the offset above which its
// batches begin. Those of a batch have its index among the attempts.
func (f *flow) addAttempts(m *stage.Model, p *world.Producer) (first int64) {
	const slantedMost = 2
	b, attempts := f.logs[0], f.World.Attempts(p)
	end := b.addAbandoned(m, attempts)
	// Slanted arrows would hide each other's labels, or that of a loss.
	isCrowded := len(attempts) > slantedMost ||
		slices.ContainsFunc(attempts, func(a world.Attempt) bool { return a.Lost })
	f.requestOf = map[string]int64{}
	for i := range attempts {
		a := &attempts[i]
		if !a.Lost && a.Message == nil {
			continue
		}
		message := b.attempt(a)
		message.Batch, message.IsUpright = i, isCrowded
		message.Offset = destination(a, attempts, end)
		m.Messages, f.requestOf[message.ID] = append(m.Messages, message), int64(a.Batch.Request)
	}
	if len(attempts) > 0 && attempts[0].Offset >= 0 {
		return attempts[0].Offset
	}
	return end
}

func (b *draft) attempt(a *world.Attempt) stage.Message {
	f, kind, cell := b.flow, subject.AnyRequest, b.flow.batchCell(a.Batch, 0)
	m := stage.Message{Shape: stage.Attempt, From: f.cast.producers[0], To: b.host.ID, Cell: cell,
		Label: cell.Value, IsLost: a.Lost}
	if a.Lost && a.Accepted || !a.Lost && a.Message.Answer {
		kind, m.IsResponse, m.From, m.To = subject.AnyResponse, true, m.To, m.From
	}
	m.ID, m.Names = kind+"-"+number(int64(a.Batch.Request)), kind
	m.Say = sentence(f.in.Say("move."+kind), cell.Value)
	switch {
	case a.Lost:
		m.ID, m.Label = "lost-"+m.ID, f.in.Say("net.lost-"+kind)
		m.Say = sentence(m.Label, cell.Value)
		return m
	case m.IsResponse && slices.ContainsFunc(a.Message.Response.Parts, rejected):
		m.Label, m.Tone = f.in.Say("cluster.error"), stage.Bad
	case m.IsResponse:
		m.Label, m.Tone = "OK", stage.Good
	case a.Batch.Attempts > 0:
		m.Label = f.in.Say("requests.retry")
	case len(a.Batch.Records) > 1:
		m.Label += "…"
	}
	m.Done = f.progressOf(a.Message)
	return m
}

// addAbandoned has the requests that outlive their process, and returns the log's end after them.
func (b *draft) addAbandoned(model *stage.Model, attempts []world.Attempt) (end int64) {
	f := b.flow
	end = b.lane.After.EndOffset
	for _, m := range cluster.MessageList(f.World) {
		records := b.cargo(m)
		bringsRecords := len(records) > 0 && !m.Arrived && !f.fails(m)
		isAttempt := func(a world.Attempt) bool { return a.Message == m }
		if !bringsRecords || f.in.Steps.Tells(m.ID) || slices.ContainsFunc(attempts, isAttempt) {
			continue
		}
		cell := f.in.Cell(b.topic, &records[0])
		model.Messages = append(model.Messages, stage.Message{Shape: stage.Attempt, Cell: cell,
			From: f.cast.producers[0], To: b.host.ID, Batch: stage.NoBatch, Offset: end,
			Label: cell.Value, Done: f.progressOf(m)})
		end += int64(len(records))
	}
	return end
}

// batches has the records of a producer's attempts, under their numbers.
func (f *flow) batches(p *world.Producer, first int64) stage.Tray {
	tray := stage.Tray{Kind: stage.Batches, Count: int(p.Pending()), First: first}
	for i, a := range f.World.Attempts(p) {
		for j := range min(len(a.Batch.Records), f.layout.Places(0)) {
			held := stage.Received{Cell: f.in.Worded(f.batchCell(a.Batch, j)), Batch: i}
			held.ID = "send-" + number(int64(a.Batch.Records[j].Send))
			if a.Batch.BaseSeq >= 0 {
				held.Number = sequenceNumber(f.in, held.ID, int64(a.Batch.BaseSeq)+int64(j))
				held.Number.IsSolid = true
			}
			tray.Cells = append(tray.Cells, held)
		}
	}
	return tray
}

// addRemembered puts the numbers that a leader remembers above their records. Those of a producer's
// earlier processes give way to their PID. The title goes beside the leader's name.
func (s *partition) addRemembered(m *stage.Model) {
	f, row := s.flow,
		stage.Row{Name: "memory", Shape: stage.Pills, Rank: -1, Keep: stage.KeepLimits}
	if f.cast.lane != stage.AttemptsLane {
		return
	}
	if p := f.requester(); p != nil && s.columns != nil {
		l := s.lanes[0].After
		m.Hosts[0].Memory = stage.Text{ID: "memory", Names: stage.PartName("memory"), IsBold: true,
			Forms: f.memoryTitles(p, l), Tone: stage.State, Anchor: draw.End}
		for i := range l.Producers.Entries {
			known := &l.Producers.Entries[i]
			for _, batch := range known.Cached() {
				row.Marks = append(row.Marks, s.remembered(batch, known.ID)...)
			}
		}
	}
	m.Partitions[s.index].Rows = append(m.Partitions[s.index].Rows, row)
}

func (s *partition) remembered(batch log.CachedBatch, pid int64) (chips []stage.Mark) {
	for _, c := range s.columns.Cols {
		if !c.Single() || c.From < batch.FirstOffset() || c.From > batch.LastOffset {
			continue
		}
		chip := sequenceNumber(s.in, number(c.From),
			int64(batch.FirstSequence())+c.From-batch.FirstOffset())
		chip.Offset, chip.IsSolid = c.From, pid == s.flow.requester().Client.ProducerID.PID
		if !chip.IsSolid {
			chip.Labels, chip.Overhangs = []string{s.in.Say("net.pid", "pid", pid)}, true
			chip.Say = sentence(chip.Say, chip.Labels[0])
		}
		chips = append(chips, chip)
	}
	return chips
}

// memoryTitles tell what a log remembers of a producer's running process, the fullest first.
func (f *flow) memoryTitles(p *world.Producer, l *log.Log) []string {
	known, _ := l.Producers.Producer(p.Client.ProducerID.PID)
	switch {
	case len(l.Producers.Entries) == 0:
		return []string{f.in.Say("requests.no-state")}
	case known.Count == 0:
		return []string{f.in.Say("flow.remembers-old")}
	}
	numbers := remembered(&known)
	short := f.in.Say("flow.remembers", "n", numbers)
	return []string{f.in.Say("flow.remembers-of", "n", numbers, "pid", known.ID), short}
}

// recognisedOffsets lists, backwards, the last records whose retries a leader has not written.
func (f *flow) recognisedOffsets() (offsets []int64) {
	const most = 7
	if p := f.requester(); p != nil {
		for _, seen := range slices.Backward(f.World.Retries(p).Recognised) {
			offsets = append(offsets, latest(seen.To, int(min(seen.To-seen.From, most)))...)
		}
	}
	return offsets
}
