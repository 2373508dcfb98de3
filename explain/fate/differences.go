package fate

import (
	"slices"

	"highwater/core/api"
)

// Difference is one way in which a record ends otherwise in one run than in another.
type Difference struct {
	Aspect Aspect
	// Place is the partition of an aspect of the logs, Broker that of Held, and Reader the consumer
	// of Reads.
	Place  Place
	Broker api.NodeID
	Reader string
	// Is and Was count, or are 1 for yes and 0 for no.
	Is, Was int
	// Answer and OtherAnswer take their place for Answered.
	Answer, OtherAnswer Answer
}

// Aspect is what a Difference is about.
type Aspect string

// The aspects, the gravest first.
const (
	Sent       Aspect = "sent"       // whether the application has sent it at all
	Copies     Aspect = "copies"     // how often a partition has it
	Given      Aspect = "given"      // whether a leader gives it to a read_committed consumer
	Reordered  Aspect = "reordered"  // whether it stands out of order
	Answered   Aspect = "answered"   // what its producer was told
	Reads      Aspect = "reads"      // how often a consumer got it
	Held       Aspect = "held"       // whether one broker has it
	Requests   Aspect = "requests"   // how often it was sent
	Recognised Aspect = "recognised" // that a leader knew a retry, if only in this run
)

// DifferingRow is a record with at least one Difference, in the order of the aspects.
type DifferingRow struct {
	Record      Record
	Differences []Difference
}

// Scope is the part of two tables that is compared. Both functions get a table of the two.
type Scope struct {
	HasRow    func(*Table, *Row) bool
	HasReader func(*Table, api.NodeID) bool
}

// call names a row in any run of the same commands. An ID would not, since a fault can add calls.
type call struct {
	producer, topic, text string
	earlier               int // calls that are the same in all else
}

// placedRow is a row with its columns.
type placedRow struct {
	*Row
	section *Section
}

func (t *Table) rowsByCall(scope Scope) (calls []call, rows map[call]placedRow) {
	rows, counts := map[call]placedRow{}, map[call]int{}
	sections := t.Sections(func(row *Row) bool { return scope.HasRow(t, row) })
	for i := range sections {
		for _, row := range slices.Concat(sections[i].Lines...) {
			alike := call{topic: t.TopicName(row.Partition.Topic), text: row.Text()}
			if row.ID.Producer.IsClient() {
				alike.producer = t.World.Name(row.ID.Producer)
			}
			own := alike
			own.earlier = counts[alike]
			counts[alike]++
			calls, rows[own] = append(calls, own), placedRow{Row: row, section: &sections[i]}
		}
	}
	return calls, rows
}

// DiffersFrom lists the rows whose fate is another in a second run of nearly the same commands, the
// gravest first. Offsets, times and who leads do not count.
func (t *Table) DiffersFrom(other *Table, scope Scope) (list []DifferingRow) {
	calls, rows := t.rowsByCall(scope)
	otherCalls, otherRows := other.rowsByCall(scope)
	for _, c := range calls {
		found := []Difference{{Aspect: Sent, Is: 1}}
		if was, isInBoth := otherRows[c]; isInBoth {
			found = rows[c].differsFrom(was, scope)
		}
		if found != nil {
			list = append(list, DifferingRow{Record: rows[c].Record, Differences: found})
		}
	}
	for _, c := range otherCalls {
		if _, isInBoth := rows[c]; !isInBoth {
			list = append(list, DifferingRow{Record: otherRows[c].Record,
				Differences: []Difference{{Aspect: Sent, Was: 1}}})
		}
	}
	slices.SortStableFunc(list,
		func(a, b DifferingRow) int { return byGravity(a.Differences[0], b.Differences[0]) })
	return list
}

func byGravity(a, b Difference) int {
	order := []Aspect{Sent, Copies, Given, Reordered, Answered, Reads, Held, Requests,
		Recognised}
	return slices.Index(order, a.Aspect) - slices.Index(order, b.Aspect)
}

func (r placedRow) differsFrom(other placedRow, scope Scope) (list []Difference) {
	count := func(d Difference) {
		if d.Is != d.Was {
			list = append(list, d)
		}
	}
	var places []Place
	for _, l := range slices.Concat(r.section.Logs, other.section.Logs) {
		if !slices.Contains(places, l.Place) {
			places = append(places, l.Place)
		}
	}
	for _, at := range places {
		is, was := r.in(at), other.in(at)
		switch {
		case is.copies != was.copies:
			count(Difference{Aspect: Copies, Place: at, Is: is.copies, Was: was.copies})
		case is.isGiven != was.isGiven:
			count(Difference{Aspect: Given, Place: at, Is: one(is.isGiven), Was: one(was.isGiven)})
		default:
			brokers := slices.Concat(is.holders, was.holders)
			slices.Sort(brokers)
			for _, id := range slices.Compact(brokers) {
				count(Difference{Aspect: Held, Place: at, Broker: id,
					Is:  one(slices.Contains(is.holders, id)),
					Was: one(slices.Contains(was.holders, id))})
			}
		}
	}
	count(Difference{Aspect: Reordered, Is: one(slices.Contains(r.Harms, "reordered")),
		Was: one(slices.Contains(other.Harms, "reordered"))})
	if is, was := r.Answer, other.Answer; is.Told != was.Told ||
		ErrorName(is.Code, is.Why) != ErrorName(was.Code, was.Why) {
		list = append(list, Difference{Aspect: Answered, Answer: is, OtherAnswer: was})
	}
	readers := slices.Concat(r.readers(scope), other.readers(scope))
	slices.Sort(readers)
	for _, name := range slices.Compact(readers) {
		count(Difference{Aspect: Reads, Reader: name, Is: r.readBy(name), Was: other.readBy(name)})
	}
	if list == nil && min(r.Journey.Requests, other.Journey.Requests) > 0 {
		count(Difference{Aspect: Requests, Is: r.Journey.Requests, Was: other.Journey.Requests})
		if r.Journey.WasRecognised && !other.Journey.WasRecognised {
			list = append(list, Difference{Aspect: Recognised, Is: 1})
		}
	}
	slices.SortStableFunc(list, byGravity)
	return list
}

func one(isSo bool) int {
	if isSo {
		return 1
	}
	return 0
}

// presence is how a partition has a record. Its copies are those of the leader, or without one the
// most that a replica has.
type presence struct {
	copies  int
	isGiven bool
	holders []api.NodeID
}

func (r placedRow) in(at Place) (p presence) {
	isLed := false
	for i := range r.section.Logs {
		l := &r.section.Logs[i]
		if l.Place != at {
			continue
		}
		copies := len(slices.DeleteFunc(l.Cells(r.Row), func(c Cell) bool { return !c.IsThere() }))
		if copies > 0 {
			p.holders = append(p.holders, l.Brokers...)
		}
		if l.Leader != 0 {
			isLed, p.copies, p.isGiven = true, copies, l.gives(r.Row) != nil
		} else if !isLed {
			p.copies = max(p.copies, copies)
		}
	}
	return p
}

func (r placedRow) readers(scope Scope) (names []string) {
	t := r.section.table
	for _, reader := range r.section.Readers {
		if scope.HasReader(t, reader.Client) {
			names = append(names, t.World.Name(reader.Client))
		}
	}
	return names
}

func (r placedRow) readBy(name string) (times int) {
	for _, reader := range r.section.Readers {
		if r.section.table.World.Name(reader.Client) == name {
			times += reader.Times(r.Row)
		}
	}
	return times
}
