package figure

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/bare"
)

func TestATalkContrastsTheNearestValueThatEndsDifferently(t *testing.T) {
	for _, c := range []struct {
		outcomes string // TONE/WORDS
		at, want int
	}{
		{"good/kept good/kept bad/lost bad/lost", 3, 1},
		{"bad/lost good/kept warn/late", 1, 0},
		{"good/kept bad/one bad/two", 2, 0},
		{"/three /two /two /one", 2, 3},
		{"good/kept good/kept", 0, -1},
	} {
		var positions []bare.Position
		for outcome := range strings.FieldsSeq(c.outcomes) {
			tone, words, _ := strings.Cut(outcome, "/")
			positions = append(positions, bare.Position{Tone: tone, Outcome: words})
		}
		assert.Equal(t, c.want, otherOutcome(positions, c.at), c.outcomes)
	}
}
