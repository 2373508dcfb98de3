package try_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/article"
	"highwater/viz/app"
)

func TestTheFrontPagesFigureOffersTheSettingsOfItsOwnStory(t *testing.T) {
	_, text, _ := strings.Cut(strings.TrimSuffix(article.HookBlock(), "```\n"), "\n\n")
	s := session(t, app.Source{Name: "hook.lesson", Text: text})
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+s.Status().Lesson+"&scene=headline"))
	require.NoError(t, s.Do(app.TryOffersLine))
	var names []string
	for _, setting := range s.FigureReport().Try.Settings {
		names = append(names, setting.Name)
	}
	assert.Equal(t, []string{"delete.retention.ms", "compaction", "min.insync.replicas"}, names,
		"its cause, its cure, and what people take for a cure")
}
