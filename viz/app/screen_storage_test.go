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
		{"segments", "", "roll", []string{"0206.log", "914 B over the limit"}},
		{"segments", "", "three", []string{"0000.log", "0206.log", "0412.log|953 160 B"}},
		{"rolling", "", "future", []string{"5 h ago", "50 min ahead"}},
		{"rolling", "", "late", []string{"first record: 10 min ago"}},
		{"index", "", "offset", []string{"scanned 15–17", "|31|", "|36|"}},
		{"codecs", "", "small", []string{"gzip, 97 B"}},
		{"codecs", "", "compared", []string{"|uncompressed|", "|lz4|", "|gzip|", "|zstd|"}},
		{"retention", "", "guess", []string{"0412.log", "is 20 min old"}},
		{"retention", "", "size", []string{"retention.bytes=", "0607.log"}},
		{"retention", "", "size", []string{"retention.bytes = 1.50 MB", "log size: 2.09 MB"}},
		{"retention", "", "overtaken", []string{"6 unread", "group billing: 601"}},
		{"compaction", "", "before", []string{"|0|alice|v1|", "|5|alice|v3|6|carol|7|"}},
		{"compaction", "", "pass", []string{"|0|alice|", "|4|bob|v2|", "removed by compaction"}},
		{"consumer-groups", "", "uncommitted", []string{"|group billing: 1|billing-2|"}},
		{"consumer-groups", "", "gone", []string{"billing-2|stopped"}},
		{"consumer-groups", "", "reread", []string{"1–2 read twice"}},
		{"compaction", "short", "read", []string{"search|258 records", "biz-key-8"}},
		{"compaction", "short", "second", []string{"search|506 records", "0445.log"}},
		{"policies", "", "left", []string{"report|0 records"}},
		{"tiers", "", "local", []string{"412", "local.retention.ms="}},
		{"why-not-compacted", "", "list", []string{"open at offset 8"}},
		{"why-not-compacted", "", "half", []string{"COMMIT", "50 %", "cheese"}},
		{"configs", "", "fixed", []string{"INVALID_REQUEST"}},
		{"crash-while-cleaning", "", "killed", []string{".log.cleaned"}},
		{"recovery", "", "down", []string{"incomplete batch", "|23|"}},
		{"recovery", "", "checked", []string{"lost: 1"}},
		{"lost-response", "", "sent", []string{"Broker 1", "acknowledgement"}},
		{"reorder", "", "refused", []string{"|in ISR", "not in ISR", "NOT_ENOUGH_REPLICAS"}},
		{"reorder", "", "order", []string{"shipped|", "paid|", "out of order"}},
		{"five-in-flight", "", "flight", []string{"seq 6", "seq 9", "seq 10"}},
		{"beyond-idempotence", "", "twice", []string{"seq 0", "seq 1", "written twice"}},
		{"beyond-idempotence", "", "reread", []string{"billing", "read twice"}},
	} {
		do(t, s, "lesson "+c.lesson)
		if c.variant != "" {
			do(t, s, "variant "+c.variant)
		}
		do(t, s, "seek stop="+c.stop)
		for _, size := range pageStages {
			for _, want := range c.shown {
				assert.Contains(t, stageText(s, size), want, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestRejectionIsShownOnlyAtItsOwnStop(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson tiers", "seek stop=refused")
	assert.Contains(t, stageText(s, pageStages[1]), "INVALID_CONFIG")
	do(t, s, "seek stop=free")
	assert.NotContains(t, stageText(s, pageStages[1]), "INVALID_CONFIG")
	do(t, s, "alter events remote.storage.enable=false", "end")
	assert.Contains(t, stageText(s, pageStages[1]), "INVALID_CONFIG")
}
