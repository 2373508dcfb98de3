//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestEveryVerbOfAThingWorks: whatever is offered and not off can be done and taken back.
func TestEveryVerbOfAThingWorks(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "motion none")
	for _, at := range []string{"under-way", "rejected", "final-order"} {
		do(t, s, "lesson reorder", "seek stop="+at)
		things := []string{"shop/b1", "shop", "orders-0/b2", "orders-0/b3", "b1"}
		for _, tab := range s.Status().Tables {
			for _, r := range tab.Rows {
				if thing, ok := strings.CutPrefix(r.Line, "select "); ok {
					things = append(things, thing)
				}
			}
		}
		for _, thing := range things {
			do(t, s, "select "+thing)
			for _, c := range s.Status().Verbs {
				if c.Off || c.ID == "produce" {
					continue
				}
				require.NoError(t, s.Do(c.Line), "%s at %s", thing, at)
				require.NoError(t, s.Do("undo"))
			}
			do(t, s, "select")
		}
	}
}
