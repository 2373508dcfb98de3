package game

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/internal/base/markup"
)

func TestAMovesTitleStaysItsTextInTheStory(t *testing.T) {
	for _, title := range []string{"Send.", "+ bob ×4.", "→ offset 1.", "+.", "a*b `c`."} {
		assert.Equal(t, title, markup.Plain(emphasised(title)))
	}
	assert.Equal(t, "+ *bob.*", emphasised("+ bob."))
}
