package migrate

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestALessonFileGetsTodaysGrammar(t *testing.T) {
	for old, now := range map[string]string{
		"lesson id=x part=corruption rewrites=6 version=1": "lesson id=x part=compaction-bug",
		"lesson id=x \\|  rewrites=6 screen=stage":         "lesson id=x \\| screen=stage",
		"configs topic=t omit=(a.b, c) add=(d=1)":          "configs topic=t add=(d=1)",
		"configs omit=(a, \\|  b) add=(d=1)":               "configs \\| add=(d=1)",
		"say at=lso show=(lso, legend) \\|  hide=pointers": "say at=lso " +
			"show=(transactions, legend) \\|  hide=positions",
		"lesson id=sandbox screen=cluster|variant a|variant challenge-b": "lesson id=sandbox " +
			"screen=cluster clock=running|variant a|variant challenge-b challenge",
	} {
		migrated := Lesson(strings.ReplaceAll(old, "|", "\n"))
		assert.Equal(t, now, strings.ReplaceAll(migrated, "\n", "|"))
	}
}

func TestWhatIsNoFormerSyntaxStays(t *testing.T) {
	for _, text := range []string{
		"cluster version=4.4\nproduce shop t value=show=lso",
		"en: The next\n  lesson has version=2 and part=replicas.",
		"lesson id=sandbox screen=cluster\nsay at=told",
	} {
		assert.Equal(t, text, Lesson(text))
	}
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		assert.True(t, string(text) == Lesson(string(text)), "%s has former syntax", name)
	}
}
