package site

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A release builds its site from the bundle alone.
func TestABundleHasNoTests(t *testing.T) {
	for _, pattern := range bundled {
		names, err := fs.Glob(theCheckout(t).files(), pattern)
		require.NoError(t, err)
		for _, name := range names {
			assert.NotRegexp(t, `testdata|[._]test\.`, name)
		}
	}
}
