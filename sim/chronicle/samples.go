package chronicle

import (
	"slices"

	"highwater/core/api"
)

// SampledSeconds is how far back samples are kept.
const SampledSeconds = 120

// Gauges are values that hold until something changes them. Each is -1 if nothing has it.
type Gauges struct {
	// Lag is the sum over all consumer groups, and SmallestISR the minimum over all partitions.
	Lag, SmallestISR int64
}

// Sample describes one second.
type Sample struct {
	// Second counts from the start of the history.
	Second int64
	// Acks is the number of records acknowledged, and Latency the longest that one of them waited.
	Acks    int64
	Latency api.Span
	Gauges  // at the end of the second
}

// Samples holds the latest seconds in which something was acknowledged or a gauge changed.
type Samples struct {
	closed []Sample
	open   Sample
}

func secondOf(t api.Time) int64 { return int64(t.Since() / api.Second) }

// Due reports whether Close must be called before anything happens at a time.
func (s *Samples) Due(now api.Time) bool { return secondOf(now) > s.open.Second }

// Close ends the open second with the gauges that have held since, and opens that of now. It
// returns when the two begin.
func (s *Samples) Close(now api.Time, g Gauges) (closed, opened api.Time) {
	closed = startOf(s.open.Second)
	s.open.Gauges = g
	if n := len(s.closed); n == 0 || s.open.Acks > 0 || g != s.closed[n-1].Gauges {
		kept := s.closed[max(n-SampledSeconds, 0):]
		s.closed = append(slices.Clip(kept), s.open)
	}
	s.open = Sample{Second: secondOf(now)}
	return closed, startOf(s.open.Second)
}

func startOf(second int64) api.Time { return api.Start.Add(api.Span(second) * api.Second) }

// Acknowledged counts records that waited for so long.
func (s *Samples) Acknowledged(records int64, waited api.Span) {
	s.open.Acks += records
	s.open.Latency = max(s.open.Latency, waited)
}

// Series returns a sample for each of the last SampledSeconds complete seconds, oldest first.
func (s *Samples) Series() []Sample {
	series, next := make([]Sample, SampledSeconds), 0
	gauges := Gauges{Lag: -1, SmallestISR: -1}
	for i := range series {
		second := s.open.Second - SampledSeconds + int64(i)
		series[i] = Sample{Second: second, Gauges: gauges}
		for ; next < len(s.closed) && s.closed[next].Second <= second; next++ {
			gauges = s.closed[next].Gauges
			series[i].Gauges = gauges
			if s.closed[next].Second == second {
				series[i] = s.closed[next]
			}
		}
	}
	return series
}
