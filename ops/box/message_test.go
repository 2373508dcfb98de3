package box

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/ops/pasted"
	"highwater/ops/pastesigns"
	"highwater/text/amount"
)

// The page asks for Message only if a text has a sign or a phrase.
func TestThePagesSearchFindsEveryErrorInEverySpelling(t *testing.T) {
	signs, phrases := regexp.MustCompile(pastesigns.Signs), pastesigns.Phrases()
	values := regexp.MustCompile(`\{[a-z-]+\}`)
	for _, kind := range pasted.Kinds() {
		for _, pattern := range kind.Patterns {
			text := strings.NewReplacer("{tp}", "orders-0", "*", " x ").Replace(pattern)
			text = values.ReplaceAllString(text, "7")
			if strings.HasPrefix(text, `"`) { // no line begins in the middle of its JSON
				text = "ERROR " + text
			}
			lacks := func(piece string) bool { return !strings.Contains(text, piece) }
			hasPhrase := func(pieces []string) bool { return !slices.ContainsFunc(pieces, lacks) }
			assert.True(t, signs.MatchString(text) || slices.ContainsFunc(phrases, hasPhrase), text)
			assert.NotNil(t, Message(text, amount.EN).Answer, text)
		}
	}
	assert.Nil(t, Message("retention.ms=1000", amount.EN).Answer)
}
