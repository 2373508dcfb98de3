package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRunTakesKafkasSettingsAndCommands(t *testing.T) {
	const commands = `cluster brokers=2 num.partitions=2 num.io.threads=8

$ bin/kafka-topics.sh --bootstrap-server "$BOOTSTRAP" \
    --create --topic orders

kafka-topics.sh --describe
`
	const lesson = "lesson id=x part=replication screen=replicas\nen: X\n\n" + commands +
		"\nsay at=end\nen: Done.\n"
	for _, src := range []string{commands, lesson, strings.ReplaceAll(commands, "\n", "\r\n")} {
		file := filepath.Join(t.TempDir(), "x.lesson")
		require.NoError(t, os.WriteFile(file, []byte(src), 0o600))
		for lang, warning := range map[string]string{"en": "num.io.threads. Kafka accepts it",
			"ru": "num.io.threads. Симулятор не учитывает"} {
			var out, errs bytes.Buffer
			require.Zero(t, run([]string{"run", file, "-lang", lang}, &out, &errs), errs.String())
			require.Contains(t, out.String(), warning)
			require.Contains(t, out.String(), "\tTopic: orders\tPartition: 1\tLeader: 2\t")
		}
	}
}
