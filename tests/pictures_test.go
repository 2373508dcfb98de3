//go:build full

package tests

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/png"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/paint/soft"
)

// goldenPNG has the moments that are also kept as pictures, to show a change to the rasterizer.
// Each version of one stays in the history, so the others have only a digest.
var goldenPNG = map[string]string{
	"compaction-manual": "../../../docs/compaction.png",
	"reorder-article":   "reorder-article.png",
	"deleted-back":      "deleted-back.png",
}

// TestGoldenPictures paints the moments that tests/review shows besides the stops.
func TestGoldenPictures(t *testing.T) {
	pictures := keep(t, "png")
	var digests strings.Builder
	for _, row := range lines(page(t, "tests/review/render/moments.txt"))[1:] {
		var name, lang, theme string
		var z size
		_, err := fmt.Sscanf(row, "%s %fx%f %s %s", &name, &z.w, &z.h, &lang, &theme)
		require.NoError(t, err, row)
		_, script, _ := strings.Cut(row, " "+theme+" ")
		s := session(t, app.Options{Lang: lang, Theme: theme, Motion: "none"})
		say(t, s, strings.Split(script, ";")...)
		painted := soft.Image(s.Frame(z.w, z.h), 1)
		fmt.Fprintf(&digests, "%08x %s\n", crc32.ChecksumIEEE(painted.Pix), name)
		if file, isKept := goldenPNG[name]; isKept {
			comparePixels(t, pictures, file, painted)
		}
	}
	pictures.text(t, "digests.txt", digests.String())
}

func comparePixels(t *testing.T, pictures *keeper, file string, got *image.RGBA) {
	var encoded bytes.Buffer
	if *rewrite {
		encoder := png.Encoder{CompressionLevel: png.BestCompression}
		require.NoError(t, encoder.Encode(&encoded, got))
	}
	want, err := png.Decode(bytes.NewReader(pictures.file(t, file, encoded.Bytes())))
	require.NoError(t, err)
	require.Equal(t, want.Bounds(), got.Bounds(), file)
	for y := range got.Rect.Dy() {
		for x := range got.Rect.Dx() {
			if color.RGBAModel.Convert(want.At(x, y)) != got.RGBAAt(x, y) {
				t.Errorf("%s: the first pixel that differs is at %d, %d", file, x, y)
				return
			}
		}
	}
}
