//go:build full

package app

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
)

// linkOf is a link whose maker gave lines one after the other.
func linkOf(lines ...string) string {
	j := trace.Journal{Lesson: "retention"}
	for _, l := range lines {
		j.Lines = append(j.Lines, trace.Entry{At: trace.StepsMax, Text: l})
	}
	j.Lines[0].At = 0
	return "#lesson=retention&j=" + j.Link()
}

func times(n int, line string) []string {
	var out []string
	for range n {
		out = append(out, line)
	}
	return out
}

// TestWhatAReaderDoesHasALink: what costs too much for a link is refused to the reader as well,
// with the way back, so that the address of the moment always leads to it.
func TestWhatAReaderDoesHasALink(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	do(t, s, "lesson stuck-lso", "seek stop=still")
	var err error
	for i := 0; i < 30 && err == nil; i++ {
		err = s.Do("produce app accounts count=9000")
	}
	require.ErrorContains(t, err, "too large")
	done := s.Status()
	o := open(t, Options{})
	require.NoError(t, o.OpenLink(done.Link))
	assert.Equal(t, done.Fork.Lines, o.Status().Fork.Lines)
	do(t, s, "undo", "future", "wait 3s")
}

// TestALinkCannotHoldTheReader: a short text can ask for a world of thousands of replicas, which
// every step copies, or for millions of records. It is played as far as that takes seconds, and
// what is left out is said.
func TestALinkCannotHoldTheReader(t *testing.T) {
	large := []string{"cluster brokers=9"}
	for i := range 16 {
		large = append(large, fmt.Sprintf("topic t%d partitions=24 replicas=9", i))
	}
	large = append(large, "producer p linger.ms=0")
	small := []string{"cluster", "topic t", "producer p linger.ms=0"}
	for name, c := range map[string]struct {
		lines []string
		most  int // steps
	}{
		"a large world": {append(large, times(200, "produce p t0 count=1")...), 90},
		"many records": {append(small, times(400, "raw t pid=1 epoch=0 seq=0 count=10000")...),
			70},
		"large records": {append(small, times(400, "produce p t count=600 size=5000")...), 20},
	} {
		s := open(t, Options{})
		link := linkOf(c.lines...)
		require.Error(t, s.OpenLink(link), name)
		assert.Contains(t, s.Status().Alert, "too large", name)
		assert.Less(t, s.Status().Steps, c.most, name)
		assert.Greater(t, s.Status().Steps, 5, name)
	}
	s := open(t, Options{})
	usual := append(small, times(50, "produce p t count=100 size=5000")...)
	require.NoError(t, s.OpenLink(linkOf(usual...)), "what a reader does in an hour opens whole")
}
