package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestConsoleTakesKafkasCommands(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.click("Menu", "Console")
	for typed, want := range map[string]string{"kafka-to": "kafka-topics ",
		"bin/kafka-topics.sh --describe --una": "bin/kafka-topics.sh --describe " +
			"--unavailable-partitions "} {
		u.Type(typed)
		u.press("Tab")
		assert.Equal(t, want, u.console.input.String())
		u.press("Control+KeyA", "Delete")
	}
	u.pasteText("$ bin/kafka-topics.sh --create \\\r\n> --topic audit\r\n" +
		"kafka-topics.sh --describe \\\r\n  --topic audit\r\n" +
		"kafka-consumer-groups.sh --describe --group billing\r\n")
	require.Len(t, u.console.exchanges, 3)
	assert.Contains(t, u.console.exchanges[0].output, "Created topic audit.")
	assert.Contains(t, fitColumns(u.console.exchanges[1].output, 40),
		"  Topic: audit  Partition: 0  Leader: ")
	assert.Regexp(t, `GROUP TOPIC PARTITION [A-Z -]+ billing orders 0 .* CLIENT-ID `, u.text())
}

func TestAWideTableContinuesBelow(t *testing.T) {
	const output = "Warning: rebalancing.\n\n" +
		"GROUP           COORDINATOR (ID)    STRATEGY   #MEMBERS\n" +
		"billing         b1:9092  (1)        uniform    12\n" +
		"a               b2:9092  (2)                   0\n" +
		"= a line that follows the table"
	assert.Equal(t, `Warning: rebalancing.

GROUP    COORDINATOR (ID)
billing  b1:9092  (1)
a        b2:9092  (2)

STRATEGY  #MEMBERS
uniform   12
          0
= a line that follows the table`, fitColumns(output, 25))
}
