package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
)

func TestTheLinesOfAWrittenBranchAreThatBranch(t *testing.T) {
	figure := open(t, Options{Lang: "en"})
	require.NoError(t, figure.OpenLink("#lesson=leader-change&scene=early-ok&ui=bare"))
	do(t, figure, "steps on", "steps whatif=one-copied", "end")
	address := link.MustParse(figure.Link()).Without("ui", "scene", "from", "to")

	s := atSandbox(t)
	require.NoError(t,
		s.OpenLink(address.With("lesson", "lines").With("of", address.Get("lesson")).String()))
	assert.Regexp(t, `(?s)slow b3 by=0s.*kill b1`, linesOf(s))
	assert.Equal(t, figure.steps.State().World.Hash(), s.playhead.World().Hash())
	assert.Nil(t, s.steps)
}

func TestTheLinesOfAFaultAreThoseOfItsBranch(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "cluster brokers=2\ntopic t replicas=2\nproducer p\nproduce p t records=(a=1)")
	do(t, s, "steps on", "steps next", "steps if=1", "steps to=1000")
	branch := s.steps.Head.Run.World(s.steps.State().Step).Hash()
	do(t, s, "lines")
	assert.Equal(t, branch, s.run().World(s.run().Timeline.Len()).Hash(), linesOf(s))
}
