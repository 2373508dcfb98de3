package inventory

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Numbers returns the first term with one of the prefixes subject.Numbered, and the numbers of all
// such terms, as in "0–3, 7". Both are empty if there is none.
func (l *List) Numbers(prefix string) (first, all string) {
	var numbers []int64
	for name := range l.Drawn {
		digits, found := strings.CutPrefix(name, prefix)
		if number, err := strconv.ParseInt(digits, 10, 64); found && err == nil {
			numbers = append(numbers, number)
		}
	}
	if numbers == nil {
		return "", ""
	}
	slices.Sort(numbers)
	return fmt.Sprint(prefix, numbers[0]), ranges(numbers)
}

func ranges(sorted []int64) string {
	var runs []string
	var start int64
	for i, n := range sorted {
		if i > 0 && n == sorted[i-1]+1 {
			runs[len(runs)-1] = fmt.Sprint(start, "–", n)
		} else {
			start, runs = n, append(runs, fmt.Sprint(n))
		}
	}
	return strings.Join(runs, ", ")
}
