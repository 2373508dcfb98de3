package consumer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/consumer"
)

const assignorsConfig = "partition.assignment.strategy"

func withAssignors(t *testing.T, list string) *consumer.Config {
	config := consumer.DefaultConfig()
	require.NoError(t, config.Set(assignorsConfig, list))
	return &config
}

func TestListsOfAssignors(t *testing.T) {
	const java = "org.apache.kafka.clients.consumer."
	for list, want := range map[string]string{
		"range,roundrobin":                            "RangeAssignor,RoundRobinAssignor",
		java + "RoundRobinAssignor, range":            "RoundRobinAssignor,RangeAssignor",
		"range,RangeAssignor,range,range,range,range": "RangeAssignor",
		"cooperative-sticky,roundrobin,range": "CooperativeStickyAssignor,RoundRobinAssignor," +
			"RangeAssignor",
	} {
		require.Equal(t, want, withAssignors(t, list).Strategy.String())
	}
	require.Zero(t, withAssignors(t, "range,cooperative-sticky").Strategy, "the default")
	for list, want := range map[string]string{
		"range," + java + "StickyAssignor": `assignor "StickyAssignor" in`,
		"range,":                           `assignor "" in`,
		strings.Repeat("я", 100):           `я…" in`,
	} {
		require.ErrorContains(t, withAssignors(t, "range").Set(assignorsConfig, list), want)
	}
}

func TestAnErrorMarksAValueThatItCuts(t *testing.T) {
	config := consumer.DefaultConfig()
	require.ErrorContains(t, config.Set("isolation.level", strings.Repeat("x", 200)), "x… for")
}
