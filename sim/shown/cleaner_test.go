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

// Each situation has one obstacle to compaction.
func TestEveryLineOfTheCleanerHasASentence(t *testing.T) {
	const (
		compacted = "cluster;topic t cleanup.policy=compact segment.ms=1000"
		rolled    = ";producer p;produce p t records=(a=1, a=2, a=3) every=2s"
	)
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	in := func(lang i18n.Lang) func(string, ...any) string {
		return func(key string, values ...any) string { return texts.Say(lang, key, values...) }
	}
	for _, c := range []struct{ lines, says string }{
		{compacted, "No open transaction"},
		{"cluster;topic t" + rolled, "Set cleanup.policy=compact."},
		{compacted + ";producer p;produce p t records=(a=1)", "to roll the segment. Or: Write"},
		{compacted + rolled, "its dirty ratio is above the threshold"},
		{compacted + rolled + ";wait 1m", "no whole rolled segment is ready"},
		{compacted + " min.cleanable.dirty.ratio=1" + rolled, "is not above the threshold"},
		{compacted + " min.cleanable.dirty.ratio=1 max.compaction.lag.ms=1000" + rolled,
			"max.compaction.lag.ms has passed"},
		{compacted + " min.compaction.lag.ms=60000" + rolled, "younger than min.compaction.lag.ms"},
		{compacted + ";producer p;produce p t records=(a, b=1) every=2s;wait 1m", "delete horizon"},
		{compacted + ";producer x transactional.id=x;txn x init;txn x begin;" +
			"produce x t records=(a=1, a=2) every=2s", "finish its transaction"},
		{"cluster brokers=2;topic t replicas=2 cleanup.policy=compact segment.ms=1000;cut b1 b2;" +
			"producer p acks=1;produce p t records=(a=1, a=2) every=2s", "replicas catch up"},
		{"cluster log.cleaner.enable=false;topic t cleanup.policy=compact", "cleaner is disabled"},
	} {
		script := strings.ReplaceAll(c.lines+";show cleaner t;show checklist t", ";", "\n")
		l, err := lesson.ParseLines("show", []byte(script))
		require.NoError(t, err)
		run, err := l.Play("", nil)
		require.NoError(t, err)
		var english string
		for _, output := range run.Shown {
			for _, line := range output {
				for _, lang := range []i18n.Lang{i18n.EN, i18n.RU} {
					assert.Regexp(t, `^[^{\[]+\.$`, line.Sentence(in(lang)), line.Codes)
				}
				english += line.Sentence(in(i18n.EN))
			}
		}
		assert.Contains(t, english, c.says, c.lines)
	}
}
