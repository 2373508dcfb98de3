package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
)

func TestTheSearchFindsEveryKindThatExplainKnows(t *testing.T) {
	reader, values := pasted.NewReader(), regexp.MustCompile(`\{[a-z-]+\}`)
	for _, kind := range pasted.Kinds() {
		query := strings.NewReplacer("{tp}", "orders-0", "*", " x ").Replace(kind.Patterns[0])
		query = "log: " + values.ReplaceAllString(query, "7")
		found, _ := reader.Find(query)
		var out strings.Builder
		status, err := findLessons(&out, query, "en")
		require.NoError(t, err, query)
		assert.Equal(t, exitOK, status, query)
		assert.True(t, strings.HasPrefix(out.String(), kind.Key+"\n"), query)
		if found.Lesson == "" {
			assert.NotContains(t, out.String(), "$ highwater run", query)
		} else {
			assert.Regexp(t, "run "+found.Lesson+" .*-until "+found.Stop+"\n$", out.String())
		}
	}
}

func TestASizeLimitIsFoundAndLinksToNoScene(t *testing.T) {
	for _, command := range []string{"lessons", "explain"} {
		status, out := highwater(command, "RecordTooLargeException")
		assert.Equal(t, exitOK, status)
		assert.Contains(t, out, "max.message.bytes")
		assert.NotContains(t, out, "segments")
	}
}
