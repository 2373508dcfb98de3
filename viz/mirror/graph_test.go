package mirror

import (
	"testing"

	"highwater/core/mirror"
)

func TestStateGraphDrawsLegalTransitions(t *testing.T) {
	for i, place := range statePlaces {
		for _, next := range place.next {
			if state := mirror.State(i); !state.May(next) {
				t.Errorf("%v cannot become %v", state, next)
			}
		}
	}
}
