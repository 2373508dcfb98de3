package states

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/mirror"
	"highwater/viz/parts/sitelogs"
)

func TestEveryArrowIsALegalTransition(t *testing.T) {
	for _, arrow := range transitions {
		legal := false
		for next := range mirror.Failed + 1 {
			legal = legal || arrow.from.May(next) && sitelogs.RestingState(next) == arrow.to
		}
		assert.True(t, legal, "--%s from %v to %v", arrow.verb, arrow.from, arrow.to)
	}
}
