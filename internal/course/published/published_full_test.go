//go:build full && !(js && pageassets)

package published

import (
	"path"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Links without a journal open today's lesson, or the file that it rewrites. That needs the names
// of every kept file.
func TestKeptFilesPlayAndTheirNamesStillWork(t *testing.T) {
	texts, err := Unpack(embedded)
	require.NoError(t, err)
	require.NotEmpty(t, texts)
	for name, text := range texts {
		t.Run(name, func(t *testing.T) {
			id := strings.TrimSuffix(path.Base(name), ".lesson")
			version, err := strconv.Atoi(path.Dir(name))
			require.NoError(t, err)
			checkNames(t, parse(t, id, text), version, current(t, id))
		})
	}
}
