package compare

import (
	"slices"
	"sort"
)

// refusal is a batch with a valid CRC whose records exceed one of Highwater's limits.
type refusal struct {
	first, last int64
	crc         uint32
	size        int
	state       state
}

func (s *side) refusalIndex(offset int64) int {
	return sort.Search(len(s.refused), func(i int) bool { return s.refused[i].last >= offset })
}

// refusalAt returns the refused batch that covers an offset, or nil.
func (s *side) refusalAt(offset int64) *refusal {
	if i := s.refusalIndex(offset); i < len(s.refused) && s.refused[i].first <= offset {
		return &s.refused[i]
	}
	return nil
}

// refuse remembers the batch at hand, so that it is not decoded again.
func (s *side) refuse(reason string) {
	e := &s.batch
	r := refusal{e.BaseOffset, e.LastOffset(), e.CRC, e.Size(), s.txns.state(e)}
	if e.Legacy() { // only its records tell where a compressed message set begins
		r.first = min(r.first, s.after)
	}
	s.refused = slices.Insert(s.refused, s.refusalIndex(r.last), r)
	s.TooLarge++
	if s.Limit == "" {
		s.Limit, s.LimitOffset = reason, r.first
	}
}

// blindSpots says how far refused batches may hold a key's newest record, or none.
type blindSpots struct {
	// own is, for each replica, the last offset of a refused batch that the other one lacks.
	own [2]int64
	// shared is the last offset of a refused batch that is the same in both.
	shared int64
}

func (c *comparison) blindSpots() blindSpots {
	b := blindSpots{[2]int64{none, none}, none}
	for i, s := range c.sides {
		for _, r := range s.refused {
			switch twin := c.sides[1-i].refusalAt(r.last); {
			case r.state != committed:
			case twin != nil && *twin == r:
				b.shared = r.last
			default:
				b.own[i] = r.last
			}
		}
	}
	return b
}

// dropUnknown removes the keys that may differ only because one replica's batch was refused.
func (c *comparison) dropUnknown(keys []newest) []newest {
	b := c.blindSpots()
	return slices.DeleteFunc(keys, func(n newest) bool {
		offset := max(n.at[0], n.at[1]) >> 1
		if c.opt.Uncompacted {
			return c.sides[0].refusalAt(offset) != nil || c.sides[1].refusalAt(offset) != nil
		}
		return offset <= max(b.own[0], b.own[1])
	})
}

// markUnconfirmed marks the keys that a later refused batch may overwrite in both replicas.
func (c *comparison) markUnconfirmed() {
	shared := c.blindSpots().shared
	for i := range c.report.Found {
		d := &c.report.Found[i]
		d.Unconfirmed = !c.opt.Uncompacted && d.Key != nil &&
			max(d.Readings[0].Offset, d.Readings[1].Offset) < shared
	}
}
