package turns_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/conversation"
)

// The simulator gives a client's own errors the codes of a broker's. No reader may take one for the
// other, nor hear of an error before it has happened.
func TestNoStepNamesAnErrorThatHasNotHappened(t *testing.T) {
	blocking := setting{start: "cluster;topic t;topic u",
		moves: "kill b1|stop b1|start b1|cut p b1|heal p b1|cut x b1|heal x b1|produce p u|" +
			"produce p t size=1048576|produce x u|produce x t size=1048576|txn x commit"}
	failures := 0
	for seed := range seeds(4, 20, 100) {
		commands := blocking.draw(seed)
		v := gather(t, commands)
		r, steps := history(t, commands)
		told := tell(t, r, steps)
		for _, turn := range told.Turns {
			hasHappened := func(matches func(timedEvent) bool) bool {
				return slices.ContainsFunc(v.events,
					func(e timedEvent) bool { return e.at <= turn.At && matches(e) })
			}
			w := told.Words(turn)
			said := strings.Join([]string{w.Headline, w.Explanation, w.Label}, " ")
			for _, code := range []errcode.Code{errcode.RequestTimedOut, errcode.MessageTooLarge} {
				if strings.Contains(said, code.String()) {
					assert.True(t, hasHappened(func(e timedEvent) bool {
						return e.Code == code && (e.Node.IsBroker() || e.Why == why.RetryTimeout)
					}), "%s\n%s", said, commands)
				}
				if strings.Contains(said, code.Exception()) && turn.Kind != conversation.Result {
					failures++
					assert.True(t, hasHappened(func(e timedEvent) bool {
						return e.Code == code && e.Kind != event.Refused
					}), "%s\n%s", said, commands)
				}
			}
		}
	}
	assert.Positive(t, failures)
}
