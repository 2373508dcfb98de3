package codecs

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/filestest"
	"highwater/tests/support/viewtest"
	"highwater/viz/parts/inset"
)

func TestTheUncompressedSizeIsThatOfTheSameWritesWithoutACodec(t *testing.T) {
	written := func(codec string) *inset.Canvas {
		p, err := viewtest.Commands("cluster; topic t; producer p linger.ms=0 compression.type=" +
			codec + "; produce p t count=5 size=2000 every=1s")
		require.NoError(t, err)
		return inset.Unpainted(filestest.First(p.After(p.Run.Len())), 1000)
	}
	plain, packed := written("none"), written("snappy")
	assert.Less(t, packed.After.SizeInBytes(), plain.After.SizeInBytes())
	assert.Equal(t, plain.After.SizeInBytes(), uncompressedSize(packed))
	assert.Zero(t, uncompressedSize(plain))
}
