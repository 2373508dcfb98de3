package line

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestShownNumbers(t *testing.T) {
	for text, problem := range map[string]string{
		"cluster brokers=2 shown=(0, 2147483647)":  "",
		"topic t partitions=3 shown=(4, 37)":       "",
		"cluster brokers=2 shown=(1, 2, 3)":        ErrManyValues,
		"topic t assignment=(b1:b2) shown=(4, 37)": ErrManyValues,
		"cluster brokers=2 shown=(7, 7)":           ErrNumber,
		"cluster shown=(-1)":                       ErrNumber,
		"topic t shown=(2147483648)":               ErrNumber,
	} {
		l, err := Parse(text)
		require.NoError(t, err, text)
		c, err := l.Command()
		if problem == "" {
			require.NoError(t, err, text)
			assert.Equal(t, text, Format(c))
			continue
		}
		var refused *Error
		require.ErrorAs(t, err, &refused, text)
		assert.Equal(t, problem, refused.Key, text)
	}
}
