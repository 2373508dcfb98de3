//go:build full

package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/i18n"
)

func withPrefix(prefix, text string) string {
	return prefix + strings.ReplaceAll(text, "\n", "\n"+prefix)
}

func TestAHostBeforeEachLineIsIgnored(t *testing.T) {
	for _, clean := range []string{
		kcatOutput,
		recorded(t),
		"SLF4J: No providers were found.\n" + troubled + "\n1=a, 2=b\n" + quorumStatus("1,2,3", 0),
		kcatOutput + "k:9092 (id: 1 rack: z1) -> (\n\tProduce(0): 0 to 9 [usable: 9]\n)",
		kcatOutput + "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n" +
			"1 90 0 1000 1000 Leader\n2 90 0 1000 1000 Follower",
	} {
		for _, prefix := range []string{"node-a: ", "kafka: ", "KAFKA01: ", "10.0.0.7:\t",
			"ops@kafka-cluster.example:22: ", "[pod/kafka-0/kafka] ", "[node-a] out: "} {
			l, err := Read(1, File{Data: []byte(withPrefix(prefix, clean))})
			if assert.NoError(t, err, prefix) {
				assert.Equal(t, read(t, clean), l, prefix)
			}
		}
	}
}

func TestAHostsHeadingSaysWhetherTheOutputIsWhole(t *testing.T) {
	for heading, failed := range map[string]bool{
		"[1] 10:15:04 [SUCCESS] node-a":                          false,
		"[1] 10:15:04 [FAILURE] node-a Exited with error code 1": true,
		"node-a | CHANGED | rc=0 >>":                             false,
		"node-a | FAILED | rc=1 >>":                              true,
	} {
		l := read(t, heading+"\n"+kcatOutput)
		assert.Equal(t, read(t, kcatOutput).Topics, l.Topics, heading)
		assert.Equal(t, failed, l.evidence.topicsMissing, heading)
	}
}

func TestOtherLabelsAreNotTakenForHosts(t *testing.T) {
	for _, text := range []string{"Elr:", "1: 2=a", "kafka.common.KafkaException: 1=a",
		"node-a: ssh exited with exit code 1"} {
		_, err := Read(1, File{Data: []byte(text + "\n" + kcatOutput)})
		if assert.Error(t, err, text) {
			quoted := strings.Replace(text, "=a", "=…", 1) // the value may be a secret
			assert.Contains(t, Explain(err, speaker(t, i18n.EN)), "Line 1: “"+quoted+"” is neither")
		}
	}
}
