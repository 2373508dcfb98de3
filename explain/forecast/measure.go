package forecast

// The limits of a forecast: of the time that a record may stay, and of the bytes written in it.
const (
	spanMax    = 1000 * year
	writtenMax = 100_000_000_000_000_000
)

// measurements holds the run that answers each question best. One scale does not suit a value
// that goes in minutes and a tombstone that stays for a day.
type measurements struct {
	age, size, value, tombstone observation
}

func measure(t Topic, r resolution) measurements {
	if !t.compacts() {
		o := measureRetention(t, r)
		return measurements{age: o, size: o}
	}
	var m measurements
	retention := t.retentionSpan()
	if retention < endless {
		m.age = observePhases(newPlan(t, retention, true, r))
	}
	// Only the cleaner matters if it comes long before retention, or if retention never came.
	within := func(span int64, retained measured, play func(plan) observation) observation {
		if runSpans*span < retention || retained.never {
			return play(newPlan(t, span, false, r))
		}
		return m.age
	}
	m.value = within(t.cleaningSpan(), m.age.value, observe)
	m.tombstone = within(t.cleaningSpan()+t.delay(DeleteRetention), m.age.tombstone,
		observePhases)
	if early := m.age.tombstone; early.never && early.seen { // retention took only some
		m.tombstone.tombstone.add(early.min, early.min)
	}
	if m.value.value.never && retention < endless { // the cleaner never comes, but retention does
		m.value, m.tombstone = m.age, m.age
	}
	m.size = m.value
	return m
}

// luckyChecks is how many checks a short run gives retention to delete the active segment.
const luckyChecks = 8

func measureRetention(t Topic, r resolution) observation {
	span := t.retentionSpan()
	if span >= endless {
		return observe(newPlan(t, t.segmentSpan(), true, r))
	}
	short := luckyChecks * (t.checkInterval() + t.timeFor(t.Value(RecordSize)))
	if t.mayExpireActive() && short < span {
		// Checks that keep in step with the writes can miss every pause, or hit every one.
		for _, early := range []int64{1, 0} {
			if o := observeChecks(newPlan(t, short, true, r), early); o.age.seen && !o.age.never {
				return o
			}
		}
	}
	return observeChecks(newPlan(t, span, true, r), 1)
}

// observeChecks finds both ends of the range that the timing of the checks allows. In the first run
// retention is checked all the time. In the second, a check is some ms early for the oldest record.
func observeChecks(p plan, early int64) observation {
	prompt := newRun(p, 1, start).play()
	late := newRun(p, p.Value(RetentionCheck), max(prompt.age.goneAt-early, start)).play()
	if late.age.seen {
		late.age.add(prompt.age.min, prompt.age.min)
		late.size.add(prompt.size.min, prompt.size.min)
	}
	return late
}

func observe(p plan) observation { return newRun(p, p.Value(RetentionCheck), start).play() }

// observePhases adds the unlucky phase of the cleaner's timer. A pass that comes just after a
// delete horizon or a segment's expiry could as well come just before it. The tombstone then waits
// for one more pass, and the segment is merged. So a second run moves both limits by one backoff.
func observePhases(p plan) observation {
	o := observe(p)
	if p.idle() || !o.closeCall {
		return o
	}
	if ratio := p.Value(DirtyRatio); p.retains && ratio < million {
		p.put(DirtyRatio, ratio-ratio/100) // two real segments are never of quite one size
	}
	for _, name := range []string{DeleteRetention, RetentionMs} {
		if p.limit(name) != endless {
			p.put(name, p.Value(name)+p.Value(CleanerBackoff))
		}
	}
	unlucky := observe(p)
	o.age.widen(unlucky.age)
	o.tombstone.widen(unlucky.tombstone)
	o.size.widen(unlucky.size)
	return o
}

// checkConfigs refuses a topic that Kafka would refuse.
func (t Topic) checkConfigs() error {
	conflict := func(key, name, other string) error {
		return &Error{Field: name,
			Text: Say(key, "setting", t.shown(name), "other", t.shown(other))}
	}
	switch {
	case t.lagsConflict():
		return conflict("forecast.lags-conflict", MinLag, MaxLag)
	case t.tiersCompacted():
		return conflict("forecast.tiered-compacted", RemoteStorage, CleanupPolicy)
	case t.Value(RecordSize) > t.Value(SegmentBytes):
		return conflict("forecast.record-too-large", RecordSize, SegmentBytes)
	}
	return nil
}

// IsRejected reports whether a broker refuses to create the topic (LogConfig.validate).
func (t Topic) IsRejected() bool { return t.lagsConflict() || t.tiersCompacted() }

// lagsConflict holds under any policy.
func (t Topic) lagsConflict() bool {
	least, most := t.Value(MinLag), t.Value(MaxLag)
	return most != Unlimited && (least == Unlimited || least > most)
}

func (t Topic) tiersCompacted() bool { return t.compacts() && t.Has(RemoteStorage) }

// checkRate refuses a rate at which a run would be beyond the limits.
func (t Topic) checkRate() error {
	span := t.segmentSpan()
	if t.compacts() {
		span = t.cleaningSpan() + t.delay(DeleteRetention)
	}
	if t.limit(RetentionMs) != endless || t.limit(RetentionBytes) != endless && !t.idle() {
		span = max(span, t.retentionSpan())
	}
	var problem Text
	switch {
	case t.Value(Rate) > rateMax:
		problem = Say("forecast.too-fast", "high", BytesPerDay.words(rateMax))
	case span > spanMax:
		problem = Say("forecast.too-long")
	case t.bytesIn(span) > writtenMax:
		problem = Say("forecast.too-large")
	default:
		return nil
	}
	return &Error{Field: t.rateField, Text: problem}
}
