package layout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/i18n"
)

func TestAQuorumWithoutASpareVoterIsAnAssumption(t *testing.T) {
	say := speaker(t, i18n.EN)
	for _, c := range []struct {
		voters, down int
		assumed      bool
	}{
		{voters: 1, assumed: true},
		{voters: 2, assumed: true},
		{voters: 3},
		{voters: 3, down: 1, assumed: true},
		{voters: 4},
		{voters: 4, down: 1, assumed: true},
		{voters: 5, down: 1},
	} {
		l := &Layout{evidence: evidence{votersKnown: true, healthKnown: true}}
		for id := range c.voters {
			l.Controllers = append(l.Controllers, Controller{ID: id, Down: id < c.down})
		}
		var got, want []string
		for _, a := range (tabulator{Result: &Result{Layout: l}, say: say}).aboutControllers() {
			got = append(got, a.condition)
		}
		if c.assumed {
			want = []string{"no controller fails"}
		}
		assert.Equal(t, want, got, "%d voters, %d down", c.voters, c.down)
	}
}
