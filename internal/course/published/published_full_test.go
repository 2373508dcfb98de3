//go:build full && !(js && pageassets)

package published

import (
	"io/fs"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Links without a journal open today's lesson, or the file that it rewrites. That needs the names
// of every kept file.
func TestKeptFilesPlayAndTheirNamesStillWork(t *testing.T) {
	names, err := fs.Glob(files, "lessons/*/*.lesson")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		t.Run(strings.TrimPrefix(name, "lessons/"), func(t *testing.T) {
			text, err := files.ReadFile(name)
			require.NoError(t, err)
			id := strings.TrimSuffix(path.Base(name), ".lesson")
			checkNames(t, parse(t, id, text), current(t, id))
		})
	}
}
