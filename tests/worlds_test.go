package tests

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// worldFields are what a world keeps its cluster in.
var worldFields = []string{"Brokers", "Topics", "Conns", "Cuts", "Messages", "Timers", "Consumers"}

// TestPicturesReadWorldsInOnePlace: what a world keeps its cluster in is known to viz/cluster, and
// to nothing else that draws. Types decide, because a scene's cast and a layout have brokers too.
func TestPicturesReadWorldsInOnePlace(t *testing.T) {
	packages := compiledPackages(t, "./viz/app")
	fset := token.NewFileSet()
	imports := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(packages[path].Export)
	})
	for _, dir := range goDirs(t) {
		name := filepath.ToSlash(dir)
		if !strings.HasPrefix(name, "viz") || name == "viz/cluster" {
			continue
		}
		files, suspects := selectorsNamed(t, fset, dir, worldFields)
		if len(suspects) == 0 {
			continue
		}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		_, err := (&types.Config{Importer: imports}).Check(module+name, fset, files, info)
		require.NoError(t, err)
		for _, s := range suspects {
			folder := folderOf(strings.TrimPrefix(info.Uses[s].Pkg().Path(), module))
			if folder == "core" || folder == "sim" {
				t.Errorf("%s: .%s is a field of a world: ask viz/cluster",
					fset.Position(s.Pos()), s.Name)
			}
		}
	}
}

// compiledPackage tells where the compiler has put the types of a package.
type compiledPackage struct{ ImportPath, Export string }

// compiledPackages returns a package and all that it imports, by their paths.
func compiledPackages(t *testing.T, pattern string) map[string]compiledPackage {
	list := exec.Command("go", "list", "-export", "-deps", "-json=ImportPath,Export", pattern)
	list.Dir = root
	out, err := list.Output()
	require.NoError(t, err)
	packages := map[string]compiledPackage{}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p compiledPackage
		require.NoError(t, decoder.Decode(&p))
		packages[p.ImportPath] = p
	}
	return packages
}

// selectorsNamed parses a package, and returns its files and where they select one of some names.
func selectorsNamed(t *testing.T, fset *token.FileSet, dir string,
	names []string) (files []*ast.File, found []*ast.Ident) {
	paths, err := filepath.Glob(filepath.Join(root, dir, "*.go"))
	require.NoError(t, err)
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(fset, path, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		files = append(files, file)
		for n := range ast.Preorder(file) {
			if s, ok := n.(*ast.SelectorExpr); ok && slices.Contains(names, s.Sel.Name) {
				found = append(found, s.Sel)
			}
		}
	}
	return files, found
}
