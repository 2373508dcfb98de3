package site

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReturnAddressesShareTheirFunctionsNumber(t *testing.T) {
	const threeLocals, oneMore = "\x01\x03\x7f", "\x02\x03\x7f\x01\x7e"
	const storeAndCall, parameters = "\x37\x03\x00\x41\x00\x10\x07", 1
	returnTo := func(address string) string { return "\x42" + address + storeAndCall }
	inBlock := func(block string) string { return "\x20\x04\x42" + block + "\x7c" + storeAndCall }
	first, sixtyFifth := returnTo("\x81\x80\x04"), returnTo("\xc1\x80\x04") // of function 1
	shared := oneMore + "\x42\x80\x80\x04\x21\x04" + inBlock("\x01") + inBlock("\xc1\x00")
	other, negative := returnTo("\x81\x80\x08"), returnTo("\x81\x80\x44")
	for name, c := range map[string]struct{ code, shared string }{
		"two calls":        {code: first + sixtyFifth, shared: shared},
		"another function": {code: first + sixtyFifth + other, shared: shared + other},
		"one call":         {code: first},
		"negative numbers": {code: negative + negative},
		"no call":          {code: first + "\x42\x82\x80\x04\x37\x03\x00"},
	} {
		got, err := shareReturnBase([]byte(threeLocals+c.code), parameters)
		require.NoError(t, err, name)
		assert.Equal(t, []byte(cmp.Or(c.shared, threeLocals+c.code)), got, name)
	}
	_, err := shareReturnBase([]byte(threeLocals+first+"\x42\x81"), parameters)
	assert.ErrorIs(t, err, errTruncated)
}
