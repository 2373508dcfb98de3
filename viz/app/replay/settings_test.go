package replay

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/configs"
	"highwater/sim/quantity"
)

func TestRangesHoldTheUsualValues(t *testing.T) {
	for c := range configs.All() {
		if c.Range == "" {
			continue
		}
		within, err := quantity.OfConfig(c.Key).ParseRange(c.Range)
		assert.NoError(t, err, c.Key)
		for _, value := range c.Values.Words() {
			assert.True(t, within.Has(number(value)), "%s=%s", c.Key, value)
		}
	}
}
