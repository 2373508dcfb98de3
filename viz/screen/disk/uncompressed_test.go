package disk

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/viewtest"
	"highwater/viz/ui"
)

func TestTheUncompressedSizeIsThatOfTheSameWritesWithoutACodec(t *testing.T) {
	written := func(codec string) *shot {
		p, err := viewtest.Commands("cluster; topic t; producer p linger.ms=0 compression.type=" +
			codec + "; produce p t count=5 size=2000 every=1s")
		require.NoError(t, err)
		return screen{}.open(ui.Kit{}, p.After(p.Run.Len()), area)
	}
	plain, packed := written("none"), written("snappy")
	assert.Less(t, packed.after.SizeInBytes(), plain.after.SizeInBytes())
	assert.Equal(t, plain.after.SizeInBytes(), packed.uncompressedSize())
	assert.Zero(t, plain.uncompressedSize())
}
