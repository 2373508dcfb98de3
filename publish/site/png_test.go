//go:build full

package site

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/paint/soft"
)

func TestPNGDecodesToTheSamePixels(t *testing.T) {
	want := soft.Image(madeSite(t)["en/compaction/pass/preview.png"].frame, 1)
	body, err := encodePNG(want)
	require.NoError(t, err)
	got, err := png.Decode(bytes.NewReader(body))
	require.NoError(t, err)
	require.Equal(t, want.Bounds(), got.Bounds())
	require.True(t, bytes.Equal(want.Pix, got.(*image.RGBA).Pix))
}
