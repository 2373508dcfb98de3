package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/mirror"
)

// TestTheCourseOfACopy goes wrong where a record repeats a version, comes from an old leader, or
// tells once more where the copy ended.
func TestTheCourseOfACopy(t *testing.T) {
	state := func(from, to mirror.State, version, leader int64) event.Event {
		return event.Event{Kind: event.MirrorState, From: int64(from), To: int64(to), A: version,
			B: leader}
	}
	ends := event.Event{Kind: event.MirrorEnds, A: 5, B: 120}
	right := []event.Event{state(mirror.Unknown, mirror.LogAlignment, 1, 0),
		state(mirror.LogAlignment, mirror.EpochFencing, 2, 0),
		state(mirror.EpochFencing, mirror.Mirroring, 3, 15),
		state(mirror.Mirroring, mirror.Stopping, 4, 15), ends,
		state(mirror.Stopping, mirror.Stopped, 5, 16),
		state(mirror.Stopped, mirror.LogAlignment, 6, 16),
		state(mirror.LogAlignment, mirror.Stopping, 7, 16), ends}
	for _, c := range []struct {
		next event.Event
		want string
	}{
		{state(mirror.Stopping, mirror.Stopped, 8, 16), ""},
		{state(mirror.Stopping, mirror.Stopped, 7, 16), CopyStates},
		{state(mirror.Stopping, mirror.Mirroring, 8, 16), CopyStates},
		{state(mirror.Stopping, mirror.Stopped, 8, 15), CopyStates},
		{ends, ""},
		{event.Event{Kind: event.MirrorEnds, A: 16, B: 121}, CopyEndsOnce},
		{state(mirror.Unknown, mirror.LogAlignment, 1, 0), ""},
	} {
		var r report
		var way course
		for i := range right {
			way.takes(&r, &right[i])
		}
		require.Empty(t, r.broken)
		way.takes(&r, &c.next)
		if c.want == "" {
			require.Empty(t, r.broken)
			continue
		}
		require.Len(t, r.broken, 1)
		require.Equal(t, c.want, r.broken[0].Name)
	}
}
