package app

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// everyStop opens every lesson in every variant at every stop.
func everyStop(t testing.TB, o Options, do func(name string, s *Session)) {
	s := open(t, o)
	for _, l := range sampleLessons(t, s) {
		require.NoError(t, s.Do("lesson "+l.ID))
		variants := []string{""}
		for _, v := range l.Variants {
			variants = append(variants, v.ID)
		}
		for _, v := range variants[min(1, len(variants)-1):] {
			if v != "" {
				require.NoError(t, s.Do("variant "+v))
			}
			for _, st := range s.Status().Stops {
				require.NoError(t, s.Do("seek stop="+st.ID))
				do(fmt.Sprintf("%s/%s/%s", l.ID, v, st.ID), s)
			}
		}
	}
}

// BenchmarkFrame builds the frame of a playing lesson, as every picture of an animation does, with
// everything around the stage and with the worlds that it needs.
func BenchmarkFrame(b *testing.B) {
	for _, lesson := range []string{"segments", "compaction", "reorder", "deleted-comes-back",
		"consumer-groups", "failover"} {
		b.Run(lesson, func(b *testing.B) {
			s := open(b, Options{Lang: "ru"})
			require.NoError(b, s.Do("lesson "+lesson))
			require.NoError(b, s.Do("begin"))
			b.ReportAllocs()
			for b.Loop() {
				if s.Idle() {
					s.playhead.Beat = 0
					require.NoError(b, s.Do("play"))
				}
				s.Tick(16 * time.Millisecond)
				s.Frame(1440, 900)
			}
		})
	}
}

// BenchmarkSeek jumps to random moments.
func BenchmarkSeek(b *testing.B) {
	s := open(b, Options{})
	require.NoError(b, s.Do("lesson compaction"))
	beat, n := s.run().Plan.Total, 0
	for b.Loop() {
		n = (n*7 + 13) % 101
		s.rest(beat * float32(n) / 101)
		s.Frame(1440, 900)
	}
}

// mirrored is a story of two clusters of three brokers with 10 000 steps, on the screen of copies.
func mirrored(b *testing.B) *Session {
	text := `lesson id=long part=mirroring screen=mirror
ru: Долгая копия
en: A long copy
----

`
	for _, line := range append([]string{"cluster brokers=3 mirror.version=1",
		"cluster brokers=3 mirror.version=1", "topic orders replicas=3",
		"producer app batch.size=1",
		"mirror a-to-b create from=1 on=2", "mirror a-to-b start topics=(orders)", "wait 1s"},
		slices.Repeat([]string{"send app orders count=50 key=k%d size=100", "wait 1s"}, 40)...) {
		text += line + "\n----\n\n"
	}
	s, err := New(Options{Lang: "ru", Texts: assets.Texts,
		Lessons: []Source{{Name: "long.lesson", Text: text}}})
	require.NoError(b, err)
	require.Greater(b, s.run().Timeline.Len(), 10_000)
	return s
}

// BenchmarkMirror is what a reader waits for in a long story of two clusters: a jump to any moment,
// and each picture that plays on from it.
func BenchmarkMirror(b *testing.B) {
	s := mirrored(b)
	b.Run("seek", func(b *testing.B) {
		n := 7
		for b.Loop() {
			n = (n + 6151) % s.run().Timeline.Len()
			s.run().Timeline.World(n)
		}
	})
	b.Run("frame", func(b *testing.B) {
		b.ReportAllocs()
		s.rest(s.run().Plan.Total / 2)
		require.NoError(b, s.Do("play"))
		s.Frame(1440, 900) // the first one reads the whole story
		for b.Loop() {
			s.Tick(time.Millisecond)
			s.Frame(1440, 900)
		}
	})
}

// BenchmarkStatus makes the record that the page gets, at rest.
func BenchmarkStatus(b *testing.B) {
	s := open(b, Options{Lang: "ru"})
	require.NoError(b, s.Do("lesson compaction"))
	require.NoError(b, s.Do("seek stop=second"))
	b.ReportAllocs()
	for b.Loop() {
		s.changed()
		s.Status()
	}
}
