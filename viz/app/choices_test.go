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
	assert.Len(t, s.choiceGroups(), 3, "the variant, the outage and the retention")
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
