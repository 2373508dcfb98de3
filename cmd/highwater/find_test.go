package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/explain/search"
)

// TestFindStopsAtItsMemoryBudget even if the set-up alone fills it.
func TestFindStopsAtItsMemoryBudget(t *testing.T) {
	file := filepath.Join(t.TempDir(), "large.txt")
	require.NoError(t, os.WriteFile(file, []byte("cluster brokers=1\ntopic t replicas=1\n"+
		"producer app\nproduce app t count=60 size=900000\n"), 0o600))
	var out, errs bytes.Buffer
	status := run([]string{"find", "same-table", "-setup", file, "-memory", "64"}, &out, &errs)
	require.Equal(t, exitFailed, status, errs.String())
	require.Contains(t, out.String(), "stopped at the memory budget of 64 MB (-memory); searched "+
		"all schedules of up to 0 commands, and a longer one may still fail")
}

func TestFindSaysWhatItsInvariantsCover(t *testing.T) {
	const promise = "A record acknowledged with `acks=all`"
	var out, help, errs bytes.Buffer
	status := run([]string{"find", "acknowledged-kept", "-steps", "1"}, &out, &errs)
	require.Equal(t, exitFailed, status, errs.String())
	require.Regexp(t, "(?s)none found.*"+promise+".*unclean election.*-without acks-all", &out)
	require.Contains(t, out.String(), "Faults struck only between whole commands")

	require.Zero(t, run([]string{"help", "find"}, &help, &errs))
	require.Contains(t, help.String(), promise)
	require.NotContains(t, help.String(), "[invariant.", "each invariant has its sentence")
	for _, rule := range search.RuleNames() {
		require.Regexp(t, `\n  `+rule+` +[A-Z].+\.\n`, &help, "each rule has its sentence")
	}
}
