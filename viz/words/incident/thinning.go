package incident

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
)

const (
	// thinnedRecords is about how many records a producer's traffic has in a jump. With that many,
	// the jump takes a fraction of a second in a browser, and so does each of its replays.
	thinnedRecords = 240
	// trafficRecordBytes is a little more than a background record takes in a batch of its own.
	trafficRecordBytes = 90
)

// thinnedGap is the least time between background records in a jump, in whole seconds.
func thinnedGap(span api.Span) api.Span { return wholeSeconds(span / thinnedRecords) }

// JumpCommand is the command that skips a long time with the background traffic on.
func JumpCommand(w *world.World, span api.Span) string {
	if !slices.ContainsFunc(w.Traffic, func(t world.Traffic) bool { return !t.Steady }) {
		return "jump " + span.String()
	}
	return "jump " + span.String() + " thin=" + thinnedGap(span).String()
}

// JumpRefusal says why the JumpCommand of a span is not on offer: the number of records would
// decide what happens, so fewer could give the opposite answer. It is empty otherwise.
func (w Words) JumpRefusal(span api.Span) string {
	for _, t := range w.World.Traffic {
		if t.Steady || t.Interval(w.World.Now) >= thinnedGap(span) {
			continue
		}
		if reason := w.needsEveryRecord(t.Topic, span); reason != "" {
			return w.say("thinning.refused", "reason", reason)
		}
	}
	return ""
}

// needsEveryRecord names what depends on the amount of a topic's traffic within a span, if any.
func (w Words) needsEveryRecord(topic int32, span api.Span) string {
	every, outcome := trafficInterval(w.World, topic), w.World.Outcome()
	for _, m := range w.World.Members {
		if m.Running && m.Processing > 0 && (m.Behind || m.Topic == topic && m.Processing > every) {
			return w.say("thinning.consumer", "client", w.World.Name(m.ID))
		}
	}
	isTooSlow := outcome.Unmirrored.Records > 0 && outcome.Unmirrored.Obstacle.Reason == "" ||
		w.World.Link.PerRecord() > every
	for b := range w.World.AllBrokers() {
		for _, r := range b.Replicas {
			if r.Topic != topic {
				continue
			}
			isThrottled := r.Mirror != nil && b.Config.Mirror.Rate < bytesIn(api.Second, every)
			isTooSlow = isTooSlow || isThrottled
			parts := []api.TP{r.TP()}
			if limit := decidingLimit(r.Log, span, every); limit != "" {
				return w.say("thinning.bytes", "config", limit, "parts", w.Partitions(parts))
			} else if expiresOnlyIfThinned(r.Log, thinnedGap(span), every) {
				return w.say("thinning.retention", "parts", w.Partitions(parts))
			}
		}
	}
	if isTooSlow && len(outcome.Mirroring) > 0 {
		return w.say("thinning.mirror")
	}
	return ""
}

// expiresOnlyIfThinned reports whether retention could delete the active segment in a gap between
// records, although all the traffic would keep it young and unrolled.
func expiresOnlyIfThinned(l *log.Log, gap, every api.Span) bool {
	c := l.Config
	return c.Delete && every.MS() <= c.RetentionMs && c.RetentionMs < gap.MS() &&
		gap.MS() < c.MaxSegmentMs()
}

// trafficInterval is the mean time between the background records of a topic, or 0 without any.
func trafficInterval(w *world.World, topic int32) (every api.Span) {
	var perDay api.Span
	for _, t := range w.Traffic {
		if t.Topic == topic {
			every = t.Interval(w.Now)
			perDay += api.Day / every
		}
	}
	if perDay > 1 {
		return min(every, api.Day/perDay)
	}
	return every
}

// bytesIn is the most that a record at each interval adds to a log within a span.
func bytesIn(span, every api.Span) int64 { return int64(span) * trafficRecordBytes / int64(every) }

// decidingLimit is the limit in bytes that a log could reach within a span, before the limit in
// time beside it acts. It is empty if there is none.
func decidingLimit(l *log.Log, span, every api.Span) string {
	reaches := func(limit, size, lifeMS int64) bool {
		if lifeMS < 0 {
			lifeMS = math.MaxInt64
		}
		growing := api.Span(min(span.MS(), lifeMS)) * api.Millisecond
		return limit >= 0 && size+bytesIn(growing, every) > limit
	}
	c, active := l.Config, int64(l.ActiveSegment().Size)
	switch {
	case c.Delete && reaches(c.RetentionBytes, l.SizeInBytes(), c.RetentionMs):
		return "retention.bytes"
	case c.Tiered() && reaches(c.LocalRetentionBytes, l.SizeInBytes(), c.LocalRetentionMS()):
		return "local.retention.bytes"
	case reaches(c.SegmentSize(), active, c.MaxSegmentMs()):
		return "segment.bytes"
	case reaches(c.TimeIndexEntries()*max(c.IndexIntervalBytes, trafficRecordBytes), active,
		c.MaxSegmentMs()):
		return "segment.index.bytes"
	}
	return ""
}
