package settings

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/configs"
)

func TestJavaNamesPairRealSettings(t *testing.T) {
	owners := map[configs.Owner][2]Owner{configs.Producer: {LibrdkafkaProducer, Producer},
		configs.Consumer: {LibrdkafkaConsumer, Consumer}}
	for c := range configs.All() {
		if pair, isOfClient := owners[c.Owner]; isOfClient {
			require.True(t, pair[1].Has(c.Key), c.Key)
			for _, name := range c.Synonyms.Words() {
				require.True(t, pair[0].Has(name), name)
			}
		}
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
