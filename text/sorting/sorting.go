package sorting

import (
	"iter"
	"slices"
	"sort"
)

// Stable is slices.SortStableFunc.
func Stable[T any](list []T, compare func(a, b T) int) {
	if len(list) > 1 {
		sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
	}
}

// Sorted is slices.SortedStableFunc.
func Sorted[T any](all iter.Seq[T], compare func(a, b T) int) []T {
	list := slices.Collect(all)
	Stable(list, compare)
	return list
}
