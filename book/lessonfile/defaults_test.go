package lessonfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFailedExpectationNamesTheLineThatRestoresAFormerDefault(t *testing.T) {
	const restarted = "# Who leads?\ncluster brokers=3\ntopic t replicas=3\nconsumer c t group=g\n" +
		"stop b1\nwait 20s\nstart b1\nwait 10m\n"
	for leader, want := range map[string]string{
		"2": "t-0.leader is 1, expected 2. It holds with an earlier default of Highwater, which " +
			"was not Kafka's. To restore that, add `auto.leader.rebalance.enable=false` to line 2.",
		"3": "t-0.leader is 1, expected 3",
	} {
		l, err := Load("x.txt", []byte(restarted+"expect t-0.leader="+leader))
		require.NoError(t, err)
		run, err := l.Play("", nil)
		require.NoError(t, err)
		require.Len(t, run.Failed, 1)
		assert.EqualError(t, run.Failed[0], "x.txt:9: "+want)
	}
}
