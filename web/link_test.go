package web

import (
	"encoding/json"
	"maps"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
)

// testdata/link/link.test.mjs gives the same cases to js/fragment.js.
func TestTheProgramReadsAndPrintsALinkAsThePageDoes(t *testing.T) {
	table, err := os.ReadFile("testdata/link/cases.json")
	require.NoError(t, err)
	var cases []struct {
		Text, Printed, Anchor string
		Keys                  map[string]string
	}
	require.NoError(t, json.Unmarshal(table, &cases))
	require.NotEmpty(t, cases)
	for _, c := range cases {
		l, err := link.Parse(c.Text)
		require.NoError(t, err, c.Text)
		assert.Equal(t, c.Keys, maps.Collect(l.All()), c.Text)
		assert.Equal(t, c.Anchor, l.Anchor(), c.Text)
		assert.Equal(t, c.Printed, l.String(), c.Text)
	}
}
