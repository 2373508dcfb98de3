package picture

import (
	"bytes"
	"image"
	"image/gif"
	"image/png"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
)

func TestLoopLastsTenToTwentySecondsAndMostlyMoves(t *testing.T) {
	var many []float64
	for i := range 100 {
		many = append(many, float64(7*i))
	}
	for _, beats := range [][]float64{{0, 0.5}, {2, 2, 9, 10}, {0, 300}, many} {
		for _, limit := range []int{100, 1000} {
			frames := planLoop(slices.Clone(beats), limit, frameDelay)
			length, still := 0, 0
			for i, f := range frames {
				length += f.delay
				if i > 0 && f.beat == frames[i-1].beat {
					still += f.delay
				}
				assert.GreaterOrEqual(t, f.beat+1e-9, frames[max(i-1, 0)].beat)
			}
			assert.LessOrEqual(t, len(frames), limit)
			assert.InDelta(t, 1500, length, 500)
			assert.Less(t, float64(still)/float64(length), 0.4)
			assert.Equal(t, beats[0], frames[0].beat)
			assert.Equal(t, beats[len(beats)-1], frames[len(frames)-1].beat)
		}
	}
}

func TestBareImages(t *testing.T) {
	text := "lesson id=x screen=replicas\nen: X\n\ncluster\ntopic t\nproducer p\n" +
		"say at=a\nen: A\n\nproduce p t key=k value=v\nsay at=b\nen: B"
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: "x", Text: text}},
		Texts: assets.Texts, Chrome: app.Plate})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#ui=bare&at=b"))
	write := func(o Options) *bytes.Buffer {
		var out bytes.Buffer
		o.Width, o.Scale = 360, 1
		require.NoError(t, Write(&out, s, o))
		return &out
	}
	for opaque, want := range map[bool]uint32{false: 0, true: 0xFFFF} {
		still, err := png.Decode(write(Options{Format: "png", Opaque: opaque}))
		require.NoError(t, err)
		_, _, _, alpha := still.At(0, 0).RGBA()
		assert.Equal(t, want, alpha)
		assert.EqualValues(t, s.FigureHeight(360), still.Bounds().Dy())
	}
	vector := write(Options{Format: "svg"}).String()
	assert.Contains(t, vector, "<use href=")
	assert.Contains(t, vector, `fill="none">Broker 1</text>`)
	assert.NotContains(t, vector, "@font-face")

	loop, err := gif.DecodeAll(write(Options{Format: "gif"}))
	require.NoError(t, err)
	last := loop.Image[len(loop.Image)-1].Bounds()
	assert.Equal(t, image.Pt(360, loop.Config.Height), last.Max, "the bar reaches the corner")
	assert.Equal(t, progressHeight, last.Dy(), "and is all that moves at the end")
}

func TestALineIsHeldUntilItCanBeRead(t *testing.T) {
	frames := []keyframe{{0, 10}, {0, 10}, {1, 10}, {2, 300}}
	lineBand{lines: []string{strings.Repeat("я", 66), "Short"}, beats: []float64{0, 2}}.hold(frames)
	assert.Equal(t, []keyframe{{0, 10}, {0, 290}, {1, 10}, {2, 300}}, frames)
}

func TestALineWaitsForItsStop(t *testing.T) {
	band := lineBand{lines: []string{"Sent", "Written", "Lost"}, beats: []float64{0, 2, 2}}
	for beat, want := range map[float64]string{0: "Sent", 1: "", 2: "Lost"} {
		assert.Equal(t, want, band.lineAt(beat))
	}
}

func TestOnlyTheStillOfALiveFigureHasAHandle(t *testing.T) {
	text := "lesson id=x screen=replicas\nen: X\n\nparam n is=1 values=(1, 2)\nen: N\n\n" +
		"cluster brokers=$n\nsay at=a\nen: A"
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: "x", Text: text}},
		Texts: assets.Texts, Chrome: app.Plate})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#ui=bare&control=n"))
	for format, want := range map[string]bool{"svg": true, "png": false, "gif": false} {
		f := Options{Format: format, Width: 360, Height: 300}.frame(s)
		assert.Equal(t, want, slices.ContainsFunc(f.Ops,
			func(op draw.Op) bool { return f.Groups[op.Group].Role == draw.RoleHandle }), format)
	}
}
