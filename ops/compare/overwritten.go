package compare

import (
	"bytes"
	"slices"
)

// stray is the first record of a transaction that consumers get from one replica only, because the
// replica that it names has missed the marker or has a wrong transaction index.
type stray struct {
	Divergence
	// until is where the transaction has ended at the latest.
	until int64
}

// noteStray looks at a record of one side. other is the same record on the other side, or nil.
func (c *comparison) noteStray(side int, x, other *item) {
	isStray := x.transactional && x.visible() && (other == nil || other.state == aborted)
	if !isStray || len(c.strays) == c.opt.Most {
		return
	}
	s := c.sides[side]
	d := Divergence{Kind: AbortedBecomesCommitted, Replica: side, Offset: x.offset,
		Producer: x.producer, Overwritten: true, WrongIndex: true}
	txn, found := covering(s.txns.unmarked[x.producer], &s.batch)
	switch {
	case x.misindexed:
		txn, _ = covering(s.txns.aborted[x.producer], &s.batch)
	case other != nil && other.misindexed:
		d.Kind, d.Replica = CommittedBecomesAborted, 1-side
		txn, _ = covering(c.sides[1-side].txns.served[x.producer], &s.batch)
	case found:
		d.WrongIndex = false
	default:
		return
	}
	if c.sides[1-side].refusalAt(x.offset) != nil ||
		slices.ContainsFunc(c.strays, func(earlier stray) bool {
			return earlier.Producer == d.Producer && earlier.until == txn.last
		}) {
		return
	}
	// The other replica still has the record too, so it may have missed the same marker.
	if other != nil && !d.WrongIndex {
		d.Doubt(CommittedBecomesAborted)
	}
	d.Readings[1-side].Offset = none
	d.Key, d.Readings[side] = s.recordAt(x.offset)
	c.strays = append(c.strays, stray{d, txn.last})
}

// addOverwritten reports the strays that the comparison of latest values has not found.
func (c *comparison) addOverwritten() {
	if c.report.More > 0 || c.sides[0].Unread+c.sides[1].Unread > 0 {
		return // the key may differ too, or the marker may be in a damaged batch
	}
	listed := slices.Clone(c.report.Found)
	for _, s := range c.strays {
		if !slices.ContainsFunc(listed, func(d Divergence) bool {
			sameKey := d.Key != nil && bytes.Equal(d.Key, s.Key)
			isInRange := d.Offset >= s.Offset && d.Offset < s.until
			return sameKey || isInRange && (d.Producer == s.Producer || d.Key == nil)
		}) {
			c.found(s.Divergence)
		}
	}
}
