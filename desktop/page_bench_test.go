package desktop

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/book/link"
)

const frameTime = time.Second / 60

func benchmarkedApp(b *testing.B, o Options) *App {
	a, err := New(&fakeSystem{}, o)
	require.NoError(b, err)
	a.Frame(1440, 900)
	a.Wait()
	a.Frame(1440, 900)
	return a
}

// BenchmarkChapterText is the time from a click on a chapter to its first frame.
func BenchmarkChapterText(b *testing.B) {
	a := benchmarkedApp(b, Options{Lang: "ru"})
	for _, r := range course.Builtin().Chapters() {
		b.Run(r.ID, func(b *testing.B) {
			for b.Loop() {
				a.book.page = nil
				require.NoError(b, a.openChapter(r, link.Link{}))
				a.Frame(1440, 900)
			}
		})
	}
}

// BenchmarkChapterFigures is the time until the figures of all chapters are open.
func BenchmarkChapterFigures(b *testing.B) {
	a := benchmarkedApp(b, Options{Lang: "ru"})
	for b.Loop() {
		for _, r := range course.Builtin().Chapters() {
			a.book.page = nil
			require.NoError(b, a.openChapter(r, link.Link{}))
			a.Frame(1440, 900)
			a.Wait()
			require.Negative(b, a.book.page.nextFigure())
		}
	}
}

// BenchmarkChapterStills is the time until a chapter has its figures, and in a narrow window its
// stills too, and from a press on a still to its first frame.
func BenchmarkChapterStills(b *testing.B) {
	a := benchmarkedApp(b, Options{Lang: "ru"})
	open := func(width float32) {
		a.book.page = nil
		require.NoError(b, a.openLink(defaultSite+"ru/articles/compaction-bug/"))
		a.Frame(width, laptop.Y)
		a.Wait()
	}
	for name, width := range map[string]float32{"wide": laptop.X, "narrow": phone.X} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				open(width)
			}
		})
	}
	b.Run("press", func(b *testing.B) {
		open(phone.X)
		for b.Loop() {
			require.NoError(b, a.book.page.cues[0].still.Play())
		}
	})
}

// BenchmarkFrame compares a chapter that is scrolled, while its figures play, with a lesson that
// plays.
func BenchmarkFrame(b *testing.B) {
	b.Run("chapter", func(b *testing.B) {
		a := benchmarkedApp(b, Options{Link: "/ru/articles/compaction-bug/"})
		for b.Loop() {
			offset := a.book.page.scroller.Offset
			a.Wheel(800, 400, 0, 10, false)
			if a.book.page.scroller.Offset == offset {
				a.Key("Home")
			}
			a.Tick(frameTime)
			a.Frame(1440, 900)
		}
	})
	b.Run("lesson", func(b *testing.B) {
		a := benchmarkedApp(b, Options{Lang: "ru", Lesson: "deleted-comes-back"})
		for b.Loop() {
			if a.session.Status().AtEnd {
				a.do("begin")
			}
			if a.session.Idle() {
				a.do("next")
			}
			a.Tick(frameTime)
			a.Frame(1440, 900)
		}
	})
}

// BenchmarkIdle is an update of a window in which nothing moves.
func BenchmarkIdle(b *testing.B) {
	for name, link := range map[string]string{"start": "", "chapter": "/en/articles/storage/"} {
		b.Run(name, func(b *testing.B) {
			a := benchmarkedApp(b, Options{Motion: "none", Link: link})
			for b.Loop() {
				a.Tick(0)
				a.Frame(1440, 900)
			}
		})
	}
}
