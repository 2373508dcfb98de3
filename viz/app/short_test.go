package app

import (
	"testing"

	"highwater/core/lesson"
)

// sampleLessons returns all lessons, or every eighth with -short.
func sampleLessons(s *Session) (sample []*lesson.Lesson) {
	for i, l := range s.library.Lessons {
		if !testing.Short() || i%8 == 2 {
			sample = append(sample, l)
		}
	}
	return sample
}
