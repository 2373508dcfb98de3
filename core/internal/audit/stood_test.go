package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/errcode"
)

func TestStoodJoinsTheStallsOfAllFlowsAndSkipsShortWaits(t *testing.T) {
	at := func(seconds int) api.Time { return api.Start.Add(api.Span(seconds) * api.Second) }
	var a Audit
	wait := func(producer string, from, to int) {
		flow := Flow{Client: producer}
		a.Waiting(flow, at(from), at(to), api.Second, Obstacle{})
		a.SendDone(at(to), flow, errcode.None, false)
	}
	wait("shop", 10, 19)
	wait("bank", 15, 25)
	wait("shop", 40, 42)
	wait("shop", 60, 65)
	a.Waiting(Flow{Client: "bank"}, at(90), at(100), api.Second, Obstacle{})

	always := func(Flow) bool { return true }
	assert.Equal(t, []Period{{at(10), at(25)}, {at(60), at(65)}, {at(90), at(100)}},
		a.Stood(at(100), false, always))
	assert.Empty(t, a.Stood(at(100), true, always), "nothing has read")
}
