package broker

import "highwater/core/errcode"

// LatestOffset is a leader's response to a client's ListOffsets request for the latest offset,
// under read_uncommitted. A new leader's high watermark can be lower than one that clients have
// already seen, so it responds with OFFSET_NOT_AVAILABLE until the high watermark has reached the
// start of its epoch (KIP-207). The same error applies under read_committed.
func (r *Replica) LatestOffset() (int64, errcode.Code) {
	// Only a mirror's leader can have truncated below the start of its epoch.
	if r.Log.HW < min(r.EpochStart, r.Log.EndOffset) {
		return -1, errcode.OffsetNotAvailable
	}
	return r.Log.HW, errcode.None
}

// OffsetInLog is what kafka-consumer-groups makes of a requested offset: the nearest one from the
// earliest to the latest (OffsetsUtils.checkOffsetsRange).
func (r *Replica) OffsetInLog(offset int64) (int64, errcode.Code) {
	latest, code := r.LatestOffset()
	return min(max(offset, r.Log.LogStart), latest), code
}
