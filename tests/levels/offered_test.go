package levels

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/ending"
	"highwater/book/lesson"
	"highwater/text/i18n"
)

// property also matches the comments that hold a replication factor, or settings for Redpanda.
var property = regexp.MustCompile(`^(?:#   )?([a-z.]+)=(\S+)$`)

// unexplained lists the settings of a config that are no dial, and that the comment right above
// them does not name.
func unexplained(config string, level *lesson.Lesson) (rows []string) {
	reason := ""
	for row := range strings.SplitSeq(config, "\n") {
		setting := property.FindStringSubmatch(row)
		if setting == nil {
			reason = row
			continue
		}
		isDial := func(p lesson.Param) bool { return p.Config.Name == setting[1] }
		if !slices.ContainsFunc(level.Params, isDial) && !strings.Contains(reason, setting[1]) {
			rows = append(rows, row)
		}
	}
	return rows
}

// The end of the book is the one place where the site and the window offer Kafka's configs.
func TestEveryOfferedConfigIsTheReadersChoiceOrHasItsReasonBesideIt(t *testing.T) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	var lessons []*lesson.Lesson
	for _, file := range files {
		lessons = append(lessons, builtIn(t, file))
	}
	parts, err := ending.Parts(lessons)
	require.NoError(t, err)
	require.NotEmpty(t, parts)
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	for _, part := range parts {
		require.Len(t, unexplained("# Broker\nnum.partitions=1\n", part.Lesson), 1)
		for _, design := range part.Designs() {
			for _, lang := range []string{"en", "ru"} {
				summary, err := part.Summarize(design, texts, lang)
				require.NoError(t, err)
				require.NotEmpty(t, summary.Configs)
				for _, block := range summary.Configs {
					assert.Empty(t, unexplained(block.Text, part.Lesson), block.Text)
				}
			}
		}
	}
}
