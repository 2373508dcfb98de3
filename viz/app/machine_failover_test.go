package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/parts/machine"
)

// The rows of the failover machine's cards.
const deletedRow, strandedRow, twiceRow, downtimeRow = 0, 1, 2, 3

func recountFailoverCard(t *testing.T, c *recount, card machine.Card, link string) {
	source := cluster.Log(c.world, api.Broker(0, 1), 0, 0)
	inA := c.records(source, source.LogStart, source.EndOffset)
	copied := c.world.Clusters[1].Image().TopicIndex("orders")
	inB := c.all(cluster.Log(c.world, api.Broker(1, 1), copied, 0))
	require.Equal(t, c.reread, countOn(card, twiceRow), link)
	require.Equal(t, countMissing(c.sites.taken, slices.Concat(inA, inB)),
		countOn(card, deletedRow), link)
	if n := countOn(card, strandedRow); n > 0 {
		require.Contains(t, []int64{countMissing(inA, inB), countMissing(inB, inA)}, n, link)
	} else {
		require.LessOrEqual(t, countMissing(inA, inB), int64(1), "one may be on its way: %s", link)
	}
	n := countOn(card, downtimeRow)
	if _, seconds, hasMinutes := strings.Cut(card.Rows[downtimeRow].Text, "min"); hasMinutes {
		n = n*60 + numberIn(seconds)
	}
	least, most := c.downtime()
	if c.world.Producer("shop").Cluster != c.sites.writing && c.sites.failed.to == 0 {
		most += api.Span(c.now - c.sites.lastWrite.from) // it has yet to write there
	}
	require.GreaterOrEqual(t, api.Span(n+1)*api.Second, least, link)
	require.LessOrEqual(t, api.Span(n-1)*api.Second, most, link)
}

func countMissing(records, from []storedRecord) (n int64) {
	for _, r := range records {
		if !slices.Contains(from, r) {
			n++
		}
	}
	return n
}

func failoverAfter(t *testing.T, moves string) *Session {
	s := openMachine(t, "machine-two-sites")
	require.NoError(t, s.OpenLink("#ui=bare&lesson=machine-two-sites&v=15&world=2&moves="+moves))
	return s
}

func TestAMirrorRepeatsFewerOrdersWhileTheCommitIsBetweenTwoPairs(t *testing.T) {
	for second := 1; second <= 12; second++ {
		cards := boardOf(failoverAfter(t, fmt.Sprint(second, "s_off_7s_fail-over_6s"))).Cards
		assert.Less(t, countOn(cards[1], twiceRow), countOn(cards[0], twiceRow), second)
	}
}

func TestAStrandedOrderStaysInViewWhileTheLogsGrow(t *testing.T) {
	s := failoverAfter(t, "1s_cut_5s_off_fail-over_3m")
	inA := newRecount(t).all(cluster.Log(s.playhead.World(), api.Broker(0, 1), 0, 0))
	assert.Contains(t, writtenIn(figureFrame(s, phoneFigure)), "|"+inA[len(inA)-1].value+"|")
}

func TestMovingBackAddsToTheDowntimeAndRepeatsNothingMore(t *testing.T) {
	const there = "6s_off_5s_fail-over_on_15s"
	before := boardOf(failoverAfter(t, there)).Cards[1]
	after := boardOf(failoverAfter(t, there+"_back_18s")).Cards[1]
	assert.Equal(t, before.Rows[:downtimeRow], after.Rows[:downtimeRow])
	assert.GreaterOrEqual(t, countOn(after, downtimeRow), countOn(before, downtimeRow)+13)
}

func TestAConsumerThatReturnsSaysWhatItWaitsFor(t *testing.T) {
	s := openMachine(t, "plain-mirroring")
	press(t, s, "move off; move billing-to-b; 2s; move on; 12s; move billing-to-a; 3s")
	assert.Contains(t, writtenIn(figureFrame(s, wideFigure)), "waits for its old session")
}

func TestACommitAtTheSameOffsetInBothSitesTakesTheNewEpochHome(t *testing.T) {
	s := failoverAfter(t, "cut_5300ms_switch-over_4200ms_heal_300ms_back_14s")
	assert.Zero(t, s.playhead.World().Counters().Reread)
}

func TestTheShopBringsItsWaitingOrdersToTheOtherSite(t *testing.T) {
	s := failoverAfter(t, "off_4s_fail-over_8s")
	for _, world := range []string{"1", "2"} {
		perform(t, s, "machine world="+world)
		assert.Subset(t, drawnWords(figureFrame(s, wideFigure)), []string{"#9", "#10", "#11"})
		assert.Empty(t, s.run().Home().Played.Warnings)
	}
}

// The page sends the move of the picture that it still shows, which is from before the crash.
func TestAQuickFailoverIsNotLostAfterTheSourceIsSwitchedOff(t *testing.T) {
	s := openMachine(t, "machine-two-sites")
	perform(t, s, "move off; move switch-over")
	assert.Regexp(t, `moves=off[^_]*_fail-over`, s.Link())
	assert.Error(t, s.Do("move switch-over"), "the shop has moved")
	assert.Error(t, s.Do("move off"), "a second press does not switch it on")
}
