//go:build full

package web

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

func TestThePageFollowsTheRulesOfAFigure(t *testing.T) {
	runNodeTest(t, "testdata/figure/rules.test.mjs")
}

func TestThePageReadsAndPrintsALinkAsTheProgramDoes(t *testing.T) {
	runNodeTest(t, "testdata/link/link.test.mjs")
}

func TestTheServiceWorkerChoosesBetweenHostAndCopy(t *testing.T) {
	runNodeTest(t, "testdata/keeper/keeper.test.mjs")
}

func TestTheServiceWorkerKeepsOnlyWholeFiles(t *testing.T) {
	runNodeTest(t, "testdata/keeper/whole.test.mjs")
}

func TestThePageFetchesADamagedModuleOnceMore(t *testing.T) {
	runNodeTest(t, "testdata/load/load.test.mjs")
}

// Node runs on a copy, so that Go's test cache sees every file that it reads.
func runNodeTest(t *testing.T, file string) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(".")))
	require.NoError(t,
		os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"type": "module"}`), 0o644))

	node := child.Command("node", "--test", "--test-reporter=tap", file)
	node.Dir = dir
	output, err := node.CombinedOutput()
	require.NoError(t, err, "%s", output)
	require.Regexp(t, `# pass \d\d`, string(output), "the table was read")
}
