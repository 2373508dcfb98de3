package lesson

import "slices"

// The parts of the storage screens: those of any picture of segments, those that the stage adds,
// and those of one screen each.
var (
	segmentParts = []string{"ages", "batches", "codecs", "configs", "file-names", "horizon",
		"size-limit", "sizes"}
	cellParts  = []string{"byte-scale", "dirty-ratio", "pointers"}
	stageParts = []string{"log-start", "retention-size", "table", "zoom"}

	calendarParts  = []string{"downtime", "time-axis"}
	checklistParts = []string{"checklist"}
	indexParts     = []string{"offset-index", "time-index"}
	settingsParts  = []string{"source-notes", "sources"}
	startParts     = []string{"recovery-point", "snapshot", "startup"}

	storageParts = slices.Concat(segmentParts, cellParts, stageParts, calendarParts, checklistParts,
		indexParts, settingsParts, startParts)
)

// storagePartsOf returns the parts of one of the storage screens.
func storagePartsOf(screen string) []string {
	switch screen {
	case "calendar":
		return slices.Concat(segmentParts, cellParts, stageParts, calendarParts)
	case "settings":
		return slices.Concat(segmentParts, cellParts, stageParts, settingsParts)
	case "checklist":
		return slices.Concat(segmentParts, cellParts, checklistParts)
	case "index":
		return slices.Concat(segmentParts, indexParts)
	case "start":
		return slices.Concat(segmentParts, startParts)
	}
	return slices.Concat(segmentParts, cellParts, stageParts)
}
