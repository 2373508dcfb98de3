package symptom

import (
	"slices"

	"highwater/explain/forecast"
	"highwater/viz/form"
)

// storage is what a topic's configs do to its records.
type storage struct {
	compacts, deletes bool
	// byAge and bySize are the limits by which it deletes.
	byAge, bySize bool
	// hasSizeLimit is false if the value could not be read.
	hasSizeLimit     bool
	tiered           bool
	isCleanerOff     bool
	hasJitter        bool
	hasMinLag        bool
	hasMaxLag        bool
	setsCommitExpiry bool
}

func (l *list) topic(t forecast.Topic) {
	l.area = "area-topic"
	isAnyPolicy := slices.Contains(l.unread, forecast.CleanupPolicy)
	for _, f := range forecast.Fields() {
		l.fill(f.Name, t.Words(f.Name, l.lang))
	}
	s := storage{
		compacts:         isAnyPolicy || t.Policy() != forecast.Delete,
		deletes:          isAnyPolicy || t.Policy() != forecast.Compact,
		tiered:           t.Has(forecast.RemoteStorage),
		isCleanerOff:     t.Has(forecast.CleanerEnable) || t.Value(forecast.CleanerThreads) == 0,
		hasJitter:        t.Value(forecast.SegmentJitter) > 0,
		hasMinLag:        t.Value(forecast.MinLag) > 0,
		hasMaxLag:        t.Has(forecast.MaxLag),
		setsCommitExpiry: t.Has(forecast.OffsetsRetention),
	}
	s.byAge = s.deletes && t.Value(forecast.RetentionMs) != forecast.Unlimited
	s.hasSizeLimit = t.Value(forecast.RetentionBytes) != forecast.Unlimited
	s.bySize = s.deletes && (s.hasSizeLimit ||
		slices.Contains(l.unread, forecast.RetentionBytes))

	limit := "`" + forecast.RetentionBytes + "`"
	if s.hasSizeLimit {
		limit = l.values[forecast.RetentionBytes]
	}
	l.fill("size-limit", limit)

	roll := forecast.SegmentMs
	if lag := t.Value(forecast.MaxLag); s.compacts && lag > 0 && lag < t.Value(roll) {
		roll = forecast.MaxLag
	}
	l.fill("roll", l.known(roll, t.Words(roll, l.lang)))
	l.ownScenes = map[string]*form.Scene{"whole-segments": form.RetentionScene(t, l.lang),
		"missed-delete": form.OutageScene(t, l.lang)}

	l.excludeIf(!s.deletes, "size-wins", "size-per-partition", "no-age-limit")

	l.retention(s)
	l.compaction(s)
	l.divergence(s)
	l.files(s)
}

func (l *list) retention(s storage) {
	l.symptom("old-records")
	l.addBy(forecast.RemoteStorage, s.tiered, "upload-first")
	l.addBy(forecast.CleanupPolicy, !s.deletes, "no-retention")
	l.addBy(forecast.RetentionMs, s.deletes && !s.byAge && !s.bySize, "no-age-limit")
	l.addIf(s.byAge, "whole-segments", "future-timestamp")
	l.addBy(forecast.RetentionBytes, s.bySize && !s.tiered, "size-per-partition")
	l.addBy(forecast.CleanupPolicy, s.compacts, "active-segment")
	l.add("not-in-effect", "emptying")

	l.symptom("full-disk")
	l.addBy(forecast.RemoteStorage, s.tiered, "upload-first")
	l.addBy(forecast.CleanupPolicy, !s.deletes, "no-retention")
	l.addBy(forecast.RetentionBytes, s.bySize && !s.tiered, "size-per-partition")
	l.addIf(s.deletes && !s.hasSizeLimit && !s.tiered, "no-size-limit")
	l.addIf(s.byAge, "whole-segments")
	l.addBy(forecast.CleanupPolicy, s.compacts, "active-segment")
	l.add("not-in-effect", "compacted-growth", "other-files", "stray-replica")

	l.symptom("lost")
	l.addBy(forecast.RetentionBytes, s.bySize, "size-wins")
	l.addIf(s.byAge, "age-by-timestamp")
	l.addBy(forecast.CleanupPolicy, s.compacts, "key-overwritten", "missed-commit")
	l.add("no-volume", "offsets-expire")
	l.addBy(forecast.CleanupPolicy, s.compacts, "missed-tombstone")
}

func (l *list) compaction(s storage) {
	obstacles := func() {
		l.addBy(forecast.CleanerEnable, s.isCleanerOff, "cleaner-off")
		l.add("active-segment")
		l.addBy(forecast.MinLag, s.hasMinLag, "min-lag")
		l.addIf(!s.hasMaxLag, "dirty-ratio")
		l.add("cleaner-stuck")
	}
	l.symptom("not-compacted")
	l.addIf(!s.compacts && l.setup.States(forecast.CleanupPolicy), "no-compaction")
	obstacles()
	l.addIf(!s.compacts, "no-compaction")
	l.add("other-hash", "added-partitions")

	l.symptom("tombstones")
	l.addIf(!s.compacts && l.setup.States(forecast.CleanupPolicy), "no-compaction")
	l.addBy(forecast.CleanerEnable, s.isCleanerOff, "cleaner-off")
	l.add("two-passes", "active-segment", "not-a-tombstone")
	l.addIf(!s.compacts, "no-compaction")

	l.alsoExplains("rejected")
	l.addBy(forecast.CleanupPolicy, s.compacts, "key-missing")

	if s.compacts {
		l.alsoExplains("duplicates")
		obstacles()
	}
}

// divergence has what consumers see of a replica that missed a tombstone or a marker.
func (l *list) divergence(s storage) {
	l.symptom("comes-back")
	l.add("missed-delete", "missed-tombstone", "missed-abort", "missed-commit")

	l.alsoExplains("transaction")
	l.addBy(forecast.CleanupPolicy, s.compacts, "missed-abort", "missed-commit")

	for _, symptom := range []string{"nothing-read", "lag-stays", "outage"} {
		l.alsoExplains(symptom)
		l.addBy(forecast.CleanupPolicy, s.compacts, "missed-marker")
	}
}

// files has the symptoms of segments, offsets and the configs themselves.
func (l *list) files(s storage) {
	l.symptom("segments")
	l.addBy(forecast.SegmentJitter, s.hasJitter, "roll-jitter")
	l.add("roll-rule", "segment-cost", "setting-names")

	l.symptom("counts")
	l.addBy(forecast.CleanupPolicy, s.compacts, "key-overwritten")
	l.add("offset-gaps", "offsets-go-on", "commit-behind-start")

	l.symptom("not-deleted")
	l.add("deletion", "auto-created", "emptying")

	l.symptom("offsets")
	l.add("offsets-expire", "offsets-deleted", "offsets-go-on", "broker-only")

	l.symptom("ignored")
	l.addIf(s.setsCommitExpiry, "broker-only")
	l.add("not-in-effect", "setting-names", "setting-applied", "auto-created", "client-settings")
	l.addIf(s.byAge, "whole-segments")
}
