package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

// pageStages are the stage as the page lays it out on a desktop, in a figure and on a phone.
var pageStages = []draw.Pt{{X: 1440, Y: 510}, {X: 760, Y: 263}, {X: 390, Y: 424}}

// stageText joins the texts of the stage, each between bars and with plain spaces.
func stageText(s *Session, size draw.Pt) string {
	return strings.Join(strings.Fields("|"+strings.Join(stageTexts(s, size), "|")+"|"), " ")
}

func TestStorageAndProducerStagesShowWhatCaptionsSay(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, variant, stop string
		shown                 []string
	}{
		{"consumer-groups", "", "uncommitted", []string{"|commit 1|billing-2|"}},
		{"consumer-groups", "", "gone", []string{"billing-2|stopped"}},
		{"consumer-groups", "", "reread", []string{"2 read twice"}},
		{"lost-response", "", "sent", []string{"Broker 1", "|OK on its way|"}},
		{"first-sequence", "", "guess", []string{"|in ISR", "not in ISR", "NOT_ENOUGH_REPLICAS"}},
		{"reorder", "", "final-order", []string{"sent|", "paid|", "Out of order"}},
		{"five-in-flight", "", "sixth", []string{"seq 0", "seq 4", "seq 5"}},
		{"idempotence", "", "twice", []string{"seq 0", "seq 1", "Written twice"}},
		{"beyond-idempotence", "", "reread", []string{"billing", "Read twice"}},
	} {
		do(t, s, "lesson "+c.lesson)
		if c.variant != "" {
			do(t, s, "variant "+c.variant)
		}
		do(t, s, "seek stop="+c.stop)
		for _, size := range pageStages {
			// A pointer has its offset only where there is room for that.
			text := strings.ReplaceAll(stageText(s, size), " · position 3", "")
			for _, want := range c.shown {
				assert.Contains(t, text, want, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestRejectionIsShownOnlyAtItsOwnStop(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson configs", "seek stop=fixed")
	assert.Contains(t, stageText(s, pageStages[1]), "INVALID_REQUEST")
	do(t, s, "seek stop=free")
	assert.NotContains(t, stageText(s, pageStages[1]), "INVALID_REQUEST")
	do(t, s, "lesson tiers", "seek stop=free")
	assert.NotContains(t, stageText(s, pageStages[1]), "INVALID_CONFIG")
	do(t, s, "alter payments cleanup.policy=compact", "end")
	assert.Contains(t, stageText(s, pageStages[1]), "INVALID_CONFIG")
}
