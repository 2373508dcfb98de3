package filestest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/viewtest"
	"highwater/viz/cluster"
	"highwater/viz/parts/logfiles"
	"highwater/viz/view"
)

// First is the leader's log of the first topic, or nil while there is none.
func First(in *view.Input) *logfiles.Log {
	topic := cluster.FirstTopic(in.After)
	return logfiles.Read(in, cluster.LeaderOf(in.After, topic, 0), topic, 0)
}

// Lessons are some of the book's under all their variants.
func Lessons(t testing.TB, names ...string) (tapes []*viewtest.Tape) {
	for _, name := range names {
		list, err := viewtest.Lesson(name)
		require.NoError(t, err)
		tapes = append(tapes, list...)
	}
	return tapes
}
