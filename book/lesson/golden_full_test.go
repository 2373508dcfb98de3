//go:build full

package lesson

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestEveryOfferedValuePlays changes each parameter to each value that a lesson offers.
func TestEveryOfferedValuePlays(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		for _, p := range l.Params {
			for _, value := range p.Values {
				r, err := l.Play("", []Setting{{p.Name, value}})
				require.NoError(t, err, "%s %s=%s", l.ID, p.Name, value)
				require.NotEmpty(t, r.Stops)
				require.Empty(t, r.Failed)
			}
		}
	}
}
