package settings

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJavaNamesPairRealSettings(t *testing.T) {
	for _, pair := range javaNames {
		require.True(t, LibrdkafkaProducer.Has(pair[0]) && Producer.Has(pair[1]) ||
			LibrdkafkaConsumer.Has(pair[0]) && Consumer.Has(pair[1]), pair)
	}
}

func TestPrefixesOfMirrorMakerSelectTheOwner(t *testing.T) {
	for key, want := range map[string]string{
		"tasks.max":                       "m tasks.max",
		"B->A.enabled":                    "m enabled",
		"A.bootstrap.servers":             "m bootstrap.servers",
		"source.cluster.alias":            "m source.cluster.alias",
		"A->B.consumer.poll.timeout.ms":   "m consumer.poll.timeout.ms",
		"A.consumer.max.poll.records":     "c max.poll.records",
		"A->B.target.producer.batch.size": "p batch.size",
		"producer.override.linger.ms":     "p linger.ms",
		"B.admin.retries":                 "a retries",
	} {
		prefix, owner, name := InMirrorMaker(key, "A", "B")
		require.Equal(t, want, string(rune(owner))+" "+name)
		require.Equal(t, key, prefix+name)
		require.True(t, owner.Has(name), key)
	}
}
