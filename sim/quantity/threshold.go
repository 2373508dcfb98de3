package quantity

// precision is the share of a threshold's value to which it is found: one in a hundred.
const precision = 100

// Threshold is a place at which a result changes. Below and Above were both tried.
type Threshold struct{ Below, Above int64 }

// Thresholds finds where a result changes between ascending values, each at least 0. It also tries
// one value between neighbours with the same result, so it misses only a change that is undone
// within that half of a gap, or within the precision.
func (u Unit) Thresholds(values []int64, result func(int64) string) (found []Threshold) {
	for i := 1; i < len(values); i++ {
		low, high := values[i-1], values[i]
		if high-low > 1 {
			middle := u.middle(low, high)
			found, low = append(found, u.bisect(low, middle, result)...), middle
		}
		found = append(found, u.bisect(low, high, result)...)
	}
	return merged(found, result)
}

// merged joins thresholds that are closer than the precision.
func merged(all []Threshold, result func(int64) string) (apart []Threshold) {
	for _, t := range all {
		if n := len(apart); n > 0 && t.Below-apart[n-1].Above < t.Below/precision {
			t.Below, apart = apart[n-1].Below, apart[:n-1]
		}
		if result(t.Below) != result(t.Above) {
			apart = append(apart, t)
		}
	}
	return apart
}

func (u Unit) bisect(low, high int64, result func(int64) string) []Threshold {
	switch {
	case result(low) == result(high):
		return nil
	case high-low <= max(1, high/precision):
		return []Threshold{{Below: low, Above: high}}
	}
	middle := u.middle(low, high)
	return append(u.bisect(low, middle, result), u.bisect(middle, high, result)...)
}

// middle is a round value near the middle of two that are at least 2 apart.
func (u Unit) middle(low, high int64) int64 {
	margin := max((high-low)/4, 1)
	return u.Round(low+margin, high-margin)
}

// Edge returns the rounder of the two values, and the sign that makes it a label of what lies past
// the threshold.
func (t Threshold) Edge(u Unit) (sign string, value int64) {
	if t.Above-t.Below > 1 && u.coarseness(t.Below) > u.coarseness(t.Above) {
		return ">", t.Below
	}
	return "≥", t.Above
}

// coarseness is the largest step of which a value is a multiple.
func (u Unit) coarseness(n int64) int64 {
	for _, step := range u.steps() {
		if n%step == 0 {
			return step
		}
	}
	return 1
}
