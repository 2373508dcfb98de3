package app

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/parts/machine"
)

// lastWritten is the newest record of each key below an offset.
func (c *recount) lastWritten(end int64) map[string]storedRecord {
	last := map[string]storedRecord{}
	for _, offset := range slices.Sorted(maps.Keys(c.written)) {
		r := c.written[offset]
		if offset < end {
			last[r.key] = r
		}
	}
	return last
}

// countRemoval bounds the longest life of a tombstone.
func (c *recount) countRemoval(e *event.Event) {
	if e.Why == why.TombstoneExpired || e.Why == why.TombstoneAgreed {
		written := api.FromMS(c.written[e.From].timestamp)
		c.tombstoneLife.from = max(c.tombstoneLife.from, c.step.from-written)
		c.tombstoneLife.to = max(c.tombstoneLife.to, c.step.to-written)
	}
}

// tombstoneDays is the age of the newest tombstone among some records, or -1.
func (c *recount) tombstoneDays(records []storedRecord) int64 {
	for _, r := range slices.Backward(records) {
		if r.value == "" {
			return wholeDays(c.now - api.FromMS(r.timestamp))
		}
	}
	return -1
}

func wholeDays(t api.Time) int64 { return int64(api.Span(t) / (24 * api.Hour)) }

func recountCleanup(t *testing.T, c *recount, card machine.Card, link string) {
	l := cluster.Log(c.world, 1, 0, 0)
	var lost int64
	for _, r := range c.lastWritten(l.EndOffset) {
		if r.value != "" && !slices.Contains(c.all(l), r) {
			lost++
		}
	}
	require.Equal(t, lost, countOn(card, 0), link)
	require.EqualValues(t, len(c.all(l)), countOn(card, 1), link)
}

// hasRunningHorizon reports whether a batch of the leader expires within a day.
func hasRunningHorizon(w *cluster.World) bool {
	for _, segment := range w.Clusters[0].LeaderReplica(0, 0).Log.Segments {
		for i := range segment.Batches {
			at, isSet := segment.Batches[i].DeleteHorizon()
			if isSet && w.Now.MS() < at && at <= w.Now.Add(api.Day).MS() {
				return true
			}
		}
	}
	return false
}

func recountTombstone(t *testing.T, c *recount, card machine.Card, link string) {
	isBack, days := c.heldAlice != "" && c.lastWritten(c.readTo)["alice"].value == "", int64(-1)
	if leader := c.world.Clusters[0].LeaderReplica(0, 0); leader != nil {
		days = c.tombstoneDays(c.alice(leader.Log))
	}
	require.Equal(t, isBack, countOn(card, 0) == 1, link)
	if isTimed := strings.HasSuffix(card.Rows[2].Text, "left"); isTimed {
		require.True(t, hasRunningHorizon(c.world), link)
	} else {
		require.Equal(t, max(days, 0), countOn(card, 2), link)
	}
	require.Equal(t, days < 0 && c.tombstoneLife.to > 0, card.Rows[2].Text == "removed", link)
}

func TestRecordsWithoutRoomArePiledAndCounted(t *testing.T) {
	s := openMachine(t, "machine-cleanup")
	perform(t, s, strings.Repeat("move bob; 2s; ", 6)+"pause")
	words := drawnWords(figureFrame(s, phoneFigure))
	assert.Subset(t, words, []string{"0", "1", "+5", "7", "8"})
	assert.NotContains(t, words, "2")
}

func TestTheLineOfAnErasedKeyEndsWithItsNextRecord(t *testing.T) {
	s := openMachine(t, "machine-cleanup")
	perform(t, s, "machine world=2; move delete; 2s; move bob; 2700ms")
	assert.Contains(t, drawnWords(figureFrame(s, wideFigure)), "cleaner")
	perform(t, s, "move wait; move bob; 2s; move bob; 8s")
	assert.True(t, s.goals()[1].Done, "the second dare counts before the first")
	erased := machineLine(s)
	perform(t, s, "move alice; 2s")
	assert.NotEqual(t, erased, machineLine(s))
}

func TestADeleteThatCameTooEarlyNeedsNoFreshStart(t *testing.T) {
	s := openMachine(t, "machine-deleted-key")
	perform(t, s, "machine world=2; move delete; 4s; move reopen; 4s; move off on=b2; 2s; "+
		"move delete; 3s; move wait; 5s; move wait; 6s")
	requireTones(t, s, subject.Warn, subject.Good)
	assert.Regexp(t, "up to offset 6.*up to offset 1.*from offset 1, tombstones await broker 2",
		spaced(describedPicture(s, wideFigure)))
	playOn(t, s, "move on on=b2; 8s; move off on=b1; 3s; move rebuild; 2s")
	requireTones(t, s, subject.Bad, subject.Good)
	perform(t, s, "move delete; 8s") // the shop has to find the new leader
	requireTones(t, s, subject.Good, subject.Good)
}

func TestAReplicaStrikesOutOnlyWhatItHadItself(t *testing.T) {
	s := openMachine(t, "machine-deleted-key")
	playOn(t, s, "move off on=b2; 2s; "+strings.Repeat("move wait; 4s; ", 3)+"move on on=b2; 9s")
	written := writtenIn(figureFrame(s, wideFigure))
	assert.Equal(t, 2, strings.Count(written, "|10|"), "both have removed the first balance of bob")
	assert.Equal(t, 1, strings.Count(written, "|20|"), "the second was gone before it was copied")
}

func TestTheDrawnMTRORisesWithTheReturnOfABrokerAndNeverFalls(t *testing.T) {
	s := openMachine(t, "machine-deleted-key")
	perform(t, s, "machine world=2")
	var drawn []string
	for _, move := range []string{"off on=b2", "on on=b2", "off on=b1", "on on=b1", "off on=b2",
		"delete", "wait", "wait", "on on=b2", "off on=b1"} {
		perform(t, s, "move "+move)
		for range 16 {
			playOn(t, s, "500ms")
			drawn = append(drawn,
				regexp.MustCompile(`offset \d, tombstones`).
					FindString(spaced(describedPicture(s, wideFigure))))
		}
	}
	assert.Equal(t, []string{"offset 1, tombstones", "offset 4, tombstones"}, slices.Compact(drawn))
}

func TestAWaitAgesTheFilesOfACompactedLogToo(t *testing.T) {
	s := openMachine(t, "machine-cleanup")
	perform(t, s, "motion none; machine solve; machine world=2")
	assert.Regexp(t, `\d+ d old`, spaced(describedPicture(s, wideFigure)))
}
