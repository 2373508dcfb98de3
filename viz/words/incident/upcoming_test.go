package incident

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
	"highwater/sim/world"
)

func TestFencingHidesOnlyTheSameBrokersISRTimeout(t *testing.T) {
	for faults, want := range map[string][]string{
		"cut b1 b2":         {"b2"},
		"kill b2":           nil,
		"cut b1 b2;kill b3": {"b2"},
	} {
		p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		script := "cluster brokers=3;topic t replicas=3;producer p;produce p t;" +
			faults + ";send p t;wait 1s"
		for text := range strings.SplitSeq(script, ";") {
			require.NoError(t, p.Do(text, trace.StepsMax))
		}
		var leaving []string
		for _, wait := range Waits(p.World()) {
			if wait.Kind == world.ISRShrink {
				leaving = append(leaving, wait.Node.String())
			}
		}
		assert.Equal(t, want, leaving, faults)
	}
}
