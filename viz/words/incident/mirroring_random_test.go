package incident_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/fixedseed"
	"highwater/tests/support/tally"
	"highwater/text/i18n"
	"highwater/viz/words/answer"
)

// A move is several commands, of which some may not apply.
var (
	faults = []string{"network cut 1 2", "network heal 1 2", "outage begin on=1",
		"outage end on=1", "outage begin on=2; wait 3s; outage end on=2", "elect t next",
		"kill 2b1; wait 2s; start 2b1", "restart p on=2", "restart p on=1", "wait 12s"}
	mirrorMoves = []string{"mirror a-to-b stop", "mirror a-to-b stop; wait 6s; restart p on=2",
		"mirror a-to-b stop; wait 6s; restart c on=2", "restart c on=2", "restart c on=1",
		"close c; wait 4s; restart c on=2", "mirror a-to-b pause", "mirror a-to-b resume",
		"mirror a-to-b stop; wait 6s; mirror b-to-a start from=2 on=1 topics=(t)",
		"mirror b-to-a stop", "configure on=2 mirror.replication.throttled.rate=20"}
	makerMoves = []string{"crash mm", "restart mm", "restart mm", "close mm; restart mm",
		"close c; wait 4s; MOVE", "close c; MOVE", "crash c; MOVE", "close d; restart c"}
	makerSettings = []string{"", "B.offset.flush.interval.ms=5000",
		"B.exactly.once.source.support=enabled",
		"replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
		"sync.group.offsets.enabled=true sync.group.offsets.interval.seconds=3 " +
			"emit.checkpoints.interval.seconds=3 refresh.groups.interval.seconds=3"}
)

// damageMinimums is how many of a hundred histories must have each.
var damageMinimums = map[string]int{"a green card": 80, "MirrorMaker 2": 20, "lost": 15,
	"stranded": 20, "only in the target": 5, "duplicated": 3, "skipped": 3, "reread": 20}

func TestTheCardOfTwoClustersEqualsARecount(t *testing.T) {
	tallies, texts := map[string]*tally.Counter{}, loadTexts(t)
	for _, what := range slices.Sorted(maps.Keys(damageMinimums)) {
		tallies[what] = tally.AtLeast(t, damageMinimums[what], "histories with "+what)
	}
	rapid.Check(t, recountProperty(texts, tallies))
}

// In this history both clusters write in epoch 1, and a reverse mirror replaces A's with B's.
func TestRecordsOfAnEpochWithTheSameNumberAreNotReread(t *testing.T) {
	fixedseed.Replay(t, "30990992581103", recountProperty(loadTexts(t), nil))
}

// MirrorMaker 2 aborts three copies, and writes them again under another leader.
func TestARecordIsSkippedThoughItsFirstCopyWasAborted(t *testing.T) {
	fixedseed.Replay(t, "27263546392923", recountProperty(loadTexts(t), nil))
}

func recountProperty(texts *i18n.Texts, tallies map[string]*tally.Counter) func(*rapid.T) {
	return func(t *rapid.T) {
		draw := api.Rand(rapid.Uint64().Draw(t, "seed"))
		pick := func(from ...string) string { return from[draw.Below(int64(len(from)))] }
		h, seen := newHistory(t), map[string]bool{}
		r := &recount{t: t, w: h.run.W, received: map[string][]position{},
			skipped: map[string]bool{}}
		h.observe = r.observe
		reset := " group=g auto.offset.reset=" + pick("earliest", "latest")
		h.must("cluster brokers=2 latency=100ms mirror.version=1; topic t replicas=2 partitions=" +
			pick("1", "2") + "; producer p; consumer c t" + reset + "; wait 6s; traffic p t")
		moves, copyName := mirrorMoves, "t"
		seen["MirrorMaker 2"] = draw.Below(2) == 0
		if seen["MirrorMaker 2"] {
			h.must("cluster brokers=2 latency=100ms; mirrormaker mm from=1 on=2 topics=(t) " +
				pick(makerSettings...))
			moves, copyName = makerMoves, r.w.Makers[0].Worker.Config.Remote("t")
		} else {
			h.must("add-mirror")
		}
		if copyName != "t" {
			h.must("topic t on=2 replicas=2 partitions=2")
		}
		move := "restart d; consumer d " + copyName + " on=2 isolation.level=read_committed" + reset
		for range 8 {
			h.must("wait " + pick("700ms", "3s", "8s"))
			r.check(texts, copyName, seen)
			h.try(strings.ReplaceAll(pick(slices.Concat(faults, moves)...), "MOVE", move))
		}
		h.must("wait 12s")
		r.check(texts, copyName, seen)
		if draw.Below(2) == 0 { // only a source that stays down loses what it has not passed on
			h.try("network cut 1 2; wait 2s; outage begin on=1; mirror a-to-b stop; wait 12s")
			r.check(texts, copyName, seen)
		}
		for what, counter := range tallies {
			counter.If(seen[what])
		}
	}
}

// check compares the account and the card with the recount.
func (r *recount) check(texts *i18n.Texts, copyName string, seen map[string]bool) {
	o := r.w.Outcome()
	require.Len(r.t, o.Mirroring, 1)
	m := &o.Mirroring[0]
	source, target := r.topic(m.Source, "t"), r.topic(m.Target, copyName)
	if copyName != "t" {
		target = append(target, r.topic(m.Target, "t")...)
	}
	want := m.MirrorCounts
	want.OnlyInSource = int64(len(without(source, target)))
	want.OnlyInTarget = int64(len(without(target, source)))
	want.TwiceInTarget = int64(len(target) - len(idsOf(target)))
	want.Skipped, want.Reread = int64(len(r.skipped)), r.reread
	if m.Stopped { // each of these records is either stranded or lost
		left := int64(len(r.promised(without(source, target))))
		want.StrandedInSource = min(max(m.StrandedInSource, left-o.Lost), left)
	}
	if m.StrandedInTarget > 0 && o.Lost == 0 {
		want.StrandedInTarget = int64(len(r.promised(without(target, source))))
	}
	require.Equal(r.t, want, m.MirrorCounts)
	require.GreaterOrEqual(r.t, o.Duplicated, want.TwiceInTarget, "it includes truncated copies")
	require.LessOrEqual(r.t, o.Stranded+o.Unmirrored.Records, want.OnlyInSource+want.OnlyInTarget)

	card := answer.OfWorld(texts, i18n.EN, r.w).Summary().Card
	for pattern, n := range map[string]int64{
		`\b%d duplicate`: o.Duplicated, `\b%d records? skipped`: want.Skipped,
		`\b%d acknowledged \w+ \w+ (stranded|only)`: want.StrandedInSource +
			want.StrandedInTarget,
		`\b%d records? (re-?)?read`:                         want.Reread,
		`\b%d ((acknowledged )?records? (is|are) )?only in`: want.OnlyInTarget,
	} {
		if n > 0 {
			require.Regexp(r.t, fmt.Sprintf(pattern, n), textOf(card))
		}
	}
	if want.TwiceInTarget+want.Skipped > 0 || r.hasOverdue(without(source, target)) ||
		r.isOutOfReach(slices.Concat(source, target)) {
		require.NotEqual(r.t, "good", card.Tone, textOf(card))
	}
	for what, holds := range map[string]bool{"a green card": card.Tone == "good",
		"lost": o.Lost > 0, "stranded": o.Stranded > 0, "only in the target": want.OnlyInTarget > 0,
		"duplicated": want.TwiceInTarget > 0, "skipped": want.Skipped > 0, "reread": r.reread > 0,
	} {
		seen[what] = seen[what] || holds
	}
}

// hasOverdue reports whether a working mirror would have copied an acknowledged record by now.
func (r *recount) hasOverdue(list []stored) bool {
	return slices.ContainsFunc(r.promised(list),
		func(x stored) bool { return x.at.Add(11*api.Second) < r.w.Now })
}

// isOutOfReach reports whether the group runs, and reads no topic that has some overdue record.
func (r *recount) isOutOfReach(all []stored) bool {
	for _, m := range r.w.Members {
		if m.Running {
			all = without(all, r.topic(m.Cluster, r.w.Topics()[m.Topic].Name))
		}
	}
	return r.hasOverdue(all) &&
		slices.ContainsFunc(r.w.Members, func(m world.Member) bool { return m.Running })
}
