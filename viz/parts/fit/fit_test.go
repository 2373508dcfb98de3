package fit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

var lanes = Table[*[]draw.Box]{
	{Name: "ruler", Size: 20, Priority: 2},
	{Name: "records", Size: 50, Least: 30, Count: 2, Priority: Essential,
		Draw: func(drawn *[]draw.Box, b draw.Box) { *drawn = append(*drawn, b) }},
	{Name: "epochs", Size: 10, Priority: 1},
}

func TestPartsShrinkAndThenGoInOrder(t *testing.T) {
	named := Demands{Named: []string{"epochs"}}
	for name, c := range map[string]struct {
		room    float32
		demands Demands
		sizes   []float32
		Shortage
	}{
		"spare room stays unused": {room: 500, sizes: []float32{20, 50, 10}},
		"a large part takes some": {room: 500, demands: Demands{Large: []string{"records"}},
			sizes: []float32{20, 75, 10}},
		"shrinking comes first": {room: 110, sizes: []float32{20, 40, 10},
			Shortage: Shortage{Lacking: 20}},
		"the lowest priority goes": {room: 80, sizes: []float32{20, 30, 0},
			Shortage: Shortage{Lacking: 50}},
		"unless a stop names it": {room: 80, demands: named, sizes: []float32{0, 35, 10},
			Shortage: Shortage{Lacking: 50}},
		"losing that is reported": {room: 60, demands: named, sizes: []float32{0, 30, 0},
			Shortage: Shortage{Lacking: 70, Dropped: []string{"epochs"}}},
		"and so are squeezed records": {room: 40, sizes: []float32{0, 20, 0},
			Shortage: Shortage{Lacking: 90, Dropped: []string{"records"}}},
	} {
		plan := lanes.Fit(c.room, c.demands)
		assert.Equal(t, c.sizes,
			[]float32{plan.Size("ruler"), plan.Size("records"), plan.Size("epochs")}, name)
		assert.Equal(t, c.Shortage, plan.Shortage, name)
	}
}

func TestAPartIsDrawnInItsRow(t *testing.T) {
	var drawn []draw.Box
	area := draw.B(5, 100, 300, 200)
	lanes.Draw(&drawn, area)
	assert.Equal(t, []draw.Box{draw.B(5, 120, 300, 50)}, drawn)
	assert.Equal(t, drawn[0], lanes.Row("records", area))
}

func TestALargePartGetsOnlyTheSpareRoom(t *testing.T) {
	plan := lanes.Fit(150, Demands{Large: []string{"records"}})
	assert.EqualValues(t, 60, plan.Size("records"))
	assert.EqualValues(t, 30, plan.Lacking)
	assert.EqualValues(t, 40, lanes.Fit(110, Demands{Large: []string{"records"}}).Size("records"))
}

func TestTiesAreDecidedByOrder(t *testing.T) {
	equal := Table[int]{{Name: "first", Size: 10}, {Name: "second", Size: 10, Least: 30}}
	assert.Zero(t, equal.Fit(10, Demands{}).Size("first"))
	assert.EqualValues(t, 10, equal.Fit(10, Demands{}).Size("second"), "it needs only its size")
}

func TestAPartWithoutRoomIsNotDrawnAndAGapIsNotReported(t *testing.T) {
	var drawn []draw.Box
	plan := append(Table[*[]draw.Box]{{Size: 4, Priority: Essential}}, lanes...).Fit(-5, Demands{})
	plan.Draw(&drawn, draw.B(0, 0, 100, 100))
	assert.Empty(t, drawn)
	assert.Zero(t, plan.Total())
	assert.Equal(t, []string{"records"}, plan.Dropped)
}
