package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/eventview"
	"highwater/viz/draw"
)

const slowConsumer = `cluster
topic t compression.gzip.level=3
producer p
produce p t count=9 key=k%d value=v
consumer c t group=g processing=5s max.poll.interval.ms=10000 auto.offset.reset=earliest
wait 2m`

func TestAHistoryOpensOnItsTableWhoseRowsAreFollowed(t *testing.T) {
	s := withHistory(t, slowConsumer)
	table := s.Link()
	assert.True(t, s.steps.IsTable())
	do(t, s, "steps record=2")
	assert.Equal(t, "k1=v@1", s.steps.Followed())
	do(t, s, "steps records")
	assert.Equal(t, table, s.Link())
	do(t, s, "steps next")
	assert.Equal(t, 1, s.Status().Turn.At)
	require.NoError(t, s.OpenLink(table))
	assert.NotNil(t, s.Status().Turn.Fates)
}

func TestAFiguresTableHasOnlyItsOwnRecords(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLink("#lesson=high-watermark&scene=slow-follower&ui=bare"))
	do(t, s, "steps records")
	fates := s.steps.Fates()
	assert.Equal(t, 2, fates.View("en").Count())
	do(t, s, "steps record=1")
	assert.Contains(t, strings.Join(s.ConversationLines(), " "), "appends alice=paid")
}

func TestTheWindowsPagesHaveEveryRow(t *testing.T) {
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}} {
		for _, lang := range []string{"en", "ru"} {
			s := open(t, Options{Lang: lang, Chrome: Full})
			require.NoError(t, s.OpenLesson(Source{Name: "history", Text: slowConsumer}))
			rows := 0
			for {
				f := s.Frame(size.X, size.Y)
				assert.Empty(t, draw.Check(f), size)
				for _, h := range f.Hits {
					if strings.HasPrefix(h.Line, "steps record=") {
						rows++
						require.Equal(t, fmt.Sprint("steps record=", rows), h.Line)
					}
				}
				later := slices.IndexFunc(f.Hits,
					func(h draw.Hit) bool { return h.Say == s.say("fate.later") })
				if later < 0 {
					break
				}
				do(t, s, f.Hits[later].Line)
			}
			assert.Equal(t, 9, rows)
		}
	}
}

func TestIgnoredSettingsAreNamedAboveTheTableAndTheImage(t *testing.T) {
	s := withHistory(t, "cluster num.replica.fetchers=2\ntopic t flush.ms=1\n"+
		"alter t compression.zstd.level=3\nproducer p client.id=x compression.gzip.level=3\n"+
		"restart p compression.lz4.level=3\n"+
		"consumer c t group=g fetch.min.bytes=9\nproduce p t key=a")
	var named []string
	for _, e := range s.steps.Fates().Warnings {
		named = append(named, eventview.ConfigWarning(&e).Setting)
	}
	assert.Equal(t, []string{"num.replica.fetchers", "flush.ms", "compression.zstd.level",
		"compression.gzip.level", "compression.lz4.level", "fetch.min.bytes"}, named,
		"client.id is harmless")
	do(t, s, "steps on")
	assert.Len(t, s.steps.Exchange(s.turnInput(describedSize)).Caveats, len(named))
}
