package subject

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHasRecord(t *testing.T) {
	own := Partition{Topic: 1, Index: 2}
	record := Record{Partition: own, Offset: 5, Key: "alice", Value: "100", ProducerID: 7}
	offsets := func(first, last int64, in *Partition) *Subject {
		return &Subject{Offsets: []Offsets{{First: first, Last: last, Partition: in}}}
	}
	key := func(k Key) *Subject { return &Subject{Keys: []Key{k}} }
	for _, c := range []struct {
		name    string
		subject *Subject
		want    bool
	}{
		{"no subject", nil, true},
		{"all", &Subject{All: true}, true},
		{"only a client", &Subject{Clients: []string{"app"}}, false},
		{"its key", key(Key{Name: "alice"}), true},
		{"another key", key(Key{Name: "bob"}), false},
		{"its key and value", key(Key{Name: "alice", Value: "100", HasValue: true}), true},
		{"another value", key(Key{Name: "alice", Value: "200", HasValue: true}), false},
		{"its transaction", &Subject{ProducerIDs: []int64{7}}, true},
		{"another transaction", &Subject{ProducerIDs: []int64{8}}, false},
		{"its offset in every partition", offsets(5, 5, nil), true},
		{"the offsets before it", offsets(0, 4, nil), false},
		{"the offsets after it", offsets(6, 9, nil), false},
		{"its offset in its partition", offsets(4, 6, &own), true},
		{"its offset in another partition", offsets(4, 6, &Partition{Topic: 1}), false},
		{"its offset in another topic", offsets(4, 6, &Partition{Index: 2}), false},
	} {
		assert.Equal(t, c.want, c.subject.HasRecord(record), c.name)
	}
}
