package app

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/bare"
)

// branchPicture has the labels that a phone draws at a step of one of the book's branches.
func branchPicture(t *testing.T, lesson, scene, branch string, step int) string {
	s := figureOfScene(t, lesson, "scene="+scene)
	perform(t, s, "steps on; end; steps whatif="+branch+"; steps to="+strconv.Itoa(step))
	frame, _ := drawnReport(s, 360)
	return spaced(strings.Join(labelsOf(frame), "|"))
}

func TestAWrittenBranchHidesTheControlAndKeepsTheFiguresHeight(t *testing.T) {
	s := figureOfScene(t, "failover", "scene=blackout")
	look := func() (hasControl bool, height float32) {
		_, report := drawnReport(s, 360)
		isSetting := func(m bare.Move) bool { return m.Setting }
		return slices.ContainsFunc(report.Offer.Moves, isSetting), s.FigureHeight(360)
	}
	perform(t, s, "steps on; end")
	hasControl, storyHeight := look()
	assert.True(t, hasControl)

	perform(t, s, "steps whatif=wait-for-a")
	hasControl, branchHeight := look()
	assert.False(t, hasControl)
	assert.Equal(t, storyHeight, branchHeight)

	perform(t, s, "steps back")
	hasControl, _ = look()
	assert.True(t, hasControl)
}

func TestAWrittenBranchKeepsThePartsOfTheStopThatItLeaves(t *testing.T) {
	assert.Contains(t, branchPicture(t, "migration", "stop-button", "old-address", 1),
		"would resume")
}

func TestAWrittenBranchKeepsTheStorysStripAndRecords(t *testing.T) {
	fetching := branchPicture(t, "deleted-comes-back", "key-returns", "empty-disk", 2)
	assert.Contains(t, fetching, "delete.retention.ms")
	assert.NotContains(t, fetching, "erin")
	assert.NotContains(t, fetching, "100", "the wiped value")
	assert.NotContains(t, branchPicture(t, "lost-response", "duplicate", "lost-again", 4),
		"request.timeout.ms")
}

func TestAStepStrikesOutALostRecordOnlyWhereItHasBeenCut(t *testing.T) {
	assert.Regexp(t, `\|will (be cut|go)\|lost$`,
		branchPicture(t, "leader-change", "early-ok", "one-copied", 4))
	assert.NotRegexp(t, `will (be cut|go)`,
		branchPicture(t, "leader-change", "early-ok", "one-copied", 5))
}

func TestACrashedConsumerKeepsItsPartitionUntilItsGroupTakesIt(t *testing.T) {
	assert.Contains(t, branchPicture(t, "basics-partitions", "shared-work", "standby", 1),
		"stopped · partition 1")
	assert.NotContains(t, branchPicture(t, "basics-partitions", "shared-work", "standby", 3),
		"partition 1")
}
