package stepper

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/parts/stepview"
)

// oneWrite has a request, an append, a response and a result.
const oneWrite = "cluster; topic orders; producer shop; produce shop orders records=(alice=paid)"

func (s *Stepper) advanceBy(share float32) { s.Advance(share * s.pace.Seconds()) }

func TestAMotionPlayedBackwardsIsItsReverse(t *testing.T) {
	s := stepsOf(t, oneWrite)
	for later := 1; later <= s.Count(); later++ {
		for _, share := range []float32{0, 0.25, 0.75} {
			forth, back := s.RestingAt(later-1), s.RestingAt(later)
			forth.Next(false)
			forth.advanceBy(share)
			back.Back(false)
			back.advanceBy(1 - share)
			for _, moving := range []*Stepper{forth, back} {
				way := moving.Way()
				assert.Equal(t, []int{later - 1, later}, []int{way.From.at, way.To.at})
				assert.Equal(t, forth.Way().Pace, way.Pace)
				assert.Equal(t, moving == back, way.IsReversed)
				assert.InDelta(t, share, moving.Share(), 0.001)
				assert.InDelta(t, float32(later-1)+share, moving.Position(), 0.001)
			}
		}
	}
}

func TestAPressDuringAMotion(t *testing.T) {
	next, back := func(s *Stepper) { s.Next(false) }, func(s *Stepper) { s.Back(false) }
	for _, row := range []struct {
		rule          string
		first, second func(*Stepper)
		want          float32
	}{
		{rule: "Back turns round where the picture is.", first: next, second: back, want: 2.25},
		{rule: "So does Next.", first: back, second: next, want: 1.75},
		{rule: "A second Next starts from the press that the first was for.", first: next,
			second: next, want: 3},
		{rule: "So does a second Back.", first: back, second: back, want: 1},
	} {
		s := stepsOf(t, oneWrite).RestingAt(2)
		row.first(s)
		s.advanceBy(0.25)
		row.second(s)
		assert.True(t, s.IsMoving(), row.rule)
		assert.InDelta(t, row.want, s.Position(), 0.001, row.rule)
	}
}

func TestAMotionEnds(t *testing.T) {
	s := stepsOf(t, oneWrite)
	s.Next(false)
	assert.True(t, s.Advance(60), "the last frame has moved")
	assert.False(t, s.Advance(60))
	assert.Equal(t, float32(1), s.Position())
	s.Next(false)
	s.Settle()
	assert.False(t, s.IsMoving())
	s.Next(true)
	assert.False(t, s.IsMoving(), "a jump has no motion")
	s.Toggle(stepview.List)
	s.Back(false)
	assert.False(t, s.IsMoving(), "the list hides the picture")
}
