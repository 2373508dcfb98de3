package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAListedValueCanBeWrittenInAnotherUnit(t *testing.T) {
	l, err := Parse("t.lesson", []byte(`lesson id=t screen=stage
en: T

param keep is=1000 values=(1000, 604800000)
en: Keep

param pause is=1h values=(1h, 2d)
en: Pause

param count is=1 values=(1, 5)
en: Count

cluster
topic orders partitions=$count retention.ms=$keep
jump $pause
say at=end
en: End.
`))
	require.NoError(t, err)
	for given, want := range map[Setting]string{
		{"keep", "7d"}: "604800000", {"pause", "48 hours"}: "2d",
		{"keep", "6d"}: "", {"count", "5ms"}: "",
	} {
		set, err := l.Settings("", []Setting{given})
		if want == "" {
			assert.Error(t, err, given)
		} else if assert.NoError(t, err, given) {
			assert.Equal(t, want, set[0].Value)
		}
	}
}
