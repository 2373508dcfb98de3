package sim_test

import (
	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/sim"
)

// mustRun plays lines to their end. Each must be accepted and must keep every invariant.
func mustRun(t require.TestingT, r *sim.Run, lines ...string) (events []event.Event) {
	for _, text := range lines {
		step, err := begin(r, text)
		require.NoError(t, err, text)
		for more := true; more; step, more = sim.Next(r) {
			require.Empty(t, step.Broken, text)
			for _, e := range step.Events {
				switch e.Kind {
				case event.ConfigRefused, event.Refused, event.SendDone, event.TxnCallDone:
					require.Equal(t, errcode.None, e.Code, "%s: %s", text, step.Words)
				}
			}
			events = append(events, step.Events...)
		}
	}
	return events
}

// setUp plays lines that must succeed, and adds them to the history.
func (n *network) setUp(t require.TestingT, lines ...string) {
	mustRun(t, n.run, lines...)
	n.lines = append(n.lines, lines...)
}
