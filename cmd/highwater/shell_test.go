package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSuggestedCommandsQuoteNames(t *testing.T) {
	const line = "rollback of ongoing transaction for transactionalId app;$HOME due to timeout"
	for _, args := range [][]string{{"explain", line}, {"explain", "-json", line}} {
		_, text := highwater(args...)
		require.Contains(t, text, "--transactional-id 'app;$HOME'")
	}
	require.Equal(t, `a-0 'it'\''s' ''`, shellCommand([]string{"a-0", "it's", ""}))
}
