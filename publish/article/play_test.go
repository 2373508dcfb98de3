package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSetKeepsTheSpacesOfAQuantity(t *testing.T) {
	assert.Equal(t, []string{"outage=1 d 12 hours", "mode=kafka", "stray", "retain=1,5 ч"},
		settingPairs("outage=1 d 12 hours mode=kafka stray retain=1,5 ч"))
}
