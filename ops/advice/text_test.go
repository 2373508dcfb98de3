package advice

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/amount"
	"highwater/viz/form"
)

func TestOnlyStepsAreNumberedInATerminal(t *testing.T) {
	steps := []form.Step{{Text: "One", Commands: []string{"run"}}, {Text: "Two"}}
	assert.Equal(t, []string{
		"Title. Basis", "When",
		"", "Checks:", "   - One", "       run", "   - Two",
		"", "Steps:", "  1. One", "       run", "  2. Two",
	}, Lines(form.Procedure{Title: "Title", Basis: "Basis", When: "When", Stages: []form.Stage{
		{Kind: "checks", Title: "Checks", Steps: steps},
		{Kind: "steps", Title: "Steps", Steps: steps},
	}}))
}

func TestAReferenceNeedsAKnownNameOfItsKind(t *testing.T) {
	for _, text := range []string{"{procedure-none}", "{docs-none}", "{procedure-kafka}",
		"{docs-reset-offsets}"} {
		assert.Empty(t, (&Notes{Lang: amount.EN}).refer(text), text)
	}
}

func TestATitleIsQuotedAsItsLanguageDoes(t *testing.T) {
	assert.Equal(t, "“a”", quoted(amount.EN, "a"))
	assert.Equal(t, "«a»", quoted(amount.RU, "a"))
}

func TestOnlyAnUncheckedPartIsTheRest(t *testing.T) {
	notes := Notes{Lang: amount.EN, Simulated: true, sources: []string{"Log.roll"}}
	assert.Contains(t, notes.Basis(), "`Log.roll`")
	assert.NotContains(t, notes.Basis(), "not checked")
}

func TestAProcedureLinksToItsSceneIfItHasOne(t *testing.T) {
	assert.Contains(t, Find("elect-unclean").In(amount.EN).Scene.Link, "unclean-election")
	assert.Nil(t, Find("lower-min-isr").In(amount.EN).Scene)
}
