package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnIgnoredParameterIsNotOfferedAndItsLinkSaysSo(t *testing.T) {
	const link = "#lesson=aborted-becomes-committed&ui=lab&set.retain=604800000"
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLink(link))
	assert.NotEmpty(t, s.Status().Try)
	assert.Len(t, s.choiceGroups(), 2, "the variant and the retention; the outage has a handle")
	assert.NotContains(t, s.Status().Caption, "ignores")
	assert.Empty(t, s.History().IgnoredSettings())

	require.NoError(t, s.setVariant("article"))
	assert.NotContains(t, s.Link(), "retain")

	require.NoError(t, s.OpenLink(link+"&variant=article"))
	assert.Empty(t, s.Status().Try)
	assert.Len(t, s.choiceGroups(), 1)
	assert.Contains(t, s.Status().Caption, "This variant ignores `retain=604800000`.")
	assert.Len(t, s.History().IgnoredSettings(), 1)
}

func TestAnExperimentOffersItsScenesParametersOnce(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	offered := func(lines ...string) (ids []string) {
		do(t, s, lines...)
		for _, group := range s.Status().Choices {
			ids = append(ids, group.ID)
		}
		return ids
	}
	do(t, s, "lesson lost-response", "experiment on")
	assert.Equal(t, []string{""}, offered("seek stop=no-retry"), "only the variants")
	assert.Equal(t, []string{"", "moment"}, offered("seek stop=retry"), "the delay has a handle")
	assert.Equal(t, []string{"", "moment", "delay"}, offered("kill b2"), "a fork has no handle")
	assert.Equal(t, []string{"retain"},
		offered("lesson mcco-mtro", "experiment on", "seek stop=unasked"), "the setup uses it")
}
