//go:build full

package main

import (
	"fmt"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/tests/support/released"
)

// jsonShape lists the path and type of every field, and the values of those that are identifiers.
func jsonShape(value any, at string) (shape []string) {
	switch value := value.(type) {
	case map[string]any:
		for key, item := range value {
			shape = append(shape, jsonShape(item, at+"."+key)...)
		}
		return shape
	case []any:
		for _, item := range value {
			shape = append(shape, jsonShape(item, at+"[]")...)
		}
		return shape
	case bool:
		shape = []string{at + ": boolean"}
	case string:
		shape = []string{at + ": string"}
	case float64:
		shape = []string{at + ": number"}
	}
	if slices.Contains([]string{".schema", ".kind", ".unit"}, path.Ext(at)) {
		shape = append(shape, fmt.Sprint(at, " = ", value))
	}
	return shape
}

func TestJSONShapeHasTypesAndIdentifiers(t *testing.T) {
	value := decodeAll(t, `{"answers": [{"kind": "age", "max": 3, "never": true}], "x": null}`)[0]
	assert.ElementsMatch(t, []string{".answers[].kind: string", ".answers[].kind = age",
		".answers[].max: number", ".answers[].never: boolean"}, jsonShape(value, ""))
}

// These fields may be empty, so the recorded shapes do not hold them.
func TestReleasedRunFields(t *testing.T) {
	links := released.Links(t)
	i := slices.IndexFunc(links, func(l released.Link) bool { return l.Name == "solved-challenge" })
	require.GreaterOrEqual(t, i, 0)
	status, out, errs := runWith("run", "-json", "-link", links[i].Link)
	require.Zero(t, status, errs)
	report := decodeAll(t, out)[0].(map[string]any)
	for _, field := range []string{"charts", "marks", "upcoming"} {
		assert.Contains(t, report, field)
	}
	assert.Contains(t, report["again"], "buttons")
}

// A link may hold any value that a parameter's range has had.
func TestReleasedRanges(t *testing.T) {
	type valueRange struct{ Lesson, Param, Low, High string }
	s := sandboxSession(t, "")
	for _, want := range released.Read[valueRange](t, "ranges.json",
		released.Dir1ce5c472, released.Dir26caff11, released.Dir8989d5c7, released.Dir67625bfe) {
		t.Run(want.Lesson, func(t *testing.T) {
			for _, value := range []string{want.Low, want.High} {
				l := link.To(want.Lesson).With("set."+want.Param, value)
				assert.NoError(t, s.OpenLink(l.String()))
			}
		})
	}
}
