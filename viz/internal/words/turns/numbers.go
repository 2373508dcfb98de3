package turns

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/internal/model/conversation"
)

// rounded is a span in milliseconds, without the small change that latencies and timers add.
func rounded(span api.Span) int64 {
	const tolerance = 25 // one part in so many
	for _, unit := range []api.Span{api.Hour, api.Minute} {
		if near := nearest(span, unit); max(near-span, span-near) <= span/tolerance {
			return near.MS()
		}
	}
	return nearest(span, api.Second).MS()
}

func nearest(span, unit api.Span) api.Span { return (span + unit/2) / unit * unit }

// timeTests compare a duration with a limit, or with zero.
var timeTests = []string{"segment-ms", "retention-ms", "local-retention-ms", "lagging",
	"horizon-ahead", "horizon-passed", "request-timeout", "producer-idle"}

// legible rounds a test's duration as far as leaves it above its limit.
func legible(t *conversation.Test) []int64 {
	operands := append(slices.Clone(t.Operands), 0)
	if slices.Contains(timeTests, t.Name) {
		exact := api.Span(operands[0]) * api.Millisecond
		for _, ms := range []int64{rounded(exact), nearest(exact, api.Second).MS()} {
			if ms > operands[1] {
				operands[0] = ms
				break
			}
		}
	}
	if t.Name == "retention-ahead" {
		operands[0] = min(rounded(api.Span(operands[0])*api.Millisecond), operands[1])
	}
	return operands[:len(t.Operands)]
}

func (c *Told) test(t *conversation.Test) (formula, legend string) {
	var set []string
	for _, n := range t.Set {
		set = append(set, strconv.FormatInt(n, 10))
	}
	args := []any{"set", strings.Join(set, ", ")}
	for i, n := range legible(t) {
		args = append(args, "xyz"[i:i+1], n)
	}
	return c.say("turn.test-"+t.Name, args...), c.say("turn.test-"+t.Name+"-legend", args...)
}
