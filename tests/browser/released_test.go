package browser

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/internal/released"
	"highwater/viz/app"
)

func TestReleasedLinksOpenInTheBrowser(t *testing.T) {
	p := newTab(t, setup{})
	for _, link := range released.Links(t) {
		p.open(link.Link)
		p.atRest()
		var got app.Status
		text := eval[string](p, "JSON.stringify(highwater.last)")
		require.NoError(t, json.Unmarshal([]byte(text), &got))
		t.Run(link.Name, func(t *testing.T) { link.Check(t, got) })
	}
}
