//go:build full

package scene

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/view"
)

// TestAMillionRecordsRead: a log of a million records is one bar a segment, drawn soon, and zooming
// in shows single records.
func TestAMillionRecordsRead(t *testing.T) {
	f := millionFilm(t)
	in := still(t, f, 1, 1, 1440, 900)
	frame := new(draw.Frame)
	Build(frame, in)
	require.Empty(t, draw.Check(frame))
	require.Less(t, len(frame.Ops), 3000)
	in.View = view.View{Zoom: 40_000, Pan: 20_000 * 1000}
	Build(frame, in)
	require.Empty(t, draw.Check(frame))
	require.Less(t, len(frame.Ops), 3000)
	require.Contains(t, texts(frame), "k", "labels of keys")
}
