package kafkaconfig

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/configvalue"
	"highwater/core/log"
	"highwater/text/secret"
)

func (e *entry) assumed() bool { return e.line == 0 && e.file == SourceInternal }

func (e *entry) invalid(err error) error {
	return fmt.Errorf("%s %s=%.80s: %w", e.source(), e.key, e.quoted(), err)
}

// quoted is the value as a message may repeat it. A paste may have joined a password to it.
func (e *entry) quoted() string {
	if e.expression {
		return quoteExpression(e.value)
	}
	return secret.Quote(e.value)
}

// apply validates the value of a setting and stores it.
func (r *Result) apply(key string, e *entry) error {
	if e.expression {
		return errExpression
	}
	if synonyms := log.Synonyms(key); e.altered && e.level > levelRunningBroker &&
		slices.Index(synonyms, e.key) > 0 {
		return fmt.Errorf("a running broker rejects this setting; use %s", synonyms[0])
	}
	value, err := kafkaValue(e.key, e.value)
	if err != nil {
		return err
	}
	if value != e.value && e.level != levelOverride {
		r.note(NoteConverted, e.file, e.key+"="+value)
	}
	value, err = log.TopicValue(e.key, value)
	if err != nil {
		return err
	}
	if n, err := strconv.ParseInt(value, 10, 64); err == nil && n < 0 &&
		e.key == "log.retention.ms" {
		value = "-1" // KafkaConfig.logRetentionTimeMillis
	}
	if ratio, err := strconv.ParseFloat(value, 64); err == nil && strings.HasSuffix(key, "ratio") {
		value = strconv.FormatFloat(ratio, 'f', -1, 64) // Java prints 0.0001 as 1.0E-4
	}
	if brokerDefaults[key] != "" {
		value = strings.ToLower(value)
		err = validateBrokerValue(key, value)
	} else if !slices.Contains(r.extra, key) {
		err = r.applyToLog(key, value, e)
		value, _ = r.Config.Get(key)
	}
	s := Setting{Key: key, Value: value, Source: e.source(), Assumed: e.assumed()}
	if e.key != key {
		s.BrokerKey = e.key
	}
	r.settings[key] = s
	return err
}

// applyToLog accepts a file's small segment.bytes, which only shows that the broker is older.
func (r *Result) applyToLog(key, value string, e *entry) (err error) {
	if r.tooNew(key) {
		return r.applyNew(key, value, e)
	}
	r.Config, err = r.Config.With(key, value)
	if err == nil || key != keySegmentBytes {
		return err
	}
	old := r.Config
	old.Rules, _ = log.RulesOf(log.V39)
	old, oldErr := old.With(key, value)
	switch {
	case oldErr != nil:
		return err
	case e.level == levelOverride:
		return fmt.Errorf("%w; for an older broker, pass -kafka 3.9", err)
	}
	r.Config.SegmentBytes = old.SegmentBytes
	r.note(NoteSmallSegment, e.source(), e.key+"="+value)
	return nil
}

func validateBrokerValue(key, value string) error {
	const twoSlots = 48
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case strings.HasSuffix(key, ".enable"):
		if _, isValid := configvalue.Bool(value); !isValid {
			return errors.New("expected true or false")
		}
	case err != nil:
		return errors.New("expected a whole number")
	case key == keyThreads && n < 0, key == keyBuffer && n < twoSlots:
		return errors.New("the value is too small")
	}
	return nil
}

func (r *Result) assume(key, value, source string) {
	r.settings[key] = Setting{Key: key, Value: value, Source: source, Assumed: true}
}

// derive fills in what follows from the resolved settings.
func (r *Result) derive(guessCompact bool) {
	number := func(key string) int64 {
		n, _ := strconv.ParseInt(r.Get(key).Value, 10, 64) // validated in apply
		return n
	}
	c := &r.Config
	c.CleanerEnabled = configvalue.IsTrue(r.Get(keyCleaner).Value) && number(keyThreads) > 0
	r.MapBytes = min(number(keyBuffer)/max(number(keyThreads), 1), math.MaxInt32)
	if c.RemoteStorage && r.Get(keyRemoteSystem).Assumed {
		r.assume(keyRemoteSystem, "true", SourceGuess) // or the broker would reject the topic
	}
	c.TieredStorage = configvalue.IsTrue(r.Get(keyRemoteSystem).Value)
	switch _, given := r.settings[keyPolicy]; {
	case r.topic == MetadataTopic:
		c.Compact, c.Delete, c.RemoteStorage = false, false, false
		s := r.Get(keyPolicy)
		if given {
			r.note(NoteOverridden, s.Source, keyPolicy+"="+s.Value)
		}
		r.assume(keyPolicy, "", SourceInternal)
	case !given && guessCompact && !c.RemoteStorage:
		c.Compact, c.Delete = true, false
		r.assume(keyPolicy, "compact", SourceGuess)
	}
}
