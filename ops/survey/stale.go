package survey

import "highwater/ops/inspect"

// replicationSlackMs is how long healthy followers may take to fetch a write.
const replicationSlackMs = 1000

// StaleHighWatermark judges a high watermark that was checkpointed at a time in ms. It is a lower
// bound if the log was written later. It is obsolete if it lies in a rolled segment only because
// that segment was still being written at the time: then it says nothing about followers.
func StaleHighWatermark(files []inspect.File, hw, written int64) (lowerBound, obsolete bool) {
	logs := inspect.Logs(files)
	if hw < 0 || written <= 0 || len(logs) == 0 || logs[len(logs)-1].Modified <= written {
		return false, false
	}
	for i, next := range logs[1:] {
		if hw < inspect.BaseOffset(next.Name) {
			return true, logs[i].Modified >= written-replicationSlackMs
		}
	}
	return true, false
}
