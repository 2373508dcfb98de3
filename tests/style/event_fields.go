package main

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
)

const (
	eventPackage = "highwater/core/event"
	// viewPackage gives the numbers their names, so it alone reads and writes them.
	viewPackage = "highwater/core/eventview"
)

var eventFields = &analysis.Analyzer{
	Name: "eventfields",
	Doc:  "the fields A to D of an event are read and written through the view of its kind",
	Run:  checkEventFields,
}

func checkEventFields(pass *analysis.Pass) (any, error) {
	if strings.HasPrefix(pass.Pkg.Path(), viewPackage) {
		return nil, nil
	}
	for _, file := range pass.Files {
		for node := range ast.Preorder(file) {
			if name, ok := node.(*ast.Ident); ok && isRawField(pass.TypesInfo.Uses[name]) {
				pass.Reportf(name.Pos(), "the field %s has no meaning: use a view of %s",
					name.Name, viewPackage)
			}
		}
	}
	return nil, nil
}

func isRawField(object types.Object) bool {
	field, ok := object.(*types.Var)
	if !ok || !field.IsField() || field.Pkg() == nil {
		return false
	}
	return field.Pkg().Path() == eventPackage &&
		slices.Contains([]string{"A", "B", "C", "D"}, field.Name())
}
