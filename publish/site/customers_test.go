package site

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProseColoursTheCustomersAndNoOtherName(t *testing.T) {
	assert.Equal(t, `<code data-customer="2">carol</code> <code>dave</code> <code>alice2</code>`,
		colourCustomers(`<code>carol</code> <code>dave</code> <code>alice2</code>`))
	assert.Contains(t, tokensCSS(), "--key-2:")
}
