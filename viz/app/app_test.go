package app

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app/player"
)

var readSources = sync.OnceValues(func() (out []Source, err error) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	for _, name := range files {
		text, err := fs.ReadFile(assets.Lessons(), name)
		if err != nil {
			return nil, err
		}
		out = append(out, Source{name, string(text)})
	}
	return out, err
})

// sources are the lessons that ship.
func sources(t testing.TB) []Source {
	all, err := readSources()
	require.NoError(t, err)
	return slices.Clone(all)
}

// shared lets a lesson be played once for all tests, which therefore must not run in parallel.
var shared struct {
	library  player.Library
	lastUser *testing.T
}

// sharedRuns is enough for every variant and slider of every lesson.
const sharedRuns = 1024

// open starts a session with the lessons that ship, and with an author's machine if it starts with
// one. A test's first session uses the runs that earlier tests have played. Any further one, with
// which the test may compare it, plays its own, and so does a benchmark's.
func open(t testing.TB, o Options) *Session {
	o.Lessons, o.Texts, o.DeferParsing = sources(t), assets.Texts, true
	own, notOwn := os.ReadFile("../../tests/testdata/machines/" + o.Start + ".lesson")
	if notOwn == nil {
		o.Lessons = append(o.Lessons, Source{Name: o.Start + ".lesson", Text: string(own)})
	}
	library, err := newLibrary(o)
	require.NoError(t, err)
	if test, isTest := t.(*testing.T); isTest && test != shared.lastUser && notOwn != nil {
		test.Setenv("HIGHWATER_SHARED_RUNS", "1") // package testing then refuses t.Parallel
		if shared.lastUser == nil {
			shared.library = library
			shared.library.RunsKept = sharedRuns
		}
		library, shared.lastUser = shared.library, test
	}
	s, err := newSession(o, library)
	require.NoError(t, err)
	return s
}

// TestOpens: a session begins at the first stop of the first lesson.
func TestOpens(t *testing.T) {
	s := open(t, Options{})
	st := s.Status()
	require.NotEmpty(t, st.Stop)
	require.NotEmpty(t, st.Caption)
	require.NotNil(t, s.Frame(1440, 900))
}

func plainSpaces(text string) string { return strings.Join(strings.Fields(plain(text)), " ") }
