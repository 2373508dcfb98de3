package bare

import (
	"strconv"
	"strings"
)

// A finding is a group of a figure's picture that tells what a value of its control leads to: a
// card's result, a threshold or the sign of a tick. Every frame has all of them, so one recording
// serves every reader. A player hides each until the reader has been at its place on the axis.

const findingPrefix = "finding:"

// PlaceOf is a share of a control's axis, in thousandths.
func PlaceOf(share float32) int { return int(float32(1000*share) + 0.5) }

// FindingID is the ID of the finding at a share of the axis.
func FindingID(share float32) string { return findingPrefix + strconv.Itoa(PlaceOf(share)) }

// FindingPlace returns the place of the group with an ID, if that is a finding.
func FindingPlace(id string) (place int, isFinding bool) {
	number, isFinding := strings.CutPrefix(id, findingPrefix)
	if !isFinding {
		return 0, false
	}
	place, err := strconv.Atoi(number)
	return place, err == nil
}
