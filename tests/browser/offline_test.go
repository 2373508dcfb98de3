//go:build full

package browser

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// host is the site under a name of its own, as on the network; a test takes the network away by
// closing it, or has it serve the pages of a newer build.
type host struct {
	*httptest.Server
	newer atomic.Bool
	// missing, if set, begins the names of the assets for which it sends a page with status 200.
	missing atomic.Pointer[string]
	// cuts, while it is true, has it send half of the lessons as if that were all.
	cuts atomic.Bool
}

var programName = regexp.MustCompile(`highwater\.[a-z0-9]+\.wasm`)

const newProgram = "highwater.newer.wasm"

func newHost(t *testing.T) *host {
	t.Helper()
	to, err := url.Parse(siteURL)
	require.NoError(t, err)
	h, old := &host{}, ""
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(to)
			r.Out.Header.Del("Accept-Encoding")
			r.Out.Header.Del("If-None-Match")
			r.Out.URL.Path = strings.Replace(r.Out.URL.Path, newProgram, old, 1)
		},
		ModifyResponse: func(r *http.Response) error {
			if h.cuts.Load() && strings.HasPrefix(r.Request.URL.Path, "/a/lessons.") {
				body, err := io.ReadAll(r.Body)
				r.Body = io.NopCloser(bytes.NewReader(body[:len(body)/2]))
				r.Header.Del("Content-Length")
				return err
			}
			if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
				return nil
			}
			page, err := io.ReadAll(r.Body)
			if old == "" {
				old = string(programName.Find(page))
			}
			if h.newer.Load() {
				page = programName.ReplaceAll(page, []byte(newProgram))
			}
			r.Body = io.NopCloser(bytes.NewReader(page))
			r.Header.Del("Content-Length")
			return err
		},
	}
	h.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if h.newer.Load() && strings.HasSuffix(r.URL.Path, "/keeper.js") {
			http.Error(w, "not yet there", http.StatusNotFound)
			return
		}
		if name := h.missing.Load(); name != nil && strings.HasPrefix(r.URL.Path, "/a/"+*name) {
			w.Header().Set("Cache-Control", "max-age=3600")
			_, err := io.WriteString(w, "<!DOCTYPE html><title>Home</title>")
			assert.NoError(t, err)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(h.Close)
	return h
}

// TestWithoutANetwork: who has opened one lesson can open all of them without a network, each page
// with the program that it was built with, also when the network has had newer ones since.
func TestWithoutANetwork(t *testing.T) {
	p := newTab(t, setup{})
	h := newHost(t)
	site := strings.Replace(h.URL, "127.0.0.1", "highwater.localhost", 1)
	open := func(address string) string {
		t.Helper()
		p.visit(site + address)
		p.await("a lesson", loaded)
		return eval[string](p, `document.documentElement.dataset.program`)
	}
	first := open(inPlayer("/en/compaction/"))
	p.await("the site on the device",
		`navigator.serviceWorker.getRegistration().then((r) => !!r?.active)`)

	h.newer.Store(true)
	assert.Contains(t, open(inPlayer("/en/compaction/")), newProgram)

	h.CloseClientConnections()
	h.Close()
	p.expect(".svg") // pictures are not kept
	assert.Equal(t, first, open("/ru/transactions/"))
	assertStatus(p, "transactions", "lesson")
	p.say("next")
	p.atRest()
	open("/ru/failover/reopened/") // the address that Share gives
	assertStatus(p, "reopened", "stop")
	p.visit(site + "/ru/routes/basics/")
	assertValue(p, "ru /ru/contents/ true", `[document.documentElement.lang,
		location.pathname, /[а-я]/.test(document.querySelector("h1").textContent)].join(" ")`)
	p.visit(site + "/")
	p.await("the front door", `document.querySelector("#chapters a")`)
}

const loadedIsKept = `Promise.all([location.href,
	...performance.getEntriesByType("resource").map((entry) => entry.name)]
	.map((url) => caches.match(url))).then((kept) => kept.every(Boolean))`

func TestAChapterThatWasReadOpensOfflineAndAnotherPageSaysSo(t *testing.T) {
	p := newTab(t, setup{before: savingData})
	h := newHost(t)
	site := strings.Replace(h.URL, "127.0.0.1", "highwater.localhost", 1)
	p.visit(site + "/en/articles/producer/")
	p.await("the figure", firstFigure+"?.ready")
	p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
	p.await("all that it has loaded", loadedIsKept)

	h.CloseClientConnections()
	h.Close()
	call(p, network.ClearBrowserCache, cdp.Empty{})
	for _, unread := range []string{"procedures", "glossary", "articles/storage", "compaction"} {
		p.visit(site + "/en/" + unread + "/")
		p.assertVisible("#offline", unread)
	}
	p.click(`#chapters [href$="/producer/"]`)
	p.await("the figure", firstFigure+"?.ready")
}

func TestTheFrontPageOpensOfflineOnceAChapterWasRead(t *testing.T) {
	p := newTab(t, setup{before: hardware})
	h := newHost(t)
	site := strings.Replace(h.URL, "127.0.0.1", "highwater.localhost", 1)
	p.visit(site + "/en/articles/basics/")
	p.await("the page", firstFigure+"?.ready && "+workerActive)
	p.do("scrollBy(0, 10)")
	p.await("the front page", `caches.match("/en/").then(Boolean)`)

	h.CloseClientConnections()
	h.Close()
	call(p, network.ClearBrowserCache, cdp.Empty{})
	p.visit(site + "/en/")
	p.await("its figure", firstFigure+"?.ready")
	assertValue(p, "/en/", "location.pathname")
}

func TestAFallbackPageOrACutFileIsNotKeptAsAnAsset(t *testing.T) {
	p := newTab(t, setup{})
	h := newHost(t)
	site := strings.Replace(h.URL, "127.0.0.1", "highwater.localhost", 1)
	install := func(want string) {
		t.Helper()
		p.do(`void navigator.serviceWorker.register("/keeper.js?player=svg")
			.then((r) => { window.worker = r.installing; })`)
		p.await("a worker that is "+want, `window.worker?.state === "`+want+`"`)
	}
	p.visit(site + "/en/compaction/sheet.html")
	h.missing.Store(new("lessons."))
	install("redundant")
	h.missing.Store(new("later."))
	h.cuts.Store(true)
	install("redundant")
	h.cuts.Store(false)
	install("activated")

	p.visit(site + "/en/compaction/sheet.html")
	p.do(`void fetch("/a/later.js").then((r) => r.text()).then((text) => { window.got = text; })`)
	p.await("the fallback page", `window.got?.includes("Home")`)
	p.await("no copy of it", `caches.match("/a/later.js").then((r) => !r)`)
}
