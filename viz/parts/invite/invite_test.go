package invite

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

func TestButtonsStackBeforeASwitchLosesItsLabel(t *testing.T) {
	light := theme.Light()
	moves := Moves{{Label: "Slow down"}, {Label: "Switch off", Power: true}}
	for _, c := range []struct {
		name              string
		room              draw.Box
		stacked, labelled bool
	}{
		{name: "wide", room: draw.B(0, 0, 300, Height), labelled: true},
		{name: "narrow and high", room: draw.B(0, 0, 140, 70), stacked: true, labelled: true},
		{name: "narrow and low", room: draw.B(0, 0, 140, Height)},
		{name: "too narrow for any form", room: draw.B(0, 0, 100, Height)},
	} {
		t.Run(c.name, func(t *testing.T) {
			places := moves.Places(light, c.room)
			slow, power := places[0], places[1]

			assert.Equal(t, c.stacked, power.Y > slow.Y)
			assert.Equal(t, c.labelled, power.W >= moves[1].Width(light))
			assert.True(t, slow.Meet(power).Empty(), "they overlap")
			assert.True(t, c.room.Holds(slow.Join(power), 0.01), "they leave their room")
		})
	}
}

func TestAShortButtonKeepsTheEndOfANumberedName(t *testing.T) {
	words := labelWords(theme.Light())
	for _, want := range []string{"+ long-key-1", "+ …key-1", "+ …1"} {
		assert.Equal(t, want, shortened("+ long-key-1", words, words.Width(want)+1))
	}
}
