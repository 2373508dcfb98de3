package compare

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// One row for each branch of judge. Replica 0 returns the newer record, at offset 10.
func TestJudgeNamesTheFaultAndHowSureItIs(t *testing.T) {
	const (
		newer, older        = 0, 1
		value, tombstone    = 10 << 1, 10<<1 | 1
		olderValue, nothing = 4 << 1, none
	)
	commit, abort := marker{offset: 12, commit: true}, marker{offset: 12}
	plain := newTrace(10, none, 0)
	shared := plain
	shared.shared = true
	// A record of a transaction, whose first marker may have been removed from both replicas.
	afterGap := trace{offset: 10, producer: 7, own: commit, first: commit, gap: true}
	aborted := trace{offset: 10, producer: 7, own: marker{offset: 20, commit: true}, first: abort}
	missedAbort, sharedAfterGap, bumped := aborted, afterGap, afterGap
	missedAbort.gap, sharedAfterGap.shared, bumped.bumped = true, true, true
	hiddenCommitted := trace{offset: 11, producer: 7, own: marker{offset: 20}, first: commit}
	hiddenAfterGap := hiddenCommitted
	hiddenAfterGap.gap = true

	for name, c := range map[string]struct {
		at                       [2]int64
		read, hidden             trace
		uncompacted, longerAbort bool
		want                     verdict
	}{
		"its ABORT is in the other replica": {at: [2]int64{value, olderValue}, read: aborted,
			want: proven(AbortedBecomesCommitted, newer)},
		"a value missed a marker": {at: [2]int64{value, olderValue}, read: missedAbort,
			want: proven(AbortedBecomesCommitted, newer)},
		"a tombstone missed a marker": {at: [2]int64{tombstone, olderValue}, read: missedAbort,
			want: probably(AbortedBecomesCommitted, newer, DeletedComesBack)},
		"a value missed a marker without compaction": {at: [2]int64{value, olderValue},
			read: missedAbort, uncompacted: true,
			want: probably(AbortedBecomesCommitted, newer, RecordMissing)},
		"a plain value is missing": {at: [2]int64{value, olderValue}, read: plain,
			want: proven(RecordMissing, older)},
		"a plain tombstone is missing": {at: [2]int64{tombstone, olderValue}, read: plain,
			want: proven(DeletedComesBack, older)},
		"both have a committed record, and one hides it": {at: [2]int64{value, nothing},
			read: shared, want: proven(CommittedBecomesAborted, older)},
		"both have a record of unknown outcome": {at: [2]int64{value, nothing},
			read: sharedAfterGap,
			want: probably(CommittedBecomesAborted, older, AbortedBecomesCommitted)},
		"a later committed record is hidden": {at: [2]int64{value, nothing}, read: plain,
			hidden: hiddenCommitted, want: proven(CommittedBecomesAborted, newer)},
		"a later hidden record missed a marker": {at: [2]int64{value, nothing}, read: plain,
			hidden: hiddenAfterGap, want: probably(CommittedBecomesAborted, newer, RecordMissing)},
		"an aborted transaction begins earlier": {at: [2]int64{value, nothing}, read: plain,
			longerAbort: true, want: probably(CommittedBecomesAborted, newer, RecordMissing)},
		"the other replica has nothing": {at: [2]int64{value, nothing}, read: plain,
			want: probably(DeletedComesBack, newer, RecordMissing)},
		"the other replica has an older tombstone": {at: [2]int64{value, olderValue | 1},
			read: plain, want: probably(RecordMissing, older, DeletedComesBack)},
		"the COMMIT has the next epoch": {at: [2]int64{value, olderValue}, read: bumped,
			want: probably(RecordMissing, older, AbortedBecomesCommitted)},
		"the COMMIT may be a later transaction's": {at: [2]int64{value, olderValue},
			read: afterGap, want: probably(AbortedBecomesCommitted, newer, RecordMissing)},
	} {
		s := subject{newest: newest{at: c.at}, read: [2]trace{c.read}, hidden: [2]trace{c.hidden}}
		assert.Equal(t, c.want, s.judge(c.uncompacted, c.longerAbort), name)

		s = subject{newest: newest{at: [2]int64{c.at[1], c.at[0]}}, read: [2]trace{1: c.read},
			hidden: [2]trace{1: c.hidden}}
		c.want.replica = 1 - c.want.replica
		assert.Equal(t, c.want, s.judge(c.uncompacted, c.longerAbort), "%s, swapped", name)
	}
}
