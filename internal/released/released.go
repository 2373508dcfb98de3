package released

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
)

// Dir is the data directory, relative to a package two levels below the module root.
const Dir = "../../tests/testdata/released"

// Read decodes a JSON list from the data directory.
func Read[T any](t testing.TB, name string) []T {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(Dir, name))
	require.NoError(t, err)
	var rows []T
	require.NoError(t, json.Unmarshal(text, &rows))
	require.NotEmpty(t, rows)
	return rows
}

// Lesson is a row of names.json.
type Lesson struct {
	Lesson          string
	Variants, Stops []string
	Params          map[string][]string
}

// Link is a published link and what it showed. Version 1 links have Lesson and LEO, not State.
type Link struct {
	Name, Link, Lesson string
	LEO                map[string]int
	State              *struct {
		Lesson, Variant, Stop, Lang string
		Step, Steps                 int
		Own, Compare                bool
		Logs                        []replica
	}
}

type replica struct {
	Of                  string
	Files               []string
	Start, LSO, HW, LEO int
}

// Links returns the links of all releases.
func Links(t testing.TB) []Link {
	old := Read[Link](t, "links-32ed2ce.json")
	for i := range old {
		old[i].Name = "v1-" + old[i].Lesson
	}
	return append(Read[Link](t, "links.json"), old...)
}

// Check compares the status after opening the link with what the link showed when it was made.
func (l Link) Check(t testing.TB, got app.Status) {
	t.Helper()
	assert.Empty(t, got.Alert)
	logs := replicas(t, got)
	want := l.State
	if want == nil {
		assert.Equal(t, l.Lesson, got.Lesson)
		for name, leo := range l.LEO {
			assert.Equal(t, leo, logs[name].LEO, name)
		}
		return
	}
	assert.Equal(t, []any{want.Lesson, want.Variant, want.Lang, want.Own, want.Compare, want.Step},
		[]any{got.Lesson, got.Variant, got.Lang, got.Fork != nil, got.Compare, got.Step})
	assert.Equal(t, want.Stop, got.Stop)
	assert.Equal(t, want.Steps, got.Steps)
	for _, log := range want.Logs {
		assert.Equal(t, log, logs[log.Of])
	}
}

// replicas reads the replica tables of a status, keyed by "topic-0/b1".
func replicas(t testing.TB, status app.Status) map[string]replica {
	out := map[string]replica{}
	for _, table := range status.Tables {
		if len(table.Files) == 0 {
			continue
		}
		r := replica{Of: filepath.ToSlash(filepath.Dir(table.Files[0].Line[len("select "):]))}
		for _, file := range table.Files {
			r.Files = append(r.Files, file.Name)
		}
		for i, offset := range []*int{&r.Start, &r.LSO, &r.HW, &r.LEO} {
			var err error
			*offset, err = strconv.Atoi(table.Watermarks[i][1])
			require.NoError(t, err)
		}
		out[r.Of] = r
	}
	return out
}
