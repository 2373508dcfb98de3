package forecast

// guarantee is what the settings promise under any workload. The conditions are in words.go.
type guarantee struct {
	// least is endless for something that never goes, and most if there is no upper limit.
	least, most int64
	// setting decides it, by the rule whose text is forecast.rule.RULE.
	setting, rule string
}

func forever(setting, rule string) guarantee {
	return guarantee{least: endless, most: endless, setting: setting, rule: rule}
}

func (t Topic) guarantee(kind Kind) guarantee {
	switch {
	case kind == ConsumerAway:
		return t.consumerGuarantee()
	case kind == BrokerAway:
		return t.brokerGuarantee()
	case t.cleanerOff() != "": // the cleaner's thread also runs retention for compacted topics
		return forever(t.cleanerOff(), "cleaner-off")
	case kind == RecordAge:
		return t.ageGuarantee()
	case kind == PartitionSize:
		return t.sizeGuarantee()
	case kind == ValueGone:
		return t.valueGuarantee()
	}
	return t.tombstoneGuarantee()
}

// cleanerOff names the setting that leaves a compacted topic without a cleaner, or is "".
func (t Topic) cleanerOff() string {
	for _, name := range []string{CleanerEnable, CleanerThreads} {
		if t.limit(name) == 0 {
			return name
		}
	}
	return ""
}

// rollTime bounds the difference between the timestamps in a segment that was never cleaned
// (LogSegment.shouldRoll). It does not bound the time until the roll, which needs a write.
func (t Topic) rollTime() int64 { return min(t.limit(SegmentMs), t.limit(MaxLag)) }

// expiryDeadline is the age by which retention has deleted a record whose segment was never merged.
// It needs no writes, because the active segment expires too (UnifiedLog.deleteOldSegments).
func (t Topic) expiryDeadline() int64 {
	return min(t.rollTime()+t.limit(RetentionMs)+max(t.checkInterval(), 1), endless)
}

// lagDeadline is when max.compaction.lag.ms has had a record cleaned, apart from the wait for the
// write that rolls its segment. min.compaction.lag.ms counts from that segment's newest record.
func (t Topic) lagDeadline() int64 {
	due := max(t.limit(MaxLag), t.rollTime()+t.limit(MinLag))
	return min(due+max(t.checkInterval(), 1), endless)
}

func (t Topic) ageGuarantee() guarantee {
	g := guarantee{least: t.limit(RetentionMs), most: t.expiryDeadline(), setting: RetentionMs,
		rule: "retention"}
	if t.compacts() { // a merged segment has the age of its newest record
		g.most, g.rule = endless, "merges"
	}
	switch {
	case t.Policy() == Compact:
		return forever(CleanupPolicy, "compact-keeps")
	case t.limit(RetentionBytes) != endless:
		g.least, g.setting, g.rule = 0, RetentionBytes, "size-first"
	case g.least == endless:
		return forever(RetentionMs, "no-retention")
	case !t.compacts() && g.most == endless:
		g.setting, g.rule = SegmentMs, "never-rolls"
	}
	return g
}

// sizeGuarantee holds right after a check, which keeps the segment that straddles the limit.
func (t Topic) sizeGuarantee() guarantee {
	switch limit := t.limit(RetentionBytes); {
	case t.Policy() == Compact:
		return guarantee{most: endless, setting: CleanupPolicy, rule: "size-open"}
	case limit == endless:
		return guarantee{most: endless, setting: RetentionBytes, rule: "size-open"}
	default:
		return guarantee{most: limit + t.Value(SegmentBytes), setting: RetentionBytes,
			rule: "size-limit"}
	}
}

// neverCleaned reports whether the settings rule out every pass of the cleaner.
func (t Topic) neverCleaned() (guarantee, bool) {
	switch {
	case t.cleanerOff() != "":
		return forever(t.cleanerOff(), "cleaner-off"), true
	case t.limit(MinLag) == endless:
		return forever(MinLag, "never-due"), true
	case t.Value(DirtyRatio) == million && t.limit(MaxLag) == endless:
		return forever(DirtyRatio, "never-dirty"), true
	}
	return guarantee{}, false
}

// valueGuarantee has a deadline only from retention. A pass that reaches the tombstone removes the
// value. Until then no segment up to the tombstone's is merged with a later one, so all expire.
func (t Topic) valueGuarantee() guarantee {
	switch g, never := t.neverCleaned(); {
	case t.expiryDeadline() != endless:
		return guarantee{most: t.expiryDeadline(), setting: RetentionMs, rule: "value-expires"}
	case never && t.ageGuarantee().least == endless:
		return g
	case never:
		g.least = 0
		return g
	case t.lagDeadline() != endless:
		return guarantee{most: endless, setting: MaxLag, rule: "value-lag"}
	}
	return guarantee{most: endless, setting: MaxLag, rule: "value-waits"}
}

// horizonGuarantee is how long the cleaner spares a tombstone. A burst can bring the first pass as
// soon as min.compaction.lag.ms allows (LogCleanerManager.cleanableOffsets), and the second right
// at the delete horizon. In silence neither comes.
func (t Topic) horizonGuarantee() guarantee {
	if g, never := t.neverCleaned(); never {
		return g
	}
	if t.limit(DeleteRetention) == endless {
		return forever(DeleteRetention, "never-due")
	}
	return guarantee{least: t.Value(MinLag) + t.Value(DeleteRetention), most: endless,
		setting: DeleteRetention, rule: "tombstone"}
}

// tombstoneGuarantee also allows for retention, which takes no notice of delete horizons.
func (t Topic) tombstoneGuarantee() guarantee {
	g := t.horizonGuarantee()
	if age := t.ageGuarantee(); age.least < g.least {
		g.least, g.setting, g.rule = age.least, age.setting, "tombstone-expires"
	}
	return g
}

// brokerGuarantee ignores retention: a follower that is behind the leader's log start offset drops
// its whole log, with the deleted value (AbstractFetcherThread.fetchOffsetAndTruncate).
func (t Topic) brokerGuarantee() guarantee {
	g := t.horizonGuarantee()
	if g.least == endless {
		return forever(g.setting, "broker-safe")
	}
	g.most, g.rule = g.least, "broker"
	return g
}

// consumerGuarantee ends when an unread record or tombstone can go, or the group's offsets.
func (t Topic) consumerGuarantee() guarantee {
	g := t.guarantee(RecordAge)
	if t.compacts() {
		g = t.guarantee(TombstoneGone)
	}
	switch offsets := t.Value(OffsetsRetention) * minute; {
	case offsets < g.least:
		g = guarantee{least: offsets, setting: OffsetsRetention, rule: "offsets-expire"}
	case g.setting == RetentionBytes:
		g.rule = "consumer-burst"
	case g.setting == SegmentMs: // it only voids the deadline
		g.setting, g.rule = RetentionMs, "consumer"
	default:
		g.rule = "consumer"
	}
	g.most = g.least
	return g
}
