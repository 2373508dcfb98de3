package logview

import (
	"strings"
	"testing"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func frameOf(c Cell, width, height float32) *draw.Frame {
	t := theme.Light()
	k := ui.Kit{Pen: draw.On(draw.New(400, 200, t.Paper)), T: t}
	c.Tint = t.Key(0)
	c.Draw(k, draw.B(10, 10, width, height).Pad(theme.Clamp((width-30)/20)*3+1, min(8, height/11)))
	k.Done()
	return k.Frame
}

func TestEveryMarkLooksDifferent(t *testing.T) {
	seen := map[string]Mark{frameOf(Cell{}, 80, 60).String(): 0}
	for m := Removed; m <= Selected; m <<= 1 {
		picture := frameOf(Cell{Marks: m}, 80, 60).String()
		if other, ok := seen[picture]; ok {
			t.Errorf("marks %b and %b look the same", m, other)
		}
		seen[picture] = m
	}
}

func TestACellIsLegibleAtAnySize(t *testing.T) {
	for kind := Value; kind <= Reset; kind++ {
		for _, marks := range []Mark{0, Removed, Missed, Lost, Duplicate, Open} {
			for width := float32(8); width < 200; width += 23 {
				for height := float32(8); height < 150; height += 7 {
					c := Cell{Key: "jpg-key", Value: "paying", Note: "duplicate", Kind: kind,
						Marks: marks}
					for _, fault := range draw.Check(frameOf(c, width, height)) {
						t.Fatalf("%+v in %v×%v: %v", c, width, height, fault)
					}
				}
			}
		}
	}
}

func TestWidthFitsALongValue(t *testing.T) {
	c := Cell{Key: "k", Value: "SHOULD_NOT_SEE_THIS"}
	picture := frameOf(c, c.Width(theme.Light(), theme.Tiny), 60).String()
	if !strings.Contains(picture, c.Value) {
		t.Errorf("the value is cut:\n%s", picture)
	}
}
