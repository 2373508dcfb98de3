package jstable

import (
	"testing"

	"highwater/ops/layout"
)

// checkPlain fails on a value that makes syscall/js panic, such as a string of a named type.
func checkPlain(t *testing.T, path string, value any) {
	switch value := value.(type) {
	case string, bool, int:
	case []any:
		for _, item := range value {
			checkPlain(t, path, item)
		}
	case map[string]any:
		for name, field := range value {
			checkPlain(t, path+"."+name, field)
		}
	default:
		t.Errorf("%s has the type %T", path, value)
	}
}

func TestATableHasOnlyTypesThatAPageCanTake(t *testing.T) {
	row := layout.Row{Cells: []layout.Cell{{}}, Causes: []layout.Cause{{}}}
	checkPlain(t, "table",
		Object(layout.Table{Rows: []layout.Row{row}, Assumptions: []layout.Assumption{{}}}))
}
