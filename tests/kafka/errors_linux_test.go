//go:build full

package kafka

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"

	"highwater/ops/pasted"
)

// otherSubjects matches the protocol errors that `highwater explain` does not cover.
var otherSubjects = regexp.MustCompile(`^NONE$|DELEGATION_TOKEN|PRINCIPAL|CREDENTIAL|RESOURCE|` +
	`FEATURE_UPDATE|ENDPOINT_TYPE|CONTROLLER_ID|TELEMETRY|SUBSCRIPTION_ID|` +
	`SHARE_SESSION|RECORD_STATE|STATE_EPOCH|^STREAMS_`)

// harmless matches the errors that Kafka does not call retriable, but that need no intervention:
// the client or broker recovers in another way, or the request's goal is already met.
var harmless = regexp.MustCompile(`^STALE_|MEMBER_|GENERATION|REBALANCE|REBOOTSTRAP|^BROKER_|` +
	`DUPLICATE_(SEQUENCE|BROKER)|COORDINATOR_FENCED|NOT_ATTEMPTED|` +
	`ALREADY_EXISTS|UPDATE_VERSION|INELIGIBLE|NEW_LEADER|SNAPSHOT|POSITION|TIERED_STORAGE`)

var errorRow = regexp.MustCompile(`<td>(\w+)</td><td>(-?\d+)</td><td>(\w+)</td><td>(.*?)</td>`)

func TestExplainKnowsKafkasOwnErrorTable(t *testing.T) {
	c, reader := installKafka(t), pasted.NewReader()
	kindOf := func(line string) string {
		if found, ok := reader.Find(line); ok {
			return found.Key
		}
		return ""
	}
	table := c.run(c.java("org.apache.kafka.common.protocol.Errors"))
	rows := errorRow.FindAllStringSubmatch(table, -1)
	require.Greater(t, len(rows), 100)
	for _, row := range rows {
		name, code, retriable, description := row[1], row[2], row[3], row[4]
		kind := kindOf(name)
		if otherSubjects.MatchString(name) {
			assert.Empty(t, kind, "%s is mistaken for another error", name)
			continue
		}
		require.NotEmpty(t, kind, name)
		found, _ := reader.Find(name)
		if retriable != "True" && !harmless.MatchString(name) {
			assert.GreaterOrEqual(t, found.Weight, pasted.Stuck, "%s is not transient", name)
		}
		number, err := strconv.ParseInt(code, 10, 16)
		require.NoError(t, err)
		for _, form := range []string{"error code " + code, "kafka server: " + description,
			kerr.ErrorForCode(int16(number)).Error()} {
			assert.Equal(t, kind, kindOf(form), form)
		}
	}
}
