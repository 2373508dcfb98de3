package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPlanSplitsAParagraphUnderASentenceWhereThatIsSafe(t *testing.T) {
	block := blockOf("section: Retries", "under: sent again", "lesson: reorder")
	for text, want := range map[string]string{
		"It is sent again. That hurts.":       "It is sent again.|That hurts.",
		"It is\nsent again.\nThat hurts.":     "It is\nsent again.|That hurts.",
		"It is *sent again*. `acks` is all.":  "It is *sent again*.|`acks` is all.",
		"That hurts. It is sent again.":       "That hurts. It is sent again.|",
		"*It is sent again. That hurts.*":     "*It is sent again. That hurts.*|",
		"[It is sent again. That hurts.](/a)": "[It is sent again. That hurts.](/a)|",
		"<i>It is sent again. It hurts.</i>":  "<i>It is sent again. It hurts.</i>|",
		"- It is sent again. That hurts.":     "- It is sent again. That hurts.|",
		"> It is sent again. That hurts.":     "> It is sent again. That hurts.|",
		"It is sent again. 1. That hurts.":    "It is sent again. 1. That hurts.|",
	} {
		for _, newline := range []string{"\n", "\r\n"} {
			post := strings.ReplaceAll("## Retries\n\n"+text+"\n", "\n", newline)
			got := strings.ReplaceAll(string(planned(t, post, block).Source()), newline, "\n")
			above, below, _ := strings.Cut(strings.TrimPrefix(got, "## Retries\n\n"), block)
			assert.Equal(t, want, strings.TrimSpace(above)+"|"+strings.TrimSpace(below))
		}
	}
}

func TestTheBlocksOfOneStoryAreAddedTogetherOrNotAtAll(t *testing.T) {
	part := func(words, stop string) string {
		return blockOf("section: Retries", "under: "+words, "lesson: reorder", "scene: late-retry",
			"moments: "+stop)
	}
	const post = "## Retries\n\nIt is rejected. It is sent again. That hurts.\n"
	plan := part("rejected", "rejected") + part("sent again", "final-order")
	assert.Len(t, planned(t, post, plan).Figures, 2)

	illustrated := post + "\n" + blockOf("lesson: reorder", "scene: late-retry")
	assert.Equal(t, illustrated, string(planned(t, illustrated, plan).Source()))
}
