//go:build full

package browser

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// remote is a browser that is not Chromium, driven by a few commands of WebDriver.
type remote struct {
	t   *testing.T
	run func(command string, params map[string]any) (json.RawMessage, error)
}

func (r *remote) visit(url string) {
	r.t.Helper()
	_, err := r.run("navigate", map[string]any{"url": url})
	require.NoError(r.t, err)
}

// ask evaluates an expression in the page.
func (r *remote) ask(expression string) string {
	r.t.Helper()
	v, err := r.run("script", map[string]any{"script": "return String(" + expression + ")",
		"args": []any{}})
	require.NoError(r.t, err, expression)
	var text string
	require.NoError(r.t, json.Unmarshal(v, &text), "%s: %s", expression, v)
	return text
}

func (r *remote) await(what, expression string) {
	r.t.Helper()
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(time.Second / 10) {
		if r.ask("!!("+expression+")") == "true" {
			return
		}
	}
	require.Fail(r.t, "waited in vain", "for %s: %s", what, expression)
}

// begin starts a program that ends with the test.
func begin(t *testing.T, env []string, name string, args ...string) {
	t.Helper()
	cmd := child.Command(name, args...)
	cmd.Env = append(os.Environ(), env...)
	// Its children inherit this pipe, so Wait also waits for those that may still write files.
	cmd.Stderr, cmd.WaitDelay = io.Discard, 10*time.Second
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
}

// needs finds a program, or leaves the test out; where all tests are asked for it is missed.
func needs(t *testing.T, names ...string) string {
	t.Helper()
	path := find(names...)
	require.NotEmpty(t, path, "there is no %s; run tests/tools/install", names[0])
	return path
}

// firefox is spoken to in its own protocol, Marionette: length, colon, and a JSON array of kind,
// number, command and parameters; the answer has an error and a result in their place.
func firefox(t *testing.T) *remote {
	path := needs(t, "firefox-esr", "firefox")
	home := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(home, "user.js"),
		[]byte(`user_pref("marionette.port", 0);`), 0o600))
	// A session bus would start xdg-document-portal, which outlives Firefox, and mounts a file
	// system in the home that the test has to remove.
	env := []string{"HOME=" + home, "DBUS_SESSION_BUS_ADDRESS=disabled:",
		"MOZ_HEADLESS_WIDTH=1440", "MOZ_HEADLESS_HEIGHT=900"}
	begin(t, env, path, "--headless", "--marionette", "--no-remote", "--profile", home)
	var port []byte
	require.Eventually(t, func() bool {
		port, _ = os.ReadFile(filepath.Join(home, "MarionetteActivePort"))
		return len(port) > 0
	}, patience, 50*time.Millisecond, "Firefox does not listen")
	conn, err := net.DialTimeout("tcp", "127.0.0.1:"+strings.TrimSpace(string(port)), patience)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	in := bufio.NewReader(conn)
	read := func(to any) error {
		size, err := in.ReadString(':')
		if err != nil {
			return err
		}
		n, err := strconv.Atoi(strings.TrimSuffix(size, ":"))
		if err != nil {
			return err
		}
		text := make([]byte, n)
		if _, err = io.ReadFull(in, text); err != nil {
			return err
		}
		return json.Unmarshal(text, to)
	}
	require.NoError(t, conn.SetDeadline(time.Now().Add(patience)))
	require.NoError(t, read(&map[string]any{}), "its greeting")
	names := map[string]string{"session": "WebDriver:NewSession", "navigate": "WebDriver:Navigate",
		"script": "WebDriver:ExecuteScript", "actions": "WebDriver:PerformActions",
		"resize": "WebDriver:SetWindowRect"}
	r := &remote{t: t, run: func(command string, params map[string]any) (json.RawMessage, error) {
		text, err := json.Marshal([]any{0, 1, names[command], params})
		if err != nil {
			return nil, err
		}
		if err := conn.SetDeadline(time.Now().Add(patience)); err != nil {
			return nil, err
		}
		if _, err = fmt.Fprintf(conn, "%d:%s", len(text), text); err != nil {
			return nil, err
		}
		var answer [4]json.RawMessage
		if err := read(&answer); err != nil || string(answer[2]) != "null" {
			return nil, fmt.Errorf("%s: %w %s", command, err, answer[2])
		}
		var result struct{ Value json.RawMessage }
		return result.Value, json.Unmarshal(answer[3], &result)
	}}
	_, err = r.run("session", map[string]any{})
	require.NoError(t, err)
	return r
}

// webkit is spoken to through WebKitGTK's driver, which serves WebDriver by HTTP.
func webkit(t *testing.T) *remote {
	path := needs(t, "WebKitWebDriver")
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	port := l.Addr().(*net.TCPAddr).Port
	require.NoError(t, l.Close())
	begin(t, []string{"WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS=1"}, path,
		"--port="+fmt.Sprint(port))
	at := fmt.Sprintf("http://127.0.0.1:%d/session", port)
	driver := &http.Client{Timeout: patience}
	paths := map[string]string{"session": "", "navigate": "/url", "script": "/execute/sync",
		"actions": "/actions", "resize": "/window/rect"}
	r := &remote{t: t, run: func(command string, params map[string]any) (json.RawMessage, error) {
		text, err := json.Marshal(params)
		if err != nil {
			return nil, err
		}
		answer, err := driver.Post(at+paths[command], "application/json", bytes.NewReader(text))
		if err != nil {
			return nil, err
		}
		defer answer.Body.Close()
		var result struct{ Value json.RawMessage }
		if err := json.NewDecoder(answer.Body).Decode(&result); err != nil {
			return nil, err
		}
		if answer.StatusCode != http.StatusOK {
			return nil, fmt.Errorf("%s: %s", command, result.Value)
		}
		return result.Value, nil
	}}
	var session struct{ SessionID string }
	require.Eventually(t, func() bool {
		v, err := r.run("session", map[string]any{"capabilities": map[string]any{}})
		if err != nil {
			t.Log(err)
		}
		return err == nil && json.Unmarshal(v, &session) == nil
	}, patience, 500*time.Millisecond, "WebKit does not begin a session")
	at += "/" + session.SessionID
	t.Cleanup(func() {
		request, _ := http.NewRequest(http.MethodDelete, at, nil)
		if answer, err := driver.Do(request); err == nil {
			_ = answer.Body.Close()
		}
	})
	return r
}

// TestOtherBrowsers: in every engine the front door opens, a lesson plays to its next stop, and
// scenes and a machine can be played in an article.
func TestOtherBrowsers(t *testing.T) {
	post := publishPlayable(t)
	for name, start := range map[string]func(*testing.T) *remote{
		"Firefox/": firefox, "AppleWebKit/": webkit,
	} {
		t.Run(strings.Trim(name, "/"), func(t *testing.T) {
			r := start(t)
			require.Contains(t, r.ask("navigator.userAgent"), name)
			r.visit(siteURL + "en/articles/basics/")
			r.await("the figure", firstFigure+" !== null")
			r.ask(firstFigure + `.scrollIntoView({ behavior: "instant" }) ?? ""`)
			const move = `.shadowRoot?.querySelector(".moves button")`
			r.await("its first move", "!!"+firstFigure+move)
			r.ask(firstFigure + move + `.click() ?? ""`)
			r.await("the recording to play on", firstFigure+
				`.shadowRoot.querySelector(".row .slider").getAttribute("aria-valuenow") > 1`)
			assert.Regexp(t, `^rgb\(\d`, r.ask(`getComputedStyle(`+firstFigure+
				`.shadowRoot.querySelector("text")).fill`), "a colour from a CSS variable")
			r.pageThrough()
			r.visit(siteURL + "en/compaction/#at=before&ui=player")
			r.await("first picture", loaded)
			assert.Equal(t, "before", r.ask("highwater.last.stop"))
			r.ask(`highwater.say("play")`)
			r.await("the next stop", `highwater.last.stop === "guess" && !highwater.last.playing`)
			assert.NotEmpty(t, r.ask(`document.querySelector("#question .asked").textContent`))
			r.visit(example(t))
			r.await("a figure", `document.querySelector("highwater-figure").ready`)
			r.visit(post)
			r.playCards()
			r.playHandle()
			r.playMachine()
			r.flickThrough()
		})
	}
}
