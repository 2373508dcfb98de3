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
	moments := d.Figures[0].DrawnMoments
	assert.Empty(t, moments[0].Value)
	assert.Equal(t, "Remedy: New leader", moments[1].Value)
}
