package wire

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// spacing is how a plot uses the width. Its distances are in points.
type spacing struct {
	cell, gap float32 // the width of a record, and the space after it
	slope     float32 // how far a message advances on its way
	wait      float32 // the length of a wait
	tile      float32 // the width of records outside the subject that no request has brought
	// stacked puts two events of the producer in one column.
	stacked bool
	// untimed leaves out the time axis, and with it the waits.
	untimed bool
	// byBatch gives each batch one column for all its attempts. The plot is untimed then.
	byBatch bool
	// numbers gives each stored batch that the leader may remember a column.
	numbers bool
	// logsAlone leaves out the producer and its requests.
	logsAlone bool
}

// plot puts what has happened so far into columns. From left to right they keep the order of the
// producer's events and that of each log. They are not to scale.
type plot struct {
	*scene
	spacing
	history *requestlog.Log
	logs    map[partID]*strip.Log

	trips  []*trip
	signs  []*sign
	unsent []unsent
	stored []stored
	// The story begins at lead, after records that can be left out. The next column begins at free,
	// and extent is the end of what has appeared.
	lead, free, extent float32
	// logExtent is the end of the longest log's last place.
	logExtent float32

	unplaced  map[partID]int64 // the first offset that has no column yet
	byRequest map[int]*trip
	placed    map[view.BatchKey]bool
	last      requestlog.Moment // of the latest mark
	folded    int               // the retries that were left out since then
}

// column is a stretch of the plot. On the leader's side it stands a slope further.
type column struct{ from, width float32 }

func (c column) middle() float32 { return c.from + c.width/2 }
func (c column) end() float32    { return c.from + c.width }

// trip is a request with its response.
type trip struct {
	*requestlog.Request
	batchCells
	index    int    // among the requests of the run
	arrives  column // its own, unless it was held up on its way
	place    column // in the log, if it writes
	returns  float32
	closed   bool // returns is final
	late     bool // its producer had stopped waiting when the response was under way
	replaced bool // a retry has taken over its column
}

// batchCells is the records of a batch on the producer's side.
type batchCells struct {
	column
	key     view.BatchKey
	part    partID
	records []view.SentRecord
}

// unsent is a batch that has not left the producer.
type unsent struct {
	batchCells
	lost, blocked bool
	shown         float32
	// told is set if it has left after all, in a request that only the steps know.
	told *row
}

const (
	// batchCellsMost is how many records of a batch get a cell each. More are a pile.
	batchCellsMost = 4
	// turnaround is the distance between a request's arrival and its response, in points.
	turnaround = 14
)

func (s *scene) newPlot(sp spacing) *plot {
	p := &plot{scene: s, spacing: sp, history: &s.in.Overview.Deliveries.Requests,
		logs: map[partID]*strip.Log{}, unplaced: map[partID]int64{}, byRequest: map[int]*trip{},
		placed: map[view.BatchKey]bool{}, free: -sp.slope}
	for _, id := range s.parts {
		p.logs[id] = s.leaderLog(id)
	}
	if !sp.logsAlone {
		p.storeEarlier()
		for i := range p.history.Marks {
			if m := &p.history.Marks[i]; s.reached(m.Moment) > 0 && p.draws(m) {
				p.add(m)
			}
		}
		p.finishTrips()
	}
	for _, id := range p.parts {
		p.store(id, math.MaxInt64)
	}
	if !sp.logsAlone {
		p.holdBuffered()
	}
	p.packLogs()
	return p
}

func partOf(r *requestlog.Request) partID { return partID{r.Topic, r.Partition} }

// lastStep is the step of the last thing that happens to a request.
func lastStep(r *requestlog.Request) int {
	return max(r.Sent.Step, r.Handled.Step, r.Returned.Step, r.Lost.Step)
}

// onStage reports whether a request belongs to the scene.
func (p *plot) onStage(r *requestlog.Request) bool {
	isFromCast := r.Client == p.client || r.ByHand
	return !p.logsAlone && lastStep(r) > p.since() && isFromCast && p.logs[partOf(r)] != nil
}

// draws reports whether a mark belongs to the diagram. It counts the retries that it leaves out.
func (p *plot) draws(m *requestlog.Mark) bool {
	if m.Kind > requestlog.Ended {
		return m.Client == p.client && m.Step > p.since() &&
			(len(p.trips) > 0 || !p.inSetup(m.Step))
	}
	if !p.onStage(&p.history.Requests[m.Request]) {
		return false
	}
	if !p.repeats(m.Request) {
		return true
	}
	if m.Kind == requestlog.Sent {
		p.folded++
	}
	return false
}

// inSetup reports whether the next record after a step is written without a visible request.
func (p *plot) inSetup(step int) bool {
	deliveries := p.in.Overview.Deliveries
	i := slices.IndexFunc(deliveries.Sends, func(s view.Send) bool { return s.Step > step })
	return i >= 0 && !deliveries.Pending(&deliveries.Sends[i], deliveries.Sends[i].Step)
}

// repeats reports whether a request is a rejected retry that the next request has repeated.
func (p *plot) repeats(i int) bool {
	list := p.history.Requests
	isRepeated := i+1 < len(list) && list[i+1].Previous == i
	if !isRepeated {
		return false
	}
	isRejectedRetry := list[i].Previous >= 0 && list[i].Verdict.Kind == event.Refused
	return isRejectedRetry && (list[i].Previous == i-1 || list[i-1].Previous < 0) &&
		p.reached(list[i+1].Sent) > 0
}

func (p *plot) add(m *requestlog.Mark) {
	// Stacked under delivery.timeout.ms, the last short backoff would read as its value.
	if m.Kind != requestlog.GaveUp || !p.stacked || m.At-p.last.At >= waitLong {
		p.addWait(m.At)
	}
	p.last = m.Moment
	t := p.byRequest[m.Request]
	switch m.Kind {
	case requestlog.Sent:
		p.send(m)
	case requestlog.Arrived:
		p.catchUp(t)
	case requestlog.Ended:
		p.close(t)
	default:
		p.addSign(m)
	}
}

// cellCount is how many cells a batch takes.
func (b *batchCells) cellCount() int {
	if len(b.records) > batchCellsMost {
		return 1
	}
	return max(len(b.records), 1)
}

// next adds a column. The plot extends to it as far as it has appeared.
func (p *plot) next(width, shown float32) column {
	c := column{from: max(p.free, 0), width: width}
	p.free = c.end() + p.gap
	p.reach(c.end(), shown)
	return c
}

func (p *plot) reach(end, shown float32) {
	p.extent = max(p.extent, draw.Lerp(p.extent, end, shown))
}

// nextBatch adds the column of a batch, clear of the responses to earlier ones.
func (p *plot) nextBatch(b *batchCells, shown float32) column {
	p.passResponses()
	return p.next(float32(b.cellCount())*(p.cell+p.gap)-p.gap, shown)
}

// passResponses moves the next column past the responses that have returned.
func (p *plot) passResponses() {
	for _, t := range p.trips {
		if t.closed && t.returns > p.free {
			p.free = draw.Lerp(p.free, t.returns+p.gap, p.reached(t.Returned))
		}
	}
}

func (p *plot) send(m *requestlog.Mark) {
	r := &p.history.Requests[m.Request]
	t := &trip{Request: r, index: m.Request}
	t.key, t.part = view.BatchKey{Client: r.Client, Life: r.Life, Id: r.Batch}, partOf(r)
	if b := p.in.Overview.Deliveries.Find(t.key); b != nil {
		t.records = b.Records
	}
	for _, named := range r.Named {
		r := view.SentAs(&record.Record{Key: []byte(named.Key), Value: []byte(named.Value)})
		r.NoKey, r.Null = named.NoKey, named.Null
		t.records = append(t.records, r)
	}
	p.measureBackoff(r)
	p.store(t.part, r.LogEnd)
	if earlier := p.sharesColumn(t); earlier != nil {
		t.column, earlier.replaced = earlier.column, true
	} else {
		t.column = p.nextBatch(&t.batchCells, 0)
	}
	t.arrives = t.column
	p.reach(t.end()+p.slope, p.reached(m.Moment))
	p.trips = append(p.trips, t)
	p.byRequest[m.Request], p.placed[t.key] = t, true
}

// sharesColumn returns the attempt whose column a retry takes over. A retry that is written needs a
// new one if the log has already got as far as that.
func (p *plot) sharesColumn(t *trip) *trip {
	for _, earlier := range slices.Backward(p.trips) {
		if !p.byBatch || t.ByHand || earlier.key != t.key {
			continue
		}
		passed := slices.ContainsFunc(p.trips,
			func(o *trip) bool { return o.writes() && o.from >= earlier.from }) ||
			slices.ContainsFunc(p.stored, func(s stored) bool { return s.from > earlier.from })
		if t.writes() && passed {
			return nil
		}
		return earlier
	}
	return nil
}

func byColumn(a, b *trip) int { return cmp.Compare(a.from, b.from) }

func (t *trip) writes() bool { return t.Verdict.Kind == event.Appended }

// catchUp moves the arrival of a request that was under way during a wait, or that a later write
// has overtaken, to after that.
func (p *plot) catchUp(t *trip) {
	overtook := func(o *trip) bool {
		writeSameLog := t.writes() && o.writes() && o.part == t.part
		return writeSameLog && o.arrives.from > t.arrives.from && o.Handled.Step < t.Arrived.Step
	}
	if slices.ContainsFunc(p.trips, overtook) || slices.ContainsFunc(p.signs,
		func(s *sign) bool { return s.span > 0 && s.from > t.arrives.from }) {
		t.arrives = p.next(t.width, 1)
		p.reach(t.arrives.end()+p.slope, 1)
	}
}

// close finds where a response reaches the producer, or would have.
func (p *plot) close(t *trip) {
	if t.closed || p.reached(t.Answered) == 0 {
		return
	}
	t.returns = t.arrives.middle() + turnaround + 2*p.slope
	if !p.untimed {
		t.returns = max(t.returns, p.free)
		for _, o := range p.trips {
			if o.closed {
				t.returns = max(t.returns, o.returns+turnaround)
			}
		}
	}
	t.closed = true
	p.reach(t.returns, p.reached(t.Answered))
}

// finishTrips places what is still open: the current wait, and messages in flight.
func (p *plot) finishTrips() {
	p.addWait(p.time())
	for _, t := range p.trips {
		if p.reached(t.Arrived) == 0 && p.reached(t.Lost) == 0 {
			p.catchUp(t)
		}
		p.close(t)
	}
	p.addStanding()
}

// hold places a batch that has not been sent, unless it has a place.
func (p *plot) hold(u unsent) {
	if !p.placed[u.key] {
		p.placed[u.key] = true
		u.column = p.nextBatch(&u.batchCells, u.shown)
		p.unsent = append(p.unsent, u)
	}
}

// holdEnded places what the producer loses in a step without ever having sent it.
func (p *plot) holdEnded(step int) {
	for _, b := range p.in.Overview.Deliveries.Batches {
		if b.Client == p.client && b.Ended == step && b.Fate != view.FateSplit &&
			b.Fate != view.FateAcked {
			cells := batchCells{key: b.BatchKey, part: partID{b.Topic, b.Part}, records: b.Records}
			p.hold(unsent{batchCells: cells, lost: step <= p.in.Told(), shown: 1})
		}
	}
	p.holdCalls(func(b *requestlog.Blocked) bool { return b.Lost && b.Until == step })
}

// holdBuffered places what the producer has yet to send.
func (p *plot) holdBuffered() {
	if p.in.Phase < 1 {
		p.holdRows(p.rowsOf(p.in.Before, p.step-1, p.client), 1)
	}
	p.holdRows(p.rowsOf(p.in.After, p.step, p.client), p.turn(p.client))
	p.holdCalls(func(b *requestlog.Blocked) bool {
		return b.From <= p.step && (b.Until == 0 || b.Until > p.step)
	})
}

// holdCalls places the records of blocked calls of send. They have no batch, and so no valid key.
func (p *plot) holdCalls(pick func(*requestlog.Blocked) bool) {
	for i := range p.history.Blocked {
		b := &p.history.Blocked[i]
		if b.Client != p.client || !pick(b) {
			continue
		}
		record := view.SentAs(&b.Record)
		cells := batchCells{key: view.BatchKey{Id: api.BatchID(-1 - i)},
			part: partID{b.TP.Topic, b.TP.Partition}, records: []view.SentRecord{record}}
		p.hold(unsent{batchCells: cells, blocked: true, lost: b.Lost && b.Until <= p.in.Told(),
			shown: 1})
	}
}

func (p *plot) holdRows(rows []row, shown float32) {
	for _, r := range rows {
		if r.state == rowQueued || r.state == rowSent {
			cells := batchCells{key: r.key, part: partID{r.topic, r.part}, records: r.recs}
			if p.in.Steps != nil && r.state == rowSent && !p.hasRequest(r.key) {
				p.holdTold(unsent{batchCells: cells, shown: shown, told: &r})
			} else {
				p.hold(unsent{batchCells: cells, shown: shown})
			}
		}
	}
}
