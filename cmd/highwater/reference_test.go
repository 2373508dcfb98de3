package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/internal/testutil/golden"
)

func TestCLIReferenceMatchesTheHelp(t *testing.T) {
	const path, marker = "../../docs/cli.md", "-rewrite -->\n"
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	intro, _, found := strings.Cut(string(page), marker)
	require.True(t, found)

	want := intro + marker
	for _, c := range commands() {
		_, help := highwater("help", c.name)
		_, statuses, found := strings.Cut(help, "\nExit status: ")
		require.True(t, found, c.name)
		statuses, _, _ = strings.Cut(strings.TrimSpace(statuses), "\n\n")
		want += fmt.Sprintf("\n### %s\n\n%s%s. Exit status: %s\n", c.name,
			strings.ToUpper(c.about[:1]), c.about[1:], statuses)
	}
	golden.File(t, path, want)
}
