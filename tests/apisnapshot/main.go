// Apisnapshot prints the declarations of the given packages as Go source without function bodies,
// in txtar format. tests/lint passes this snapshot of a release to apidiff, whose own binary format
// is several times larger and cannot be reviewed.
//
//	apisnapshot DIRECTORY... > tests/tools/released-api.txt
package main

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/format"
	"go/parser"
	"go/token"
	"log"
	"os"
	"path"
	"regexp"
	"slices"
)

func main() {
	for _, dir := range os.Args[1:] {
		if err := printPackage(dir); err != nil {
			log.Fatal(err)
		}
	}
}

func printPackage(dir string) error {
	pkg, err := build.ImportDir(dir, 0)
	if err != nil {
		return err
	}
	var files []*ast.File
	var decls []ast.Decl
	fset := token.NewFileSet()
	for _, name := range pkg.GoFiles {
		file, err := parser.ParseFile(fset, path.Join(dir, name), nil, 0)
		if err != nil {
			return err
		}
		ast.Inspect(file, stripBody)
		files, decls = append(files, file), append(decls, file.Decls...)
	}
	needed := reachable(decls)
	for i, file := range files {
		file.Decls = slices.DeleteFunc(file.Decls, func(d ast.Decl) bool { return !needed[d] })
		if len(file.Decls) == 0 {
			continue
		}
		restoreImports(file)
		fmt.Printf("-- %s --\n", path.Join(dir, pkg.GoFiles[i]))
		if err := format.Node(os.Stdout, token.NewFileSet(), file); err != nil {
			return err
		}
	}
	return nil
}

func stripBody(node ast.Node) bool {
	stub := &ast.BlockStmt{List: []ast.Stmt{&ast.ExprStmt{X: ast.NewIdent("panic(0)")}}}
	switch node := node.(type) {
	case *ast.FuncDecl:
		node.Body = stub
	case *ast.FuncLit:
		node.Body = stub
	}
	return true
}

// reachable returns the exported declarations and all that they mention by name.
func reachable(decls []ast.Decl) map[ast.Decl]bool {
	needed, mentioned := map[ast.Decl]bool{}, map[string]bool{}
	wanted := func(name *ast.Ident) bool { return name.IsExported() || mentioned[name.Name] }
	for before := -1; before != len(needed); {
		before = len(needed)
		for _, decl := range decls {
			if needed[decl] || !slices.ContainsFunc(declaredNames(decl), wanted) {
				continue
			}
			needed[decl] = true
			for node := range ast.Preorder(decl) {
				if name, ok := node.(*ast.Ident); ok {
					mentioned[name.Name] = true
				}
			}
		}
	}
	return needed
}

func declaredNames(decl ast.Decl) (names []*ast.Ident) {
	if function, ok := decl.(*ast.FuncDecl); ok {
		return []*ast.Ident{function.Name}
	}
	for _, spec := range decl.(*ast.GenDecl).Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name)
		case *ast.ValueSpec:
			names = append(names, spec.Names...)
		}
	}
	return names
}

var packageName = regexp.MustCompile(`(\w+)(/v\d+)?"$`)

// restoreImports adds the imports that the remaining declarations use.
func restoreImports(file *ast.File) {
	used := map[string]bool{}
	for node := range ast.Preorder(file) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if name, ok := selector.X.(*ast.Ident); ok {
				used[name.Name] = true
			}
		}
	}
	for _, spec := range slices.Backward(file.Imports) {
		name := packageName.FindStringSubmatch(spec.Path.Value)[1]
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if used[name] {
			var decl ast.Decl = &ast.GenDecl{Tok: token.IMPORT, Specs: []ast.Spec{spec}}
			file.Decls = slices.Insert(file.Decls, 0, decl)
		}
	}
}
