package sim

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/settings"
)

// warningTexts are for traces. The page has its own translations.
var warningTexts = map[why.Why]string{
	why.ConfigBrokerOnly: "Kafka would reject it on a topic: it is a broker setting.",
	why.ConfigIgnored:    "Kafka accepts it, but it has no effect in Highwater.",
	why.ConfigAboveInt:   "Kafka would reject it: the maximum is 2147483647.",
	why.ConfigFetchWait: "Kafka would reject it: it exceeds replica.socket.timeout.ms or " +
		"replica.lag.time.max.ms.",
	why.ConfigSmallBuffer: "Kafka would reject it: each cleaner thread needs 1 MiB.",
	why.ConfigTooNew:      "Kafka would reject it: this feature needs version 4.0.",
	why.ConfigLibrdkafka:  "Only librdkafka has it; the simulated Java client ignores it.",
	why.ConfigNeedsAlias: "MirrorMaker 2 ignores it here: it needs a prefix with a cluster's " +
		"alias, such as B., A.consumer. or A->B.",
	why.ConfigNoGroup: "MirrorMaker 2 keeps its own position, in no consumer group.",
	why.ConfigNeedsBrokers: "The cluster has fewer brokers, so Kafka cannot create that internal " +
		"topic, and the client finds no coordinator.",
	why.ConfigMakerNeedsBrokers: "The cluster has fewer brokers, so MirrorMaker 2 cannot create " +
		"that topic.",
	why.TopicLimit: "The simulator holds at most 16 topics, deleted ones included, so " +
		"MirrorMaker 2 has not created that one.",
}

var (
	compressionLevels = []string{"compression.gzip.level", "compression.lz4.level",
		"compression.zstd.level"}
	// ignoredSilently have no effect, and get no warning in a trace.
	ignoredSilently = []string{"flush.ms", "preallocate", "log.preallocate", "client.id"}
	brokerOnly      = []string{"producer.id.expiration.ms", "transaction.max.timeout.ms",
		"transaction.partition.verification.enable"}
	// intSettings have type INT in Kafka 4.2 and a wider range here.
	intSettings = []string{"producer.id.expiration.check.interval.ms", "replica.fetch.wait.max.ms",
		"replica.fetch.backoff.ms", "replica.socket.timeout.ms", "broker.heartbeat.interval.ms",
		"broker.session.timeout.ms", "transaction.abort.timed.out.transaction.cleanup.interval.ms",
		"transactional.id.expiration.ms", "producer.id.expiration.ms", "transaction.max.timeout.ms",
		"transaction.remove.expired.transaction.cleanup.interval.ms", "remote.fetch.max.wait.ms"}
)

// warn tells the user that an accepted setting behaves differently in Kafka.
func (s *step) warn(key string, reason why.Why) { s.warnAll([]string{key}, reason) }

func (s *step) warnAll(keys []string, reason why.Why) {
	if len(keys) == 0 {
		return
	}
	for _, key := range keys {
		s.emit(warning(key, reason))
	}
	about := keys[0]
	if len(keys) > 1 {
		about = "each of " + strings.Join(keys, ", ")
	}
	s.words = strings.TrimSpace(s.words + " Warning about " + about + ". " + warningTexts[reason])
}

func warning(key string, reason why.Why) event.Event {
	return eventview.ConfigWarningFields{Setting: key}.Event(event.Event{Topic: -1, Why: reason})
}

// warnIgnored warns about valid settings that the simulator does not model.
func (s *step) warnIgnored(settings []metadata.Setting) {
	for _, x := range metadata.InForce(settings) {
		if isIgnored(x.Key) {
			s.warn(x.Key, why.ConfigIgnored)
		}
	}
}

// observeIgnored warns only the observer of the ignored settings that have got no event.
func (s *step) observeIgnored(settings []metadata.Setting) {
	if s.observer == nil {
		return
	}
	for _, x := range metadata.InForce(settings) {
		if (isIgnored(x.Key) || slices.Contains(ignoredSilently, x.Key)) &&
			!slices.ContainsFunc(s.events, func(e event.Event) bool {
				return e.Kind == event.ConfigWarning && eventview.ConfigWarning(&e).Setting == x.Key
			}) {
			s.observer.Emitted(new(warning(x.Key, why.ConfigIgnored)))
		}
	}
}

func isIgnored(key string) bool {
	return slices.Contains(compressionLevels, key) ||
		strings.Contains(key, "remote.copy.lag.") ||
		key == "errors.deadletterqueue.group.enable" ||
		strings.HasSuffix(key, ".replication.throttled.replicas")
}

// ModelsTopicConfig reports whether the simulator knows a topic config, and acts on it.
func ModelsTopicConfig(key string) bool {
	_, known := new(log.Config).Get(key)
	return known && !isIgnored(key) && !slices.Contains(ignoredSilently, key)
}

func (s *step) warnTopic(settings []metadata.Setting) {
	s.warnIgnored(settings)
	for _, x := range metadata.InForce(settings) {
		if slices.Contains(brokerOnly, x.Key) {
			s.warn(x.Key, why.ConfigBrokerOnly)
		}
	}
}

// warnBroker applies KafkaConfig's validation to the configuration that settings have led to.
func (s *step) warnBroker(c *metadata.Config, settings []metadata.Setting) {
	s.warnIgnored(settings)
	for _, x := range metadata.InForce(settings) {
		n, err := strconv.ParseInt(x.Value, 10, 64)
		feature := x.Key == "transaction.version" || x.Key == "eligible.leader.replicas.version"
		switch {
		case err != nil: // not a numeric setting
		case n > math.MaxInt32 && slices.Contains(intSettings, x.Key):
			s.warn(x.Key, why.ConfigAboveInt)
		case n > 0 && feature && c.Log.Rules.Version == log.V39:
			s.warn(x.Key, why.ConfigTooNew)
		}
	}
	given := func(prefix string) bool {
		return slices.ContainsFunc(settings, func(x metadata.Setting) bool {
			return strings.HasPrefix(x.Key, prefix)
		})
	}
	if given("replica.") && c.FetchWaitMS > min(c.SocketTimeoutMS, c.ReplicaLagMS) {
		s.warn("replica.fetch.wait.max.ms", why.ConfigFetchWait)
	}
	if given("log.cleaner.") && c.DedupeBuffer/c.CleanerThreads < 1<<20 {
		s.warn("log.cleaner.dedupe.buffer.size", why.ConfigSmallBuffer)
	}
}

// IsHarmless reports whether a warning is of a setting that is ignored, and cannot change a result.
func IsHarmless(e *event.Event) bool {
	return e.Why == why.ConfigIgnored && settings.IsHarmless(eventview.ConfigWarning(e).Setting)
}
