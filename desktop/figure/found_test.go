package figure

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

func TestAFindingIncludesTheGroupsInsideIt(t *testing.T) {
	frame := &draw.Frame{
		Groups: []draw.Group{{}, {ID: bare.FindingID(0.5)}, {ID: "bar", Parent: 1}},
		Ops:    []draw.Op{{Kind: draw.KindText, Text: "limit", Group: 2}},
	}
	assert.Empty(t, found{}.hideOthers(frame).Ops, "in the window")
	shapes := vector.AppendFrame(nil, frame)
	assert.Equal(t, "500", shapes[len(shapes)-1].Finding, "on the page")
}
