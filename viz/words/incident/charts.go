package incident

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
)

// measures are the charts. Their texts are chart.ID, chart.ID-help and chart.ID-value.
var measures = []struct {
	id    string
	value func(*world.Sample) int64
	// now is the current value, if the picture shows one that the last sample would contradict.
	now func(*world.World) int64
}{
	{id: "acks", value: func(s *world.Sample) int64 {
		if s.SmallestISR < 0 {
			return NoValue // there was no topic yet
		}
		return s.Acks
	}},
	{id: "latency", value: func(s *world.Sample) int64 {
		if s.Acks == 0 {
			return NoValue
		}
		return s.Latency.MS()
	}},
	{id: "lag", value: func(s *world.Sample) int64 { return s.Lag },
		now: func(w *world.World) int64 { return w.Counters().Lag }},
	{id: "isr", value: func(s *world.Sample) int64 { return s.SmallestISR }},
}

// Charts returns those that are above zero somewhere, and the places of the user's actions in them.
// Once a record has been acknowledged, a chart of zeros stays too: it shows an outage.
func (w Words) Charts(actions []Action) (charts []Chart, marks []int) {
	series := w.World.Samples().Series()
	for len(series) > shortestChart && series[0].Second < 0 { // a young cluster fills the width
		series = series[1:]
	}
	hasWorked := w.World.Counters().Acknowledged > 0
	for _, m := range measures {
		c := Chart{ID: m.id, Title: w.say("chart." + m.id), Help: w.say("chart." + m.id + "-help"),
			Now: w.say("chart.no-value")}
		for i := range series {
			c.Values = append(c.Values, m.value(&series[i]))
		}
		for _, value := range c.Values[len(c.Values)-recentSeconds:] {
			if value != NoValue {
				c.Now = w.say("chart."+m.id+"-value", "n", value)
			}
		}
		if m.now != nil {
			c.Now = w.say("chart."+m.id+"-value", "n", m.now(w.World))
		}
		highest := slices.Max(c.Values)
		c.Max = max(highest, 1)
		if highest > 0 || highest == 0 && hasWorked {
			charts = append(charts, c)
		}
	}
	for _, a := range actions {
		i := int64(a.At.Since()/api.Second) - series[0].Second
		if i >= 0 && a.At <= w.World.Now {
			marks = append(marks, min(int(i), len(series)-1))
		}
	}
	return charts, slices.Compact(marks)
}

const (
	// recentSeconds is for how long a measurement counts as the current value.
	recentSeconds = 5
	shortestChart = 30 // seconds
)
