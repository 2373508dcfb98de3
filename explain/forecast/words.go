package forecast

import "highwater/text/amount"

// describe adds the words that hold for all answers.
func (t Topic) describe(r *Result) {
	r.Workload = t.workloadWords()
	if t.Has(Rate) && !t.Has(RecordSize) && t.mayExpireActive() && t.limit(RetentionBytes) > 0 {
		r.Warning = Say("forecast.size-assumed", "size", t.words(RecordSize),
			"pause", Milliseconds.About(t.timeFor(t.Value(RecordSize))))
	}
	r.Assumptions = []Text{Say("forecast.assume-timestamps"), Say("forecast.assume-unchanged"),
		Say("forecast.assume-healthy")}
	if t.compacts() {
		r.Assumptions = append(r.Assumptions, Say("forecast.assume-cleaner"), r.Workload,
			Say("forecast.assume-keys", "live", t.words(LiveData)))
	} else {
		r.Assumptions = append(r.Assumptions, r.Workload)
	}
	switch {
	case r.Coarsened:
		r.Scaling = Say("forecast.coarsened", "scale", r.Scale)
	case r.Scale > 1:
		r.Scaling = Say("forecast.scaled", "scale", r.Scale)
	default:
		r.Scaling = Say("forecast.unscaled")
	}
}

func (t Topic) workloadWords() Text {
	size := t.words(RecordSize)
	switch {
	case t.steady().idle():
		return Say("forecast.assume-idle")
	case t.Has(Rate):
		return Say("forecast.workload-bytes", "rate", t.words(Rate), "size", size)
	case t.Has(Messages):
		return Say("forecast.workload-messages", "messages", t.words(Messages), "size", size)
	}
	return Say("forecast.workload-unknown", "quiet", MessagesPerDay.words(quietMessages),
		"busy", MessagesPerDay.words(busyMessages), "size", size)
}

func (t Topic) words(name string) Text {
	return fields[fieldIndex(name)].Unit.words(t.Value(name))
}

// shown is a field's name with its value.
func (t Topic) shown(name string) Text {
	return inBoth(func(lang amount.Lang) string { return name + " (" + t.Words(name, lang) + ")" })
}

func (t Topic) describeGuarantee(a *Answer, g guarantee) {
	a.Value = g.words(a.Kind)
	a.Why = Say("forecast.rule."+g.rule, "setting", t.shown(g.setting),
		"roll", t.shown(SegmentMs), "time", Milliseconds.words(t.lagDeadline()))
	if g.setting == DeleteRetention && g.least < endless && t.Has(MinLag) {
		a.Why = Say("forecast.rule.after-lag", "rule", a.Why, "lag", t.shown(MinLag))
	}
	if a.Kind == ConsumerAway && t.compacts() {
		a.Why = Say("forecast.rule.only-deletes", "rule", a.Why, "lag", t.shown(MinLag))
	}
	a.Assumptions = t.conditions(a.Kind, g)
	if total, ok := t.total(g.most); ok && a.Kind == PartitionSize {
		a.Total = t.totalWords(guarantee{most: total}.words(a.Kind))
	}
}

// words never rounds a guarantee in the reader's favour.
func (g guarantee) words(kind Kind) Text {
	low, high := Milliseconds.words(g.least), Milliseconds.words(g.most)
	away, open := kind == ConsumerAway || kind == BrokerAway, g.most >= endless
	switch {
	case g.least >= endless:
		return Say("forecast.forever." + string(kind))
	case kind == PartitionSize && open:
		return Say("forecast.no-size-limit")
	case kind == PartitionSize:
		return Say("forecast.after-check", "high", Bytes.About(roundUp(g.most)))
	case away && g.least == 0:
		return Say("forecast.no-safe-time")
	case away:
		return Say("forecast.up-to", "high", low)
	case open && g.least == 0 && kind == RecordAge:
		return Say("forecast.no-bounds")
	case open && g.least == 0:
		return Say("forecast.no-deadline")
	case open && kind == RecordAge:
		return Say("forecast.at-least", "low", low)
	case open:
		return Say("forecast.not-before", "low", low)
	case kind == ValueGone:
		return Say("forecast.within", "high", high)
	}
	return Say("forecast.between", "low", low, "high", high)
}

// roundUp keeps three digits.
func roundUp(n int64) int64 {
	step := int64(1)
	for n/step >= 1000 {
		step *= 10
	}
	return divUp(n, step) * step
}

// conditions are those of one guarantee, besides Result.Assumptions.
func (t Topic) conditions(kind Kind, g guarantee) (list []Text) {
	switch {
	case kind == ConsumerAway:
		return []Text{Say("forecast.assume-caught-up"), Say("forecast.assume-committed")}
	case kind == BrokerAway:
		return []Text{Say("forecast.assume-caught-up"), Say("forecast.assume-disk-kept")}
	case kind == PartitionSize:
		list = append(list, Say("forecast.assume-log-files"))
	case kind != ValueGone && t.compacts():
		list = append(list, Say("forecast.assume-not-overwritten"))
	}
	if g.least < endless && t.Value(FileDeleteDelay) != 0 {
		list = append(list,
			Say("forecast.assume-files-linger", "setting", t.shown(FileDeleteDelay)))
	}
	return list
}

// total is the size of all replicas of all partitions, and whether it is worth telling.
func (t Topic) total(size int64) (int64, bool) {
	logs := t.Value(Partitions) * t.Value(Replicas)
	total := mulDiv(size, logs, 1)
	return total, logs > 1 && total < endless
}

func (t Topic) totalWords(value Text) Text {
	return Say("forecast.total", "partitions", t.Value(Partitions), "replicas", t.Value(Replicas),
		"value", value)
}

func (s simulation) describeTypical(a *Answer) {
	a.Workload = s.workload
	a.Lane = Say("forecast.typical." + s.workload)
	a.Why = Say(s.reason(a), "setting", s.shown(a.Setting))
	switch {
	case !a.Never:
		a.Value = a.Unit.between(a.Min, a.Max)
	case a.Kind == PartitionSize || s.idle():
		a.Value = Say("forecast.forever." + string(a.Kind))
	default: // it outlived the run
		a.Value = Say("forecast.no-end-seen")
	}
	switch high, ok := s.total(a.Max); {
	case a.Kind == PartitionSize && ok && !a.Never:
		low, _ := s.total(a.Min)
		a.Total = s.totalWords(Bytes.between(low, high))
	case a.Kind == RecordAge && s.mayExpireActive():
		a.Assumptions = []Text{Say("forecast.assume-expires-idle")}
	case a.Kind == ValueGone:
		a.Assumptions = []Text{Say("forecast.assume-recent-value")}
	}
}

// between words a measured range.
func (u Unit) between(least, most int64) Text {
	low, high := u.About(least), u.About(most)
	if low == high {
		return Say("forecast.about", "high", high)
	}
	return Say("forecast.between", "low", low, "high", high)
}

// reason is the key of the sentence that explains a typical range.
func (t Topic) reason(a *Answer) string {
	rolls := a.Setting == SegmentMs || a.Setting == SegmentBytes
	retention := a.Kind == RecordAge || !t.compacts()
	switch {
	case a.Never && t.idle() && !retention:
		return "forecast.why-nothing-rolls"
	case a.Never && (a.Setting == RetentionMs || a.Setting == RetentionBytes):
		return "forecast.rule.no-retention"
	case a.Never && a.Setting == DirtyRatio:
		return "forecast.rule.never-dirty"
	case rolls && retention, a.Setting == MaxLag && retention:
		return "forecast.why-whole-segments"
	case rolls:
		return "forecast.why-active-segment"
	}
	return "forecast.why." + a.Setting
}
