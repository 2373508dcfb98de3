package compare

import "highwater/ops/inspect"

// Defaults of Options.
const (
	keysHeld = 1 << 20
	mostTold = 50
)

// comparison is one comparison under way.
type comparison struct {
	opt    Options
	report *Report
	sides  [2]*side
	files  [2][]inspect.File
	// walked says that the logs were read once, and what is counted has been counted.
	walked bool
	// strays are the transactions that one replica is known to get wrong.
	strays []stray
}

// Replicas compares two directories of one partition.
func Replicas(a, b Replica, opt Options) *Report {
	if opt.Keys <= 0 {
		opt.Keys = keysHeld
	}
	if opt.Most <= 0 {
		opt.Most = mostTold
	}
	c := &comparison{opt: opt, report: &Report{options: opt},
		files: [2][]inspect.File{a.Files, b.Files}}
	c.sides[0], c.sides[1] = survey(a), survey(b)
	c.sides[0].each, c.sides[1].each = opt.Uncompacted, opt.Uncompacted
	c.findLostStart([2]int64{a.Start, b.Start})
	c.catchUp()
	for i, s := range c.sides {
		s.readIndexes(c.files[i])
	}
	c.stuck()
	c.tables()
	c.markUnconfirmed()
	c.addOverwritten()
	// Of two different histories, either may be the right one.
	if !c.report.Same() && (c.report.Others > 0 || c.forked()) {
		for i := range c.report.Found {
			d := &c.report.Found[i]
			d.Doubt(d.Alternative())
		}
	}
	for _, s := range c.sides {
		s.Unread += s.TooLarge
	}
	// A rebuilt replica derives its index from the markers, so it would differ from such a source.
	for i := range c.report.Found {
		if d := &c.report.Found[i]; c.sides[1-d.Replica].Misindexed > 0 && !d.Ambiguous() {
			d.Doubt(RecordMissing)
		}
	}
	c.report.Sides = [2]Side{c.sides[0].Side, c.sides[1].Side}
	c.report.txns = [2]txns{c.sides[0].txns, c.sides[1].txns}
	return c.report
}

// survey reads a replica for its transactions, and for where it begins and ends.
func survey(r Replica) *side {
	logs := inspect.Logs(r.Files)
	s := &side{Side: Side{Name: r.Name, Start: r.Start}, txns: newTxns(),
		pieces: []piece{{logs: logs}}}
	if len(logs) > 0 {
		s.Start = max(r.Start, inspect.BaseOffset(logs[0].Name))
		s.End = max(s.Start, inspect.BaseOffset(logs[len(logs)-1].Name))
	}
	for s.rewind(); s.advance(); {
		s.Batches++
		s.End = max(s.End, s.batch.NextOffset())
		s.txns.take(&s.batch)
	}
	s.Stable, s.Unread = s.txns.stable(s.End), s.skipped
	if r.CheckpointedEnd > s.End && s.Unread == 0 {
		s.LostUpTo = r.CheckpointedEnd
	}
	return s
}

// catchUp lets the replica that ends earlier go on with what the other one has behind its end, as
// it will when it fetches.
func (c *comparison) catchUp() {
	a, b := c.sides[0], c.sides[1]
	c.report.From = max(a.Start, b.Start)
	c.report.Ruler = newRuler(c.report.From, max(a.End, b.End))
	short, long := a, b
	if a.End > b.End {
		short, long = b, a
	}
	rest := piece{logs: long.pieces[0].logs, from: short.End}
	for i := range c.sides {
		c.sides[i].pieces[0].from = c.report.From
	}
	if short.End < long.End {
		short.left, short.in = []piece{rest}, nil
		for short.advance() {
			short.txns.take(&short.batch)
		}
		rest.from = max(rest.from, c.report.From)
		short.pieces = append(short.pieces, rest)
	}
}

// stuck tells of transactions that stay open in one replica only. One that began before the log
// start of the other has gone there by retention, unless its marker is still there.
func (c *comparison) stuck() {
	var traces [2][]*trace
	for i, s := range c.sides {
		for _, o := range s.txns.hanging() {
			since := c.sides[1-i].txns.openSince(o.producer)
			if since < 0 || since > o.first {
				t := newTrace(o.first, o.producer, o.epoch)
				traces[i] = append(traces[i], &t)
			}
		}
	}
	lastGaps := c.followTransactions(traces)
	for i, s := range c.sides {
		other := c.sides[1-i]
		for _, t := range traces[i] {
			if t.offset < c.report.From && t.first == noMarker {
				continue
			}
			d := Divergence{Kind: StuckLSO, Replica: i, Offset: t.offset, Producer: t.producer}
			d.Readings[i].Offset, d.Readings[1-i].Offset = s.Stable, other.Stable
			// No cleaner passes an open transaction, so a later gap shows that it had ended.
			// Without any sign it may be open, and the other replica may have lost its records.
			compactedPast := lastGaps[i] > t.offset && !c.opt.Uncompacted &&
				other.txns.openSince(t.producer) < 0
			if t.first == noMarker && !t.ended && !compactedPast {
				d.Doubt(RecordMissing)
			}
			c.found(d)
		}
	}
}

// found keeps a divergence, or only counts it.
func (c *comparison) found(d Divergence) {
	if len(c.report.Found) >= c.opt.Most {
		c.report.More++
		return
	}
	c.report.Found = append(c.report.Found, d)
}

// other notes that the replicas hold different records at one offset. Only the first is told.
func (c *comparison) other(x, y *item) {
	if c.walked {
		return
	}
	if c.report.Others++; c.report.Others == 1 {
		d := Divergence{Kind: OtherRecord, Replica: 1, Offset: x.offset, Producer: x.producer}
		d.Doubt(OtherRecord)
		c.found(d)
		c.report.firstOthers = [2]string{c.sides[0].describe(x), c.sides[1].describe(y)}
	}
}

// visitor hears of the records of both replicas in the order of their offsets.
type visitor interface {
	// busy tells that it must hear of records in batches that are equal, too.
	busy() bool
	// both is a record that both have, one a record that only one has.
	both(x, y *item)
	one(side int, x *item)
}

// walk reads both replicas side by side.
func (c *comparison) walk(v visitor) {
	a, b := c.sides[0], c.sides[1]
	a.rewind()
	b.rewind()
	for {
		hasA, hasB := a.ready(), b.ready()
		if !hasA && !hasB {
			break
		}
		if a.pending && b.pending {
			c.count()
			if !v.busy() && c.equal() && (c.walked || !c.report.Ruler.fine()) {
				c.spread()
				a.skip()
				b.skip()
				continue
			}
		}
		a.decode()
		b.decode()
		switch {
		case hasA && len(a.items) == 0 || hasB && len(b.items) == 0: // an empty batch
		case !hasB || hasA && a.items[0].offset < b.items[0].offset:
			c.one(v, 0, &a.items[0])
			a.items = a.items[1:]
		case !hasA || b.items[0].offset < a.items[0].offset:
			c.one(v, 1, &b.items[0])
			b.items = b.items[1:]
		default:
			c.both(v, &a.items[0], &b.items[0])
			a.items, b.items = a.items[1:], b.items[1:]
		}
	}
	c.walked = true
	a.Misindexed, b.Misindexed = a.misindexed, b.misindexed
	a.Unread, b.Unread = max(a.Unread, a.skipped), max(b.Unread, b.skipped)
}

// one and both tell a visitor of records, and enter them on the ruler in the first walk.
func (c *comparison) one(v visitor, side int, x *item) {
	if !c.walked {
		c.report.Ruler.only(side, x.offset)
		c.noteStray(side, x, nil)
	}
	v.one(side, x)
}

func (c *comparison) both(v visitor, x, y *item) {
	if !c.walked {
		c.report.Ruler.both(x.offset)
		if x.state != y.state && x.key == y.key {
			c.noteStray(0, x, y)
			c.noteStray(1, y, x)
		}
	}
	v.both(x, y)
}

// spread enters the two equal batches at hand.
func (c *comparison) spread() {
	if !c.walked {
		c.report.Ruler.spread(&c.sides[0].batch)
	}
}

// count notes in the first walk how the two batches at hand differ without a reader noticing.
func (c *comparison) count() {
	a, b := &c.sides[0].batch, &c.sides[1].batch
	switch {
	case c.walked || a.BaseOffset != b.BaseOffset || a.LastOffset() != b.LastOffset():
	case a.CRC != b.CRC || a.Size() != b.Size():
		c.report.Rewritten++
		if full(a) && full(b) && a.MaxTimestamp != b.MaxTimestamp {
			c.report.Retimed++
		}
	case a.LeaderEpoch != b.LeaderEpoch:
		c.report.Epochs++
	}
}

// full tells that the cleaner has taken no record of a batch.
func full(e *inspect.Entry) bool { return e.Count == e.LastOffsetDelta+1 }

// equal tells that the two batches at hand are the same and mean the same. The CRC covers neither
// the base offset nor the leader epoch.
func (c *comparison) equal() bool {
	a, b := c.sides[0], c.sides[1]
	return a.batch.BaseOffset == b.batch.BaseOffset && a.batch.CRC == b.batch.CRC &&
		a.batch.Size() == b.batch.Size() && a.txns.state(&a.batch) == b.txns.state(&b.batch)
}
