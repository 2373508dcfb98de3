package compare

import (
	"fmt"

	"highwater/ops/inspect"
)

// SameRecords reports whether consumers get the same records, and not only the same latest values.
func (r *Report) SameRecords() bool {
	a, b := &r.Sides[0], &r.Sides[1]
	return r.Same() && a.Only+b.Only+a.Exposed+b.Exposed == 0
}

// Agree reports whether everything was read, and compaction can explain all that differs.
func (r *Report) Agree() bool {
	a, b := &r.Sides[0], &r.Sides[1]
	return r.Same() && r.Complete() && a.Exposed+b.Exposed == 0 && !r.lost()
}

// lost reports that a replica lacks its first or its newest segments.
func (r *Report) lost() bool {
	a, b := &r.Sides[0], &r.Sides[1]
	return max(a.LostBelow, b.LostBelow, a.LostUpTo, b.LostUpTo) > 0
}

// exposed counts a record that is committed on one side and aborted on the other.
func (c *comparison) exposed(side int) {
	if !c.walked {
		c.sides[side].Exposed++
	}
}

// recordLines describes what consumers see differently although the latest values agree.
func (r *Report) recordLines() []string {
	if r.SameRecords() {
		return nil
	}
	text := "Consumers that read the whole log still see different records."
	for i, s := range r.Sides {
		if s.Exposed > 0 {
			text += fmt.Sprintf(" %s committed on %s but aborted on %s.",
				count(s.Exposed, "record is", "records are"), r.Label(i), r.Label(1-i))
		}
	}
	if r.Agree() {
		text += " This is normal when replicas are compacted at different times. But a replica " +
			"that missed an ABORT marker looks the same once the affected keys are overwritten."
	} else if r.Sides[0].Exposed+r.Sides[1].Exposed > 0 {
		text += " One replica lacks a transaction marker. The latest values of these keys agree."
	}
	if n := r.Sides[0].Keyless + r.Sides[1].Keyless; n > 0 {
		text += fmt.Sprintf(" %s no key: if the topic is not compacted, a replica has lost data.",
			count(n, "of the records has", "of the records have"))
	}
	return inspect.Fold("", text)
}
