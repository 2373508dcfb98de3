package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCLIReferenceMatchesTheHelp(t *testing.T) {
	const path, marker = "../../docs/cli.md", "-rewrite -->\n"
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	intro, _, found := strings.Cut(string(page), marker)
	require.True(t, found)

	var table, sections strings.Builder
	for _, c := range commands() {
		_, help := highwater("help", c.name)
		fmt.Fprintf(&table, "| [`%s`](#%[1]s) | %s |\n", c.name, c.about)
		fmt.Fprintf(&sections, "\n### %s\n\n```text\n%s```\n", c.name, help)
	}
	want := intro + marker + "\n| Command | Purpose |\n| --- | --- |\n" + table.String() +
		sections.String()
	if *rewrite {
		require.NoError(t, os.WriteFile(path, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(page), "run this test with -rewrite to update docs/cli.md")
}
