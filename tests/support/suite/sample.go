package suite

import "os"

// InSample reports whether the check with an index is in a fixed sample of one in every n.
// tests/explore sets the variable that puts all of them in it.
func InSample(index, n int) bool {
	return index%n == 0 || AllCombinations()
}

// AllCombinations reports whether tests/explore runs the tests, so that none takes a sample.
func AllCombinations() bool { return os.Getenv("HIGHWATER_ALL_COMBINATIONS") != "" }

// Sample returns every nth item. Any n consecutive turns cover all items.
func Sample[T any](items []T, turn, n int) (sample []T) {
	for i, item := range items {
		if InSample(turn+i, n) {
			sample = append(sample, item)
		}
	}
	return sample
}
