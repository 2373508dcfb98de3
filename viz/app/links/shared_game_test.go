package links

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASharedGameIsWholeWhateverSignFollowsItsEnd(t *testing.T) {
	for tail, isCut := range map[string]bool{"&end": false, "&end.": false, "": true} {
		hasFault := false
		Read("#machine=machine-acks&moves=2s"+tail, func(string, ...any) { hasFault = true })
		assert.Equal(t, isCut, hasFault, tail)
	}
}
