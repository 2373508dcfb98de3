package checklist

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/cleaner"
	"highwater/core/event"
	"highwater/tests/support/filestest"
	"highwater/viz/parts/inset"
)

// TestTheCleanerComesWhenTheListIsGreen: a pass begins by itself after a moment at which nothing is
// red, or nothing but what time turns, and at no other. Whatever is red names what to do.
func TestTheCleanerComesWhenTheListIsGreen(t *testing.T) {
	passes := 0
	for _, p := range filestest.Lessons(t, "why-not-compacted") {
		for n := 3; n <= p.Run.Len(); n++ {
			s := inset.Unpainted(filestest.First(p.After(n)), 1000)
			reds, others := 0, 0
			for _, c := range checks(s) {
				if c.Answer != cleaner.Red {
					continue
				}
				reds++
				if c.Question == cleaner.AskRatio && len(c.Changes) == 0 {
					continue // nothing to compare yet
				}
				assert.NotEmpty(t, remedies(s, &c), "%s %s", p.Name, c.Question)
				if c.Changes[0].Kind != cleaner.WaitMs {
					others++
				}
			}
			comes := n < p.Run.Len() && slices.ContainsFunc(p.Run.Step(n+1).Events,
				func(e event.Event) bool { return e.Kind == event.CleanStarted && s.About(&e) })
			if comes {
				passes++
			}
			if comes {
				assert.Zero(t, others, "%s step %d", p.Name, n)
			} else {
				assert.NotZero(t, reds, "%s step %d", p.Name, n)
			}
		}
	}
	assert.Equal(t, 3, passes)
}
