package desktop

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// fakeSystem has a clipboard and a file dialog unless err is set.
type fakeSystem struct {
	clipboard, chosen, terminal string
	fullscreen                  bool
	err                         error
}

func (s *fakeSystem) ReadClipboard() (string, error)     { return s.clipboard, s.err }
func (s *fakeSystem) Choose(FileRequest) (string, error) { return s.chosen, s.err }
func (s *fakeSystem) Fullscreen() bool                   { return s.fullscreen }
func (s *fakeSystem) SetFullscreen(on bool)              { s.fullscreen = on }
func (s *fakeSystem) Log(text string)                    { s.terminal += text }

func (s *fakeSystem) WriteClipboard(text string) error {
	if s.err == nil {
		s.clipboard = text
	}
	return s.err
}

func (s *fakeSystem) Inspect(Inspector, string, []string) (Inspector, error) {
	return nil, errors.New("no segments found")
}

// user operates the app by what its frames show.
type user struct {
	*App
	t    *testing.T
	os   *fakeSystem
	size draw.Pt
}

func launch(t *testing.T, o Options) *user {
	t.Helper()
	u := &user{t: t, os: &fakeSystem{}, size: draw.P(1440, 900)}
	t.Cleanup(func() { require.NotContains(t, u.os.terminal, "panic:", "a figure has stopped") })
	o.Motion = "none"
	var err error
	u.App, err = New(u.os, o)
	require.NoError(t, err)
	u.look()
	return u
}

func (u *user) look() *draw.Frame {
	u.Wait()
	ticks := 100
	if u.shownPage() != nil { // a figure begins once it has been drawn
		u.Frame(u.size.X, u.size.Y)
		u.Wait() // for the stills that this frame has wanted
		u.Frame(u.size.X, u.size.Y)
		u.tickFigures(0)
		ticks = 600
	}
	for i := 0; i < ticks && !u.Idle() && u.session.Status().Incident == nil; i++ {
		u.Tick(100 * time.Millisecond)
	}
	return u.Frame(u.size.X, u.size.Y)
}

// text is all text on screen.
func (u *user) text() string {
	var words []string
	for _, op := range u.look().Ops {
		words = append(words, strings.Fields(op.Text)...)
	}
	return strings.Join(words, " ")
}

// find returns the topmost control with a label or a command.
func (u *user) find(label string) draw.Box {
	u.t.Helper()
	for _, hit := range slices.Backward(u.look().Hits) {
		if hit.Say == label || hit.Line == label {
			return hit.Box
		}
	}
	u.t.Fatalf("no control %q in: %s", label, u.text())
	return draw.Box{}
}

// wheelTo scrolls the lesson's column down until it shows a control.
func (u *user) wheelTo(label string) {
	u.t.Helper()
	named := func(hit draw.Hit) bool { return hit.Say == label || hit.Line == label }
	for i := 0; i < 100 && !slices.ContainsFunc(u.look().Hits, named); i++ {
		at := u.session.Column().Box.Mid()
		u.Wheel(at.X, at.Y+toolbarHeight, 0, 40, false)
	}
	u.find(label)
}

func (u *user) drag(from, to draw.Pt) {
	u.Pointer(from.X, from.Y, app.PointerMove)
	u.Pointer(from.X, from.Y, app.PointerDown)
	u.look()
	u.Pointer(to.X, to.Y, app.PointerMove)
	u.Pointer(to.X, to.Y, app.PointerUp)
	u.look()
}

func (u *user) click(labels ...string) {
	u.t.Helper()
	for _, label := range labels {
		at := u.find(label).Mid()
		u.drag(at, at)
	}
}

func (u *user) press(chords ...string) {
	for _, chord := range chords {
		u.Key(chord)
		u.look()
	}
}

func (u *user) enter(text string) {
	u.Type(text)
	u.press("Enter")
}

func (u *user) pasteText(text string) {
	u.os.clipboard = text
	u.press("Control+KeyV")
}

func tempFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func fileText(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

const russianLesson = "testdata/orders.lesson"

// plainWords leaves only letters and digits, whatever the markup and the line breaks.
func plainWords(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, text)
}
