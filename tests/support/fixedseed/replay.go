package fixedseed

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Replay checks a property on the one case of a -rapid.seed that a failure has printed. It sets
// flags until the test ends, so that test must not be parallel.
func Replay(t *testing.T, seed string, property func(*rapid.T)) {
	t.Helper()
	for name, value := range map[string]string{"rapid.seed": seed, "rapid.checks": "1"} {
		before := flag.Lookup(name).Value.String()
		require.NoError(t, flag.Set(name, value))
		t.Cleanup(func() { require.NoError(t, flag.Set(name, before)) })
	}
	rapid.Check(t, property)
}
