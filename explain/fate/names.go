package fate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/world"
)

// ExactName names a call whatever its key is: @PRODUCER/PROCESS/CALL, with numbers from 1. That of
// a hand-built record is @CLUSTER/PARTITION/EPOCH/OFFSET.
func ExactName(w *world.World, id ID) string {
	if id.Producer.IsClient() {
		return fmt.Sprintf("@%s/%d/%d", w.Name(id.Producer), id.Life, id.Send)
	}
	return fmt.Sprintf("@%d/%s/%d/%d", id.Producer.Cluster()+1,
		w.PartName(id.Log.Topic, id.Log.Partition), id.Epoch, id.Offset)
}

// Find returns the row of an ExactName or of KEY[=VALUE][@OFFSET], or nil. Of several, it is the
// latest. Those that a test prefers come first; the test may be nil.
func (t *Table) Find(name string, isPreferred func(*Row) bool) (found *Row) {
	text, offset := name, int64(-1)
	if i := strings.LastIndex(name, "@"); i >= 0 {
		if n, err := strconv.ParseInt(name[i+1:], 10, 64); err == nil && n >= 0 {
			text, offset = name[:i], n
		}
	}
	for _, row := range slices.Backward(t.Rows) {
		fitsParts := (text == "" || row.hasText(text)) && (offset < 0 || t.wasAt(row, offset))
		fitsExactly := strings.HasPrefix(text, "@") && name == ExactName(t.World, row.ID)
		fitsWhole := text != "" && offset >= 0 && row.hasText(name) // a key such as bob@1
		fits := fitsParts || fitsExactly || fitsWhole
		if fits && (isPreferred == nil || isPreferred(row)) {
			return row
		} else if fits && found == nil {
			found = row
		}
	}
	return found
}

func (r *Row) hasText(text string) bool {
	rest, hasKey := strings.CutPrefix(text, r.Key)
	if r.Marker != "" || !hasKey {
		return false
	}
	own := r.Value
	if r.Tombstone {
		own = "null"
	}
	value, hasValue := strings.CutPrefix(rest, "=")
	return rest == "" || hasValue && value == own
}

func (t *Table) wasAt(row *Row, offset int64) bool {
	return row.Offset == offset || slices.ContainsFunc(t.logs, func(r *replica) bool {
		return slices.ContainsFunc(r.of[row], func(w *write) bool { return w.Offset == offset })
	})
}

// Name is one by which Find gives a row. It has the key and the value if they are short and enough.
func (t *Table) Name(row *Row) string {
	const lengthMax = 50
	for _, name := range []string{row.Text(), row.Key} {
		if row.Key == "" || len(name) > lengthMax || !strconv.CanBackquote(name) {
			continue
		}
		if row.Offset >= 0 {
			name += fmt.Sprint("@", row.Offset)
		}
		if t.Find(name, func(other *Row) bool { return other != row }) == row {
			return name
		}
	}
	return ExactName(t.World, row.ID)
}

// TopicName knows a deleted topic too.
func (t *Table) TopicName(topic int32) string { return t.World.Topics()[topic].Name }

// IsDeleted tells a deleted topic from one that exists, or that only another cluster has.
func IsDeleted(w *world.World, at Place) bool {
	return w.Clusters[at.Cluster].Image().Topics[at.Topic].Gone
}
