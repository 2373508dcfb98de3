package app

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
)

const (
	threeBrokers = "cluster brokers=3 latency=300ms\n"
	slowThenKill = "clock 9s100ms\nslow b2 by=5s\nslow b3 by=5s\nclock 2s700ms\nkill b1\nclock 14s\n"
)

// harms are histories that a setting mends, with the marks of the harm and of its absence.
var harms = map[string]struct{ lines, harmed, saved string }{
	"lost": {harmed: "lost", saved: "kept", lines: threeBrokers + `topic orders replicas=3
producer shop acks=1 request.timeout.ms=4000
traffic shop orders every=2s customers keys=3
` + slowThenKill},
	"lost in the grid": {harmed: "lost", saved: "kept", lines: `cluster brokers=5 latency=300ms
topic orders replicas=5
producer shop acks=1 request.timeout.ms=4000
traffic shop orders every=2s customers keys=3
clock 9s100ms
split brokers=(b1)
clock 2s700ms
kill b1
clock 14s
`},
	"resurrected": {harmed: "stale", saved: "stays deleted",
		lines: `cluster brokers=3 latency=300ms log.cleaner.backoff.ms=1000
topic accounts replicas=3 cleanup.policy=compact segment.ms=6000 delete.retention.ms=10000 ` +
			`min.cleanable.dirty.ratio=0.01
producer shop
produce shop accounts records=(carol=75)
traffic shop accounts every=3s customers keys=2
clock 11s
kill b3
send shop accounts records=(carol)
clock 50s
start b3 async
clock 6s
`},
	"duplicated": {harmed: "dup.", saved: "no duplicate",
		lines: threeBrokers + `topic orders replicas=3
producer shop acks=1 request.timeout.ms=4000
traffic shop orders every=2s customers keys=3
clock 9s
drop-response shop
clock 10s
`},
	"reordered": {harmed: "late", saved: "in order",
		lines: `cluster brokers=3
topic orders replicas=3 min.insync.replicas=3
producer shop enable.idempotence=false
traffic shop orders every=300ms customers keys=3
clock 6s
stop b3
clock 6s
start b3 async
clock 15s
`},
	"blocked": {harmed: "waits at the LSO", saved: "not blocked",
		lines: threeBrokers + `topic orders replicas=3
producer shop
producer bank transactional.id=bank transaction.timeout.ms=900000
txn bank init
consumer billing-1 orders group=billing isolation.level=read_committed
jump 10s
traffic shop orders every=1s keys=3 customers
clock 10s
txn bank begin async
clock 2s400ms
send bank orders key=dave value=new
clock 12s
`},
	"skipped": {harmed: "skipped: 17",
		lines: `cluster brokers=3 log.retention.check.interval.ms=1000
topic orders replicas=3 retention.ms=10000 segment.ms=4000
producer shop
consumer billing-1 orders group=billing group.protocol=consumer auto.offset.reset=earliest
traffic shop orders every=1s keys=3 customers
clock 8s
close billing-1
clock 30s
restart billing-1
clock 10s
`},
	"lost at one of two sites": {harmed: "lost: 1", lines: `cluster brokers=3
cluster brokers=3
topic orders replicas=3
producer shop acks=1 request.timeout.ms=4000
mirrormaker mm from=1 on=2
traffic shop orders every=2s customers keys=3
` + slowThenKill},
}

func harmed(t testing.TB, lines string) *Session {
	s := atSandbox(t)
	edit(t, s, "# A harm\n"+lines)
	for s.Study(100) {
	}
	return s
}

// replayOffered presses "Replay with", and lets the replay come to rest.
func replayOffered(t testing.TB, s *Session) {
	offers := s.Status().Sandbox.Offers
	i := slices.IndexFunc(offers, func(c Control) bool { return c.ID == "replay" })
	require.GreaterOrEqual(t, i, 0, s.Status().Sandbox.Verdict)
	perform(t, s, offers[i].Line+"; 7s")
}

// marksIn lists the groups, such as own/b1/orders-0/5, in which the pictures have a word.
func marksIn(f *draw.Frame, word string) (paths []string) {
	for _, op := range f.Ops {
		path := f.Path(int(op.Group))
		if op.Kind == draw.KindText && spaced(op.Text) == word && op.Y < f.H-machine.BarRow {
			paths = append(paths, path)
		}
	}
	return paths
}

// brokersOf are the brokers in those paths that begin with a prefix.
func brokersOf(paths []string, prefix string) (brokers []string) {
	for _, path := range paths {
		if rest, isInHalf := strings.CutPrefix(path, prefix); isInHalf {
			brokers = append(brokers, regexp.MustCompile(`\bb\d\b`).FindString(rest))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(brokers)))
}

// copiesIn counts the records with a key and a value in the log of the first topic's leader.
func copiesIn(t *testing.T, w *world.World, key, value string) (count int) {
	for _, segment := range w.Clusters[0].LeaderReplica(0, 0).Log.Segments {
		for _, batch := range segment.Batches {
			records, err := batch.Records()
			require.NoError(t, err)
			for _, r := range records {
				if string(r.Key) == key && string(r.Value) == value {
					count++
				}
			}
		}
	}
	return count
}

func TestAReplayHasTheRunsOwnMarksAndThoseOfWhatWasSaved(t *testing.T) {
	for name, harm := range harms {
		t.Run(name, func(t *testing.T) {
			s := harmed(t, harm.lines)
			alone := brokersOf(marksIn(s.Frame(560, 600), harm.harmed), "")
			replayOffered(t, s)
			for _, s := range []*Session{s, reopened(t, s)} {
				perform(t, s, "7s")
				own, other := s.replayWorlds()
				require.NotEmpty(t, own.Damage())
				require.Equal(t, own.Now, other.Now)
				assert.False(t, slices.ContainsFunc(other.Damage(),
					func(d world.Damage) bool { return d.Kind == own.Damage()[0].Kind }))
				f := s.Frame(1128, 640)
				if harm.harmed != "" {
					require.NotEmpty(t, alone)
					assert.Equal(t, alone, brokersOf(marksIn(f, harm.harmed), "own/"))
					assert.Empty(t, brokersOf(marksIn(f, harm.harmed), "other/"))
				}
				if harm.saved != "" {
					assert.Empty(t, brokersOf(marksIn(f, harm.saved), "own/"))
					assert.NotEmpty(t, brokersOf(marksIn(f, harm.saved), "other/"))
					_, saved := s.comparison.Replay().Saved(own, other)
					require.NotEmpty(t, saved)
					for _, r := range saved {
						assert.Equal(t, 1, copiesIn(t, other, r.Key, r.Value), r.Key)
					}
				}
			}
		})
	}
}

func TestAReplaysVerdictFollowsTheMomentAndKeepsScoresAndPrice(t *testing.T) {
	s := harmed(t, harms["lost"].lines)
	replayOffered(t, s)
	said := func() string {
		sandbox := s.Status().Sandbox
		return spaced(fmt.Sprintln(sandbox.Verdict, sandbox.Text, sandbox.News))
	}
	assert.Regexp(t, "1 record lost. With `acks=all`.*: nothing lost.", said())
	assert.Contains(t, said(), "the leader has `carol=#6` at offset 5")
	perform(t, s, "rewind 20s")
	assert.Contains(t, said(), "the producer still holds it")
	assert.Empty(t, marksIn(s.Frame(1128, 640), "kept"))
	perform(t, s, "rewind 15s")
	assert.Contains(t, said(), "Your run at 0:15: nothing lost.")
	assert.Empty(t, marksIn(s.Frame(1128, 640), "lost"))
	assert.Regexp(t, `In your run, by 0:\d\d: 1 record lost`, said())
	assert.Contains(t, said(), "Every write waits for the slowest in-sync replica.")
}

func TestEscapeAndAButtonCloseOnlyTheReplay(t *testing.T) {
	s := harmed(t, harms["resurrected"].lines)
	link, lines := s.Link(), linesOf(s)
	for _, leave := range []func(){
		func() { require.True(t, s.Key("Escape")) },
		func() { do(t, s, s.Status().Sandbox.Bar[0].Line) },
	} {
		replayOffered(t, s)
		require.NotNil(t, s.Status().Slider)
		assert.Equal(t, lines, linesOf(s))
		assert.Empty(t, s.Status().Sandbox.Buttons)
		leave()
		assert.Equal(t, link, s.Link())
		for s.Study(100) {
		}
	}
	assert.False(t, s.Key("Escape"))
}

func TestALongVerdictIsWholeAndMovesNoButton(t *testing.T) {
	s := harmed(t, harms["lost"].lines)
	s.chrome = Full
	for _, size := range []draw.Pt{{X: 375, Y: 553}, {X: 760, Y: 460}, {X: 880, Y: 750}} {
		button := func() draw.Box {
			hits := s.Frame(size.X, size.Y).Hits
			i := slices.IndexFunc(hits, func(h draw.Hit) bool { return h.Line == "do kill b3" })
			require.GreaterOrEqual(t, i, 0, size)
			return hits[i].Box
		}
		perform(t, s, "rewind 13s")
		before := button()
		perform(t, s, "end")
		assert.Equal(t, before, button(), size)
		ops := s.Frame(size.X, size.Y).Ops
		last := slices.IndexFunc(ops, func(op draw.Op) bool { return op.Text == "Why?" })
		require.Positive(t, last)
		for _, op := range ops[:last] {
			if op.Kind == draw.KindText && op.Y > s.Column().Box.Y && op.Y < ops[last].Y-op.Px {
				assert.LessOrEqual(t, op.Box().Bottom(), size.Y, op.Text)
			}
		}
	}
}
