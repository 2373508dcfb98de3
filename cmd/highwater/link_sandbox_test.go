//go:build full

package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/migrate"
	"highwater/core/api"
	"highwater/tests/support/released"
	linktext "highwater/text/packed"
	"highwater/viz/app"
)

// mustRun returns what a command prints.
func mustRun(t *testing.T, args ...string) string {
	t.Helper()
	status, out, errs := runWith(args...)
	require.Zero(t, status, "%v: %s", args, errs)
	return out
}

func linkJSON(t *testing.T, link string) (report jsonRun) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(mustRun(t, "run", "-json", "-link", link)), &report))
	return report
}

// shotOf returns what shot prints for a link, and its picture.
func shotOf(t *testing.T, link string, flags ...string) (out, picture string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "f.svg")
	out = mustRun(t, append([]string{"shot", "-link", link, "-o", file}, flags...)...)
	drawn, err := os.ReadFile(file)
	require.NoError(t, err)
	return out, string(drawn)
}

func TestAReleasedLinkToAReplayOpensWithEveryFlag(t *testing.T) {
	link := released.ReadBrowser(t, released.Dir63d0f311).Again
	assert.Regexp(t, `(?s)-- start.*@8s kill b1.*@28s .*-- end`, mustRun(t, "run", "-link", link))
	assert.NotContains(t, mustRun(t, "run", "-link", link, "-until", "start"), "kill b1")
	assert.Contains(t, mustRun(t, "run", "-link", link, "-steps"), "lost")
	own := linkJSON(t, strings.Replace(link, "&again=acks%3Dall", "", 1))
	assert.Positive(t, own.Totals.Lost)
	assert.Equal(t, own, linkJSON(t, link), "the numbers are those of the reader's own history")

	_, picture := shotOf(t, link)
	assert.Contains(t, picture, "acks=all")
	out, _ := shotOf(t, link, "-at", "3")
	assert.Contains(t, out, "step 3 of")
	out, _ = shotOf(t, link, "-ui", "bare", "-at", "0")
	assert.Contains(t, out, "the whole history")
}

func TestALinkStopsInsideALineOfTheClock(t *testing.T) {
	link := "#lesson=lines&at=t/21s500ms&history=" + linktext.Pack(
		"cluster\ntopic t\nproducer p\ntraffic p t every=1s\nclock 1min")
	assert.EqualValues(t, 22, linkJSON(t, link).Totals.Acknowledged, "at 0 s, 1 s … 21 s")
	trace := mustRun(t, "run", "-link", link)
	assert.Contains(t, trace, "@21s500ms")
	assert.NotContains(t, trace, "-- end")
	assert.Contains(t, mustRun(t, "run", "-link", link, "-until", "end"), "-- end")
	out, _ := shotOf(t, link)
	assert.Contains(t, out, "lines at 21s500ms")
}

func TestALinkSkipsTheLinesThatTheSandboxSkipsAndSaysSo(t *testing.T) {
	const history = "cluster brokers=2\nstart b1\nkill b2"
	link := "#lesson=lines&at=end&history=" + linktext.Pack(history)
	for _, flags := range [][]string{nil, {"-steps"}, {"-until", "end"}} {
		assert.Contains(t, mustRun(t, append([]string{"run", "-link", link}, flags...)...),
			"warning: line 2:", flags)
	}
	out, _ := shotOf(t, link)
	assert.Contains(t, out, "warning: line 2:")
	skipped := linkJSON(t, link).SkippedLines
	require.Len(t, skipped, 1)
	assert.Equal(t, 2, skipped[0].Line)

	file := filepath.Join(t.TempDir(), "history.txt")
	require.NoError(t, os.WriteFile(file, []byte(history), 0o666))
	status, _, _ := runWith("shot", file, "-link", "#lesson=lines&at=end", "-o", file+".svg")
	assert.Equal(t, exitUsage, status, "a file is still refused")
}

// reader presses what the page's sandbox offers.
type reader struct {
	*testing.T
	page *app.Session
	dice *rand.Rand
}

func (r reader) pick(lines ...string) string { return lines[r.dice.IntN(len(lines))] }

func (r reader) pickControl(controls ...[]app.Control) string {
	lines := []string{"pause"}
	for _, control := range slices.Concat(controls...) {
		if !control.Off && control.Line != "" {
			lines = append(lines, control.Line)
		}
	}
	return r.pick(lines...)
}

func (r reader) act() {
	status := r.page.Status()
	line := r.pick("steps off", "steps next", "steps next", "steps records")
	sandbox := status.Sandbox
	if status.Turn == nil {
		line = r.pick(r.pickControl(sandbox.Buttons), r.pickControl(sandbox.Buttons),
			r.pickControl(sandbox.Offers), r.pickControl(sandbox.Bar, sandbox.Tools), "do kill b1",
			"wait 12s", fmt.Sprint("rewind share=", r.dice.Float32()), "again acks=1", "guess on",
			"steps records", "type")
	}
	r.Log(line)
	if line == "type" { // a comment, and a line that is skipped once broker 3 runs
		typed := app.Source{Name: "typed", Text: status.History.Text + "\n# a note\nstart b3"}
		require.NoError(r, r.page.OpenLesson(typed))
	} else if err := r.page.Do(line); err != nil {
		r.Log("refused:", err)
	}
	for range r.dice.IntN(30) {
		r.page.Tick(70 * time.Millisecond)
	}
	finishStudy(r.page)
}

// shownTime is that of the reader's own history.
func shownTime(t *testing.T, s *app.Session) api.Time {
	require.NoError(t, closeReplay(s))
	return s.History().Timeline.World(s.Status().Step).Now
}

func TestSeededLinksOfTheSandboxOpenAtTheirMoment(t *testing.T) {
	const games, actions = 16, 7
	starts := []string{"#lesson=lines", "#lesson=sandbox&variant=challenge-loss", "#lesson=lines",
		"#lesson=sandbox&variant=defaults"}
	for seed := range uint64(games) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			page, err := newSessionWith("", app.Options{Chrome: app.Canvas, Sandbox: true})
			require.NoError(t, err)
			require.NoError(t, page.OpenLink(starts[int(seed)%len(starts)]))
			r := reader{t, page, rand.New(rand.NewPCG(seed, 3))}
			for range actions {
				r.act()
				require.NoError(t, page.Do("pause"))
				link := page.Link()
				require.Contains(t, link, fmt.Sprint("&v=", migrate.Version))
				opened, err := readLink(link)
				require.NoError(t, err, link)
				require.Equal(t, page.Status().Compare, opened.Status().Compare, link)
				require.Equal(t, page.Status().Turn != nil, opened.Status().Turn != nil, link)
				if page.Status().Turn == nil && !page.Status().Compare {
					require.Equal(t, shownTime(t, page), shownTime(t, opened), link)
				}
			}
			link := page.Link()
			mustRun(t, "run", "-link", link)
			mustRun(t, "run", "-link", link, "-steps")
			shotOf(t, link)
			report := linkJSON(t, link)
			if page.Status().Turn == nil {
				shownTime(t, page)
				want := runJSON(page.History().Timeline.World(page.Status().Step))
				assert.Equal(t, want.Totals, report.Totals, link)
			}
		})
	}
}

func TestAReleasedLinkToAReplayOpensInThePagesSessionAndGainsAVersion(t *testing.T) {
	page, err := newSessionWith("", app.Options{Chrome: app.Canvas, Sandbox: true})
	require.NoError(t, err)
	require.NoError(t, page.OpenLink(released.ReadBrowser(t, released.Dir63d0f311).Again))
	assert.True(t, page.Status().Compare)
	assert.Regexp(t, `&v=\d+&at=end&.*&again=acks%3Dall$`, page.Link())
	assert.Equal(t, "28s", shownTime(t, page).Since().String())
	assert.Contains(t, page.Status().Sandbox.Verdict, "lost")
}
