package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/paint/svg"
)

func TestAReleasedPartsNameHidesWhatItsSuccessorDoes(t *testing.T) {
	for _, part := range []struct{ released, current, lesson, stop string }{
		{"broker-names", "leader", "partitions", "setting"},
		{"lso", "transactions", "transactions", "undecided"},
		{"pointers", "positions", "retention", "paused"},
		{"recovery-point", "page-cache", "recovery", "files"},
	} {
		s := builtinLesson(t, part.lesson)
		without := func(name string) string {
			require.NoError(t, s.OpenLink("#at="+part.stop+"&hide="+name))
			return svg.String(s.Frame(900, 560))
		}
		assert.True(t, without(part.released) == without(part.current), part.released)
		assert.False(t, without(part.released) == without("legend"), part.released)
	}
}
