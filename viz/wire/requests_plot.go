package wire

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/requestlog"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// spacing is the distances along the time axis, in points.
type spacing struct {
	pitch float32 // from one record to the next
	slope float32 // how far a message advances on its way
	tick  float32 // between two events on one side
	pause float32 // the length of a short wait; a long one takes up to twice that
	tile  float32 // a record outside the subject that no request has brought
}

// plot places what has happened so far along the time axis. The axis keeps the order of events on
// each side, and puts every effect after its cause. It is not to scale: a wait gets a stretch of
// its own, with its duration. Nothing in it depends on what will happen.
type plot struct {
	*scene
	spacing
	history *requestlog.Log
	logs    map[partID]*strip.Log

	trips  []*trip
	signs  []sign
	unsent []unsent
	pauses []pause
	stored []stored
	// extent is where the axis ends, and labelled the step from which things are named.
	extent   float32
	labelled int

	producer  rail
	leaders   map[partID]*rail
	byRequest map[int]*trip
	placed    map[view.BatchKey]bool
	last      requestlog.Moment // of the latest mark
	folded    int               // the retries that were left out since then
}

// rail is one side of the diagram.
type rail struct {
	last float32 // the latest event
	free float32 // where the next cell may begin
	next int64   // the first offset that has no place yet
}

// trip is a request with its response.
type trip struct {
	*requestlog.Request
	batchCells
	arrives, returns float32
	closed           bool // returns is final
	late             bool // its producer had stopped waiting when the response was under way
}

// batchCells is the records of a batch on the producer's side.
type batchCells struct {
	key     view.BatchKey
	part    partID
	records []view.SentRecord
	at      float32
}

// unsent is a batch that has not left the producer.
type unsent struct {
	batchCells
	lost, blocked bool
	step          int // in which it was lost
	shown         float32
}

// sign is an event of the producer itself.
type sign struct {
	text, config string // the key of a text, and the config that caused it
	tone         view.Tone
	at, shown    float32
	step         int
}

// pause is a wait of the producer.
type pause struct {
	from, to float32
	span     api.Time
	step     int
	retries  int // that happened in it and are not drawn
}

// stored is records that no drawn request has brought: one of the subject, or a run of others.
type stored struct {
	part      partID
	records   []*view.Record
	at, width float32
}

const (
	// batchCellsMost is how many records of a batch get a cell each. More are a pile.
	batchCellsMost = 4
	// tilesMost is how many tiles stand for a run of records.
	tilesMost = 10
	// pauseLeast is the shortest wait that is drawn as one.
	pauseLeast = api.Time(45 * api.Millisecond)
	// idleLeast is the same for a producer that has nothing to send.
	idleLeast = api.Time(api.Hour)
)

func (s *scene) newPlot(sp spacing) *plot {
	p := &plot{scene: s, spacing: sp, history: &s.in.Overview.Deliveries.Requests,
		logs: map[partID]*strip.Log{}, leaders: map[partID]*rail{}, byRequest: map[int]*trip{},
		placed: map[view.BatchKey]bool{}, labelled: s.in.Cue.From + 1}
	for _, id := range s.parts {
		p.leaders[id], p.logs[id] = &rail{}, s.leaderLog(id)
	}
	if len(p.history.Requests) > 0 {
		first := &p.history.Requests[0]
		p.store(partOf(first), first.LogEnd)
	}
	for i := range p.history.Marks {
		if m := &p.history.Marks[i]; s.reached(m.Moment) > 0 && p.draws(m) {
			p.add(m)
		}
	}
	p.finish()
	return p
}

// leaderLog is the log of a partition's leader; an empty one if there is none.
func (s *scene) leaderLog(id partID) *strip.Log {
	leader := cluster.LeaderOf(s.in.After, id.topic, id.part)
	after := cluster.Log(s.in.After, leader, id.topic, id.part)
	if after == nil {
		return &strip.Log{Node: leader, Topic: id.topic, Part: id.part}
	}
	before := cluster.Log(s.in.Before, leader, id.topic, id.part)
	if before == nil || s.in.Phase >= 1 {
		before = after
	}
	log := s.play.Log(leader, id.topic, id.part, before, after)
	return &log
}

func partOf(r *requestlog.Request) partID { return partID{r.Topic, r.Partition} }

// reached is how far an event has played: 0 before it, and 1 after it.
func (s *scene) reached(m requestlog.Moment) float32 {
	switch {
	case m.Step == 0 || m.Step > s.step:
		return 0
	case m.Step < s.step || m.Event >= len(s.play.Wins):
		return 1
	}
	return s.play.Wins[m.Event].Ease(s.in.Phase)
}

// draws reports whether a mark belongs to the diagram. It counts the retries that it leaves out.
func (p *plot) draws(m *requestlog.Mark) bool {
	since := 0
	if subject := p.in.Cue.Subject; subject != nil {
		since = subject.Since
	}
	if m.Kind > requestlog.Ended {
		return m.Client == p.client && m.Step > since && (len(p.trips) > 0 || !p.inSetup(m.Step))
	}
	r := &p.history.Requests[m.Request]
	if ended := max(r.Returned.Step, r.Lost.Step); ended > 0 && ended <= since {
		return false
	}
	if r.Client != p.client && !r.ByHand || p.leaders[partOf(r)] == nil {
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
	return i+1 < len(list) && list[i].Previous >= 0 && list[i].Verdict.Kind == event.Refused &&
		(list[i].Previous == i-1 || list[i-1].Previous < 0) &&
		list[i+1].Previous == i && p.reached(list[i+1].Sent) > 0
}

func (p *plot) add(m *requestlog.Mark) {
	p.wait(m.At, m.Step)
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

// place returns the middle of something of a width that comes next on a rail, not before from.
func (p *plot) place(r *rail, from, width float32) float32 {
	r.last = max(from, r.last+p.tick)
	if width > 0 {
		r.last = max(r.last, r.free+width/2)
		r.free = r.last + width/2
	}
	return r.last
}

// reach extends the axis, as far as what needs the room has appeared.
func (p *plot) reach(end, shown float32) {
	p.extent = max(p.extent, draw.Lerp(p.extent, end, shown))
}

// align starts all rails from one point, which it returns, and leaves a length free after it.
func (p *plot) align(length float32) (from float32) {
	rails := []*rail{&p.producer}
	for _, id := range p.parts {
		rails = append(rails, p.leaders[id])
	}
	for _, r := range rails {
		from = max(from, r.last+p.tick, r.free)
	}
	for _, r := range rails {
		r.last, r.free = from+length-p.tick, from+length
	}
	p.reach(from+length, 1)
	return from
}

// wait adds a pause if much time has passed since the latest mark.
func (p *plot) wait(until api.Time, step int) {
	span := until - p.last.At
	if p.last.Step == 0 || span < pauseLeast || span < idleLeast && !p.pendingAfter(p.last.Step) {
		return
	}
	times := float64(span) / float64(pauseLeast)
	length := p.pause * float32(min(2*(times-1), 1)*min(0.95+math.Log10(times)/3, 2))
	if p.folded > 0 { // for a second line
		length = 2 * p.pause
	}
	from := p.align(length)
	p.pauses = append(p.pauses,
		pause{from: from, to: from + length, span: span, step: step, retries: p.folded})
	p.folded = 0
}

// pendingAfter reports whether the producer has a batch without a result after a step.
func (p *plot) pendingAfter(step int) bool {
	return slices.ContainsFunc(p.in.Overview.Deliveries.Batches, func(b view.Batch) bool {
		return b.Client == p.client && b.Made <= step && (b.Ended == 0 || b.Ended > step)
	})
}

// cellCount is how many cells a batch takes.
func (b *batchCells) cellCount() int {
	if len(b.records) > batchCellsMost {
		return 1
	}
	return max(len(b.records), 1)
}

func (p *plot) widthOf(b *batchCells) float32 { return float32(b.cellCount()) * p.pitch }

func (p *plot) send(m *requestlog.Mark) {
	r := &p.history.Requests[m.Request]
	t := &trip{Request: r}
	t.key, t.part = view.BatchKey{Client: r.Client, Life: r.Life, Id: r.Batch}, partOf(r)
	if b := p.in.Overview.Deliveries.Find(t.key); b != nil {
		t.records = b.Records
	}
	if n := len(p.pauses); n > 0 && p.pauses[n-1].step == m.Step && r.Previous >= 0 {
		if back := p.history.Requests[r.Previous].Returned; back.Step > 0 && back.Step < m.Step {
			p.pauses[n-1].span = max(p.pauses[n-1].span, m.At-back.At) // the whole backoff
		}
	}
	p.store(t.part, r.LogEnd)
	width := p.widthOf(&t.batchCells)
	t.at = p.place(&p.producer, 0, width)
	t.arrives = p.place(p.leaders[t.part], t.at+p.slope, width)
	p.reach(t.arrives+width/2, p.reached(m.Moment))
	p.trips, p.byRequest[m.Request], p.placed[t.key] = append(p.trips, t), t, true
	if p.concerns(t) {
		p.labelled = min(p.labelled, m.Step)
	}
}

// catchUp moves the arrival of a request that was under way during a pause to after that pause.
func (p *plot) catchUp(t *trip) {
	if n := len(p.pauses); n > 0 && t.arrives < p.pauses[n-1].to {
		width := p.widthOf(&t.batchCells)
		t.arrives = p.place(p.leaders[t.part], 0, width)
		p.reach(t.arrives+width/2, 1)
	}
}

// close finds where a response reaches the producer, or would have.
func (p *plot) close(t *trip) {
	if t.closed || p.reached(t.Answered) == 0 {
		return
	}
	t.closed = true
	from := t.arrives + p.tick + p.slope
	if t != p.trips[len(p.trips)-1] { // or it would seem to answer a later request
		from = max(from, p.producer.free)
	}
	t.returns = p.place(&p.producer, from, 0)
	p.reach(t.returns, p.reached(t.Answered))
}

func (p *plot) addSign(m *requestlog.Mark) {
	s := sign{tone: view.ToneGone, shown: p.reached(m.Moment), step: m.Step}
	switch m.Kind {
	case requestlog.TimedOut:
		s.text, s.config, s.tone = "requests.timeout", "request.timeout.ms", view.ToneWait
	case requestlog.Disconnected:
		s.text, s.tone = "requests.disconnected", view.ToneWait
	case requestlog.GaveUp:
		s.text = "requests.gave-up"
		if m.Cause.Why == why.FailDeadline {
			s.config = "delivery.timeout.ms"
		}
	case requestlog.Crashed:
		s.text = "requests.crashed"
	default:
		s.text, s.tone = "requests.restarted", view.TonePlain
	}
	for _, t := range p.trips {
		answered := t.Answered.Step > 0 && t.Answered.Step < m.Step
		if m.Kind != requestlog.GaveUp && !t.closed && answered {
			t.late = m.Kind == requestlog.TimedOut
			p.close(t)
		}
	}
	for _, b := range p.in.Overview.Deliveries.Batches {
		if b.Client == p.client && b.Ended == m.Step && b.Fate != view.FateSplit &&
			b.Fate != view.FateAcked {
			cells := batchCells{key: b.BatchKey, part: partID{b.Topic, b.Part}, records: b.Records}
			lost := m.Step <= p.in.Told()
			p.hold(unsent{batchCells: cells, lost: lost, step: m.Step, shown: 1})
		}
	}
	p.holdCalls(func(b *requestlog.Blocked) bool { return b.Lost && b.Until == m.Step })
	length := p.pitch
	if !p.up {
		length = p.signWidth(s.text) + p.tick/2
	}
	s.at = p.place(&p.producer, p.producer.last+length/2, length)
	p.reach(p.producer.free, s.shown)
	p.signs = append(p.signs, s)
}

// signWidth is that of a sign with the text of a key.
func (p *plot) signWidth(key string) float32 {
	return p.T.Words(theme.Body).Bold().Width(p.in.Say(key)) + 16
}

// hold places a batch that has not been sent, unless it has a place.
func (p *plot) hold(u unsent) {
	if p.placed[u.key] {
		return
	}
	p.placed[u.key] = true
	u.at = p.place(&p.producer, 0, p.widthOf(&u.batchCells))
	p.reach(p.producer.free, u.shown)
	p.unsent = append(p.unsent, u)
}

// holdCalls places the records of blocked calls of send. They have no batch, and so no valid key.
func (p *plot) holdCalls(pick func(*requestlog.Blocked) bool) {
	for i := range p.history.Blocked {
		b := &p.history.Blocked[i]
		if b.Client != p.client || !pick(b) {
			continue
		}
		record := view.SentRecord{Key: view.Clip(b.Record.Key), Value: view.Clip(b.Record.Value),
			NoKey: b.Record.Key == nil, Null: b.Record.Value == nil}
		cells := batchCells{key: view.BatchKey{Id: api.BatchID(-1 - i)},
			part: partID{b.TP.Topic, b.TP.Partition}, records: []view.SentRecord{record}}
		p.hold(unsent{batchCells: cells, blocked: true, lost: b.Lost && b.Until <= p.in.Told(),
			step: b.Until, shown: 1})
	}
}

// finish places what is still open: the current wait, messages in flight and buffered batches.
func (p *plot) finish() {
	p.wait(p.time(), p.step)
	for _, t := range p.trips {
		if p.reached(t.Arrived) == 0 && p.reached(t.Lost) == 0 {
			p.catchUp(t)
		}
		p.close(t)
	}
	for _, id := range p.parts {
		p.store(id, math.MaxInt64)
	}
	if p.in.Phase < 1 {
		p.holdRows(p.rowsOf(p.in.Before, p.step-1, p.client), 1)
	}
	p.holdRows(p.rowsOf(p.in.After, p.step, p.client), p.turn(p.client))
	p.holdCalls(func(b *requestlog.Blocked) bool {
		return b.From <= p.step && (b.Until == 0 || b.Until > p.step)
	})
}

func (p *plot) holdRows(rows []row, shown float32) {
	for _, r := range rows {
		if r.state == rowQueued || r.state == rowSent {
			cells := batchCells{key: r.key, part: partID{r.topic, r.part}, records: r.recs}
			p.hold(unsent{batchCells: cells, shown: shown})
		}
	}
}
