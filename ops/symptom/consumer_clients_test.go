package symptom

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/explain/delivery"
	"highwater/text/amount"
	"highwater/viz/form"
)

func TestAClientIsToldOnlyWhatIsTrueOfIt(t *testing.T) {
	told := func(client string) string {
		values := map[string]string{delivery.Client: client, autoCommit: "false"}
		setup := form.Setup{Values: Stated{kind: Consumer.kind, values: values}}
		l, said := listOf(setup, amount.EN), ""
		for _, s := range l.symptoms {
			for _, cause := range s.causes {
				said += l.say(cause)
			}
		}
		return said
	}
	for client, ofJava := range map[string]string{
		"Flink":         "takes its share",
		"Spark":         "must commit",
		"ZooKeeper":     "__consumer_offsets",
		delivery.Sarama: "max.poll.interval.ms",
	} {
		assert.Contains(t, told("Java"), ofJava)
		assert.NotContains(t, told(client), ofJava, client)
	}
}

func TestTheCausesThatAClientLacksExist(t *testing.T) {
	for name, client := range consumerClients {
		for _, key := range client.lacks {
			assert.True(t, texts().Has("symptoms."+key), "%s: %s", name, key)
		}
	}
}
