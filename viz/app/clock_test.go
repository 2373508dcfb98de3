package app

import (
	"encoding/json"
	"testing"

	"highwater/viz/draw"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// wordsOf returns a status as JSON, without what is data. The lists that are the same at every step
// are included only on request.
func wordsOf(t *testing.T, st Status, withLists bool) []byte {
	st.Link, st.Caused, st.Beat = "", "", 0
	if !withLists {
		st.Lessons, st.Keys = nil, nil
	}
	for i := range st.Transcript {
		st.Transcript[i].Link = ""
	}
	text, err := json.Marshal(st)
	require.NoError(t, err)
	return text
}

// TestWithoutMotionThereAreOnlyStates: between two steps the picture is that of one of them.
func TestWithoutMotionThereAreOnlyStates(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, name := range []string{"segments", "retention", "compaction"} {
		do(t, s, "lesson "+name)
		for n := 1; n <= s.run().Timeline.Len(); n++ {
			b := s.run().Plan.Beats[n-1]
			for _, phase := range []float32{0.2, 0.5, 0.8} {
				in := s.input(s.run(), b.Start+phase*b.Dur, shot{size: draw.P(1000, 640)})
				assert.EqualValues(t, 1, in.Phase)
				assert.Contains(t, []int{n - 1, n}, in.Step.N)
				assert.Same(t, in.Before, in.After)
			}
		}
	}
}
