package golden

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// File requires that a file holds the text.
func File(t *testing.T, name, text string) {
	t.Helper()
	if f := flag.Lookup("rewrite"); f != nil && f.Value.String() == "true" {
		require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
	}
	const advice = "to update %s, run this test with -args -rewrite"
	stored, err := os.ReadFile(name)
	require.NoError(t, err, advice, name)
	require.Equal(t, string(stored), text, advice, name)
}

// Section is File for the part of a page between <!-- SECTION --> and <!-- end of SECTION -->.
func Section(t *testing.T, name, section, text string) {
	t.Helper()
	begin := "<!-- " + section + " -->\n"
	end := "<!-- end of " + section + " -->\n"
	page, err := os.ReadFile(name)
	require.NoError(t, err)
	head, rest, _ := strings.Cut(string(page), begin)
	_, tail, found := strings.Cut(rest, end)
	require.True(t, found, "%s has no section %q", name, section)
	File(t, name, head+begin+text+end+tail)
}
