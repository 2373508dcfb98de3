//go:build full

package box

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/amount"
	"highwater/viz/app"
)

func TestASceneOpensWithTheReadersValues(t *testing.T) {
	options := app.Options{Texts: assets.Texts, Lang: "en"}
	for _, name := range assets.LessonNames() {
		source, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		options.Lessons = append(options.Lessons, app.Source{Name: name, Text: string(source)})
	}
	s, err := app.New(options)
	require.NoError(t, err)
	for _, c := range []struct{ text, stop, want string }{
		{"retention.ms=3d\nsegment.ms=1h", "dropped", `stayed for 3.d`},
		{"retention.ms=1\nsegment.ms=1", "dropped", `stayed for 1.h`},
		{"retention.ms=23d\nsegment.ms=90d", "dropped", `stayed for 5\d.d`},
		{"retention.ms=1987654321\nsegment.ms=2147483647", "dropped", `stayed for 4\d.d`},
		{"retention.ms=900d\nsegment.ms=900d", "dropped", `stayed for 5\d.d`},
		{"cleanup.policy=compact\ndelete.retention.ms=0", "back", `is back.*retain=3600000&`},
		{"cleanup.policy=compact\ndelete.retention.ms=90d", "back", `is back.*outage=60d`},
		{"retention.bytes=1000", "skipped", "Missed"},
		{"retention.ms=-1", "", "lesson=segments"},
		{"remote.storage.enable=true", "", "lesson=tiers"},
		{"log.cleanup.policy=compact\nlog.cleaner.enable=false", "", "lesson=why-not-compacted"},
		{"a->b.enabled=true\noffset.lag.max=7", "", "variant=drill.*offset.lag.max%3A7"},
		{"group.id=billing", "", "lesson=consumer-groups"},
		{"OutOfOrderSequenceException", "", "OUT_OF_ORDER_SEQUENCE_NUMBER.*lesson=idempotence"},
	} {
		require.NoError(t, s.OpenLink(paste(t, c.text).View(amount.EN).Answer.Scene.Link), c.text)
		assert.Empty(t, s.History().Failed, c.text)
		if c.stop != "" {
			require.NoError(t, s.Do("seek stop="+c.stop))
		}
		assert.Regexp(t, c.want, s.Status().Outcome+s.Status().Caption+s.Link(), c.text)
	}
}
