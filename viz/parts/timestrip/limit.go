package timestrip

import "highwater/explain/interval"

// HasLimitBetween reports whether the first interval passes a limit between two values of the
// slider. It compares the runs of the nearest ticks around them.
func (r *Race) HasLimitBetween(below, above int64) bool {
	low, high := -1, -1
	for i := range r.Others {
		value := r.Ticks[i].Value
		if value <= below && (low < 0 || value > r.Ticks[low].Value) {
			low = i
		}
		if value >= above && (high < 0 || value < r.Ticks[high].Value) {
			high = i
		}
	}
	return low >= 0 && high >= 0 && limitsPassed(r.Others[low]) != limitsPassed(r.Others[high])
}

// limitsPassed counts the limits that end before the first interval does.
func limitsPassed(intervals []interval.Interval) (count int) {
	if len(intervals) == 0 {
		return 0
	}
	racing := &intervals[0]
	end := racing.AtStop.At
	if _, ended := racing.Length(); ended {
		end = racing.To.At
	}
	for _, limit := range intervals[1:] {
		if _, ends := limit.Length(); ends && limit.To.At <= end {
			count++
		}
	}
	return count
}
