package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDroppingTheNextResponseMakesADuplicateWithoutStepping(t *testing.T) {
	s := operate(t, "variant challenge-duplicate; 1s; do drop-response shop")
	n := s.run().Timeline.Len()
	perform(t, s, "15s")
	assert.True(t, s.solved())

	sentence, _ := s.narrator(s.run()).Sentence(n)
	assert.Equal(t, "The next Produce response to producer `shop` was set to be dropped.", sentence)
}
