package tests

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

// After a change of the picture: bash tests/run accept, and then look at what changed with
// go run ./tests/review.
var rewrite = flag.Bool("rewrite", false, "write the golden files anew")

const goldens = "golden"

// keeper compares files with those of a folder of tests/golden, or writes them.
type keeper struct {
	dir  string
	mu   sync.Mutex
	seen map[string]bool
}

func keep(t *testing.T, dir string) *keeper {
	k := &keeper{dir: filepath.Join(goldens, dir), seen: map[string]bool{}}
	if *rewrite {
		require.NoError(t, os.MkdirAll(k.dir, 0o755))
	}
	t.Cleanup(func() {
		if !t.Failed() && !t.Skipped() && !partialRun() {
			k.noOthers(t)
		}
	})
	return k
}

// everyGoldenSubtest ends the -run of tests/tools/accept, if that was given no lesson.
const everyGoldenSubtest = "/^.*$/Golden"

// partialRun reports whether some subtests may not run. Their golden files must not count as stale.
func partialRun() bool {
	run := strings.TrimSuffix(flag.Lookup("test.run").Value.String(), everyGoldenSubtest)
	return !suite.Full || flag.Lookup("test.skip").Value.String() != "" ||
		strings.Contains(run, "/")
}

// text compares a text, and names the first line that differs.
func (k *keeper) text(t *testing.T, name, got string) {
	t.Helper()
	want := k.file(t, name, []byte(got))
	if string(want) == got {
		return
	}
	a, b := lines(string(want)), lines(got)
	for i := range max(len(a), len(b)) {
		if i >= len(a) || i >= len(b) || a[i] != b[i] {
			t.Errorf("%s/%s:%d:\nwant %s\ngot  %s", k.dir, name, i+1, at(a, i), at(b, i))
			return
		}
	}
}

func at(list []string, i int) string {
	if i < len(list) {
		return list[i]
	}
	return "(nothing)"
}

// file returns what the golden file holds, after it was written anew if that was asked for.
func (k *keeper) file(t *testing.T, name string, got []byte) []byte {
	t.Helper()
	k.mu.Lock()
	k.seen[name] = true
	k.mu.Unlock()
	path := filepath.Join(k.dir, name)
	if *rewrite {
		require.NoError(t, os.WriteFile(path, got, 0o644))
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Errorf("%v: bash tests/run accept makes it", err)
	}
	return want
}

// noOthers finds golden files that nothing stands behind any more.
func (k *keeper) noOthers(t *testing.T) {
	entries, err := os.ReadDir(k.dir)
	require.NoError(t, err)
	for _, e := range entries {
		if k.seen[e.Name()] {
			continue
		}
		if *rewrite {
			require.NoError(t, os.Remove(filepath.Join(k.dir, e.Name())))
			continue
		}
		t.Errorf("%s/%s: there is no such moment any more", k.dir, e.Name())
	}
}

func lines(text string) []string { return strings.Split(strings.TrimSuffix(text, "\n"), "\n") }
