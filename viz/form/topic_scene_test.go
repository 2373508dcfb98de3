package form

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/sim/quantity"
)

// The box does not carry the lessons, so it has their ranges as constants.
func TestTheScenesTakeTheRangesThatTheirLessonsDeclare(t *testing.T) {
	for _, c := range []struct {
		lesson, param string
		least, most   int64
	}{
		{"retention", "keep", keepLeast, keepMost},
		{"retention", "roll", rollLeast, rollMost},
		{"deleted-comes-back", "retain", retainLeast, retainMost},
	} {
		source, err := fs.ReadFile(assets.Lessons(), c.lesson+".lesson")
		require.NoError(t, err)
		span := quantity.Time.Text(c.least) + `\.\.` + quantity.Time.Text(c.most)
		assert.Regexp(t, `\nparam `+c.param+` .* range=`+span+`\s`, string(source))
	}
}
