package lesson

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/proofread"
)

func TestALongHistoryPlaysWithoutOffersOrAnimation(t *testing.T) {
	const scene = "cluster brokers=2\ntopic t replicas=2\n"
	const round = "slow b2 by=1s\nclock 1s\nslow b2 by=0s\nclock 1s\n"
	l, err := LoadHistory("long", []byte(scene+strings.Repeat(round, 1000)))
	require.NoError(t, err)
	run, err := l.Play("", nil)
	require.NoError(t, err)
	assert.Less(t, run.Timeline.Len(), 4100, "a clock is one step")
	end := run.Timeline.World(run.Timeline.Len()).Now
	assert.GreaterOrEqual(t, end.Since().MS(), int64(2_000_000))

	for rounds, hasOffer := range map[int]bool{10: true, 1000: false} {
		_, err = LoadHistory("long", []byte(scene+"wiat 1s\n"+strings.Repeat(round, rounds)))
		require.ErrorContains(t, err, "long:3:")
		_, isRemark := errors.AsType[*proofread.Remark](err)
		assert.Equal(t, hasOffer, isRemark, rounds)
	}
}
