package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// phoneFigure is the width of a chapter's figure on a phone of 390 points.
const phoneFigure = 360

func TestAPhoneKeepsTheCauseOfAnOutcome(t *testing.T) {
	rejections := []string{"NOT_ENOUGH_REPLICAS", "OUT_OF_ORDER_SEQUENCE_NUMBER"}
	for _, c := range []struct {
		lesson, scene, stop string
		en, ru              []string
	}{
		{"idempotence", "order", "resent", rejections, rejections},
		{"five-in-flight", "five-slots", "start", []string{"responses lost"},
			[]string{"потеряны"}},
		{"codecs", "batch-size", "alone", []string{"lz4, one by one"}, []string{"lz4, по одной"}},
	} {
		s := builtinLesson(t, c.lesson)
		require.NoError(t, s.OpenLink("#ui=bare&scene="+c.scene))
		for lang, causes := range map[string][]string{"en": c.en, "ru": c.ru} {
			do(t, s, "lang "+lang, "seek stop="+c.stop)
			labels := labelsOf(s.Frame(phoneFigure, s.FigureHeight(phoneFigure)))
			assert.Subset(t, labels, causes, "%s/%s in %s", c.lesson, c.stop, lang)
		}
	}
}

func TestAPhoneKeepsWhatHoldsMirrorMakerBack(t *testing.T) {
	s := atTheEnd(t, "mirror", `cluster latency=1ms
cluster latency=1ms
topic orders
producer shop linger.ms=0
mirrormaker mm from=1 on=2 topics=(orders)
clock 10s
bandwidth 250
traffic shop orders every=2s
wait 11s

say at=slow subject=(all) show=(tiles)
en: The link is slow.

outage begin on=1
clock 10s`, "")
	require.NoError(t, s.OpenLink("#ui=bare"))
	for _, c := range []struct{ stop, lang, cause string }{
		{"slow", "en", "copies one every 4 s"},
		{"slow", "ru", "одна запись за 4 с"},
		{"end", "en", "source unreachable"},
		{"end", "ru", "источник недоступен"},
	} {
		do(t, s, "lang "+c.lang, "seek stop="+c.stop)
		assert.Contains(t, writtenIn(figureFrame(s, phoneFigure)), "|"+c.cause+"|")
	}
}

func TestTheAxisOfAgeGrowsWithATypedValue(t *testing.T) {
	s := builtinLesson(t, "retention")
	require.NoError(t, s.OpenLink("#ui=bare&scene=files&lang=en"))
	for _, roll := range []string{"1m", "8d", "30d"} {
		do(t, s, "set roll="+roll, "seek stop=dropped")
		for _, width := range []float32{phoneFigure, 720} {
			frame := s.Frame(width, s.FigureHeight(width))
			assert.Subset(t, labelsOf(frame), []string{"alice", "bob", "carol", "placed"}, roll)
			records := groupsWithRole(frame, draw.RoleRecord)
			for i, record := range records {
				for _, other := range records[:i] {
					assert.True(t, record.Box.Meet(other.Box).Empty(), "%s at %v: %s covers %s",
						roll, width, record.Say, other.Say)
				}
			}
		}
	}
}
