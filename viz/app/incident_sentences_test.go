//go:build full

package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/words/incident"
)

const (
	underMinISR = "alter orders min.insync.replicas=2; kill b2; wait 10s; kill b3; wait 40s"
	// lastInSyncDies leaves broker 2 running, but outside every ISR.
	lastInSyncDies = "cut b1 b2; stop b3; wait 60s; kill b1; wait 15s"
	staleComesBack = "stop b2; stop b3; wait 10s; kill b1; wait 15s; start b2; wait 10s"
	hotKeyTraffic  = "processing-time billing 2s whole-group; " +
		"traffic shop orders every=1s keys=7 hot=80; wait 50s"
	rebalanceLoop = "restart-group billing group.protocol=classic max.poll.interval.ms=10000; " +
		"processing-time billing 6s whole-group; wait 10m"
	mirrorOutage = "variant mirroring; network cut 1 2; wait 3m; network heal 1 2; wait 1m"
)

// saying returns the entries that contain some words, without their times.
func saying(s *Session, words string) (texts []string) {
	for _, line := range listed(s) {
		if _, text, _ := strings.Cut(line, " "); strings.Contains(text, words) {
			texts = append(texts, text)
		}
	}
	return texts
}

func TestAMirrorsRetriesAreNoNews(t *testing.T) {
	const failing = "Cluster B cannot mirror `orders-0`, and keeps retrying."
	for moves, want := range map[string][]string{
		"variant mirroring; network cut 1 2; wait 3m": {failing},
		mirrorOutage: {failing, "Cluster B mirrors `orders-0` again."},
		"variant mirroring; traffic shop orders stop; wait 5s; outage begin; wait 1h": {failing,
			"The mirror of `orders-0` in cluster B has failed, and no longer retries."},
		"variant mirroring; mirror a-to-b pause; wait 9s; network cut 1 2; mirror a-to-b resume; " +
			"wait 100s; mirror a-to-b recover; wait 9s": {
			"Cluster B paused mirroring `orders-0`.", failing},
		"variant mirroring; traffic shop orders stop; wait 5s; outage begin; wait 1m; " +
			"outage end; wait 2m": {failing, "Cluster B now mirrors `orders-0`."},
	} {
		assert.Equal(t, want, saying(operate(t, moves), " mirror"), moves)
	}
}

func TestATimeoutUnderMinISRNamesTheMinimum(t *testing.T) {
	s := operate(t, underMinISR)
	entry := entryAbout(t, s, "did not acknowledge")
	assert.Contains(t, entry.Text, "the ISR has 1 replica and `min.insync.replicas` is 2")
	perform(t, s, entry.Why.Line)
	assert.Contains(t, strings.Join(entryAbout(t, s, "did not acknowledge").Why.Reasons, " "),
		"alter orders min.insync.replicas=2")
}

func TestALeaderlessPartitionNamesTheUncleanElection(t *testing.T) {
	const setting = "`unclean.leader.election.enable=true`"
	assert.Empty(t, saying(operate(t, "outage begin; wait 15s"), setting), "no replica is running")
	assert.NotEmpty(t, saying(operate(t, lastInSyncDies), setting))

	s := operate(t, staleComesBack)
	assert.NotEmpty(t, saying(s, setting))
	assert.Contains(t, cardOf(s), "`unclean.leader.election.enable=false`")
	perform(t, s, "alter orders unclean.leader.election.enable=true; 20s")
	next := s.Status().Incident.Upcoming
	require.Len(t, next, 2)
	assert.Contains(t, next[0].Text, "`unclean.leader.election.interval.ms`")
	assert.Contains(t, next[1].Text, "`delivery.timeout.ms`")
	perform(t, s, "skip")
	entryAbout(t, s, "in an unclean election")
}

func TestANewPartitionWaitsForTheProducersMetadata(t *testing.T) {
	s := operate(t, "traffic shop orders keys=100; add partition; 20s")
	written := func() int64 {
		return s.playhead.World().Clusters[0].LeaderReplica(0, 3).Log.EndOffset
	}
	next := s.Status().Incident.Upcoming
	require.Len(t, next, 2)
	assert.Contains(t, next[0].Text, "`billing-1` notices", "a classic member has metadata too")
	assert.Contains(t, next[1].Text, "writes nothing to them (`metadata.max.age.ms`)")
	perform(t, s, next[1].Line)
	assert.Zero(t, written())
	perform(t, s, "wait 30s")
	assert.Positive(t, written())
}

func TestTheHotKeyIsNamed(t *testing.T) {
	s := operate(t, hotKeyTraffic)
	assert.Contains(t, entryAbout(t, s, "began sending").Text, "80% of them with the key `hot`")
	assert.Contains(t, entryAbout(t, s, "cannot keep up").Text,
		"the same key, and all go to `orders-0`")
	assert.Regexp(t, "pile up in `orders-0`. .* over each record. Cause: a hot key", cardOf(s))
	s = operate(t, strings.Replace(hotKeyTraffic, "every=1s keys=7 hot=80", "every=250ms", 1))
	assert.NotContains(t, entryAbout(t, s, "cannot keep up").Text, "hot")
}

func TestSteadyTrafficIsNotSaidToStop(t *testing.T) {
	assert.Len(t, saying(operate(t, "traffic shop orders every=1h steady; 1s"), "began sending"), 1)
}

func TestRoutineEventsFold(t *testing.T) {
	s := operate(t, "rolling-restart async; wait 2m")
	assert.Len(t, listed(s), 3*4+3, "four for each broker, the start, the end and one retry")
	assert.Len(t, saying(s, "joined the ISR of `orders-0`, `orders-1` and `orders-2`."), 3)
	assert.Equal(t, listed(s), listed(requireLinkReopens(t, s)))

	s = operate(t, "alter orders min.insync.replicas=3; rolling-restart async; wait 2m")
	assert.Len(t, saying(s, "That is below"), 3, "a restart that stops writes is no routine")

	s = operate(t, "outage begin; wait 1m")
	assert.Empty(t, saying(s, "became the leader"))
	assert.Empty(t, saying(s, "in sync"))
	assert.Len(t, saying(s, "No leader"), 1)

	assert.Len(t, saying(operate(t, "elect orders next; 5s"), "became the leader"), 1)
	assert.Empty(t, saying(operate(t, "delete-topic orders; 5s"), "no longer has"))
}

func TestARebalanceLoopIsOneCardAndEndsItsEntries(t *testing.T) {
	// Both members have begun to read before they slow down.
	s := operate(t, strings.Replace(rebalanceLoop, "; ", "; wait 15s; ", 1))
	assert.Contains(t, listed(s)[len(listed(s))-1], "is in a rebalance loop")
	cards := s.Status().Incident.Damage
	require.Len(t, cards, 1)
	reread := itoa(int(s.playhead.World().Counters().Reread))
	assert.Contains(t, cards[0].Text, reread+" repeated reads of orders-0 and orders-2")
	assert.Contains(t, cards[0].Cause, "Each of 2 consumers took longer")

	assigned := len(saying(s, "was assigned"))
	perform(t, s, "restart-group billing max.poll.interval.ms=300000; wait 10s")
	assert.Greater(t, len(saying(s, "was assigned")), assigned, "an action ends the silence")
}

func TestAMemberThatMissesARebalanceHasNotLostItsCoordinator(t *testing.T) {
	// It takes a record just before it learns of the rebalance, whose deadline then comes first.
	s := operate(t, "restart-group billing group.protocol=classic max.poll.interval.ms=10000 "+
		"max.poll.records=1; wait 15s; processing-time billing-1 9900ms; wait 9s; "+
		"close billing-2; wait 1m")
	cards := s.Status().Incident.Damage
	require.Len(t, cards, 1)
	assert.Contains(t, cards[0].Cause, "had not called `poll` again when the rebalance timed out")
}

func TestTheChartOfAcknowledgementsOutlastsAnOutage(t *testing.T) {
	charts := operate(t, underMinISR+"; wait 5m").Status().Incident.Charts
	i := slices.IndexFunc(charts, func(c incident.Chart) bool { return c.ID == "acks" })
	require.GreaterOrEqual(t, i, 0)
	assert.Zero(t, slices.Max(charts[i].Values))
	assert.EqualValues(t, 1, charts[i].Max)
}
