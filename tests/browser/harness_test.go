//go:build full

package browser

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// siteURL and browser serve all tests.
var (
	siteURL string
	browser context.Context
)

func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	// The headless shell has the same engine without the browser's own interface, and costs less.
	chromium := find("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
	if chromium == "" {
		fmt.Fprintln(os.Stderr, "there is no Chromium here; run tests/tools/install")
		return 1
	}
	stop, err := serve()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer stop()
	defer func() { _ = os.RemoveAll(releaseDir) }()
	ctx, cancel, err := launch(chromium)
	if err != nil {
		fmt.Fprintln(os.Stderr, "starting Chromium:", err)
		return 1
	}
	defer cancel()
	browser = ctx
	return m.Run()
}

func find(names ...string) string {
	for _, n := range names {
		if path, err := exec.LookPath(n); err == nil {
			return path
		}
	}
	return ""
}

// serve runs the very command that a reader runs.
func serve() (stop func(), err error) {
	if siteURL = os.Getenv("HIGHWATER_SITE"); siteURL != "" {
		return func() {}, nil
	}
	bin := os.TempDir() + "/highwater-site-" + fmt.Sprint(os.Getpid())
	build := child.Command("go", "build", "-o", bin, "./cmd/wasm")
	build.Dir = "../.."
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("building cmd/wasm: %w\n%s", err, out)
	}
	cmd := child.Command(bin, "-addr", "127.0.0.1:0")
	cmd.Dir, cmd.Stderr = "../..", os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	stop = func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		_ = os.Remove(bin)
	}
	for s := bufio.NewScanner(out); s.Scan(); {
		if m := regexp.MustCompile(`http://[^/]+/`).FindString(s.Text()); m != "" {
			siteURL = m
			if err := requestModules(); err != nil {
				stop()
				return nil, err
			}
			return stop, nil
		}
	}
	stop()
	return nil, fmt.Errorf("cmd/wasm ended without telling an address")
}

// requestModules has the server compile every module now, which no test has the patience for.
func requestModules() error {
	for _, name := range []string{"en/open/", "en/files/"} {
		page, err := httpBody(siteURL + name)
		if err != nil {
			return err
		}
		for _, module := range regexp.MustCompile(`a/[^"]+\.wasm`).FindAll(page, -1) {
			if _, err := httpBody(siteURL + string(module)); err != nil {
				return err
			}
		}
	}
	return nil
}

func httpBody(url string) ([]byte, error) {
	response, err := http.Get(url)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s\n%s", url, response.Status, body)
	}
	return body, err
}

func launch(chromium string) (context.Context, context.CancelFunc, error) {
	dir, err := os.MkdirTemp("", "highwater-chromium-")
	if err != nil {
		return nil, nil, err
	}
	flag.Parse()
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(chromium), chromedp.UserDataDir(dir),
		chromedp.Flag("no-sandbox", os.Geteuid() == 0), // the sandbox refuses to run as root
		// Compositing the page on an emulated GPU costs far more than doing it in software.
		chromedp.Flag("disable-gpu-compositing", true),
		// Otherwise each window starts extra renderers, some for the browser's own toolbar.
		chromedp.Flag("disable-features", "Translate,InitialWebUI,PreloadTopChromeWebUI,"+
			"WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,WebUIReloadButton,"+
			"SpareRendererForSitePerProcess"),
		chromedp.Flag("use-gl", "angle"), chromedp.Flag("use-angle", "swiftshader"),
		chromedp.Flag("enable-unsafe-swiftshader", true),
		chromedp.Flag("disable-quic", true), chromedp.WindowSize(1440, 900))
	if flag.Lookup("test.bench").Value.String() == "" { // benchmarks measure what a reader pays
		// Tabs in one process share a compiled module, which halves the cost of loading the player.
		// A test ends before optimizing pays off, except in the hottest functions.
		options = append(options, chromedp.Flag("process-per-site", true),
			chromedp.Flag("js-flags", "--wasm-tiering-budget=130000000"))
	}
	alloc, end := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, cancel := chromedp.NewContext(alloc)
	stop := func() {
		cancel()
		end()
		_ = os.RemoveAll(dir)
	}
	if err := attach(ctx, cancel); err != nil {
		stop()
		return nil, nil, err
	}
	return ctx, stop, nil
}

// tab is one page in the browser, with what it said and asked for.
type tab struct {
	t     testing.TB
	ctx   context.Context
	close context.CancelFunc
	// patience is how long one call to the browser may take.
	patience time.Duration

	mu       sync.Mutex
	console  []string // errors and warnings
	requests []string
	expected []string // parts of console messages that a test provokes
}

// setup is how a tab looks at the page.
type setup struct {
	w, h   int
	scale  float64
	touch  bool
	media  map[string]string // "prefers-color-scheme": "dark"
	before string            // script that runs before those of the page
	canvas bool              // the browser names a graphics card, so the page does not use SVG
	pixels bool              // every frame is drawn, and WebGL fills the canvas; see emptyDraws
}

// hardware makes the browser name a graphics card, so that the page draws on its canvas.
const hardware = `
	const ask = WebGL2RenderingContext.prototype.getParameter;
	WebGL2RenderingContext.prototype.getParameter = function (name) {
		return name === 0x9246 ? "A graphics card" : ask.call(this, name);
	};`

// asksForCanvas keeps a page from starting with the SVG player that an earlier test has loaded.
const asksForCanvas = `
	if (origin !== "null" && parent === window) sessionStorage["highwater.renderer"] = "canvas";`

// newTab opens an empty tab, for a test of how a page loads; other tests use warm. At the end of
// the test it must not have complained about anything nor have asked anybody else for anything.
func newTab(t testing.TB, s setup) *tab {
	t.Helper()
	p := openTab(t, s)
	t.Cleanup(func() {
		p.check()
		p.close()
	})
	return p
}

func openTab(t testing.TB, s setup) *tab {
	t.Helper()
	p := &tab{t: t, patience: patience}
	p.ctx, p.close = chromedp.NewContext(browser)
	require.NoError(t, attach(p.ctx, p.close), "opening a tab")
	p.listen()
	p.resize(s)
	p.emulateMedia(s.media)
	if s.canvas {
		s.before = hardware + asksForCanvas + s.before
	}
	if !s.pixels && os.Getenv("HIGHWATER_LOOK") == "" {
		s.before = emptyDraws + lowFrameRate + s.before
	}
	call(p, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: frameCounter + s.before})
	return p
}

// emulateMedia sets what the system prefers, also while the page is open.
func (p *tab) emulateMedia(media map[string]string) {
	p.t.Helper()
	var features []*emulation.MediaFeature
	for name, value := range media {
		features = append(features, &emulation.MediaFeature{Name: name, Value: value})
	}
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
}

func (p *tab) resize(s setup) {
	p.t.Helper()
	if s.w == 0 {
		s.w, s.h = 1440, 900
	}
	if s.scale == 0 {
		s.scale = 1
	}
	call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width: int64(s.w), Height: int64(s.h), DeviceScaleFactor: s.scale, Mobile: s.touch})
	call(p, emulation.SetTouchEmulationEnabled,
		emulation.SetTouchEmulationEnabledParams{Enabled: s.touch})
	p.afterFrames(2)
}

func (p *tab) listen() {
	requests := chromedp.Events(p.ctx, network.RequestWillBeSent)
	call(p, network.Enable, network.EnableParams{})
	go func() {
		for e, err := range requests {
			if err != nil {
				return
			}
			p.mu.Lock()
			p.requests = append(p.requests, e.Request.URL)
			p.mu.Unlock()
		}
	}()
	messages := chromedp.Console(p.ctx)
	go func() {
		for m, err := range messages {
			if err != nil {
				return
			}
			switch m.Type {
			case chromedp.ConsoleError, chromedp.ConsoleWarning, chromedp.ConsoleException:
				p.mu.Lock()
				p.console = append(p.console, fmt.Sprint(m.Type, ": ", m.Text, " ", m.URL))
				p.mu.Unlock()
			}
		}
	}()
}

// own are the places that a request may go to.
var own = regexp.MustCompile(
	`^(http://(127\.0\.0\.1|highwater\.localhost):\d+/|data:|blob:|about:)`)

func (p *tab) check() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, m := range p.console {
		if !p.isExpected(m) && !strings.Contains(m, "GPU stall due to ReadPixels") {
			assert.Fail(p.t, "the page complained", m)
		}
	}
	for _, r := range p.requests {
		assert.Regexp(p.t, own, r, "a request left the origin")
	}
	p.console, p.requests, p.expected = nil, nil, nil
}

func (p *tab) isExpected(message string) bool {
	for _, e := range p.expected {
		if strings.Contains(message, e) {
			return true
		}
	}
	return false
}

// expect lets a complaint pass that the test provokes.
func (p *tab) expect(part string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expected = append(p.expected, part)
}

// inPlayer asks for a lesson's own player, unless the address has a layout or is a history's. The
// sandbox's lesson is its prepared clusters.
func inPlayer(address string) string {
	key := "ui=player"
	if strings.Contains(address, "/sandbox/") {
		key = "lesson=sandbox"
	}
	switch {
	case regexp.MustCompile(`[#&](ui=|lesson=(lines|sandbox))`).MatchString(address):
		return address
	case strings.Contains(address, "#"):
		return address + "&" + key
	}
	return address + "#" + key
}

// open goes to the player at an address of the site, and waits for its first picture.
func (p *tab) open(address string) *tab {
	p.t.Helper()
	return p.openAsItIs(inPlayer(address))
}

// openAsItIs is open for an address that has to lead to the player by itself.
func (p *tab) openAsItIs(address string) *tab {
	p.t.Helper()
	p.visit(siteURL + address)
	p.await(`first picture`, loaded)
	return p
}

// experiment shows all controls, unless they are shown.
func (p *tab) experiment() *tab {
	p.t.Helper()
	const shown = `document.documentElement.dataset.mode === "experimenting"`
	if !eval[bool](p, shown) {
		p.say("experiment on")
		p.await("the controls", shown)
	}
	return p
}

// fromMenu clicks an entry of the page's menu.
func (p *tab) fromMenu(selector string) {
	p.t.Helper()
	p.click("#settings-open")
	p.click(selector)
}

// drawer opens or closes the panel with tables and console.
func (p *tab) drawer(open bool) {
	p.t.Helper()
	if open {
		p.experiment()
	}
	p.do(fmt.Sprintf(`if (document.getElementById("figure").classList.contains("more") !== %t) {
		document.getElementById("more").click();
	}`, open))
}

const loaded = `!!window.highwater?.last && ` +
	`!document.getElementById("figure").classList.contains("loading")`

func (p *tab) visit(url string) {
	p.t.Helper()
	// chromedp.Navigate waits for the events of a load, and about:blank has no request by which to
	// tell its own from those of the page that is being left. So this waits for the state.
	call(p, page.Navigate, page.NavigateParams{URL: "about:blank"})
	p.await("an empty tab", `location.href === "about:blank" && document.readyState === "complete"`)
	_, err := try(p, chromedp.Navigate(url))
	require.NoError(p.t, err, "going to %s", url)
}

// eval evaluates JavaScript in the page.
func eval[T any](p *tab, script string) T {
	p.t.Helper()
	v, err := try(p, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	require.NoError(p.t, err, script)
	return v
}

// do evaluates JavaScript for what it does.
func (p *tab) do(script string) {
	p.t.Helper()
	_, err := try(p, chromedp.Evaluate[chromedp.Void](script))
	require.NoError(p.t, err, script)
}

// leave is do for a script that leads to another page. If that page comes before the script's
// answer, Chromium drops the answer. The caller waits for the new page in either case.
func (p *tab) leave(script string) {
	p.t.Helper()
	_, err := try(p, chromedp.Evaluate[chromedp.Void](script))
	if err != nil {
		require.ErrorContains(p.t, err, "Inspected target navigated", script)
	}
}

// leaveFor goes to an address as a link does. Unlike visit, it does not wait for the page to load.
func (p *tab) leaveFor(address string) {
	p.t.Helper()
	p.leave(fmt.Sprintf("location.href = %q", address))
}

// status reads a field of the program's last status.
func status[T any](p *tab, field string) T {
	p.t.Helper()
	return eval[T](p, "highwater.last."+field)
}

// say says lines to the program, as the console does, with no frame between them.
func (p *tab) say(lines ...string) {
	p.t.Helper()
	var script strings.Builder
	for _, line := range lines {
		fmt.Fprintf(&script, "highwater.say(%q);", line)
	}
	p.do(script.String())
}
