package tests

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "highwater/"

// importsOf lists the imports of the non-test files of a folder, whatever their build tags.
func importsOf(t *testing.T, dir string) map[string][]string {
	out := map[string][]string{}
	entries, err := os.ReadDir(filepath.Join(root, dir))
	require.NoError(t, err)
	for _, e := range entries {
		name := e.Name()
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			continue
		}
		file := filepath.Join(root, dir, name)
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		require.NoError(t, err)
		for _, spec := range f.Imports {
			path, err := strconv.Unquote(spec.Path.Value)
			require.NoError(t, err)
			out[filepath.Join(dir, name)] = append(out[filepath.Join(dir, name)], path)
		}
	}
	return out
}

// goDirs lists the folders of the module that hold Go files which are not tests.
func goDirs(t *testing.T) []string {
	seen := map[string]bool{}
	var dirs []string
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		if d.IsDir() && path != root && (strings.HasPrefix(name, ".") || name == "testdata" ||
			name == "dist" || isModule(path)) {
			return filepath.SkipDir
		}
		rel, _ := filepath.Rel(root, filepath.Dir(path))
		isCode := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		if isCode && !seen[rel] {
			seen[rel] = true
			dirs = append(dirs, rel)
		}
		return nil
	})
	require.NoError(t, err)
	return dirs
}

// isModule tells a module of its own inside this one.
func isModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

// inspectFile parses one file and calls f on every node.
func inspectFile(t *testing.T, path string, f func(fset *token.FileSet, n ast.Node)) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, nil, parser.ParseComments)
	require.NoError(t, err)
	ast.Inspect(file, func(n ast.Node) bool {
		if n != nil {
			f(fset, n)
		}
		return true
	})
}
