//go:build full

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// staticHost serves a directory under a sub-path, with no CORS headers and no compression.
type staticHost struct {
	t         testing.TB
	dir, root string
	sent      atomic.Int64
	// stalled holds back the lesson pages, and so the simulator, until it is closed.
	stalled atomic.Pointer[chan struct{}]
}

type countingWriter struct {
	http.ResponseWriter
	total *atomic.Int64
}

func (w countingWriter) Write(p []byte) (int, error) {
	w.total.Add(int64(len(p)))
	return w.ResponseWriter.Write(p)
}

func newStaticHost(t testing.TB, dir string) *staticHost {
	h := &staticHost{t: t, dir: dir}
	files := http.StripPrefix("/blog/kafka", http.FileServer(http.Dir(dir)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if gate := h.stalled.Load(); gate != nil && strings.HasSuffix(r.URL.Path, "/") {
			select {
			case <-*gate:
			case <-t.Context().Done():
			}
		}
		r.Header.Del("If-Modified-Since") // a test can redeploy within one second
		w.Header().Set("Cache-Control", "max-age=600")
		files.ServeHTTP(countingWriter{w, &h.sent}, r)
	}))
	t.Cleanup(server.Close)
	h.root = server.URL + "/blog/kafka/"
	return h
}

// named is the host under a name, for which pages register the service worker.
func (h *staticHost) named() string { return withHostName(h.root) }

func withHostName(address string) string {
	return strings.Replace(address, "127.0.0.1", "highwater.localhost", 1)
}

// post publishes an article and returns its address.
func (h *staticHost) post(body string) string { return h.postWithHead("", body) }

func (h *staticHost) postWithHead(head, body string) string {
	file, err := os.CreateTemp(h.dir, "*.html")
	require.NoError(h.t, err)
	_, err = file.WriteString(`<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,">
		<meta name="viewport" content="width=device-width">` + head +
		`<body style="max-width:760px">` + body)
	require.NoError(h.t, err)
	require.NoError(h.t, file.Close())
	return h.root + filepath.Base(file.Name())
}

// publish writes a site, and returns its host and that of a blog on another origin.
func publish(t testing.TB, lessons string) (site, blog *staticHost) {
	w := newWorkspace(t)
	w.run("highwater site -o public " + lessons)
	return newStaticHost(t, w.path("public")), newStaticHost(t, w.dir)
}

const (
	firstFigure  = `document.querySelector("highwater-figure")`
	visibleStill = `([...document.images].find((i) => i.offsetHeight && i.complete)
		?.src.split("/").pop() ?? "none")`
	workerActive = `navigator.serviceWorker.getRegistration()
		.then((r) => r?.active?.state === "activated")`
)

// openStalled opens a post whose figure cannot load the simulator until the result is closed.
func openStalled(p *tab, site, blog *staticHost, figure string) chan struct{} {
	gate := make(chan struct{})
	site.stalled.Store(&gate)
	post := blog.post(`<script src="` + site.root + `embed.js"></script>` + figure)
	p.visit("about:blank")
	p.leaveFor(post) // visit would wait for the frame
	p.await("the element", firstFigure+`.frame`)
	return gate
}

// stepThroughStills presses Back, Next and Back, and returns the bytes that the site sent.
func stepThroughStills(p *tab, site, blog *staticHost) (sent int64, gate chan struct{}) {
	before := site.sent.Load()
	gate = openStalled(p, site, blog,
		`<highwater-figure lesson="compaction" at="pass" variant="day" lang="ru">`)
	p.await("the buttons", `document.querySelector("button").offsetHeight`)
	for _, press := range [][2]string{{"first", "guess"}, {"last", "pass"}, {"first", "guess"}} {
		p.click("button:" + press[0] + "-child")
		p.await("the still", visibleStill+` === "`+press[1]+`.day.svg"`)
	}
	return site.sent.Load() - before, gate
}

// firstVisit returns the bytes that a host without compression sends for a lesson, including the
// files cached for offline use.
func firstVisit(p *tab, site *staticHost) int64 {
	h := newStaticHost(site.t, site.dir) // a new origin has empty caches
	visitWithOfflineCopy(p, h.named())
	return h.sent.Load()
}

func visitWithOfflineCopy(p *tab, root string) {
	p.visit(inPlayer(root + "ru/compaction/"))
	p.await("the lesson, and its offline copy", loaded+" && "+workerActive)
}

func TestFigureOnAPlainHost(t *testing.T) {
	site, blog := publish(t, "compaction")
	p := newTab(t, setup{w: 375, h: 800, before: heard})

	stale := `<img src="` + site.root + `en/compaction/pass.svg">`
	for figure, still := range map[string]string{
		`lesson="compaction" at="pass" variant="short">` + stale:                "pass.short.svg",
		`lesson="compaction" at="pass" set="retain=100">` + stale:               "none",
		`link="https://example.org/en/compaction/pass/">`:                       "pass.svg",
		`link="#lesson=compaction&at=pass&j=abc">` + stale:                      "none",
		`lesson="compaction"><img width="9" height="9" src="data:image/x,/my">`: "my",
	} {
		openStalled(p, site, blog, "<highwater-figure "+figure)
		p.await(figure, fmt.Sprintf("%s === %q", visibleStill, still))
	}

	_, gate := stepThroughStills(p, site, blog)
	close(gate)
	p.await("the simulator, where the reader went",
		`heard.some((m) => m.stop === "guess" && m.link.includes("variant=day"))`)

	// On the site's own origin, the test can look into the frame.
	p.visit(site.post(`<script type="module" src="embed.js"></script>
		<highwater-figure lesson="compaction" at="pass" set="retain=100">`))
	p.await("the parameter", `heard.some((m) => m.link?.includes("set.retain=100"))`)
	p.await("room for the picture", `frames[0].stage.clientHeight >= 400`)

	p.visit(site.root + "en/compaction/#at=pass&ui=figure#?secret=WordPress")
	p.await("a figure", loaded+` && document.documentElement.dataset.form === "figure"`)
	assertStatus(p, "pass", "stop")
}

func TestRedeployReachesReturningReaders(t *testing.T) {
	w := newWorkspace(t)
	h := newStaticHost(t, w.path("public"))
	p := newTab(t, setup{})
	p.expect("404") // the cached page asks for files of the previous build
	for _, caption := range []string{"Old", "New"} {
		w.write("my.lesson", "lesson id=my screen=stage\nen: T\n\ncluster\nsay at=a\nen: "+caption)
		w.run("highwater site my.lesson -o public")
		for _, root := range []string{h.root, h.named()} { // without and with a service worker
			p.visit(root + "en/my/")
			p.await(root, fmt.Sprintf("highwater.last.caption === %q", caption))
		}
		p.await("only this build in the cache", `caches.keys().then(async (names) =>
			names.length === 1 && await `+workerActive+` && (await (await caches.match("../open/"))
				.text()).includes(document.documentElement.dataset.build))`)
	}
}

// A site with .gz copies, on a host that ignores them or sends them with Content-Encoding.
func TestPageFallsBackToTheGzipCopies(t *testing.T) {
	site, _ := publish(t, "reorder")
	page := filepath.Join(site.dir, "en", "reorder", "index.html")
	html, err := os.ReadFile(page)
	require.NoError(t, err)
	precompressed := strings.NewReplacer(`.gz"`, `"`, `"gzip"`, `"precompressed"`)
	require.NoError(t, os.WriteFile(page, []byte(precompressed.Replace(string(html))), 0o644))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "lessons.json") {
			w.Header().Set("Content-Encoding", "gzip")
		}
		if r.Method != http.MethodHead { // HEAD finds an uncompressed module
			http.FileServer(http.Dir(site.dir)).ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	p := newTab(t, setup{})
	p.visit(inPlayer(server.URL + "/en/reorder/"))
	p.await("the lesson", loaded)
}
