package pastedtopic

import (
	"errors"
	"fmt"
	"strconv"

	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
)

// brokerTimers are fields of a forecast that kafkaconfig resolves only on request.
var brokerTimers = []string{forecast.RetentionCheck, forecast.CleanerBackoff,
	forecast.OffsetsRetention}

// unmodelled are the settings that can change how long records stay, but are not simulated.
var unmodelled = []string{"index.interval.bytes", "internal.segment.bytes", "local.retention.bytes",
	"local.retention.ms", "log.cleaner.dedupe.buffer.size",
	"log.cleaner.threads", "preallocate", "remote.storage.enable", "segment.index.bytes",
	"segment.jitter.ms"}

// Reading is a topic as some configs describe it.
type Reading struct {
	Topic forecast.Topic
	// Settings says where each config of the topic came from.
	Settings []kafkaconfig.Setting
	// NotModelled lists, as KEY=VALUE, the storage settings that differ from Kafka's defaults and
	// that a forecast does not simulate.
	NotModelled []string
	// Counted names those of the fields for partitions and replicas that the configs gave.
	Counted []string
	// HasNoPolicy is set for an empty cleanup.policy. Topic then has the policy delete without
	// limits, which keeps as much.
	HasNoPolicy bool
	// Resolved is the whole configuration, with the notes on input that was not used.
	Resolved *kafkaconfig.Result
}

// Read resolves a request. The workload is taken from the given topic, and configs that the request
// does not set get Kafka's defaults.
func Read(q kafkaconfig.Request, workload forecast.Topic) (Reading, error) {
	q.Extra = brokerTimers
	resolved, err := kafkaconfig.Resolve(q)
	if err != nil {
		return Reading{}, err
	}
	r := Reading{Topic: workload, Resolved: resolved}
	r.HasNoPolicy = !resolved.Config.Compact && !resolved.Config.Delete &&
		!resolved.Get(forecast.CleanupPolicy).Assumed
	for _, f := range forecast.Fields() {
		if f.Workload {
			continue
		}
		s := resolved.Get(f.Name)
		if s.Value == "null" || s.Source == kafkaconfig.SourceDefault && s.Value == "" {
			s.Value = strconv.FormatInt(f.Default, 10)
		}
		value := fieldValue(f, s.Value)
		if r.lifts(f.Name) {
			value = strconv.Itoa(forecast.Unlimited)
		} else if r.HasNoPolicy && f.Name == forecast.CleanupPolicy {
			value = forecast.Delete.String()
		}
		if err := r.Topic.Set(f.Name, value); err != nil {
			return Reading{}, fmt.Errorf("%s: %w", s.Source, err)
		}
		r.Settings = append(r.Settings, s)
	}
	if err := errors.Join(r.count(forecast.Partitions, resolved.Counts.Partitions),
		r.count(forecast.Replicas, resolved.Counts.Replicas)); err != nil {
		return Reading{}, err
	}
	defaults, err := kafkaconfig.Resolve(kafkaconfig.Request{})
	if err != nil {
		return Reading{}, err
	}
	for _, key := range unmodelled {
		if value := resolved.Get(key).Value; value != defaults.Get(key).Value {
			r.NotModelled = append(r.NotModelled, key+"="+value)
		}
	}
	return r, nil
}

// lifts reports whether a setting is a limit that the empty policy does not apply.
func (r *Reading) lifts(name string) bool {
	return r.HasNoPolicy && (name == forecast.RetentionMs || name == forecast.RetentionBytes)
}

func (r *Reading) count(name string, n int) error {
	if n == 0 {
		return nil
	}
	r.Counted = append(r.Counted, name)
	return r.Topic.Set(name, strconv.Itoa(n))
}

// fieldValue reads any negative limit as none, as Kafka does.
func fieldValue(f forecast.Field, value string) string {
	if n, err := strconv.ParseInt(value, 10, 64); err == nil && f.Optional && n < 0 {
		return strconv.Itoa(forecast.Unlimited)
	}
	return value
}
