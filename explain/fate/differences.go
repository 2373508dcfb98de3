package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/text/sorting"
)

// Difference is one way in which a record ends otherwise in one run than in another.
type Difference struct {
	Aspect Aspect
	// Place is the partition of an aspect of the logs, Broker that of Held, and Reader the consumer
	// of Reads.
	Place  Place
	Broker api.NodeID
	Reader string
	// Table is the one of the two whose topic Place names. Their topics' numbers can differ.
	Table *Table
	// Is and Was count, are milliseconds for Kept, or are 1 for yes and 0 for no.
	Is, Was int
	// Answer and OtherAnswer take their place for Answered.
	Answer, OtherAnswer Answer
	// Removed and OtherRemoved say what has removed the last of the Copies, or are nil.
	Removed, OtherRemoved *Cell
}

func (d *Difference) differs() bool {
	is, was := d.Answer, d.OtherAnswer
	return d.Is != d.Was || is.Told != was.Told ||
		ErrorName(is.Code, is.Why) != ErrorName(was.Code, was.Why)
}

// Aspect is what a Difference is about.
type Aspect string

// The aspects, the gravest first.
const (
	Sent       Aspect = "sent"       // whether the application has sent it at all
	Copies     Aspect = "copies"     // how often a partition has it
	Led        Aspect = "led"        // whether its partition has a running leader
	Given      Aspect = "given"      // whether a leader gives it to a read_committed consumer
	Reordered  Aspect = "reordered"  // whether it stands out of order
	Answered   Aspect = "answered"   // what its producer was told
	Reads      Aspect = "reads"      // how often a consumer got it
	Held       Aspect = "held"       // whether one broker has it
	Remote     Aspect = "remote"     // whether only remote storage has it
	Harmed     Aspect = "harmed"     // whether the audit counts a harm that only this run has
	Kept       Aspect = "kept"       // for how long, if both runs have removed it in the end
	Requests   Aspect = "requests"   // how often it was sent
	Recognised Aspect = "recognised" // that a leader knew a retry, if only in this run
)

// ComparedRow is how one record ends in two runs. Its lists are in the order of the aspects.
type ComparedRow struct {
	Record      Record
	Differences []Difference
	// Shared is what else there is to say of it, which holds in both runs.
	Shared            []Difference
	Harms, OtherHarms []string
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

// Compare sets each row beside that of a second run of nearly the same commands. The rows that
// differ are sorted by gravity, and those that are alike stay in the order of their calls. Offsets,
// times and who leads do not count.
func (t *Table) Compare(other *Table, scope Scope) (differing, alike []ComparedRow) {
	calls, rows := t.rowsByCall(scope)
	otherCalls, otherRows := other.rowsByCall(scope)
	for _, c := range calls {
		was, isInBoth := otherRows[c]
		row := ComparedRow{Record: rows[c].Record, Harms: rows[c].Harms,
			Differences: []Difference{{Aspect: Sent, Is: 1}}}
		if isInBoth {
			row = rows[c].compare(was, scope)
		}
		if row.Differences == nil {
			alike = append(alike, row)
		} else {
			differing = append(differing, row)
		}
	}
	for _, c := range otherCalls {
		if _, isInBoth := rows[c]; !isInBoth {
			differing = append(differing, ComparedRow{Record: otherRows[c].Record,
				OtherHarms: otherRows[c].Harms, Differences: []Difference{{Aspect: Sent, Was: 1}}})
		}
	}
	sorting.Stable(differing,
		func(a, b ComparedRow) int { return ByGravity(a.Differences[0], b.Differences[0]) })
	return differing, alike
}

// ByGravity orders differences by their aspects.
func ByGravity(a, b Difference) int {
	order := []Aspect{Sent, Copies, Led, Given, Reordered, Answered, Reads, Held, Remote, Harmed,
		Kept, Requests, Recognised}
	return slices.Index(order, a.Aspect) - slices.Index(order, b.Aspect)
}

// add notes an aspect if it differs, or else if it is worth saying all the same.
func (c *ComparedRow) add(d Difference, isNotable bool) {
	if d.differs() {
		c.Differences = append(c.Differences, d)
	} else if isNotable {
		c.Shared = append(c.Shared, d)
	}
}

func (r placedRow) compare(other placedRow, scope Scope) ComparedRow {
	c := ComparedRow{Record: r.Record, Harms: r.Harms, OtherHarms: other.Harms}
	var places []placeName
	for _, section := range []*Section{r.section, other.section} {
		for _, l := range section.Logs {
			if name := section.table.nameOf(l.Place); !slices.Contains(places, name) {
				places = append(places, name)
				c.addPlace(Difference{Place: l.Place, Table: section.table},
					r.in(name), other.in(name))
			}
		}
	}
	c.add(Difference{Aspect: Reordered, Is: one(slices.Contains(r.Harms, reorderedHarm)),
		Was: one(slices.Contains(other.Harms, reorderedHarm))}, false)
	c.add(Difference{Aspect: Answered, Answer: r.Answer, OtherAnswer: other.Answer},
		r.Answer.Told != Unknown)
	readers := slices.Concat(r.readers(scope), other.readers(scope))
	slices.Sort(readers)
	for _, name := range slices.Compact(readers) {
		c.add(Difference{Aspect: Reads, Reader: name, Is: r.readBy(name), Was: other.readBy(name)},
			r.readBy(name) > 0 || len(readers) == 1)
	}
	if c.Differences == nil {
		c.add(Difference{Aspect: Harmed, Is: one(hasMore(r.Harms, other.Harms)),
			Was: one(hasMore(other.Harms, r.Harms))}, false)
	}
	if c.Differences == nil && min(r.Journey.Requests, other.Journey.Requests) > 0 &&
		r.Answer.Told != Failed {
		c.add(Difference{Aspect: Requests, Is: r.Journey.Requests, Was: other.Journey.Requests},
			false)
		if r.Journey.WasRecognised && !other.Journey.WasRecognised {
			c.add(Difference{Aspect: Recognised, Is: 1}, false)
		}
	}
	sorting.Stable(c.Differences, ByGravity)
	sorting.Stable(c.Shared, ByGravity)
	return c
}

func hasMore(harms, than []string) bool {
	return slices.ContainsFunc(harms, func(h string) bool { return !slices.Contains(than, h) })
}

// addPlace notes only the gravest aspect in which one partition differs.
func (c *ComparedRow) addPlace(at Difference, is, was presence) {
	of := func(aspect Aspect, now, before int) Difference {
		at.Aspect, at.Is, at.Was = aspect, now, before
		return at
	}
	copies := of(Copies, is.copies, was.copies)
	copies.Removed, copies.OtherRemoved = is.removed, was.removed
	c.add(copies, true)
	if is.copies != was.copies {
		return
	}
	if shorter := min(is.kept, was.kept); is.copies == 0 && shorter > 0 &&
		max(is.kept, was.kept)-shorter > max(shorter/5, api.Minute) { // less is a check's phase
		c.add(of(Kept, int(is.kept.MS()), int(was.kept.MS())), false)
	}
	if is.copies > 0 && (!is.isLed || !was.isLed) {
		c.add(of(Led, one(is.isLed), one(was.isLed)), true)
	}
	isComparable := is.isLed && was.isLed
	c.add(of(Given, one(isComparable && is.isGiven), one(isComparable && was.isGiven)),
		isComparable && is.copies > 0 && !is.isGiven)
	if is.isGiven != was.isGiven {
		return
	}
	brokers := slices.Concat(is.holders, was.holders)
	slices.Sort(brokers)
	for _, id := range slices.Compact(brokers) {
		held := of(Held, one(slices.Contains(is.holders, id)),
			one(slices.Contains(was.holders, id)))
		held.Broker = id
		c.add(held, is.copies == 0)
	}
	c.add(of(Remote, one(is.isRemote), one(was.isRemote)), is.isRemote)
}

// placeName names a partition in any run of nearly the same commands, as call names a row.
type placeName struct {
	cluster   int
	topic     string
	earlier   int // deleted topics of that name
	partition int32
}

func (t *Table) nameOf(at Place) placeName {
	name := placeName{cluster: at.Cluster, topic: t.TopicName(at.Topic), partition: at.Partition}
	for id := range at.Topic {
		name.earlier += one(t.TopicName(id) == name.topic)
	}
	return name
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
	copies                   int
	isLed, isGiven, isRemote bool
	holders                  []api.NodeID
	removed                  *Cell
	kept                     api.Span // until retention or compaction has removed it
}

func (r placedRow) in(at placeName) (p presence) {
	for i := range r.section.Logs {
		l := &r.section.Logs[i]
		if r.section.table.nameOf(l.Place) != at {
			continue
		}
		copies := 0
		for _, c := range l.Cells(r.Row) {
			copies += one(c.IsThere())
			p.isRemote = p.isRemote || c.IsThere() && c.IsRemote
			if c.Removal != nil && (l.Leader != 0 || p.removed == nil) {
				p.removed, p.kept = &c, 0
				if c.Removal.Kind != event.Truncated {
					p.kept = api.Span(c.Removal.Time - r.At)
				}
			}
		}
		if copies > 0 {
			p.holders = append(p.holders, l.Brokers...)
		}
		if l.Leader != 0 {
			p.isLed, p.copies, p.isGiven = true, copies, l.gives(r.Row) != nil
		} else if !p.isLed {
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
