package migrate

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/text/packed"
)

func noLesson(string) *lesson.Lesson { return nil }

// migrated takes a journal's entries parted by semicolons. It returns the other keys, and the
// entries in the same form.
func migrated(t *testing.T, keys, journal string) (nowKeys, nowEntries string) {
	old := link.MustParse(keys).With("j",
		formerlyPacked(strings.ReplaceAll(journal, "; ", "\n")+"\n"))
	l, err := Link(old, noLesson)
	require.NoError(t, err)
	j, err := trace.ParseLink(l.Get("j"))
	require.NoError(t, err)
	_, entries, _ := strings.Cut(strings.TrimSpace(j.String()), "\n")
	entries = strings.ReplaceAll(entries, formerCluster, "")
	return l.Without("j").Fragment(), strings.ReplaceAll(entries, "\n", "; ")
}

func TestAJournalGetsWhatItsVersionAssumed(t *testing.T) {
	const lasting = " offsets.retention.minutes=5256000"
	const throttle = "1 configure mirror.replication.throttled.rate=9"
	const second = "send orders order_events partition=1 records=(#77=created)"
	for _, c := range []struct{ rule, keys, journal, wantKeys, wantEntries string }{
		{"up to version 5, offsets did not expire unless that was set",
			"lesson=x&own=1", "highwater 2; 0 cluster; 1 cluster offsets.retention.minutes=5",
			"lesson=x&own=1&step=44000",
			"0 cluster" + lasting + "; 1 cluster offsets.retention.minutes=5"},
		{"from version 6 they do, and a step outlives its stop",
			"lesson=x&own=1&v=6&at=gone&step=3", "highwater 2; 0 cluster",
			"lesson=x&own=1&at=3&step=3", "0 cluster"},
		{"a layout's link had no version, and had its broker IDs under a key",
			"lesson=sandbox&own=1&brokers=7,8", "highwater 2; 0 cluster",
			"lesson=sandbox&own=1&step=44000", "0 cluster shown=(7,8)"},
		{"format 1 wrote the time that ran on as a command, and parameters only in its head",
			"lesson=x", "highwater 1 set:a=1; 0 topic t; 1 wait 40s until=quiet; " +
				"2 wait 40s until=quiet",
			"lesson=x&set.a=1", "0 topic t; 1 ~; 2 wait 40s until=quiet"},
		{"up to version 6, a throttled mirror took fewer steps",
			"lesson=x&own=1&v=6", "highwater 2; " + throttle + "; 2 wait 1s; 9 wait 2s",
			"lesson=x&own=1&step=44000", throttle + "; 2 wait 1s; 44000 wait 2s"},
		{"in version 1, so did a cold producer",
			"lesson=x&at=19", "highwater 1; 12 wait until=quiet; 18 " + second,
			"lesson=x&at=21&step=44000", "12 wait until=quiet; 20 " + second},
		{"the machines of version 8 kept commands, which play in the sandbox",
			"lesson=machine-basics&own=1&v=8&rename=a=b&at=~2s", "highwater 2; 0 cluster",
			"lesson=sandbox&own=1&at=~2s&step=44000", "0 cluster"},
		{"version 15 needs nothing",
			"lesson=x&own=1&v=15&at=gone&step=3", "highwater 2; 0 cluster",
			"lesson=x&own=1&at=gone&step=3", "0 cluster"},
	} {
		keys, entries := migrated(t, c.keys, c.journal)
		assert.Equal(t, c.wantKeys, keys, c.rule)
		assert.Equal(t, c.wantEntries, entries, c.rule)
	}
}

func TestAGameOfAFormerMachineBecomesAHistory(t *testing.T) {
	const game = "lesson=machine-deleted-key&moves=1s_off~b2_2s&world=2&clock=1s&won=return&lang=ru"
	l, err := Link(link.MustParse(game+"&v=11"), noLesson)
	require.NoError(t, err)
	assert.Regexp(t, `^lesson=lines&lang=ru&at=t/2d2h\w+$`, l.Without("history").Fragment())
	text, err := packed.Unpack(l.Get("history"), trace.LinkBytesMax, lesson.BytesMax)
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^cluster .* compaction=coordinated .*\nstop b2\nclock 2s\n$`, string(text))

	for _, stays := range []string{game + "&v=12", "lesson=machine-deleted-key&moves=rebuild"} {
		l, err = Link(link.MustParse(stays), noLesson)
		require.NoError(t, err)
		assert.Equal(t, link.MustParse(stays).Without("v"), l)
	}
}

func TestABadValueIsNamed(t *testing.T) {
	journal := "&j=" + formerlyPacked("highwater 2\n0 cluster\n")
	for keys, cause := range map[string]string{
		"lesson=x&v=new":                             "v=new",
		"lesson=x&j=a$":                              "damaged at character 2",
		"lesson=x&brokers=1)" + journal:              "brokers=1)",
		"lesson=machine-failover&moves=off&world=3":  "world=3",
		"lesson=machine-failover&moves=1s&clock=2s":  "from 0s to 1s",
		"lesson=machine-failover&moves=3h":           "must add up",
		"lesson=machine-failover&moves=off&rename=x": "rename",
	} {
		_, err := Link(link.MustParse(keys), noLesson)
		assert.ErrorContains(t, err, cause, keys)
	}
}

func TestAUsersCopyOfALessonKeepsItsNames(t *testing.T) {
	const address = "lesson=aborted-becomes-committed&at=setting"
	opened := func(stop string) string {
		file, err := lesson.Skim("copy", []byte("lesson id=aborted-becomes-committed "+
			"screen=stage\nen: A copy\n\nsay at="+stop+"\nen: A stop.\n"))
		require.NoError(t, err)
		l, err := Link(link.MustParse(address), func(string) *lesson.Lesson { return file })
		require.NoError(t, err)
		return l.Get("at")
	}
	assert.Equal(t, "setting", opened("setting"))
	assert.Equal(t, "open", opened("open"))
}

func TestAMomentThatOpensAsLinesIsMigratedToo(t *testing.T) {
	l, err := Link(link.MustParse("lesson=lines&of=aborted-becomes-committed&at=setting"), noLesson)
	require.NoError(t, err)
	assert.Equal(t, "lesson=lines&at=open&of=aborted-becomes-committed", l.Fragment())
}

func TestAPlayersCommandGetsTodaysNames(t *testing.T) {
	for old, now := range map[string]string{
		"seek stop=setting":      "seek stop=open",
		"variant by-hand":        "variant article",
		"lesson machine-storage": "lesson machine-cleanup",
		"seek stop=mistake":      "seek stop=mistake",
		"kill b1":                "kill b1",
	} {
		assert.Equal(t, now, Command("aborted-becomes-committed", old))
	}
}

func TestASceneThatHasMovedToAMissingLessonOpensItsFormerLesson(t *testing.T) {
	old := link.MustParse("lesson=leader-change&scene=truncation&ui=bare")
	opened := func(loaded ...string) string {
		l, err := Link(old, func(id string) *lesson.Lesson {
			if !slices.Contains(loaded, id) {
				return nil
			}
			return &lesson.Lesson{ID: id}
		})
		require.NoError(t, err)
		return l.Fragment()
	}
	assert.Contains(t, opened("leader-change", "diverged-logs"), "lesson=diverged-logs&scene=")
	assert.Equal(t, "lesson=leader-change&ui=bare", opened("leader-change"))
}
