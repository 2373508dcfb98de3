package subject

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// itemsMax is how many items subject= may list.
const itemsMax = 16

// Subject is the records and clients that a stop is about. For example, with subject=(key:bob),
// Bob's records keep their colour and labels, and the others fade.
//
// It changes only the emphasis of a picture, and never what the cluster does. A nil Subject has
// every record, like all.
type Subject struct {
	// All is set if every record belongs to the subject.
	All     bool
	Keys    []Key
	Offsets []Offsets
	// Transactions names the producers whose transactional records and markers are meant.
	Transactions []string
	// Segments are base offsets.
	Segments []int64
	// Clients names producers, consumers, groups and MirrorMakers.
	Clients []string

	// ProducerIDs are those of Transactions, once a world has resolved them.
	ProducerIDs []int64
	// OneHue gives the numbered keys of a series, such as #1 and #2, one colour.
	OneHue bool
	// Since is the step up to which a diagram leaves out the requests that are over.
	Since int
}

// Key is the records of a key, or only those with one value.
type Key struct {
	Name, Value string
	HasValue    bool
}

// Offsets is the records from First to Last, in every partition unless Partition is set.
type Offsets struct {
	First, Last int64
	Partition   *Partition
}

// Partition identifies a partition by the index of its topic and its own.
type Partition struct{ Topic, Index int32 }

// Record is what decides whether a record belongs to a subject.
type Record struct {
	Partition Partition
	// Offset is -1 for a record that is not in a log yet.
	Offset     int64
	Key, Value string
	// ProducerID is that of the record's transaction, or -1 outside one.
	ProducerID int64
}

// Parse reads the items of subject=. The single item none gives nil.
func Parse(items []string) (*Subject, error) {
	if slices.Equal(items, []string{"none"}) {
		return nil, nil
	}
	if len(items) == 0 || len(items) > itemsMax {
		return nil, fmt.Errorf("subject=: expected 1 to %d items", itemsMax)
	}
	s := &Subject{}
	for _, item := range items {
		if !s.add(item) {
			return nil, fmt.Errorf("subject=: cannot read %.40q; expected key:KEY, key:KEY=VALUE, "+
				"offset:2, offset:2..5, txn:PRODUCER, segment:BASE, client:NAME, all or none", item)
		}
	}
	return s, nil
}

// add reports whether an item is valid.
func (s *Subject) add(item string) bool {
	if item == "all" {
		s.All = true
		return true
	}
	kind, name, _ := strings.Cut(item, ":")
	switch kind {
	case "key":
		var key Key
		key.Name, key.Value, key.HasValue = strings.Cut(name, "=")
		s.Keys = append(s.Keys, key)
		return key.Name != ""
	case "offset":
		first, last, isRange := strings.Cut(name, "..")
		if !isRange {
			last = first
		}
		offsets := Offsets{First: parseOffset(first), Last: parseOffset(last)}
		s.Offsets = append(s.Offsets, offsets)
		return offsets.First >= 0 && offsets.Last >= offsets.First
	case "segment":
		s.Segments = append(s.Segments, parseOffset(name))
		return parseOffset(name) >= 0
	case "txn":
		s.Transactions = append(s.Transactions, name)
	case "client":
		s.Clients = append(s.Clients, name)
	default:
		return false
	}
	return name != ""
}

// parseOffset returns -1 for anything but an offset.
func parseOffset(text string) int64 {
	offset, err := strconv.ParseInt(text, 10, 62)
	if err != nil || offset < 0 {
		return -1
	}
	return offset
}

// HasAll reports whether every record belongs to the subject.
func (s *Subject) HasAll() bool { return s == nil || s.All }

// HasRecord reports whether a record is drawn with its colour and its labels.
func (s *Subject) HasRecord(r Record) bool {
	if s.HasAll() || slices.Contains(s.ProducerIDs, r.ProducerID) {
		return true
	}
	return s.HasOffset(r.Partition, r.Offset) || slices.ContainsFunc(s.Keys, func(k Key) bool {
		return k.Name == r.Key && (!k.HasValue || k.Value == r.Value)
	})
}

// HasOffset reports whether the subject names an offset, whatever record is there.
func (s *Subject) HasOffset(p Partition, offset int64) bool {
	return s != nil && slices.ContainsFunc(s.Offsets, func(o Offsets) bool {
		return o.First <= offset && offset <= o.Last && (o.Partition == nil || *o.Partition == p)
	})
}

// HasSegment reports whether the subject names the segment with a base offset.
func (s *Subject) HasSegment(base int64) bool {
	return s != nil && slices.Contains(s.Segments, base)
}

// HasClient reports whether a client or a group is drawn even while it is idle.
func (s *Subject) HasClient(name string) bool {
	return s != nil && slices.Contains(s.Clients, name)
}
