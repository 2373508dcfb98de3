package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/golden"
)

func TestCLIReferenceMatchesTheHelp(t *testing.T) {
	const path, marker = "../../docs/reference/cli.md", "-rewrite -->\n"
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

func TestTheManualsCommandsHaveOnlyFlagsThatExist(t *testing.T) {
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	references, err := filepath.Glob("../../docs/reference/*.md")
	require.NoError(t, err)
	var manual strings.Builder
	for _, page := range slices.Concat(pages, references, []string{"../../README.md"}) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		manual.Write(text)
	}
	flagWord := regexp.MustCompile(` (-[a-z][a-z-]*)`)
	for _, c := range commands() {
		call := regexp.MustCompile("highwater " + c.name + " [^`|#\n]*")
		for _, example := range call.FindAllString(manual.String(), -1) {
			for _, used := range flagWord.FindAllStringSubmatch(example, -1) {
				isUsed := func(f item) bool { return f.word == used[1] }
				require.True(t, slices.ContainsFunc(flagsOf(&c), isUsed), example)
			}
		}
	}
}
