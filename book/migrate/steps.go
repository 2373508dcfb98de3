package migrate

import (
	_ "embed"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/link"
)

//go:embed steps.txt
var stepsText string

// address finds the numbers of a step, such as 21.4.1, before a suffix or a fault's name.
var address = regexp.MustCompile(`^\d+(\.\d+){2,3}`)

// withFormerSteps replaces the address of a scene's step by what that step was. Up to version 17, a
// group's members sent no messages, so the numbers have moved. In a branch, and in a user's own
// commands, an address leads to the step whose numbers are nearest.
func withFormerSteps(l link.Link) link.Link {
	key := "steps"
	if l.Has("whatif") {
		key = "whatif"
	}
	old := address.FindString(l.Get(key))
	if old == "" || l.Has("j") {
		return l
	}
	for _, step := range formerSteps(l.Get("lesson"), l.Get("variant")) {
		was, now, _ := strings.Cut(step, "=")
		if slices.Compare(numbersOf(was), numbersOf(old)) >= 0 {
			return l.With(key, now+l.Get(key)[len(old):])
		}
	}
	return l
}

// formerSteps lists those of a lesson in their order.
func formerSteps(lesson, variant string) (steps []string) {
	for section := range strings.SplitSeq(stepsText, "\n\n") {
		heading, list, _ := strings.Cut(section, "\n")
		names := strings.Fields(heading)
		if names[0] == lesson && (len(names) == 1 || slices.Contains(names[1:], variant)) {
			steps = strings.Fields(list)
		}
	}
	return steps
}

func numbersOf(address string) (numbers []int) {
	for part := range strings.SplitSeq(address, ".") {
		n, _ := strconv.Atoi(part) // the pattern allows only digits, and too many give the largest
		numbers = append(numbers, n)
	}
	return numbers
}
