package tests

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func folderOf(pkg string) string {
	folder, _, _ := strings.Cut(pkg, "/")
	return folder
}

// eachImport calls visit for the imports of every file that is no test. A package of this module is
// named by its directory.
func eachImport(t *testing.T, visit func(pkg, imported string, isOurs bool)) {
	for _, dir := range goDirs(t) {
		for _, imports := range importsOf(t, dir) {
			for _, path := range imports {
				imported, isOurs := strings.CutPrefix(path, module)
				visit(filepath.ToSlash(dir), imported, isOurs)
			}
		}
	}
}

func TestAFolderImportsOnlyThoseBelowItInTheArchitecturesTree(t *testing.T) {
	tree := strings.Split(page(t, "ARCHITECTURE.md"), "```\n")[1]
	rows := map[string]int{}
	for row, match := range regexp.MustCompile(`(?m)^(\w+)/`).FindAllStringSubmatch(tree, -1) {
		rows[match[1]] = row
	}
	for _, dir := range goDirs(t) {
		require.Contains(t, rows, folderOf(filepath.ToSlash(dir)), "the tree lacks a folder")
	}
	eachImport(t, func(pkg, imported string, isOurs bool) {
		if isOurs && rows[folderOf(imported)] < rows[folderOf(pkg)] {
			t.Errorf("%s imports %s, which stands above it", pkg, imported)
		}
	})
}

func TestTheRulesInsideTheFolders(t *testing.T) {
	const library = `[^/]*\..*` // its path begins with a host
	for _, c := range []struct{ rule, packages, mayNotImport, but string }{
		{rule: "The simulator needs no library but Kafka's codecs.",
			packages:     `(text|core|sim|explain)/.*|sim|book/(lesson|gameplay)`,
			mayNotImport: library,
			but:          `.* github.com/(klauspost/compress|pierrec/lz4)/.*`},
		{rule: "It has no clock and no randomness of its own.",
			packages:     `(text|core|sim|explain|book)/.*|sim`,
			mayNotImport: `time|(math|crypto)/rand.*`},
		{rule: "Files, sockets and processes begin with the operators' tools.",
			packages:     `(text|core|sim|explain|book|viz)/.*|sim`,
			mayNotImport: `os(/.*)?|net|net/http|syscall`,
			but:          `core/eventview/gen os`},
		{rule: "Only a program opens a window.",
			packages: `.*`, mayNotImport: `viz/paint/ebit|github.com/hajimehoshi/ebiten/.*`,
			but: `(cmd/.*|viz/paint/ebit) .*`},
		{rule: "A picture draws what it is given, and plays nothing.",
			packages:     `viz/(screen|parts)/.*|viz/stage(/.*)?`,
			mayNotImport: `sim|book/.*|viz/app(/.*)?`},
		{rule: "The stage's model, planner and painter know no world.",
			packages: `viz/stage|explain/subject|` +
				`viz/parts/(fit|invite|logview|nodeview|planner|verdict)`,
			mayNotImport: `(core|sim|explain|viz)(/.*)?`,
			but: `.* (explain/subject|viz/(draw|font|theme|ui)|` +
				`viz/parts/(fit|invite|logview|nodeview|planner|verdict))`},
		{rule: "Shapes, colours and widgets know no Kafka.",
			packages: `viz/(draw|font|theme|ui|paint/.*)`, mayNotImport: `(core|sim|book)(/.*)?`},
	} {
		whole := func(pattern string) func(string) bool {
			return regexp.MustCompile(`^(` + pattern + `)$`).MatchString
		}
		isBound, isBarred, isExcepted := whole(c.packages), whole(c.mayNotImport), whole(c.but)
		bound := 0
		eachImport(t, func(pkg, imported string, _ bool) {
			if !isBound(pkg) {
				return
			}
			bound++
			if isBarred(imported) && !isExcepted(pkg+" "+imported) {
				t.Errorf("%s imports %s. %s", pkg, imported, c.rule)
			}
		})
		assert.Positive(t, bound, c.rule)
	}
}
