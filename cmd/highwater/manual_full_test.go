//go:build full

package main

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestCompletion asks bash itself what it would offer, and has each script name all commands.
func TestCompletion(t *testing.T) {
	_, script := highwater("completion", "bash")
	offers := func(words string) string {
		out, err := exec.Command("bash", "-c", script+"\nCOMP_WORDS=("+words+")\n"+
			"COMP_CWORD=$((${#COMP_WORDS[@]} - 1))\n_highwater\necho \"${COMPREPLY[@]}\"").
			CombinedOutput()
		require.NoError(t, err, "%s", out)
		return strings.TrimSpace(string(out))
	}
	require.Equal(t, "compare completion", offers("highwater comp"))
	require.Equal(t, "-records", offers("highwater inspect -r"))
	require.Equal(t, "compaction", offers("highwater run compa"))
	require.Equal(t, "", offers("highwater inspect ''"), "file names are offered then")
	for _, shell := range []string{"bash", "zsh", "fish"} {
		status, script, errs := runWith("completion", shell)
		require.Equal(t, exitOK, status, errs)
		for _, c := range commands() {
			require.Contains(t, script, c.name)
		}
	}
	for _, bad := range [][]string{{"completion"}, {"completion", "cmd"}, {"man", "x"}} {
		status, _, errs := runWith(bad...)
		require.Equal(t, exitUsage, status, errs)
	}
}
