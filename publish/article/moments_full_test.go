//go:build full

package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAStillNamesNoChoiceThatIsYetToBeMade(t *testing.T) {
	d, err := play(t, "post.md", "```highwater\nlesson: blocked-consumer\nscene: on-call\n```\n\n"+
		"[](#cue=stuck)Before.\n\n[](#cue=tried)After.\n", Options{NoRecordings: true})
	require.NoError(t, err)
	moments := d.Figures[0].moments
	assert.Empty(t, moments[0].value)
	assert.Equal(t, "Remedy: New leader", moments[1].value)
}
