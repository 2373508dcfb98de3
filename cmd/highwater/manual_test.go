package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestManual: each command and each of its flags has its place, and no line is taken for a request
// of roff by mistake.
func TestManual(t *testing.T) {
	status, page, errs := runWith("man")
	require.Equal(t, exitOK, status, errs)
	for i := range commands() {
		c := &commands()[i]
		require.Contains(t, page, "\n.SS highwater "+roff(c.name))
		_, help := highwater("help", c.name)
		flags := flagsOf(c)
		require.Len(t, flags, strings.Count(help, "\n  -"), "%s: all flags are found", c.name)
		for _, f := range flags {
			require.Contains(t, page, "\n.B "+roff(f.word))
			require.NotEmpty(t, f.text, "%s %s", c.name, f.word)
		}
	}
	for line := range strings.Lines(page) {
		if line[0] == '.' || line[0] == '\'' {
			require.Regexp(t, `^\.(TH|SH|SS|PP|TP|B) ?`, line)
		}
	}
}
