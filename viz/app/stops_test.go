//go:build full

package app

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
)

// TestAnotherValueKeepsWhatTheReaderDid: his commands belong to the old values; it is said, and
// undo leads back to them, also over several values.
func TestAnotherValueKeepsWhatTheReaderDid(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson segments", "seek stop=roll", "produce app events count=3 size=100",
		"produce app events count=2 size=100")
	mine := s.Status()
	require.Len(t, mine.Fork.Lines, 2)
	do(t, s, "set codec=lz4", "set codec=zstd")
	other := s.Status()
	assert.Nil(t, other.Fork)
	assert.Contains(t, other.Left, "2 commands")
	assert.Contains(t, other.Said, "2 commands")
	require.True(t, other.CanUndo)
	do(t, s, "undo", "undo")
	assert.Equal(t, mine.Fork, s.Status().Fork)
	assert.Equal(t, mine.Link, s.Status().Link)
	assert.Empty(t, s.Status().Left)
	do(t, s, "redo")
	assert.Equal(t, other.Stop, s.Status().Stop)
	do(t, s, "undo", "future")
	assert.Nil(t, s.Status().Fork)
	assert.False(t, s.Status().CanUndo)
}

// TestAVariantWinsOverOwnValues: whoever has tried another value and then chooses a variant gets
// that variant, and no variant is shown as chosen whose values are not in force.
func TestAVariantWinsOverOwnValues(t *testing.T) {
	s := open(t, Options{})
	chosen := func() (out []string) {
		for _, v := range s.Status().Variants {
			if v.On {
				out = append(out, v.ID)
			}
		}
		return out
	}
	do(t, s, "lesson segments", "set codec=zstd")
	assert.Empty(t, chosen())
	do(t, s, "variant snappy")
	assert.Equal(t, []string{"snappy"}, chosen())
	assert.Empty(t, s.run().Settings)
}

// TestTheComparisonIsInTheLink: two variants beside each other open as two.
func TestTheComparisonIsInTheLink(t *testing.T) {
	s, o := open(t, Options{}), open(t, Options{})
	do(t, s, "lesson segments", "compare", "seek stop=roll")
	link := s.Status().Link
	require.NoError(t, o.OpenLink(link))
	assert.True(t, o.Status().Compare)
	assert.Equal(t, link, o.Status().Link)
	require.Error(t, o.OpenLink(strings.Replace(link, "compare=snappy", "compare=lzz", 1)))
	assert.False(t, o.Status().Compare)
}

// TestWhatIsAnnounced: to those who do not see the marks it is said what was right; that a history
// of one's own begins is said too, and without motion, what came of it.
func TestWhatIsAnnounced(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson segments", "seek stop=guess", "answer guess 1")
	assert.Regexp(t, `^Not quite. Your answer: .+\. The right answer: .+\. .+`, s.Status().Said)
	do(t, s, "answer guess 3")
	assert.Regexp(t, `^Correct: .+\. .+`, s.Status().Said)
	do(t, s, "produce app events count=3 size=100")
	said := s.Status().Said
	assert.Contains(t, said, "You ran produce app events count=3 size=100.")
	assert.Contains(t, said, plain(s.tell(s.run(), s.run().Timeline.Len())))
}

// TestTheSentenceLightsUpTheStage: what the lesson points at shines while its stop is shown; a word
// under the pointer makes what it names shine instead; the thing under the pointer is known by
// name.
func TestTheSentenceLightsUpTheStage(t *testing.T) {
	text, err := fs.ReadFile(assets.Lessons(), "deleted-comes-back.lesson")
	require.NoError(t, err)
	focused := strings.Replace(string(text), "at=deleted", "at=deleted focus=b1/accounts-0/2", 1)
	s, err := New(Options{Lessons: []Source{{Name: "deleted-comes-back.lesson", Text: focused}},
		Texts: assets.Texts, Motion: "none"})
	require.NoError(t, err)
	do(t, s, "seek stop=deleted")
	assert.Equal(t, []string{"accounts-0/b1/2"}, s.lit())
	plainOps := len(s.Frame(1440, 900).Ops)
	assert.Contains(t, s.Status().Named, "alice")
	do(t, s, "hover bob")
	assert.Len(t, s.lit(), 3, "the key's record on every broker")
	assert.Greater(t, len(s.Frame(1440, 900).Ops), plainOps)
	do(t, s, "hover")
	assert.Equal(t, []string{"accounts-0/b1/2"}, s.lit())
	do(t, s, "hover accounts-0/b3/0")
	assert.Contains(t, s.Over(), "alice")
	do(t, s, "hover", "seek 2")
	assert.Empty(t, s.lit(), "between stops the events themselves are seen")
}

// TestTheTranscriptIsTheLesson: read from top to bottom it says all that the lesson says and asks.
func TestTheTranscriptIsTheLesson(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson retention")
	said := 0
	for _, i := range s.Status().Transcript {
		assert.NotEmpty(t, i.Text)
		if i.Stop {
			assert.Equal(t, "seek stop="+s.run().Stops[said].ID, i.Line)
			said++
		}
	}
	assert.Equal(t, len(s.run().Stops), said)
}

// TestPlayPausesAtEveryStop: whatever the rate of pictures, at whatever speed and however uneven,
// playing rests at each stop of a lesson, one after the other.
func TestPlayPausesAtEveryStop(t *testing.T) {
	s := open(t, Options{})
	stories := slices.DeleteFunc(slices.Clone(allLessons(t, s)), (*lesson.Lesson).IsMachine)
	rapid.Check(t, func(rt *rapid.T) {
		l := rapid.SampledFrom(stories).Draw(rt, "lesson")
		require.NoError(rt, s.Do("lesson "+l.ID))
		require.NoError(rt, s.Do("begin"))
		speed := rapid.SampledFrom([]string{"1/2", "1", "4"}).Draw(rt, "speed")
		require.NoError(rt, s.Do("speed "+speed))
		rate := rapid.SampledFrom([]float64{10, 24, 30, 60, 75, 120, 144}).Draw(rt, "rate")
		jitter := rapid.SampledFrom([]float64{0, 0.03, 0.3}).Draw(rt, "jitter")
		uneven := rapid.SliceOfN(rapid.Float64Range(-1, 1), 16, 16).Draw(rt, "uneven")
		for i := s.run().StopAt(0) + 1; i < len(s.run().Stops); i++ {
			if s.run().Aside(i) {
				continue
			}
			require.NoError(rt, s.Do("play"))
			for n := 0; !s.Idle(); n++ {
				frame := (1 + jitter*uneven[n%len(uneven)]) / rate
				s.Tick(time.Duration(frame * float64(time.Second)))
			}
			require.Equal(rt, s.run().Stops[i].ID, s.Status().Stop)
			require.Equal(rt, s.run().StopBeat(i), s.playhead.Beat)
		}
	})
}

func TestALessonEndsWithoutLeadingOnOrSolvingItsTask(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, l := range allLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		st := s.Status()
		assert.Equal(t, len(st.Stops) == 1, st.AtEnd, l.ID)
		require.Equal(t, s.run().Live() && !l.IsMachine(), st.Route == nil, l.ID)
		do(t, s, "seek stop="+st.Stops[len(st.Stops)-1].ID)
		assert.True(t, s.Status().AtEnd, l.ID)
		assert.Equal(t, "next", s.nextControl().Line, l.ID)
		assert.True(t, len(s.goals()) == 0 || s.takeaway() == "", l.ID)
	}
}

func TestALessonsPageOffersTheMovesOfItsScenes(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, l := range allLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		if s.run().Live() {
			continue
		}
		for i, stop := range s.run().Stops {
			for n := range stop.Moves {
				link := "#lesson=" + l.ID + "&at=" + stop.ID
				require.NoError(t, s.OpenLink(link))
				require.Len(t, s.Status().TaskActions, len(stop.Moves), link)
				f := s.Frame(1280, 800)
				require.Len(t, s.output.moves, len(stop.Moves), link)
				move := s.output.moves[n]
				to := move.Targets[len(move.Targets)-1]
				from := *cmp.Or(move.Grip, &to)
				s.Pointer((from[0]+from[2]/2)*f.W, (from[1]+from[3]/2)*f.H, PointerDown)
				assert.Equal(t, move.Line,
					s.Pointer((to[0]+to[2]/2)*f.W, (to[1]+to[3]/2)*f.H, PointerUp), link)
				assert.Equal(t, i+1, s.Status().StopIndex, link)
				assert.False(t, s.experimenting(), link)
			}
		}
	}
}

func TestTheTakeawayFollowsTheSolution(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson deleted-comes-back", "seek stop=free")
	shown := 0
	for _, move := range s.Status().TaskActions {
		do(t, s, move.Line)
		settle(t, s)
		if assert.Equal(t, s.solved(), s.takeaway() != "", move.Line); s.solved() {
			shown++
		}
		do(t, s, "undo")
	}
	assert.Equal(t, 1, shown)
}
