package tests

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// rowOf finds a package in the diagram, by the longest name that covers it. It is -1 without one.
func rowOf(diagram []string, pkg string) int {
	found, longest := -1, 0
	for row, line := range diagram {
		names, _, _ := strings.Cut(line, "  ")
		for name := range strings.SplitSeq(names, ", ") {
			if strings.HasPrefix(pkg+"/", name+"/") && len(name) > longest {
				found, longest = row, len(name)
			}
		}
	}
	return found
}

func TestImportsPointDownInTheDiagramOfLayers(t *testing.T) {
	diagram := strings.Split(strings.Split(page(t, "ARCHITECTURE.md"), "```\n")[1], "\n")
	for _, dir := range goDirs(t) {
		pkg := filepath.ToSlash(dir)
		if rowOf([]string{"tests, tests/support"}, pkg) == 0 {
			continue
		}
		own := rowOf(diagram, pkg)
		assert.NotEqual(t, -1, own, "%s has no row", pkg)
		for file, imports := range importsOf(t, dir) {
			for _, path := range imports {
				if imported, isOurs := strings.CutPrefix(path, module); isOurs {
					assert.LessOrEqual(t, own, rowOf(diagram, imported), "%s: %s", file, path)
				}
			}
		}
	}
}
