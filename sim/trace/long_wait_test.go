//go:build full

package trace

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
)

func playerWithTraffic(t *testing.T) *Player {
	p := NewPlayer(Empty(Journal{}), 0)
	for text := range strings.SplitSeq("cluster brokers=3;topic t replicas=3;producer p;"+
		"consumer c t group=g auto.offset.reset=earliest;traffic p t", ";") {
		require.NoError(t, p.Do(text, StepsMax))
	}
	return p
}

func TestAWaitPlaysTenThousandRecords(t *testing.T) {
	p := playerWithTraffic(t)
	require.NoError(t, p.Do("wait 10000s", StepsMax))
	require.EqualValues(t, 10_000, p.World().Producers[0].Acked)
	require.Equal(t, toldStepsMax+1, p.Len())
	require.Empty(t, p.Last(toldStepsMax)[0].Broken)

	replayed := p.Timeline().Thinned(func(step int) bool { return step < toldStepsMax })
	require.Equal(t, p.World().Hash(), replayed.World(p.Len()).Hash())
}

func TestACommandThatIsCutShortIsTakenBack(t *testing.T) {
	p := playerWithTraffic(t)
	journal, hash := p.Timeline().Journal(), p.World().Hash()
	for _, text := range []string{"wait 30d", "jump 30d thin=1s"} {
		require.Equal(t, &line.Error{Key: line.ErrManySteps}, p.Do(text, StepsMax))
		require.Equal(t, journal, p.Timeline().Journal())
		require.Equal(t, hash, p.World().Hash())
	}
	require.NoError(t, p.Do("jump 30d", StepsMax))
}
