//go:build full

package ebit

import (
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop"
	"highwater/tests/support/child"
)

// x11 drives the desktop app with real X events, on a private display with a window manager.
type x11 struct {
	t               *testing.T
	env             []string
	binary, screen  string
	home, window    string
	stopApplication func() error
}

func newX11(t *testing.T) *x11 {
	x := &x11{t: t, home: t.TempDir()}
	// PATH gets only these tools, so the app falls back to its own file dialog.
	for _, tool := range []string{"xdotool", "xclip", "setxkbmap", "openbox"} {
		path, err := exec.LookPath(tool)
		require.NoError(t, err, "run tests/tools/install")
		require.NoError(t, os.Symlink(path, filepath.Join(x.home, tool)))
	}
	display, screen := ownDisplay(t)
	x.binary, x.screen = buildDesktop(t, ""), screen
	x.env = []string{"DISPLAY=" + display, "HOME=" + x.home, "PATH=" + x.home, "LANG=C.UTF-8"}
	require.NoError(t, x.command("setxkbmap", "us,ru").Run())
	x.start("openbox")
	x.await("the window manager", func() bool { // it answers requests
		x.output("xdotool", "set_num_desktops", "7")
		return x.output("xdotool", "get_num_desktops") == "7"
	})
	return x
}

func (x *x11) command(name string, args ...string) *exec.Cmd {
	cmd := child.Command(name, args...)
	cmd.Env = x.env
	return cmd
}

// output is empty if the query fails, as it does until its subject exists.
func (x *x11) output(name string, args ...string) string {
	out, _ := x.command(name, args...).Output()
	return strings.TrimSpace(string(out))
}

func (x *x11) start(name string, args ...string) (stop func() error) {
	cmd := x.command(name, args...)
	require.NoError(x.t, cmd.Start())
	x.t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	return func() error {
		require.NoError(x.t, cmd.Process.Signal(os.Interrupt))
		return cmd.Wait()
	}
}

func (x *x11) await(what string, done func() bool) {
	x.t.Helper()
	deadline := time.Now().Add(2 * time.Minute)
	for ; !done(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			x.t.Fatalf("waiting for %s; title %q, settings %s", what, x.title(), x.settings())
		}
	}
}

func (x *x11) launch(args ...string) {
	x.stopApplication = x.start(x.binary, args...)
	x.await("the window", func() bool { return strings.HasSuffix(x.title(), "Highwater") })
	x.window = x.output("xdotool", "getactivewindow")
}

func (x *x11) title() string { return x.output("xdotool", "getactivewindow", "getwindowname") }

func (x *x11) settings() string {
	text, _ := os.ReadFile(filepath.Join(x.home, ".config", "highwater", "desktop.json"))
	return string(text)
}

func (x *x11) send(args ...string) *x11 {
	require.NoError(x.t, x.command("xdotool", args...).Run())
	return x
}

func (x *x11) key(name string) *x11 { return x.send("key", name) }

// enter types without pauses, so that many keys arrive in one update.
func (x *x11) enter(text string) *x11 { return x.send("type", "--delay", "0", text).key("Return") }

// click presses the control that has this label in the twin, an app in the same state.
func (x *x11) click(twin *desktop.App, label string) *x11 {
	twin.Wait()
	for _, hit := range twin.Frame(1440, 900).Hits {
		at := hit.Box.Mid()
		if hit.Say == label {
			return x.send("mousemove", "--window", x.window, strconv.Itoa(int(at.X)),
				strconv.Itoa(int(at.Y)), "click", "1")
		}
	}
	x.t.Fatalf("no control %q", label)
	return x
}

func (x *x11) titled(prefix string) {
	x.t.Helper()
	x.await(prefix, func() bool { return strings.HasPrefix(x.title(), prefix) })
}

func (x *x11) remembers(text string) {
	x.t.Helper()
	x.await(text, func() bool { return strings.Contains(x.settings(), text) })
}

func (x *x11) sized(size string) {
	x.t.Helper()
	x.await(size, func() bool {
		return strings.HasSuffix(x.output("xdotool", "getwindowgeometry", x.window), size)
	})
}

func (x *x11) blanked(want bool) {
	x.t.Helper()
	x.await("blanking", func() bool {
		picture, _ := window(readXWD(x.t, x.screen))
		return (picture == nil) == want
	})
}

func TestDesktopWithRealInput(t *testing.T) {
	x := newX11(t)
	x.launch("-motion", "none")
	start, err := desktop.New(nil, desktop.Options{})
	require.NoError(t, err)
	x.click(start, "Русский").remembers(`"lang": "ru"`)
	x.enter("песочница").titled("Песочница")

	// A Russian-only lesson, through the file dialog.
	lesson, err := filepath.Abs("../../../desktop/testdata/orders.lesson")
	require.NoError(t, err)
	x.key("ctrl+o").titled("Открыть файл")
	x.enter(lesson).titled("Заказы на двух брокерах")

	// A presenter's remote.
	x.key("F5").sized("1600x1000")
	x.key("Next").remembers("at=second")
	x.key("period").blanked(true)
	x.key("b").blanked(false)
	x.key("Prior").remembers("at=setting")
	x.key("Escape").sized("1440x900")

	// The console, and a link that carries its command through the system's clipboard.
	x.send("keydown", "ctrl", "key", "1").titled("Консоль")
	x.send("keyup", "--delay", "0", "ctrl", "type", "--delay", "0", "produce ") // not Ctrl+O
	x.enter("shop orders key=ёжик value=оплачен").
		remembers("produce shop orders key=ёжик value=оплачен")
	x.remembers("&j=")
	x.key("ctrl+c").await("the link", func() bool {
		return strings.HasPrefix(x.output("xclip", "-o", "-selection", "clipboard"),
			"http://127.0.0.1:8080/#lesson=orders&j=")
	})
	x.enter("lesson reorder").remembers("lesson=reorder")
	x.key("ctrl+1").await("the console to close", func() bool {
		return !strings.HasPrefix(x.title(), "Консоль")
	})
	x.key("ctrl+v").remembers("lesson=orders&j=")

	picture := filepath.Join(x.home, "заказы.png")
	x.key("ctrl+s").titled("Сохранить")
	x.enter(picture).await("the picture", func() bool {
		data, _ := os.ReadFile(picture)
		_, err := png.Decode(strings.NewReader(string(data)))
		return err == nil
	})
	x.key("ctrl+equal").remembers(`"textSize": 125`)
	require.NoError(t, x.stopApplication())
	x.await("the window to close", func() bool { return x.title() == "" })

	// The next run offers to continue, in the saved language and text size.
	x.launch()
	start, err = desktop.New(nil, desktop.Options{
		SettingsFile: filepath.Join(x.home, ".config", "highwater", "desktop.json")})
	require.NoError(t, err)
	x.click(start, "Продолжить").titled("Заказы на двух брокерах")
	x.key("ctrl+q").await("the window to close", func() bool { return x.title() == "" })
	assert.Contains(t, x.settings(), "lesson=orders&j=")
}

func TestWindowShortcutsFollowTheLayout(t *testing.T) {
	x := newX11(t)
	history := filepath.Join(x.home, "history.txt")
	// These are X11's codes of the keys that a US keyboard calls Q, W, E, Y, A, Z and X.
	const q, w, edit, y, a, z, cut = "24", "25", "26", "29", "38", "52", "53"
	for _, layout := range []struct{ name, selectAll, undo string }{
		{name: "fr", selectAll: q, undo: w},
		{name: "de", selectAll: a, undo: y},
		{name: "ru", selectAll: a, undo: z},
	} {
		lastLine := "topic in-" + layout.name
		require.NoError(t, os.WriteFile(history, []byte("# Mine\ncluster\n"+lastLine), 0o600))
		require.NoError(t, x.command("setxkbmap", layout.name).Run())
		x.launch("-lang", "en", history)
		x.await("the history", func() bool { return strings.Contains(x.title(), "Mine") })
		x.send("keydown", "ctrl", "key", edit).await("the cut lines", func() bool {
			x.key(layout.selectAll).key(cut) // the keys of one update lose their order
			return strings.Contains(x.output("xclip", "-o", "-selection", "clipboard"), lastLine)
		})
		require.NotContains(t, x.settings(), lastLine)
		x.await("the lines as a draft", func() bool {
			return strings.Contains(x.key(layout.undo).settings(), lastLine)
		})
		x.send("keyup", "ctrl")
		require.NoError(t, x.stopApplication())
		x.await("the window to close", func() bool { return x.title() == "" })
	}
}

func TestWindowSignsFollowTheLayout(t *testing.T) {
	x := newX11(t)
	require.NoError(t, x.command("setxkbmap", "fr").Run())
	x.launch("-lang", "en", "-lesson", "reorder")
	const altGr, seven = "108", "16" // together they write a backquote
	x.send("keydown", altGr, "key", seven, "keyup", altGr).titled("Console")
}
