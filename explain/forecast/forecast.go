package forecast

// Kind says what an answer measures.
type Kind string

// The kinds of answers, in the order of a result.
const (
	// RecordAge is the age at which retention deletes a record.
	RecordAge Kind = "record-age"
	// PartitionSize is the size of one replica's log, between and at its peaks.
	PartitionSize Kind = "partition-size"
	// ValueGone and TombstoneGone count from the delete of a key.
	ValueGone     Kind = "value-gone"
	TombstoneGone Kind = "tombstone-gone"
	// ConsumerAway and BrokerAway are safe up to Min, which equals Max. They are never simulated.
	ConsumerAway Kind = "consumer-away"
	BrokerAway   Kind = "broker-away"
)

// Result holds the answers for a topic.
type Result struct {
	// Questions are always three: how long records stay, deletes, and being away.
	Questions []Question
	// Workload says for which writes the typical ranges hold. Warning doubts it, or is empty.
	Workload, Warning Text
	// Assumptions hold for all answers.
	Assumptions []Text
	// Scale is the most real records that one simulated record stood for; 1 if nothing was scaled.
	Scale int64
	// Coarsened says that one simulated segment stood for several.
	Coarsened bool
	// Scaling says both in a sentence.
	Scaling Text
}

// Question is a question with those of its answers that apply to the topic.
type Question struct {
	Title   Text
	Answers []Answer
	// Skipped says why an answer is missing, or is empty.
	Skipped Text
}

// Answer is a range that the settings guarantee or, in Typical, one that was measured.
type Answer struct {
	Kind Kind
	// Unit is Milliseconds or Bytes.
	Unit     Unit
	Min, Max int64
	// Never says that there is no upper end. Max is then 0.
	Never bool
	// Forever says that an end is even ruled out. Min is then 0 too.
	Forever bool
	// Withheld says that there is no range, because Setting is not modelled.
	Withheld bool
	// Tolerance is how far scaling and timing may have moved Min and Max.
	Tolerance int64
	// Setting is the field that decides the answer.
	Setting string
	// LimitSetting is the field that people expect to decide it, and Limit its value in Unit.
	// They are "" and 0 if no such limit is set.
	LimitSetting string
	Limit        int64
	LimitWords   Text
	// Lane names the answer in a few words, Value gives the range, and Why is one sentence.
	Lane, Value, Why Text
	Assumptions      []Text
	// Total is a size for all partitions and replicas, if there is more than one.
	Total Text
	// Typical has the range at the reader's rate, or else those of a quiet and a busy topic.
	Typical []Answer
	// NoTypical names the setting for which they are withheld, or is empty.
	NoTypical Text
	// Workload is "given", "quiet" or "busy" in a typical range.
	Workload string
}

// IsRough reports whether the tolerance is more than one percent, and so worth telling.
func (a Answer) IsRough() bool { return !a.Never && a.Tolerance > a.Max/100 }

// Answer returns the answer of a kind, if it applies to the topic.
func (r Result) Answer(kind Kind) (Answer, bool) {
	for _, q := range r.Questions {
		for _, a := range q.Answers {
			if a.Kind == kind {
				return a, true
			}
		}
	}
	return Answer{}, false
}

// Forecast answers for the topic. An error is an *Error.
func (t Topic) Forecast() (Result, error) {
	if err := t.checkConfigs(); err != nil {
		return Result{}, err
	}
	simulations, err := t.simulations()
	if err != nil {
		return Result{}, err
	}
	answers := func(kinds ...Kind) (list []Answer) {
		for _, kind := range kinds {
			list = append(list, t.answer(kind, simulations))
		}
		return list
	}
	stay := Question{Title: Say("forecast.title-stay"), Answers: answers(RecordAge, PartitionSize)}
	if t.steady().idle() {
		stay.Answers, stay.Skipped = answers(RecordAge), Say("forecast.skipped-size")
	}
	deletes := Question{Title: Say("forecast.title-deletes")}
	away := Question{Title: Say("forecast.title-away")}
	if t.compacts() {
		deletes.Answers = answers(ValueGone, TombstoneGone)
		away.Answers = answers(ConsumerAway, BrokerAway)
	} else {
		deletes.Skipped = Say("forecast.skipped-deletes")
		away = Question{Title: Say("forecast.title-away-records"), Answers: answers(ConsumerAway),
			Skipped: Say("forecast.skipped-broker")}
	}
	result := Result{Questions: []Question{stay, deletes, away}, Scale: 1}
	for _, s := range simulations {
		result.Scale = max(result.Scale, s.scale)
		result.Coarsened = result.Coarsened || s.coarsened
	}
	t.describe(&result)
	return result, nil
}

// expectedLimits are the fields that people expect to decide each answer.
var expectedLimits = map[Kind]string{RecordAge: RetentionMs, PartitionSize: RetentionBytes,
	ValueGone: MaxLag, TombstoneGone: DeleteRetention, ConsumerAway: DeleteRetention,
	BrokerAway: DeleteRetention}

// blank is an answer with only its unit and the limit that people expect.
func (t Topic) blank(kind Kind) Answer {
	a := Answer{Kind: kind, Unit: Milliseconds}
	if kind == PartitionSize {
		a.Unit = Bytes
	}
	limit := expectedLimits[kind]
	if kind == ConsumerAway && !t.compacts() {
		limit = RetentionMs
	}
	if t.limit(limit) != endless {
		a.LimitSetting, a.Limit, a.LimitWords = limit, t.Value(limit), t.words(limit)
	}
	return a
}

func (t Topic) answer(kind Kind, simulations []simulation) Answer {
	a := t.blank(kind)
	a.Lane = Say("forecast.name." + string(kind))
	if kind == ConsumerAway && t.compacts() {
		a.Lane = Say("forecast.name.consumer-away-deletes")
	}
	if setting := t.voidsGuarantee(kind); setting != "" {
		a.Withheld, a.Setting = true, setting
		a.Value = Say("forecast.withheld")
		a.Why = Say("forecast.rule.withheld", "setting", t.shown(setting))
		return a
	}
	g := t.guarantee(kind)
	t.describeGuarantee(&a, g)
	a.Setting = g.setting
	a.Never, a.Forever = g.most >= endless, g.least >= endless
	if a.Forever { // the workload makes no difference
		return a
	}
	a.Min = g.least
	if !a.Never {
		a.Max = g.most
	}
	for _, s := range simulations {
		typical, ok := s.answers[kind]
		if !ok {
			continue
		}
		if setting := t.voidsTypical(); setting != "" {
			a.NoTypical = Say("forecast.typical-withheld", "setting", setting)
			break
		}
		typical.keepWithin(g)
		s.describeTypical(&typical)
		a.Typical = append(a.Typical, typical)
	}
	return a
}
