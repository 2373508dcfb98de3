package replay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRangesHoldTheUsualValues(t *testing.T) {
	for _, s := range settings {
		for value := range strings.FieldsSeq(s.values) {
			assert.True(t, s.within == "" || s.Range().Has(number(value)), "%s=%s", s.Key, value)
		}
	}
}
