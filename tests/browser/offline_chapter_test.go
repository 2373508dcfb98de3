//go:build full

package browser

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var lessonsFile = regexp.MustCompile(`lessons\.(\w+\.)?json`)

// forgetfulHost lets the browser cache nothing, and redirects NAME.html to NAME as some hosts do.
func forgetfulHost(t *testing.T, dir string, isDown *atomic.Bool) (root string) {
	files := http.StripPrefix("/book", http.FileServer(http.Dir(dir)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isDown.Load() {
			panic(http.ErrAbortHandler)
		}
		assert.NotRegexp(t, `texts-ru|reorder\.lesson`, r.URL.Path, "not needed")
		if lessonsFile.MatchString(r.URL.Path) {
			assert.Contains(t, r.Referer(), "keeper.js", "only the offline copy needs it")
		}
		w.Header().Set("Cache-Control", "no-store")
		if name, found := strings.CutSuffix(r.URL.Path, ".html"); found {
			http.Redirect(w, r, name, http.StatusFound)
			return
		}
		r.URL.Path = strings.Replace(r.URL.Path, "/book/picture", "/book/picture.html", 1)
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return withHostName(server.URL) + "/book/"
}

// chapterIsKept holds once a single cache has the simulator's frame and a chapter's figures.
const chapterIsKept = `fetch("%[1]sen/articles/basics/offline-files.json")
	.then(async (response) => {
	const names = [...(await response.json()).page, "picture.html"];
	const kept = await Promise.all(names.map((name) => caches.match("%[1]s" + name)));
	return kept.every(Boolean) && (await caches.keys()).length === 1;
})`

func TestAChapterWorksOfflineAsAWholeAndAfterARedeploy(t *testing.T) {
	w := newWorkspace(t)
	w.run("highwater site -o public -lang en -article basics")
	var isDown atomic.Bool
	root := forgetfulHost(t, w.path("public"), &isDown)
	chapter := root + "en/articles/basics/"
	p := newTab(t, setup{before: hardware + figureProbes + openAsides, media: reducedMotion()})
	readOffline := func() (build string) {
		p.await("the offline copy", fmt.Sprintf(chapterIsKept, root))
		p.visit("about:blank")
		isDown.Store(true)
		defer isDown.Store(false)
		p.visit(chapter)
		assert.Greater(t, p.showEveryFigure(), 1)
		p.do(firstFigure + `.id = "f"`)
		p.checkStepsByKeys()
		fullScreen := eval[string](p, `part("f", ".menu a").href`)
		p.do(`f.removeAttribute("id")`)
		p.do(`document.querySelector("[machine]").id = "f"; f.scrollIntoView()`)
		p.awaitSimulator()
		p.expect("net::ERR_FAILED") // a scene's stills are not kept
		p.visit(fullScreen)
		p.awaitScenePage()
		return eval[string](p, "document.documentElement.dataset.build")
	}

	p.visit(chapter)
	p.await("the page", firstFigure+".ready && "+workerActive)
	assertValue(p, 0, frameCount, "the reader has done nothing yet")
	itsLesson := eval[string](p, firstFigure+`.getAttribute("lesson")`)
	p.do("scrollBy(0, 10)")
	first := readOffline()

	p.await("the lessons", fmt.Sprintf(`caches.keys().then(([name]) => caches.open(name))
		.then((cache) => cache.keys()).then((kept) => kept.some(({ url }) => url.match(%q)))`,
		lessonsFile))
	isDown.Store(true)
	p.expect("net::ERR_FAILED")          // the player for the next page
	p.expect("when fetching the script") // the worker that would keep a player
	assert.Equal(t, "svg", p.rendererAt(root+"en/"+itsLesson+"/"))
	isDown.Store(false)

	cache := eval[[]string](p, "caches.keys()")[0]
	p.expect("favicon.ico")
	p.visit(root + "build.txt") // the chapter is not opened again before the host goes down
	w.run("highwater site -o public -lang en -article basics reorder")
	p.do(`void navigator.serviceWorker.ready.then((registration) => registration.update())`)
	p.await("the new worker", fmt.Sprintf("caches.has(%q).then((has) => !has)", cache))
	p.resize(setup{w: 390, h: 844}) // which has other recordings
	assert.NotEqual(t, first, readOffline())
}

// blogHost has a service worker of its own, and the site under /kafka/. The browser caches nothing.
// A refusal other than 0 is the status of every response.
func blogHost(t *testing.T, isSilent *atomic.Bool, refusal *atomic.Int32) (origin string) {
	site, err := url.Parse(siteURL)
	require.NoError(t, err)
	book := http.StripPrefix("/kafka", &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(site) }})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		switch {
		case isSilent.Load():
			<-t.Context().Done()
		case refusal.Load() != 0:
			http.Error(w, "Try later", int(refusal.Load()))
		case strings.HasPrefix(r.URL.Path, "/kafka/"):
			book.ServeHTTP(w, r)
		case r.URL.Path == "/worker.js":
			w.Header().Set("Content-Type", "text/javascript")
		default:
			_, err := io.WriteString(w, "<!DOCTYPE html><title>A blog</title>")
			assert.NoError(t, err)
		}
	}))
	t.Cleanup(server.Close)
	return withHostName(server.URL)
}

func TestAChapterInABlogOpensWithItsAsideWhenTheHostRefusesOrHangs(t *testing.T) {
	const aside = `document.querySelector(".highwater-aside")`
	var isSilent atomic.Bool
	var refusal atomic.Int32
	blog := blogHost(t, &isSilent, &refusal)
	chapter := blog + "/kafka/en/articles/producer/"
	p := newTab(t, setup{before: savingData, media: reducedMotion()})
	p.visit(blog)
	p.do(`void navigator.serviceWorker.register("/worker.js")`)
	p.await("the blog's worker", workerActive)

	p.visit(chapter)
	p.await("the figure", firstFigure+"?.ready")
	p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
	p.do(aside + `.scrollIntoView({ behavior: "instant" })`)
	p.await("the still in the folded aside", `(async (aside) => {
		const awaited = aside.querySelector(".awaited")?.dataset.src;
		const markup = awaited ? await (await caches.match(awaited)).text() : aside.innerHTML;
		return performance.getEntriesByType("resource").some(({ name }) =>
			name.endsWith(".svg") && markup.includes(name.split("/").pop()));
	})(`+aside+`)`)
	p.await("all that it has loaded", loadedIsKept)

	for _, status := range []int32{http.StatusTooManyRequests, http.StatusServiceUnavailable} {
		p.expect(fmt.Sprint(status)) // for what has no copy
		refusal.Store(status)
		p.visit(chapter)
		assert.True(t, eval[bool](p, "!!"+aside), "the copy opens after %d", status)
	}

	p.visit("about:blank")
	isSilent.Store(true)
	p.leaveFor(chapter) // a still without a copy may delay "load"
	p.await("the figure", firstFigure+"?.ready")
	p.do(aside + `.open = true; ` + aside + `.scrollIntoView({ behavior: "instant" })`)
	p.await("the aside's still", aside+`.querySelector("img")?.naturalWidth`)
}
