package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALevelsLedgersNameWhatBecameOfAnOrder(t *testing.T) {
	s := openMachine(t, "level-bills")
	perform(t, s, "motion none; machine round=both")
	for _, c := range []struct{ design, en, ru string }{
		{design: "outbox, after, results", en: "2nd bill", ru: "2-й счёт"},
		{design: "memory, after, ids", en: "forgotten", ru: "забыт"},
		{design: "outbox, first, ids", en: "no bill", ru: "нет счёта"},
		// The winner meets its rival's accident, and not the latest.
		{design: "outbox, after, ids", en: "known", ru: "уже был"},
	} {
		perform(t, s, "machine design=("+c.design+"); machine attack")
		for lang, word := range map[string]string{"en": c.en, "ru": c.ru} {
			perform(t, s, "lang "+lang)
			for _, width := range []float32{phoneFigure, wideFigure} {
				assert.Contains(t, drawnWords(figureFrame(s, width)), word, c.design)
			}
		}
	}
}
