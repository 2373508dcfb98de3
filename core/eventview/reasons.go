package eventview

import (
	"highwater/core/event"
	"highwater/core/why"
)

// RemovesLocalCopy reports whether a segment leaves a broker's disk, and stays in remote storage.
func RemovesLocalCopy(e *event.Event) bool {
	return e.Why == why.LocalRetentionMs || e.Why == why.LocalRetentionBytes
}
