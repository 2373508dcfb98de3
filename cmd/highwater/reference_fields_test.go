package main

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"highwater/tests/support/golden"
	"highwater/viz/app"
)

func TestTheReferenceListsEveryJSONField(t *testing.T) {
	var page strings.Builder
	listed := map[reflect.Type]string{}
	for _, report := range []struct {
		title string
		value any
	}{
		{"inspect", jsonInspect{}},
		{"inspect, several partitions", jsonRoot{}},
		{"inspect -records", jsonRecord{}},
		{"clean", jsonClean{}},
		{"compare", jsonCompare{}},
		{"compare, more than two replicas", jsonGroup{}},
		{"compare, many partitions", partitionsReport{}},
		{"audit", auditResult{}},
		{"sandbox", jsonLayout{}},
		{"why", jsonWhy{}},
		{"why without a directory", forecastReport{}},
		{"explain", jsonExplain{}},
		{"explain PROCEDURE", jsonProcedure{}},
		{"run FILE", jsonFates{}},
		{"run, the numbers", jsonRun{}},
		{"run, the sentences in the same object", app.Status{}.Incident},
	} {
		fmt.Fprintf(&page, "## %s\n\n| Object | Fields |\n| --- | --- |\n", report.title)
		page.WriteString(objectRows(reflect.TypeOf(report.value), report.title, "", listed) + "\n")
	}
	golden.Section(t, "../../docs/reference/json-fields.md", "fields", page.String())
}

// objectRows has a table row for each object within a type. listed has the places of earlier
// ones, so that an object which several reports share is spelled out once.
func objectRows(of reflect.Type, report, path string, listed map[reflect.Type]string) string {
	switch kind := of.Kind(); {
	case encodesItself[json.Marshaler](of):
		return ""
	case kind == reflect.Pointer:
		return objectRows(of.Elem(), report, path, listed)
	case kind == reflect.Slice, kind == reflect.Array:
		return objectRows(of.Elem(), report, path+"[]", listed)
	case kind == reflect.Map:
		return objectRows(of.Elem(), report, path+".*", listed)
	case kind != reflect.Struct:
		return ""
	case listed[of] != "":
		return fmt.Sprintf("| `%s` | as %s |\n", cmp.Or(path, "."), listed[of])
	}
	object := cmp.Or(path, ".")
	listed[of] = fmt.Sprintf("`%s` of %s", object, report)
	var fields []string
	var nested string
	for _, field := range reflect.VisibleFields(of) {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "-" || !field.IsExported() || field.Anonymous && name == "" {
			continue
		}
		name = cmp.Or(name, field.Name)
		text := "`" + name + "` " + jsonTypeName(field.Type)
		if strings.Contains(options, "omit") || field.Type.Kind() == reflect.Pointer {
			text += "?"
		}
		fields = append(fields, text)
		nested += objectRows(field.Type, report, path+"."+name, listed)
	}
	return fmt.Sprintf("| `%s` | %s |\n", object, strings.Join(fields, ", ")) + nested
}

func encodesItself[Marshaler any](of reflect.Type) bool {
	return of.Implements(reflect.TypeFor[Marshaler]())
}

func jsonTypeName(of reflect.Type) string {
	switch kind := of.Kind(); {
	case of == reflect.TypeFor[jsonBytes]():
		return "bytes"
	case kind == reflect.String, encodesItself[encoding.TextMarshaler](of):
		return "string"
	case kind == reflect.Pointer:
		return jsonTypeName(of.Elem())
	case kind == reflect.Slice, kind == reflect.Array:
		return jsonTypeName(of.Elem()) + "[]"
	case kind == reflect.Struct, kind == reflect.Map:
		return "object"
	case kind == reflect.Bool:
		return "boolean"
	case kind == reflect.Interface:
		return "any"
	}
	return "number"
}
