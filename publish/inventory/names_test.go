package inventory

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestOnlyTheFiguresOwnValueDecidesWhatAPhoneLacks(t *testing.T) {
	s, w := session(t), newWording()
	picture := func(width float32, text string) *draw.Frame {
		return &draw.Frame{W: width, Ops: []draw.Op{{Text: text}}}
	}
	w.note(s, sight{Frame: picture(wide, "plum")})
	w.note(s, sight{Frame: picture(phone, "plum"), aside: true})
	w.note(s, sight{Frame: picture(wide, "quince"), aside: true})

	var list List
	list.listNames(w, []string{"plum", "quince", "medlar"})
	assert.Equal(t, []string{"plum", "quince"}, list.Names)
	assert.Equal(t, []string{"plum"}, list.WideOnly)
	assert.Empty(t, list.Unseen)
}
