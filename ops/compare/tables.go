package compare

import (
	"cmp"
	"slices"
)

// newest is where the newest readable record of a key lies in each replica: twice the offset, and
// one more for a tombstone; none where there is none, or where it is not known to differ.
type newest struct {
	key uint64
	at  [2]int64
}

const none int64 = -1

func (x *item) place() int64 {
	if x.null {
		return x.offset<<1 | 1
	}
	return x.offset << 1
}

// gone tells that a reader gets no value.
func gone(place int64) bool { return place < 0 || place&1 == 1 }

// share are the keys whose hash ends with certain bits. When there are too many to be held at once,
// the logs are read again for each share.
type share struct {
	bits uint
	end  uint64
}

func (s share) has(key uint64) bool { return key&(1<<s.bits-1) == s.end }

// differing finds the keys whose newest record is not the same in both replicas.
type differing struct {
	c    *comparison
	most int
	share
	// later are the shares that did not fit.
	later []share
	at    map[uint64]int
	list  []newest
	free  []int
	// resolving says that list is complete, and that each record of a key in it counts.
	resolving bool
}

func (d *differing) busy() bool { return len(d.at) > 0 }

// both: the record is the newest of its key in both, unless a transaction hides it in one. Where
// one has not decided yet, the stuck transaction is told, not each of its records.
func (d *differing) both(x, y *item) {
	if x.control && y.control {
		return
	}
	if x.state == committed || y.state == committed {
		d.noteOpenDelete(0, x)
		d.noteOpenDelete(1, y)
	}
	same := x.key == y.key && x.value == y.value && x.null == y.null && x.control == y.control
	switch {
	case !same:
		d.c.other(x, y)
		d.forget(x.key)
		d.forget(y.key)
	case x.state != committed && y.state != committed:
	case x.state == aborted && y.state == committed:
		d.c.exposed(1)
		d.note(1, y)
	case x.state == committed && y.state == aborted:
		d.c.exposed(0)
		d.note(0, x)
	case d.resolving:
		d.note(0, x)
		d.note(1, y)
	default:
		d.forget(x.key)
	}
}

// one: only this replica has the record. One without a key was cleaned away in the other, or lost.
func (d *differing) one(side int, x *item) {
	if !x.visible() {
		return
	}
	if !d.c.walked && d.c.sides[1-side].refusalAt(x.offset) == nil {
		d.c.sides[side].Only++
		if x.keyless {
			d.c.sides[side].Keyless++
		}
	}
	d.noteOpenDelete(side, x)
	if !x.keyless || d.c.opt.Uncompacted {
		d.note(side, x)
	}
}

// noteOpenDelete finds a tombstone whose marker a lagging replica does not have yet.
func (d *differing) noteOpenDelete(side int, x *item) {
	own, other := d.c.sides[side], d.c.sides[1-side]
	if x.null && x.transactional && x.offset >= own.Stable && own.End < other.End {
		d.c.report.guessedDelete[side] = true
	}
}

// note takes a record as the newest of its key in one replica.
func (d *differing) note(side int, x *item) {
	i, ok := d.at[x.key]
	switch {
	case ok:
	case d.resolving || !d.has(x.key):
		return
	case len(d.free) > 0:
		i = d.free[len(d.free)-1]
		d.free = d.free[:len(d.free)-1]
	default:
		i = len(d.list)
		d.list = append(d.list, newest{})
	}
	if !ok {
		d.at[x.key] = i
		d.list[i] = newest{key: x.key, at: [2]int64{none, none}}
	}
	d.list[i].at[side] = x.place()
	if len(d.at) > d.most {
		d.split()
	}
}

// forget drops a key whose newest record is the same in both.
func (d *differing) forget(key uint64) {
	i, ok := d.at[key]
	if !ok || d.resolving {
		return
	}
	delete(d.at, key)
	d.list[i] = newest{}
	d.free = append(d.free, i)
}

// split keeps one half of the keys for now.
func (d *differing) split() {
	d.later = append(d.later, share{d.bits + 1, d.end | 1<<d.bits})
	d.bits++
	for i := range d.list {
		if key := d.list[i].key; d.list[i] != (newest{}) && !d.has(key) {
			d.forget(key)
		}
	}
}

// resolve looks for the newest records of the keys that are left: of a tombstone that only one
// replica has, it is not known yet whether the other one still has an older value.
func (d *differing) resolve() []newest {
	d.list = slices.DeleteFunc(d.list, func(n newest) bool {
		known := n.at[0] != none && n.at[1] != none
		return n == newest{} || known && gone(n.at[0]) && gone(n.at[1])
	})
	if len(d.list) == 0 {
		return nil
	}
	clear(d.at)
	for i := range d.list {
		d.at[d.list[i].key] = i
		d.list[i].at = [2]int64{none, none}
	}
	d.resolving = true
	d.c.walk(d)
	return slices.DeleteFunc(d.list, func(n newest) bool {
		return n.at[0] == n.at[1] || gone(n.at[0]) && gone(n.at[1])
	})
}

// tables compares what readers get for each key, and names the differences.
func (c *comparison) tables() {
	room := max(c.opt.Most-len(c.report.Found), 0)
	var told []newest
	shares := []share{{}}
	for len(shares) > 0 {
		d := differing{c: c, most: c.opt.Keys, share: shares[len(shares)-1], at: map[uint64]int{}}
		shares = shares[:len(shares)-1]
		c.walk(&d)
		shares = append(shares, d.later...)
		told = append(told, c.dropUnknown(d.resolve())...)
		slices.SortFunc(told, func(a, b newest) int {
			return cmp.Or(cmp.Compare(max(a.at[0], a.at[1]), max(b.at[0], b.at[1])),
				cmp.Compare(a.key, b.key))
		})
		if more := len(told) - room; more > 0 {
			c.report.More += int64(more)
			told = slices.Clone(told[:room])
		}
	}
	if len(told) > 0 {
		c.name(told)
	}
}
