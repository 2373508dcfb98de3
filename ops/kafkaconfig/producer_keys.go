package kafkaconfig

import (
	"regexp"
	"slices"
	"strings"

	"highwater/core/producer"
	"highwater/explain/delivery"
)

const keyTransactionalID = "transactional.id"

var (
	onlyOfProducers = []string{delivery.Acks, delivery.Idempotence, delivery.Retries,
		delivery.InFlight, delivery.DeliveryTimeout, delivery.Linger, delivery.BufferMemory,
		delivery.MaxBlock, delivery.BatchSize, keyTransactionalID, "key.serializer",
		"value.serializer", "max.request.size"}
	// everyday are those of them that other programs have too.
	everyday = []string{delivery.Retries, delivery.BatchSize}
	// topicCodecs are the values of compression.type that only a topic or a broker takes.
	topicCodecs = []string{"producer", "uncompressed"}
	// springFields are the modelled settings that spring.kafka.producer has outside its properties.
	springFields = []string{delivery.Acks, delivery.Retries, delivery.BatchSize,
		delivery.BufferMemory, delivery.Compression}
	unsimulatedKeys = strings.Fields(`bootstrap.servers client.id client.dns.lookup key.serializer
		value.serializer partitioner.class interceptor.classes connections.max.idle.ms
		metadata.max.idle.ms send.buffer.bytes receive.buffer.bytes security.protocol sasl.mechanism
		sasl.jaas.config sasl.oauthbearer.scope.claim.name ssl.key.password ssl.keystore.location
		ssl.keystore.password ssl.truststore.location ssl.truststore.password schema.registry.url
		metadata.recovery.strategy request.required.acks message.send.max.retries message.timeout.ms
		queue.buffering.max.ms`)
)

// producerKeys maps names without their separators to Kafka's.
var producerKeys = func() map[string]string {
	names := map[string]string{"transactionidprefix": keyTransactionalID}
	for _, key := range slices.Concat(producer.SettingNames(), unsimulatedKeys) {
		names[separators.Replace(key)] = key
	}
	return names
}()

var (
	clusterSpellings = spellingsOf(delivery.ClusterSettings())
	// clientSpellings count in any section and in any client's spelling.
	clientSpellings = func() spellings {
		names := []string{keyTransactionalID, delivery.Recovery}
		for _, f := range delivery.Fields() {
			if f.IsConfig() {
				names = append(names, f.Name)
			}
		}
		return spellingsOf(names)
	}()
)

func isModelled(name string) bool {
	return slices.ContainsFunc(delivery.Fields(),
		func(f delivery.Field) bool { return f.Name == name })
}

// These match the path before a name, in lower case and without separators.
var (
	otherRole    = regexp.MustCompile(`consumer|admin|listener|incoming|^broker|^topic.?spec`)
	overridePath = regexp.MustCompile(`producer(properties|override|configuration)$`)
	producerPath = regexp.MustCompile(`producer(configs?|props)?$|mpmessagingoutgoing`)
	commonPath   = regexp.MustCompile(`^(properties)?$|kafka(properties|binderconfiguration)?$`)
)

func placeOf(path string) place {
	switch {
	case overridePath.MatchString(path):
		return overriding
	case producerPath.MatchString(path):
		return inProducer
	case otherRole.MatchString(path):
	case commonPath.MatchString(path):
		return common
	}
	return elsewhere
}

// producerKey is a key as the client would get it.
type producerKey struct {
	name            string
	place           place
	spring, ignored bool
}

// producerKeyOf falls back on other spellings and unknown sections.
func producerKeyOf(m mention) producerKey {
	k := readProducerKey(m.path())
	isOption := otherNames[fold(k.name)] != "" && strings.Contains(m.name, "-")
	switch {
	case k.ignored && m.form != formConfig,
		k.name == delivery.Compression && slices.Contains(topicCodecs, m.value):
		return producerKey{}
	case isOption, k.place == elsewhere && !otherRole.MatchString(strings.ToLower(m.path())):
		name, p := clientSpellings.find(m)
		return producerKey{name: name, place: min(p, picked)}
	}
	return k
}

// showsProducer reports whether a mention with this key can only be a producer's.
func (k producerKey) showsProducer(m mention) bool {
	switch {
	case m.form == formNamed, k.place <= named:
		return false
	case k.place >= inProducer:
		return true
	case k.ignored:
		return false
	case slices.Contains(everyday, k.name):
		return k.place == common && m.form == formConfig
	}
	return slices.Contains(onlyOfProducers, k.name)
}

func readProducerKey(key string) producerKey {
	for start := 0; start < len(key) && len(key) <= longestName; start++ {
		if start > 0 && key[start-1] != '.' {
			continue
		}
		path := strings.ToLower(separators.Replace(key[:start]))
		if k := keyUnder(path, key[start:]); k.name != "" && k.place != elsewhere {
			return k
		}
	}
	return producerKey{}
}

// keyUnder reads the last part of a key. Spring relaxes the names of its own fields, drops other
// fields, and passes the keys under properties on as they are written.
func keyUnder(path, written string) producerKey {
	_, section, spring := strings.Cut(path, "springkafka")
	k := producerKey{name: producerKeys[strings.ToLower(separators.Replace(written))],
		place: placeOf(path), spring: spring}
	switch {
	case k.name == "":
		k.name, k.ignored = meantKey(written), true
	case !spring || !isModelled(k.name):
	case strings.HasSuffix(section, "properties"):
		k.ignored = written != k.name
	default:
		k.ignored = section != "producer" || !slices.Contains(springFields, k.name)
	}
	return k
}

// meantKey returns the modelled setting that a name is a misspelling of, or "".
func meantKey(written string) string {
	const lettersPerEdit = 16
	for _, f := range delivery.Fields() {
		if (f.IsConfig() || f.Name == delivery.Recovery) &&
			withinEdits(written, f.Name, 1+min(len(f.Name)/lettersPerEdit, 1)) {
			return f.Name
		}
	}
	return ""
}
