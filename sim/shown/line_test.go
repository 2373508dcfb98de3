package shown_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/text/i18n"
)

func TestALineIsExplainedByItsReason(t *testing.T) {
	const start = "cluster;topic t cleanup.policy=compact segment.ms=1000;producer p linger.ms=50;" +
		"produce p t records=(a=1, a=2) every=2s;"
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	say := func(key string, values ...any) string { return texts.Say(i18n.EN, key, values...) }
	for _, c := range []struct{ commands, code, sentence string }{
		{"show why roll", " roll ", "segment.ms"},
		{"send p t key=a;show client p", "waits=", "linger.ms"},
		{"send p t key=a;wait 50ms;kill b1;show wire", "breaks at", "broker is down"},
		{"wait 1m;show why dirty-ratio-reached", "dirty-ratio-reached", "^$"}, // it lacks the ratio
	} {
		l, err := lesson.ParseLines("show", []byte(strings.ReplaceAll(start+c.commands, ";", "\n")))
		require.NoError(t, err)
		run, err := l.Play("", nil)
		require.NoError(t, err)
		var sentences []string
		for _, line := range run.Shown[len(run.Outputs)-1] {
			if strings.Contains(line.Codes, c.code) {
				sentences = append(sentences, line.Sentence(say))
			}
		}
		if assert.Len(t, sentences, 1, "%s: %q", c.commands, run.Outputs[len(run.Outputs)-1]) {
			assert.Regexp(t, c.sentence, sentences[0], c.commands)
		}
	}
}
