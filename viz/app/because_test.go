//go:build full

package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/viz/app/reasons"
	"highwater/viz/story"
)

// TestWhyIsAChain: why a segment was closed leads to the setting, who gave it, and the command.
func TestWhyIsAChain(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson segments", "seek stop=three")
	w := s.Status().Why[0]
	require.Equal(t, "segment-full", w.Key)
	assert.Regexp(t, `^segment.bytes = 1048576 · LogSegment.shouldRoll · confirmed by \d+ runs`,
		w.Source)
	assert.True(t, strings.HasSuffix(w.Text, "so the log rolls."), w.Text)
	require.Len(t, w.Chain, 1)
	assert.Contains(t, w.Chain[0].Given, "`topic events segment.bytes=1048576")
	assert.Equal(t, "produce app events count=393 size=5000 every=3ms", w.Chain[0].Command)
	do(t, s, w.Chain[0].GivenLine)
	assert.Contains(t, s.Status().Caused, "topic events segment.bytes=1048576")
}

// TestChainsLeadBack: after every step of every lesson each link of a chain is a line that leads to
// an earlier step, and there is a command or a setting behind it.
func TestChainsLeadBack(t *testing.T) {
	s, chains := open(t, Options{Motion: "none"}), map[string]int{}
	for _, l := range sampleLessons(t, s) {
		for _, lang := range []string{"en", "ru"} {
			do(t, s, "lang "+lang, "lesson "+l.ID)
			for n := 1; n <= s.run().Timeline.Len(); n++ {
				do(t, s, "seek "+itoa(n))
				for _, w := range s.whyAnswers() {
					chains[lang] += len(w.Chain)
					checkChain(t, n, &w)
				}
			}
		}
	}
	assert.Greater(t, min(chains["en"], chains["ru"]), 40)
}

func checkChain(t *testing.T, now int, w *reasons.Answer) {
	assert.Equal(t, len(w.Chain) > 0, w.ChainLabel != "", w.Key)
	ends := ""
	for _, b := range w.Chain {
		assert.LessOrEqual(t, b.Step, now, w.Key)
		assert.NotContains(t, b.Text+b.Given, "{", w.Key)
		for _, l := range []string{b.Line, b.GivenLine} {
			if l != "" {
				_, err := line.Parse(l)
				require.NoError(t, err, l)
			}
		}
		ends += b.Command + b.Given
	}
	assert.False(t, len(w.Chain) > 0 && ends == "", "%s: neither a command nor a setting", w.Key)
}

// TestSourceOfAReason: only names of classes, methods and KIPs are parted from a reason.
func TestSourceOfAReason(t *testing.T) {
	for _, c := range [...][3]string{
		{"It is full (LogSegment.shouldRoll).", "It is full.", "LogSegment.shouldRoll"},
		{"It is so (KIP-360).", "It is so.", "KIP-360"},
		{"It came with 4.1 (KIP-1030): small.", "It came with 4.1 (KIP-1030): small.", ""},
		{"It is so (all of them).", "It is so (all of them).", ""},
		{"Так и есть (Раздел).", "Так и есть (Раздел).", ""},
		{"It is so.", "It is so.", ""},
	} {
		rest, source := story.Sourced(c[0])
		assert.Equal(t, c[1:], []string{rest, source})
	}
}

// TestWhatIsRemovedSaysWhy: at every stop of a storage lesson, whatever has been removed since the
// stop before is explained.
func TestWhatIsRemovedSaysWhy(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	removals := 0
	for _, name := range []string{"retention", "compaction", "tombstone-calendar"} {
		do(t, s, "lesson "+name)
		for i := range s.run().Stops {
			if i == 0 || s.run().Stops[i].Ask != nil {
				continue
			}
			do(t, s, "seek stop="+s.run().Stops[i].ID)
			var keys []string
			for _, w := range s.Status().Why {
				keys = append(keys, w.Key)
				for _, cause := range w.Chain {
					keys = append(keys, cause.Reason)
				}
			}
			for n := s.run().Steps[i-1] + 1; n <= s.run().Steps[i]; n++ {
				for _, e := range s.run().Timeline.Step(n).Events {
					if e.Kind == event.SegmentRemoved || e.Kind == event.RecordRemoved {
						removals++
						assert.Contains(t, keys, e.Why.Key(), "%s %s", name, s.run().Stops[i].ID)
					}
				}
			}
		}
	}
	assert.Greater(t, removals, 5)
}

func TestNoQuestionAboutAWriteThatOnlyLookedForItsLeader(t *testing.T) {
	s := open(t, Options{Motion: "none", Lang: "en"})
	require.NoError(t, s.OpenLesson(Source{"moved.lesson", `lesson id=moved screen=replicas
en: Moved

cluster brokers=2
topic orders replicas=2
producer app
produce app orders
elect orders next
produce app orders

say at=written
en: Written.
`}))
	require.True(t, slices.ContainsFunc(s.run().Timeline.Step(s.run().Timeline.Len()).Events,
		func(e event.Event) bool { return e.Kind == event.Refused }))
	for _, why := range s.whyAnswers() {
		assert.NotContains(t, why.Title, "rejected")
	}
}
