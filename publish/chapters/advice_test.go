package chapters

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// riskyStep matches the commands that can lose records, and the moving of a replica's files.
var riskyStep = regexp.MustCompile(`--election-type|--reset-offsets|kafka-delete-records|` +
	`kafka-transactions\.sh abort|application-reset|` +
	`\b[Mm]ove [^.]{0,20}director|[Пп]еренесите [^.]{0,30}каталог`)

func TestChaptersAndLessonsPrintNoStepThatCanLoseRecords(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		for _, lang := range languages {
			paragraphs, _ := paragraphsOf(t, name, lang)
			assert.Empty(t, riskyStep.FindString(strings.Join(paragraphs, " ")), lang)
		}
	})
	for _, id := range assets.LessonNames() {
		for block := range strings.SplitSeq(string(readLesson(t, id)), "\n\n") {
			header, _, _ := strings.Cut(block, "\n")
			if strings.Contains(header, " advice") {
				assert.Empty(t, riskyStep.FindString(oneLine(block)), "%s: %s", id, header)
			}
		}
	}
}

func TestChecklistsNameTheSettingsWhoseDefaultsSkipOrCorruptRecords(t *testing.T) {
	for name, settings := range map[string][]string{
		"basics":      {"auto.offset.reset=earliest"},
		"replication": {"eligible.leader.replicas.version"},
		"producer":    {"enable.auto.commit=false"},
		"storage":     {"offsets.retention.minutes", "max.compaction.lag.ms"},
		"mirroring": {"sync.group.offsets.enabled", "auto.offset.reset=earliest",
			"consumer.isolation.level=read_committed"},
	} {
		for lang, heading := range map[string]string{"en": "## Production checklist",
			"ru": "## Чек-лист для продакшена"} {
			paragraphs, _ := paragraphsOf(t, name, lang)
			_, rest, found := strings.Cut(strings.Join(paragraphs, " "), heading)
			require.True(t, found, "%s.%s", name, lang)
			checklist, _, _ := strings.Cut(rest, "## ")
			for _, setting := range settings {
				assert.Contains(t, checklist, setting, "%s.%s", name, lang)
			}
		}
	}
}
