package site

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyAnAddressOnTheStackBecomesAnOffset(t *testing.T) {
	const noLocals, pointer, value = "\x00", "\x20\x01", "\x20\x02"
	const load, store, add, subtract = "\x29\x03", "\x37\x03", "\x7c", "\x6b"
	at := func(constant string) string { return pointer + "\xad\x42" + constant + add + "\xa7" }
	for name, c := range map[string]struct{ code, folded string }{
		"a load":      {code: at("\x08") + load + "\x00", folded: pointer + load + "\x08"},
		"two offsets": {code: at("\xc0\x00") + load + "\x08", folded: pointer + load + "\x48"},
		"a copy": {code: at("\x08") + at("\x10") + load + "\x00" + store + "\x00",
			folded: pointer + pointer + load + "\x10" + store + "\x08"},
		"a stored sum": {code: at("\x08") + value + value + add + store + "\x00",
			folded: pointer + value + value + add + store + "\x08"},
		"a negative constant":  {code: at("\x78") + load + "\x00"},
		"a constant of 4 GB":   {code: at("\x80\x80\x80\x80\x10") + load + "\x00"},
		"a stored address":     {code: pointer + at("\x08") + "\x36\x02\x00"},
		"an unknown operation": {code: pointer + at("\x08") + pointer + subtract + "\x36\x02\x00"},
		"another address":      {code: at("\x08") + pointer + value + store + "\x00"},
	} {
		got, err := foldStackOffsets([]byte(noLocals + c.code))
		require.NoError(t, err, name)
		assert.Equal(t, []byte(noLocals+cmp.Or(c.folded, c.code)), got, name)
	}
	_, err := foldStackOffsets([]byte(noLocals + at("\x08") + load))
	assert.ErrorIs(t, err, errTruncated)
}
