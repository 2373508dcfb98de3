package trace

import (
	"highwater/sim/line"
	"highwater/sim/world"
)

// snapshotBytesMax bounds the estimated memory of a timeline's stored worlds. Fewer of them change
// no result, but a seek then repeats more steps.
const snapshotBytesMax = 64 << 20

// chargeSnapshot counts the latest snapshot. Beyond the budget it spaces the snapshots out evenly,
// until they take half of it.
func (t *Timeline) chargeSnapshot() {
	t.snapshotBytes += bytesOf(t.snaps[len(t.snaps)-2:])
	if t.snapshotBytes <= snapshotBytesMax {
		return
	}
	const firstAndLast = 2
	all := t.snaps
	for gap := 1; t.snapshotBytes > snapshotBytesMax/2 && len(t.snaps) > firstAndLast; gap *= 2 {
		t.snaps = spaced(all, gap)
		t.snapshotBytes = bytesOf(t.snaps)
	}
}

// bytesOf estimates what some consecutive snapshots add to the first of them.
func bytesOf(snaps []snap) (bytes int64) {
	for i := 1; i < len(snaps); i++ {
		bytes += snaps[i].run.W.CopyCost(snaps[i-1].run.W)
	}
	return bytes
}

// spaced returns a new list with the first and the last snapshot, and others a gap of steps apart.
func spaced(snaps []snap, gap int) (kept []snap) {
	for i, s := range snaps {
		if i == 0 || i == len(snaps)-1 || s.at-kept[len(kept)-1].at >= gap {
			kept = append(kept, s)
		}
	}
	return kept
}

// metadataBytesMax bounds the estimated memory of the clusters' metadata logs. No snapshot can be
// dropped to free that: each record of such a log is an image, and holds the one before.
const metadataBytesMax = 96 << 20

// checkMetadata refuses to go on from a world whose metadata logs have reached their limit.
func checkMetadata(w *world.World) error {
	const imageBytes, entryBytes = 256, 160
	var bytes int64
	for i := range w.Clusters {
		image, widest := w.Clusters[i].Image(), 0
		for t := range image.Topics {
			widest = max(widest, len(image.Topics[t].Parts))
		}
		// A change copies the list of topics, and the partitions of one of them.
		bytes += image.Offset * int64(imageBytes+(len(image.Topics)+widest)*entryBytes)
	}
	if bytes > metadataBytesMax {
		return &line.Error{Key: line.ErrManyChanges}
	}
	return nil
}
