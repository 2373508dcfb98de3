package mirrormaker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/keytest"
)

// TestEveryFieldShowsInTheKey holds Mix to the struct.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	w := &Worker{}
	compiled := "is made of the text"
	keytest.Check(t, keytest.Subject{
		State:     w,
		Mix:       func(k *key.Key) { w.Mix(k, 3) },
		Interface: func() any { return &Fetched{} },
		IDs:       map[string]string{"calls.id": "call", "out.ID": "call"},
		Micros: []string{"looks.at", "source.store.at", "groups.poll.at", "groups.sync.at",
			"groups.refresh.at", "upkeep.configs.at", "upkeep.syncsAt", "upkeep.seenAt"},
		Millis: []string{"calls.copied.Timestamp", "out.Body.Records.Timestamp"},
		Except: map[string]string{
			"nextID":              "only numbers what comes",
			"Config.Topics.take.": compiled, "Config.Topics.leave.": compiled,
			"Config.Groups.take.": compiled, "Config.Groups.leave.": compiled,
		},
	})
}

// sum is the key of a worker.
func sum(w *Worker, now api.Time) key.Sum {
	var k key.Key
	k.Begin(int64(now))
	w.Mix(&k, 0)
	return k.Sum()
}

// TestACloneGoesOnByItself: whatever becomes of the one, the other stays as it was, and takes the
// same course when it is given the same.
func TestACloneGoesOnByItself(t *testing.T) {
	r := newRig(t, Property{"B.offset.flush.interval.ms", "3000"}, Property{"offset.lag.max", "2"})
	for range 7 {
		r.produce(0)
	}
	r.groups[Source]["g"] = []Position{{orders, 3}}
	r.start()
	for range 40 {
		c := r.w.Clone()
		before, now := sum(r.w, r.now), r.now
		require.Equal(t, before, sum(&c, now))
		r.produce(1)
		r.pass(300 * api.Millisecond)
		require.Equal(t, before, sum(&c, now))
		require.NotEqual(t, before, sum(r.w, r.now))
	}
}

// TestAnIdleMirrorMakerRests: nothing is asked for as long as the answer would be the one before.
func TestAnIdleMirrorMakerRests(t *testing.T) {
	r := newRig(t)
	r.produce(0)
	r.groups[Source]["g"] = []Position{{orders, 1}}
	r.start()
	r.pass(2 * api.Hour)
	require.Equal(t, api.Never, r.w.Wake())
	require.Equal(t, []Position{{Partition{"A.orders", 0}, 1}}, r.groups[Target]["g"])

	r.produce(0)
	r.groups[Source]["g"] = []Position{{orders, 2}}
	r.w.Stir(r.now, Source)
	r.pass(2 * api.Minute)
	require.Equal(t, []Position{{Partition{"A.orders", 0}, 2}}, r.groups[Target]["g"])
}
