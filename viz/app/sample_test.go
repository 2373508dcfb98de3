package app

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/tests/support/suite"
)

// isSampled selects all lessons by their index, or every eighth in the quick suite.
func isSampled(i int) bool { return suite.Full || i%8 == 2 }

// allLessons parses the lessons that the session has only skimmed.
func allLessons(t testing.TB, s *Session) []*lesson.Lesson {
	for _, l := range s.library.Lessons {
		_, err := s.library.Find(l.ID)
		require.NoError(t, err)
	}
	return s.library.Lessons
}

func sampleLessons(t testing.TB, s *Session) (sample []*lesson.Lesson) {
	for i, l := range allLessons(t, s) {
		if isSampled(i) {
			sample = append(sample, l)
		}
	}
	return sample
}
