package picture

import (
	"bytes"
	"image/gif"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAGIFOfStepsRestsOnEachAndMovesBetween(t *testing.T) {
	s := plate(t, "index")
	require.NoError(t, s.OpenLink("#lesson=index&scene=short-scan&ui=bare&steps=on"))
	var out bytes.Buffer
	require.NoError(t, Write(&out, s, Options{Format: "gif", Width: 360, Scale: 0.5}))
	film, err := gif.DecodeAll(&out)
	require.NoError(t, err)
	rests := slices.DeleteFunc(slices.Clone(film.Delay), func(d int) bool { return d < 200 })
	assert.Len(t, rests, s.Status().Turn.Last+1)
	assert.Greater(t, len(film.Delay), 2*len(rests))
}
