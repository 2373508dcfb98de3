package app

import (
	"testing"

	"highwater/core/lesson"
)

// isSampled selects all lessons by their index, or every eighth with -short.
func isSampled(i int) bool { return !testing.Short() || i%8 == 2 }

func sampleLessons(s *Session) (sample []*lesson.Lesson) {
	for i, l := range s.library.Lessons {
		if isSampled(i) {
			sample = append(sample, l)
		}
	}
	return sample
}
