package app

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// boxesOf lists those of the groups with an ID, in the order of drawing.
func boxesOf(f *draw.Frame, id string) (boxes []draw.Box) {
	for _, g := range f.Groups {
		if g.ID == id {
			boxes = append(boxes, g.Box)
		}
	}
	return boxes
}

func TestTheHandleOfAnMCCOIsTheEndOfItsBar(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Start: "mcco-mtro"})
	require.NoError(t, s.OpenLink("#ui=bare&lesson=mcco-mtro&scene=lowest-mcco"))
	for reach := 1; reach <= 4; reach++ {
		perform(t, s, fmt.Sprintf("set reach=%d; end", reach))
		for _, width := range []float32{phoneFigure, wideFigure} {
			f := figureFrame(s, width)
			bar, knobs := boxesOf(f, "MCCO")[1], boxesOf(f, "handle")
			require.Len(t, knobs, 1)
			assert.InDelta(t, bar.Right(), knobs[0].Mid().X, 3)
			assert.InDelta(t, bar.Mid().Y, knobs[0].Mid().Y, 1)
			assert.Empty(t, draw.Check(f))
		}
	}
}

func TestOnlyRedpandasDiskFillsAndOnlyWithExpiredTombstones(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Start: "price-of-safety"})
	require.NoError(t, s.OpenLink("#ui=bare&lesson=price-of-safety&scene=full-disk"))
	overdue := func(away string) []draw.Box {
		perform(t, s, "set away="+away+"; end")
		return boxesOf(figureFrame(s, wideFigure), "overdue")
	}
	assert.Empty(t, overdue("1d"))
	bars := slices.Concat(overdue("3d"), overdue("5d"))
	require.Len(t, bars, 2)
	assert.InEpsilon(t, 2*bars[0].W, bars[1].W, 0.03, "four days of tombstones against two")
}
