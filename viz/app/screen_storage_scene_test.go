package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// storageGroups are the groups of a role whose paths contain a text.
func storageGroups(f *draw.Frame, role draw.Role, path string) (list []draw.Group) {
	for i, g := range f.Groups {
		if g.Role == role && strings.Contains(f.Path(i), path) {
			list = append(list, g)
		}
	}
	return list
}

// watchStorage looks at the frames on the way to a stop, after the change of layout.
func watchStorage(t *testing.T, lesson, stop string, look func(*draw.Frame)) {
	const frames, leadIn = 40, 0.35
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	do(t, s, "lesson "+lesson, "seek stop="+stop)
	to := s.playhead.Beat
	from := s.run().StopBeat(s.playhead.StopNow()-1) + leadIn
	for i := range frames + 1 {
		do(t, s, fmt.Sprint("seek beat=", draw.Lerp(from, to, float32(i)/frames)))
		look(s.Frame(900, 500))
	}
}

func TestStorageCastHasALogAndAnOutcomeForEachTopic(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	do(t, s, "lesson policies")
	for _, c := range []struct{ day, topic, offsets, outcome string }{
		{"6d", "recent", "01234", "All, so far"},
		{"6d", "both", "034", "Latest of each key"},
		{"8d", "recent", "234", "Recent records"},
		{"8d", "latest", "034", "Latest of each key"},
		{"8d", "both", "34", "Latest, if recent"},
	} {
		do(t, s, "set day="+c.day, "seek stop=aged")
		for _, size := range pageStages {
			f, box := s.Frame(size.X, size.Y), "b1:orders-"+c.topic
			var live string
			for _, record := range storageGroups(f, draw.RoleRecord, box) {
				if !strings.Contains(record.Say, "removed") {
					live += record.ID
				}
			}
			assert.Equal(t, c.offsets, live, "%v %v", c, size)
			outcomes := storageGroups(f, draw.RoleOutcome, box)
			require.Len(t, outcomes, 1, "%v %v", c, size)
			assert.Equal(t, c.outcome, outcomes[0].Say)
		}
	}
}

func TestAStripOfAgeMarksCompactionAndRetention(t *testing.T) {
	s := atTheEnd(t, "stage", `cluster
topic orders cleanup.policy=(compact,delete) segment.ms=3600000 min.cleanable.dirty.ratio=0.1
producer shop
produce shop orders records=(alice=placed, alice=paid, bob=placed) every=1d
wait 6d`, "subject=(all) time=(age, compaction, retention)")
	for _, size := range pageStages {
		assert.Contains(t, stageText(s, size), "|cleaner runs|")
		assert.Contains(t, stageText(s, size), "|retention.ms = 7 d|")
	}
}

func TestStorageRecordThatRollsASegmentNeverEntersIt(t *testing.T) {
	waited := false
	watchStorage(t, "rolling", "closed", func(f *draw.Frame) {
		segments := storageGroups(f, draw.RoleLog, ".log")
		for _, record := range storageGroups(f, draw.RoleRecord, "/3") {
			assert.True(t, record.Box.Meet(segments[0].Box).Empty())
			waited = waited || len(segments) == 1
		}
	})
	assert.True(t, waited, "it arrives before the roll")
}

func TestStorageLookupByTimeReachesTheIndexesBeforeTheFile(t *testing.T) {
	var order []string
	watchStorage(t, "index", "time", func(f *draw.Frame) {
		state := "asked"
		for _, op := range f.Ops {
			g := f.Groups[op.Group]
			if strings.HasSuffix(g.ID, "index") && op.Kind == draw.KindRect && op.H < g.Box.H/2 {
				state += " " + g.ID // the entry that is used
			}
		}
		if storageGroups(f, draw.RoleRecord, "/32")[0].Say != "" {
			state += " found"
		}
		require.Len(t, storageGroups(f, draw.RoleMarker, "request"), 1)
		order = append(order, state)
	})
	assert.Equal(t, []string{"asked", "asked .timeindex", "asked .timeindex .index",
		"asked .timeindex .index found"}, slices.Compact(order))
}

func TestStorageKeepsALiveRecordThroughATombstonesLife(t *testing.T) {
	var places []draw.Box
	for _, stop := range []string{"quiet", "revisited"} {
		watchStorage(t, "tombstone-calendar", stop, func(f *draw.Frame) {
			records := storageGroups(f, draw.RoleRecord, "b1/")
			live := slices.IndexFunc(records,
				func(g draw.Group) bool { return g.Say == "carol 75" })
			require.NotEqual(t, -1, live, stop)
			places = append(places, records[live].Box)
			assert.Empty(t, storageGroups(f, draw.RoleClient, ""), stop)
			assert.Empty(t, storageGroups(f, draw.RoleNote, "dirty-ratio"), stop)
		})
	}
	assert.Len(t, slices.Compact(places), 1)
}

func TestStorageDrawsNamedRecordsInTheirSegmentsInEveryForm(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	for _, c := range []struct{ lesson, setting, stop, path, offsets string }{
		{"retention", "roll=1d", "dropped", "0000.log", "0"},
		{"retention", "roll=4d", "dropped", "0000.log", "0 1"},
		{"retention", "roll=7d", "dropped", "0000.log", "0 1 2"},
		{"tiers", "local=1d", "offloaded", "b1/", "4"},
		{"tiers", "local=3d", "offloaded", "b1/", "2 3 4"},
		{"tiers", "local=3d", "offloaded", "remote:", "0 1 2 3"},
		{"codecs", "together=3", "packed", "0012.log", "12 13 14 15 16 17"},
	} {
		do(t, s, "lesson "+c.lesson, "set "+c.setting, "seek stop="+c.stop)
		for _, size := range pageStages {
			var offsets []string
			for _, record := range storageGroups(s.Frame(size.X, size.Y), draw.RoleRecord, c.path) {
				offsets = append(offsets, record.ID)
			}
			assert.Equal(t, c.offsets, strings.Join(offsets, " "), "%v %v", c, size)
		}
	}
}

func TestAPassThatReplacesNothingIsStillSeen(t *testing.T) {
	s := builtinLesson(t, "tombstone-calendar")
	for stop, want := range map[string]bool{"quiet": false, "revisited": true} {
		do(t, s, "seek stop="+stop)
		assert.Equal(t, want, slices.Contains(stageTexts(s, draw.P(900, 700)), "pass 2"), stop)
	}
}
