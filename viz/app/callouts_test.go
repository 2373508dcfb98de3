package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

var calloutSizes = []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}}

// calloutText returns the words that are drawn over the picture.
func calloutText(t *testing.T, s *Session, w, h float32) string {
	f := s.Frame(w, h)
	assert.Empty(t, draw.Check(f), "%s at beat %v, %v×%v", s.run().Lesson.ID, s.playhead.Beat, w, h)
	var lines []string
	for _, op := range f.Ops {
		if isNoteText(f, op) {
			lines = append(lines, op.Text)
		}
	}
	return strings.ReplaceAll(strings.Join(lines, " "), "\u00a0", " ")
}

// isNoteText reports whether an op writes where notes stand: over the picture, or in a client.
func isNoteText(f *draw.Frame, op draw.Op) bool {
	return op.Text != "" &&
		(op.Layer == draw.Over || op.Group > 0 && f.Groups[op.Group].ID == "remark")
}

func TestTheTombstoneCountsDown(t *testing.T) {
	s := open(t, Options{Lang: "en", Motion: "full", UI: "figure"})
	do(t, s, "link #lesson=deleted-comes-back&ui=figure&hide=time-axis&at=deleted") // no strip
	assert.NotContains(t, calloutText(t, s, 760, 460), "tombstone kept")
	do(t, s, "seek stop=first-pass")
	for _, size := range calloutSizes {
		assert.Contains(t, calloutText(t, s, size.X, size.Y), "delete.retention.ms", size)
	}
	seen := map[string]bool{}
	from, to := s.playhead.Beat, s.run().StopBeat(s.run().FindStop("forgotten"))
	for i := range 100 {
		do(t, s, fmt.Sprint("seek beat=", draw.Lerp(from, to, float32(i)/100)))
		in := s.input(s.run(), s.playhead.Beat, shot{size: draw.P(760, 460)})
		for _, c := range s.callouts(in) {
			seen[c.Forms[0][0]] = true
		}
	}
	assert.True(t, seen["tombstone expired"])
	assert.Greater(t, len(seen), 4, "the time runs between the stops")
}

func TestADeadBrokerSaysWhenItIsFenced(t *testing.T) {
	s := operate(t, "lang en; kill b1; wait 2s")
	assert.Regexp(t, `fenced in \d s broker.session.timeout.ms`, calloutText(t, s, 1440, 900))
	perform(t, s, "wait 10s")
	assert.NotContains(t, calloutText(t, s, 1440, 900), "fenced in")
}

func TestANoteStaysAtItsStop(t *testing.T) {
	const text = "lesson id=x screen=replicas\nen: X\n\ncluster brokers=2\n\ntopic t replicas=2\n\n" +
		"producer p\n\nproduce p t count=2\n\nsay at=a note=b2/t-0/1\nen: One.\n" +
		"note en: <b>copied</b> from the leader\n\nkill b2\n\nsay at=b\nen: Two.\n\n" +
		"say at=c hide=(timers)\nen: Three.\n"
	s, err := New(Options{Texts: assets.Texts, Lang: "en", Motion: "none",
		Lessons: []Source{{"x", text}}})
	require.NoError(t, err)
	assert.Equal(t, "<b>copied</b> from the leader", calloutText(t, s, 760, 460))
	do(t, s, "seek stop=b")
	assert.Regexp(t, `^fenced in`, calloutText(t, s, 760, 460))
	do(t, s, "seek stop=c")
	assert.Empty(t, calloutText(t, s, 760, 460))
}

func TestATransitionPointsAtTheOldAndTheNewLeader(t *testing.T) {
	const text = "lesson id=x screen=replicas\nen: X\n\ncluster brokers=2\n\ntopic t replicas=2\n\n" +
		"kill b1\n\nsay at=a\nen: One.\n\nwait 10s\n\nsay at=b\nen: Two.\n"
	for motion, want := range map[string][]string{"none": nil,
		"full": {"t-0/b1", "t-0/b2"}} {
		s, err := New(Options{Texts: assets.Texts, Lang: "en", Motion: motion,
			Lessons: []Source{{"x", text}}})
		require.NoError(t, err)
		var seen []string
		for i := range 200 {
			beat := draw.Lerp(s.run().StopBeat(0), s.run().StopBeat(1), float32(i)/200)
			for _, c := range s.callouts(s.input(s.run(), beat, shot{size: draw.P(760, 460)})) {
				if c.Highlight > 0 {
					seen = append(seen, c.Objects[slices.IndexFunc(c.Objects,
						func(name string) bool { return strings.HasPrefix(name, "t-0/") })])
				}
			}
		}
		for _, item := range want {
			assert.Contains(t, seen, item)
		}
		assert.Equal(t, want == nil, seen == nil, motion)
	}
}
