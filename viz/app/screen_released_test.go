package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/base/subject"
	"highwater/viz/svg"
)

func TestAReleasedPartsNameHidesWhatItsSuccessorDoes(t *testing.T) {
	places := map[string]struct{ lesson, stop string }{
		"broker-names":   {"partitions", "setting"},
		"lso":            {"transactions", "undecided"},
		"pointers":       {"retention", "paused"},
		"recovery-point": {"recovery", "files"},
	}
	for _, part := range subject.MergedParts {
		at := places[part.Released]
		s := builtinLesson(t, at.lesson)
		without := func(name string) string {
			require.NoError(t, s.OpenLink("#at="+at.stop+"&hide="+name))
			return svg.String(s.Frame(900, 560))
		}
		assert.True(t, without(part.Released) == without(part.Current), part.Released)
		assert.False(t, without(part.Released) == without("legend"), part.Released)
	}
}
