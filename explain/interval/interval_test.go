package interval_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/interval"
	"highwater/sim/trace"
)

// lessonText returns a lesson of the book, or one in testdata with intervals that the book lacks.
func lessonText(t *testing.T, name string) []byte {
	text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	if errors.Is(err, fs.ErrNotExist) {
		text, err = os.ReadFile("testdata/" + name + ".lesson")
	}
	require.NoError(t, err)
	return text
}

// find returns the intervals at a stop of a lesson, played with a setting.
func find(t *testing.T, place, setting, items string) []interval.Interval {
	name, stop, _ := strings.Cut(place, "/")
	l, err := lesson.Parse(name, lessonText(t, name))
	require.NoError(t, err)
	key, value, _ := strings.Cut(setting, "=")
	settings := []lesson.Setting{{Name: key, Value: value}}
	run, err := l.Play("", settings)
	require.NoError(t, err)
	names, err := interval.Parse(strings.Fields(items))
	require.NoError(t, err)
	for _, s := range run.Stops {
		if s.ID == stop {
			return interval.Find(run.Timeline,
				interval.Query{Names: names, Stop: s.Step, World: run.Timeline.World(s.Step)})
		}
	}
	require.Fail(t, "no such stop", place)
	return nil
}

func TestIntervalsLastAsLongAsTheirCauses(t *testing.T) {
	const open = -1
	for _, c := range []struct {
		place, setting, items string
		unit                  api.Span
		want                  []int64
	}{
		{"deleted-comes-back/back", "outage=2d", "offline:b3 horizon:2 tombstone:2", api.Hour,
			[]int64{48, 25, 25}},
		{"deleted-comes-back/back", "retain=30h", "offline:b3 horizon:2 tombstone:2", api.Hour,
			[]int64{48, 31, 48}},
		{"deleted-comes-back/back", "retain=259200000", "offline horizon", api.Hour,
			[]int64{48, 73}},
		{"in-sync-is-safe/caught", "pause=15s", "offline:b3 fencing:b3", api.Second,
			[]int64{16, 8}},
		{"in-sync-is-safe/caught", "pause=1s", "offline:b3 fencing:b3", api.Second,
			[]int64{2, 8}},
		{"in-sync-is-safe/caught", "pause=4s", "until-cleaner:b3", api.Second, []int64{4}},
		{"deleted-comes-back/back", "outage=2d", "fencing:b3", api.Second, []int64{0}},
		{"lost-response/retry", "delay=35s", "response:shop request-timeout:shop", api.Second,
			[]int64{35, 30}},
		{"lost-response/retry", "delay=365d", "response:shop", api.Second, []int64{open}},
		{"absence/returned", "away=14d", "away:billing offsets:billing", api.Day,
			[]int64{14, 7}},
		{"consumer-groups/reread", "uptime=4s",
			"running:billing-2 auto-commit:billing-2 session:billing-2", api.Second,
			[]int64{5, 3, 43}},
		{"tiers/fetched", "latency=600ms", "remote-read:billing remote-wait:billing",
			100 * api.Millisecond, []int64{6, 5}},
		{"when-it-fails/verdict", "outage=1h", "offline:b1 retries", api.Minute, []int64{60, 46}},
		// Both begin as a burst of 2 s ends, but segment.ms counts from its first timestamp.
		{"rolling/closed", "type=CreateTime", "segment roll", api.Minute, []int64{300, 29}},
		{"cutover/moved", "patience=1m", "cutover mirroring offset-sync", api.Second,
			[]int64{60, 12, 51}},
	} {
		var got []int64
		for _, v := range find(t, c.place, c.setting, c.items) {
			require.NotZero(t, v.From.Step, "%s %s", c.place, v.Kind)
			length, ended := v.Length()
			got = append(got, int64(length/c.unit))
			if !ended {
				got[len(got)-1] = open
			}
		}
		assert.Equal(t, c.want, got, "%s %s", c.place, c.setting)
	}
}

func TestAMarkerIsToldFromATombstone(t *testing.T) {
	found := find(t, "committed-becomes-aborted/leads", "outage=2d", "horizon:2 horizon:3")
	assert.Equal(t, []bool{true, false}, []bool{found[0].Marker, found[1].Marker})
}

func TestAnUnreachedLimitEndsWhereALongerRunReachesIt(t *testing.T) {
	for _, c := range []struct{ place, item, short, long string }{
		{"when-it-fails/verdict", "retries", "outage=5m", "outage=2h"},
		{"when-it-fails/verdict", "retries", "outage=45m", "outage=2h"},
		{"in-sync-is-safe/caught", "fencing:b3", "pause=1s", "pause=30s"},
		{"consumer-groups/reread", "auto-commit:billing-2", "uptime=0s", "uptime=5s"},
		{"cutover/moved", "mirroring", "patience=1ms", "patience=1m"},
		{"cutover/waited", "offset-sync", "patience=1s", "patience=1m"},
	} {
		short, long := find(t, c.place, c.short, c.item)[0], find(t, c.place, c.long, c.item)[0]
		require.False(t, short.To.Known(short.AtStop.Step), c.item)
		require.True(t, long.To.Known(long.AtStop.Step), c.item)
		assert.Equal(t, long.To.At, short.To.At, c.item)
		require.Len(t, short.Marks, len(long.Marks), c.item)
		if n := len(short.Marks); n > 0 {
			assert.False(t, short.Marks[n-1].Known(100_000), "a foreseen attempt is never made")
		}
	}
}

func TestTheWaitForALostResponseIsGivenUpAtTheTimeout(t *testing.T) {
	found := find(t, "lost-response/retry", "delay=365d", "response:shop request-timeout:shop")
	require.True(t, found[0].Cancelled.Known(found[0].AtStop.Step))
	assert.InDelta(t, int64(found[1].To.At), int64(found[0].Cancelled.At), float64(api.Second))
}

func TestARetentionTimerStartsAtTheCleanersPass(t *testing.T) {
	for _, c := range []struct {
		place, setting, item string
		wait, retention      api.Span
		postponed            bool
	}{
		{"deleted-comes-back/back", "outage=2d", "horizon:2", api.Hour, api.Day, false},
		{"deleted-comes-back/back", "retain=259200000", "horizon", api.Hour, 3 * api.Day, false},
		{"stuck-lso/stuck", "outage=2d", "horizon:2", 2 * api.Hour, api.Day, true},
	} {
		v := find(t, c.place, c.setting, c.item)[0]
		assert.InDelta(t, int64(c.wait), int64(v.Timer.At-v.From.At), float64(2*api.Minute), c)
		assert.Equal(t, c.retention, v.Configured, c)
		assert.Equal(t, v.Timer.At.Add(c.retention), v.To.At, c)
		assert.Equal(t, c.postponed, v.Postponed, c)
	}
}

func TestTheLimitThatBeginsNearestIsRaced(t *testing.T) {
	timeline := trace.Empty(trace.Journal{})
	player := trace.NewPlayer(timeline, 0)
	require.NoError(t, player.Do("cluster brokers=3", 100))
	brokers := []string{"b1", "b2", "b3"}
	for _, b := range brokers {
		for _, command := range []string{"suspend " + b, "wait 2s", "resume " + b, "wait 1m"} {
			require.NoError(t, player.Do(command, 100))
		}
	}
	for _, b := range brokers {
		names := []interval.Name{{Kind: interval.Offline, Of: b}, {Kind: interval.Fencing}}
		found := interval.Find(player.Timeline(),
			interval.Query{Names: names, Stop: player.Len(), World: player.World()})
		assert.Equal(t, b, found[1].Node.String())
	}
}

func TestADeletionFollowsOnlyItsReplica(t *testing.T) {
	for replica, want := range map[api.NodeID]int{0: 1, 1: 1, 2: 2, 3: 0} {
		d := interval.Deletion{Replica: replica, Offset: 5}
		for step, broker := range []api.NodeID{1, 2} {
			d.Note(interval.Moment{Step: step + 1},
				&event.Event{Kind: event.RecordRemoved, Node: broker, From: 5, To: 5})
		}
		assert.Equal(t, want, d.Removed.Step, replica)
	}
}

func TestWrongItemsAreNamed(t *testing.T) {
	for items, want := range map[string]string{
		"ofline:b3":                       "time=ofline:b3: expected none alone, or any of",
		"none offline":                    "time=none: expected none alone",
		"away":                            "expected a client, as in away:billing",
		"horizon:-1":                      "expected an offset",
		"retries:b1":                      "expected nothing after retries",
		"offline offline offline offline": fmt.Sprint("the limit is ", interval.NamesMax),
	} {
		_, err := interval.Parse(strings.Fields(items))
		assert.ErrorContains(t, err, want)
	}
	l, err := lesson.Parse("a", []byte("lesson id=a screen=stage\nen: A\n\ncluster\n\n"+
		"say at=a time=offline:b7\nen: A"))
	require.NoError(t, err)
	_, err = l.Play("", nil)
	assert.ErrorContains(t, err, `no broker or client "b7"`)
}
