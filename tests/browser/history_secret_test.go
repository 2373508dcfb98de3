//go:build full

package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPastedPasswordLeavesTheLinesAndTheDraft(t *testing.T) {
	p := openEditor(t, setup{})
	p.runHistory("cluster\nproducer p ssl.key.password=hunter2")
	p.awaitLines("cluster\nproducer p ssl.key.password=[hidden]")
	p.awaitText("#history-notes", "A secret has been removed")
	p.runHistory("cluster\nprodcer p sasl.password=hunter2")
	p.awaitText("#history-errors", "Line 2")
	stored := eval[string](p, "JSON.stringify([localStorage, sessionStorage, history.state])")
	assert.Contains(t, stored, "sasl.password=[hidden]")
	assert.NotContains(t, stored, "hunter2")
}
