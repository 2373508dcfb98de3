package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	oneWriter      = "cluster brokers=1\ntopic orders\nproducer shop\ntraffic shop orders\n"
	shortTombstone = `cluster brokers=3 latency=300ms log.cleaner.backoff.ms=1000
topic accounts replicas=3 cleanup.policy=compact segment.ms=6000 delete.retention.ms=10000
alter accounts min.cleanable.dirty.ratio=0.01
producer shop
produce shop accounts records=(carol=75)
traffic shop accounts every=3s customers keys=2
clock 8s
kill b3
send shop accounts records=(carol)
clock 2s`
	readRecords = `cluster brokers=1
topic stats
consumer worker stats group.id=worker auto.offset.reset=earliest
producer app
produce app stats records=(a=1, b=2, c=3)
wait 3d`
)

// waitEntry is the entry of the Wait menu whose label has some words.
func waitEntry(t testing.TB, s *Session, words string) Control {
	t.Helper()
	entries := s.timeControls()
	i := slices.IndexFunc(entries,
		func(c Control) bool { return strings.Contains(spaced(c.Label), words) })
	require.GreaterOrEqual(t, i, 0, "%s is not among %v", words, entries)
	return entries[i]
}

func cardWords(s *Session) string {
	sandbox := s.Status().Sandbox
	return spaced(sandbox.Verdict + " " + sandbox.Text + " " + sandbox.News)
}

func TestAnHourKeepsTheTrafficOnAndSoExpiresATombstone(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, shortTombstone)
	do(t, s, waitEntry(t, s, "+1 hour").Line)
	assert.Contains(t, cardWords(s), "thinned to one record every 15 s")
	do(t, s, "start b3", "wait 20s")
	assert.Contains(t, cardWords(s), "came back")

	reopened := atSandbox(t)
	edit(t, reopened, linesOf(s))
	assert.Equal(t, s.playhead.World().Counters(), reopened.playhead.World().Counters())
	for retention, want := range map[string]int64{"60000": 1, "86400000": 0} {
		do(t, s, "again delete.retention.ms="+retention)
		assert.Equal(t, want, s.comparison.Replay().Other.Resurrected, retention)
	}
}

func TestTheCardSaysWhatAJumpHasDoneWithTheTraffic(t *testing.T) {
	for history, want := range map[string]string{
		"kill b1\njump 1h thin=15s\nclock 9s":            "thinned to one record every 15 s",
		"kill b1\njump 1h\nclock 9s":                     "was suspended",
		"traffic shop orders every=1m\njump 1h thin=15s": "",
	} {
		s := atSandbox(t)
		edit(t, s, oneWriter+history)
		said := cardWords(s)
		assert.Contains(t, said, want)
		assert.Equal(t, min(len(want), 1), strings.Count(said, "Background traffic"), history)
	}
}

func TestTheKeysOfTheJumpsPressTheirButtons(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, oneWriter+"clock 3s")
	s.Key("KeyD")
	assert.True(t, strings.HasSuffix(linesOf(s), "\njump 1d thin=6m"), linesOf(s))
	do(t, s, "alter orders retention.bytes=100000")
	before := linesOf(s)
	s.Key("KeyD")
	assert.Equal(t, before, linesOf(s))
	assert.True(t, s.waitButton().On, "the menu says why")
}

func TestNoThinnedWaitIsOfferedWhereTheNumberOfRecordsDecides(t *testing.T) {
	const mirrored = "cluster brokers=1 mirror.version=1\ntopic orders\nproducer shop\n" +
		"add-mirror\njump 10s\ntraffic shop orders\n"
	for _, c := range []struct{ history, hour, day string }{
		{history: oneWriter + "consumer billing orders group=g processing=500ms"},
		{history: oneWriter + "consumer billing orders group=g processing=2s",
			hour: "may not keep up", day: "may not keep up"},
		{history: oneWriter + "producer till\ntraffic till orders\n" +
			"consumer billing orders group=g processing=700ms", hour: "keep up", day: "keep up"},
		{history: oneWriter + "alter orders retention.bytes=10000",
			hour: "retention.bytes", day: "retention.bytes"},
		{history: oneWriter + "alter orders segment.bytes=1048576", day: "segment.bytes"},
		{history: oneWriter + "alter orders segment.bytes=1048576 segment.ms=60000"},
		{history: oneWriter + "alter orders retention.bytes=10000\ntraffic shop orders every=1m",
			day: "retention.bytes"},
		{history: oneWriter + "alter orders retention.bytes=10000\ntraffic shop orders stop"},
		{history: oneWriter + "alter orders retention.ms=60000", day: "between two records"},
		{history: oneWriter + "alter orders retention.ms=60000 segment.ms=20000"},
		{history: mirrored},
		{history: mirrored + "configure on=2 mirror.replication.throttled.rate=20",
			hour: "mirror cannot keep up", day: "mirror cannot keep up"},
	} {
		s := atSandbox(t)
		edit(t, s, c.history+"\nclock 5s")
		for label, want := range map[string]string{"+1 hour": c.hour, "+1 day": c.day} {
			entry := waitEntry(t, s, label)
			assert.Equal(t, want != "", entry.Off, "%s after\n%s", label, c.history)
			assert.Contains(t, entry.Reason, want)
		}
		if c.day != "" {
			assert.True(t, waitEntry(t, s, "can roll").Off)
			require.ErrorContains(t, s.Do("skip roll"), c.day)
			do(t, s, waitEntry(t, s, "+10 min").Line)
			assert.Contains(t, linesOf(s), "clock 10m5s")
		}
	}
}

func TestWaitForThisServesARollAndRetention(t *testing.T) {
	for _, settings := range []string{"segment.jitter.ms=0", "segment.ms=20000 retention.ms=60000",
		"segment.ms=3600000 retention.ms=7200000", "cleanup.policy=compact,delete"} {
		s := atSandbox(t)
		edit(t, s, oneWriter+"alter orders "+settings+"\nclock 5s")
		do(t, s, waitEntry(t, s, "can roll").Line)
		assert.Contains(t, cardWords(s), "`orders-0` has rolled to a new segment", settings)
		do(t, s, "undo", waitEntry(t, s, "retention can delete").Line)
		assert.Contains(t, cardWords(s), "`retention.ms` has removed the records", settings)
	}
}

func TestSparseTrafficDoesNotPutRetentionOffUntilARoll(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, oneWriter+"alter orders retention.ms=5000\ntraffic shop orders every=1h\nclock 2s")
	do(t, s, waitEntry(t, s, "In 3 s retention can delete").Line)
	assert.Contains(t, cardWords(s), "`retention.ms` has removed the records")
}

func TestNoWaitIsOfferedBeyondTheLongestJump(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, readRecords+"\nalter stats retention.ms=400000000000")
	assert.ErrorContains(t, s.Do("skip retention"), s.say("error.nothing-due"))
}

func TestWithoutHarmEveryFormSaysWhatTheSettingsHaveDecided(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, readRecords)
	assert.NotContains(t, cardWords(s), "retention.ms", "a default that has decided nothing")
	require.Error(t, s.Do("skip"), "a healthy log has nothing due")

	edit(t, s, readRecords+"\nalter stats retention.ms=1000\nwait 6m")
	const want = "the records of `stats-0` before offset 3 were deleted"
	assert.Contains(t, cardWords(s), want)
	assert.Contains(t, spaced(s.HistoryMarkdown("")), want)
	assert.Contains(t, strings.Join(drawnWords(s.HistoryImage(720)), " "), "were deleted")
}
