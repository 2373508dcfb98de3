package main

import (
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/why"
	"highwater/ops/inspect"
)

// retained is what a check of retention would do now; nil for a topic whose cleanup.policy has no
// delete. assumed says that nobody knows, and that it may have.
func retained(l *log.Log, assumed bool, now int64) *log.Retention {
	if !l.Config.Delete && !assumed {
		return nil
	}
	l = l.Clone()
	c := *l.Config
	c.Delete = true
	l.Config = c.Frozen()
	if c.Copies() {
		l.HighestRemote = l.ActiveSegment().BaseOffset - 1 // as if no upload lagged
	}
	r := l.DeleteOldSegments(now)
	return &r
}

// retentionLines say which segments go, and why the next one stays.
func (a *whyAnswer) retentionLines() []string {
	l, r := a.l, a.retention
	if r == nil {
		return nil
	}
	if l.Config.Copies() {
		return tieredLines(l, r, a.now)
	}
	lines := []string{"The next retention check deletes nothing."}
	if n := len(r.Removed); n > 0 {
		size := int64(0)
		for i := range r.Removed {
			size += r.Removed[i].Size
		}
		count := segmentCount(int64(n))
		lines[0] = fmt.Sprintf("The next retention check deletes %s (%s, up to offset %d)%s.",
			count, sized(size), r.Removed[n-1].Next-1, a.goes(&r.Removed[0]))
	}
	for i := range r.Kept {
		if k := &r.Kept[i]; k.Why != why.PolicyKeeps {
			lines = append(lines, a.keeps(k))
		}
	}
	return slices.Compact(lines)
}

// keeps is why retention stops at a segment. A broker takes a rolled segment's age from its time
// index, or else from its file, and neither need be the age of a record.
func (a *whyAnswer) keeps(k *log.Kept) string {
	i := slices.IndexFunc(a.report.Segments, func(s inspect.Segment) bool {
		return s.Base == k.Base
	})
	switch {
	case k.Why == why.EmptyActive:
		return fmt.Sprintf("Segment %d is active and empty, so there is nothing to delete.", k.Base)
	case k.Why != why.TooYoung || i < 0 || a.report.Segments[i].MaxTimestamp == k.C:
		return keeps(a.l, k)
	}
	return fmt.Sprintf("Segment %d is retained: %s %s UTC, and retention.ms is %s, so it expires "+
		"in %s.", k.Base, a.ageSource(k.Base), inspect.Clock(k.C), since(k.B), since(k.B-k.A+1))
}

// ageSource says where a broker takes a segment's largest timestamp from.
func (a *whyAnswer) ageSource(base int64) string {
	if a.l.Segments[a.l.SegmentIndex(base)].MaxTimestamp < 0 {
		return "it has no indexed timestamp, its file was modified at"
	}
	return "its time index ends at"
}

// goes is why retention takes the first segment.
func (a *whyAnswer) goes(x *log.Removal) string {
	switch x.Why {
	case why.RetentionMs:
		if s := &a.report.Segments[0]; s.MaxTimestamp != x.C {
			return fmt.Sprintf(". The oldest has expired: %s %s UTC, and retention.ms is %s",
				a.ageSource(s.Base), inspect.Clock(x.C), since(x.B))
		}
		return fmt.Sprintf(": the oldest segment's largest timestamp is %s UTC, and "+
			"retention.ms is %s. Retention uses record timestamps, not the time of the "+
			"write, unless message.timestamp.type is LogAppendTime",
			inspect.Clock(x.C), since(x.B))
	case why.RetentionBytes:
		return fmt.Sprintf(": the log size is %s, and retention.bytes is %s", sized(x.A),
			sized(x.C))
	}
	return ""
}

// keeps is why retention stops at a segment whose age is that of its newest record.
func keeps(l *log.Log, k *log.Kept) string {
	stays := fmt.Sprintf("Segment %d is retained: ", k.Base)
	switch k.Why {
	case why.TooYoung:
		const dayMs = 24 * 60 * 60 * 1000
		if now := k.C + k.A; k.A < 0 && k.A > -dayMs && now%dayMs == 0 {
			return stays + fmt.Sprintf("its largest timestamp, %s UTC, is later on the day of "+
				"-now. A date alone means 00:00 UTC; add the time of day.", inspect.Clock(k.C))
		}
		if k.A < 0 {
			return stays + fmt.Sprintf("its largest timestamp, %s UTC, is in the future, "+
				"which also blocks time-based retention of later segments. Either a "+
				"producer's clock or units are wrong, or the clock assumed below is (see "+
				"-now). Set message.timestamp.after.max.ms to reject such "+
				"records. To free space, see highwater explain "+
				"delete-records; that deletes valid records too.",
				inspect.Clock(k.C))
		}
		text := stays + fmt.Sprintf("its newest record is %s old, and retention.ms is %s, "+
			"so it expires in %s.", since(k.A), since(k.B), since(k.B-k.A+1))
		first, ok := l.Segments[l.SegmentIndex(k.Base)].FirstTimestamp()
		if oldest := k.C + k.A - first; ok && oldest > k.B {
			text += fmt.Sprintf(" Its first record is %s old, but retention deletes whole "+
				"segments. Lower segment.ms or segment.bytes to follow retention.ms more "+
				"closely.",
				since(oldest))
		}
		return text
	case why.SizeWithin:
		return stays + fmt.Sprintf("the log size is %s and retention.bytes is %s, but "+
			"deleting this segment would leave only %s. Allow for retention.bytes plus "+
			"segment.bytes per partition.", sized(k.A), sized(k.C),
			sized(k.B))
	case why.AboveHighWatermark:
		return stays + fmt.Sprintf("it ends at %d, above the high watermark, %d.", k.A, k.B)
	}
	return stays + k.Why.Key() + "."
}

type jsonKept struct {
	Base   int64  `json:"base"`
	Reason string `json:"reason"`
}

type jsonRetention struct {
	Removes int        `json:"removes"`
	Start   int64      `json:"start"`
	Kept    []jsonKept `json:"kept"`
	Tiered  bool       `json:"tiered"`
}

func retentionJSON(r *log.Retention, tiered bool) *jsonRetention {
	if r == nil {
		return nil
	}
	out := &jsonRetention{Removes: len(r.Removed), Start: r.LogStart, Kept: []jsonKept{},
		Tiered: tiered}
	for i := range r.Kept {
		out.Kept = append(out.Kept, jsonKept{r.Kept[i].Base, r.Kept[i].Why.Key()})
	}
	return out
}
