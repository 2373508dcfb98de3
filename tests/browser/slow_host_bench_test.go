//go:build full

package browser

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

// slowLink is shared equally by the responses that are on their way. The browser's own throttle
// misses the downloads of workers.
type slowLink struct {
	mu     sync.Mutex
	freeAt time.Time
}

// carry waits until so many bytes have passed.
func (l *slowLink) carry(bytes int) {
	const slack = 50 * time.Millisecond // a sleep that ends late does not slow the link
	l.mu.Lock()
	if time.Since(l.freeAt) > slack {
		l.freeAt = time.Now()
	}
	l.freeAt = l.freeAt.Add(time.Duration(bytes) * time.Second /
		time.Duration(slow4G.DownloadThroughput))
	wait := time.Until(l.freeAt)
	l.mu.Unlock()
	time.Sleep(wait)
}

type slowBody struct {
	io.ReadCloser
	link *slowLink
}

func (b slowBody) Read(p []byte) (int, error) {
	const packet = 4096
	n, err := b.ReadCloser.Read(p[:min(len(p), packet)])
	b.link.carry(n)
	return n, err
}

// slowHost serves a site over Slow 4G from a new origin, whose pages keep an offline copy.
func slowHost(b *testing.B, site string) string {
	target, err := url.Parse(site)
	require.NoError(b, err)
	link := &slowLink{}
	server := httptest.NewServer(&httputil.ReverseProxy{
		FlushInterval: -1,
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ModifyResponse: func(response *http.Response) error {
			time.Sleep(time.Duration(slow4G.Latency) * time.Millisecond)
			response.Body = slowBody{ReadCloser: response.Body, link: link}
			return nil
		},
	})
	b.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	return withHostName(server.URL) + "/"
}

// slowReader has what Chromium reports on such a link. reach and pressMachine give seconds.
const slowReader = `
	Object.defineProperty(navigator, "connection", { value: { effectiveType: "3g" } });
	window.secondsUntil = async (holds) => {
		const start = performance.now();
		while (!holds()) await new Promise(requestAnimationFrame);
		return (performance.now() - start) / 1000;
	};
	window.reach = (figure) => {
		figure.scrollIntoView({ block: "center", behavior: "instant" });
		return secondsUntil(() => figure.ready);
	};
	window.pressMachine = async () => {
		const figure = document.querySelector("[machine]");
		const part = (selector) => figure.shadowRoot.querySelector(selector);
		const move = () => part('.moves [value^="move "]:not([aria-pressed], [aria-disabled])');
		await reach(figure);
		await secondsUntil(move);
		move().click();
		return secondsUntil(() => !part(".share").hidden);
	};`

// BenchmarkSlowReading reads each chapter on a phone for a minute. After ten seconds it goes to a
// scene that has not loaded, and at the end it presses the machine. The server applies the limits
// of Slow 4G, because the browser's throttle misses the simulator.
func BenchmarkSlowReading(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		for _, chapter := range course.Builtin().Chapters() {
			if chapter.ID == "design" { // it has no scene
				continue
			}
			b.Run(chapter.ID, func(b *testing.B) {
				for b.Loop() {
					readSlowly(b, slowHost(b, site)+"ru/articles/"+chapter.ID+"/")
				}
				b.ReportMetric(0, "ns/op")
			})
		}
	})
}

func readSlowly(b *testing.B, address string) {
	p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, pixels: true, before: slowReader})
	p.visit(address)
	end := time.Now().Add(time.Minute)
	p.do("scrollBy(0, 100)")
	time.Sleep(10 * time.Second)
	b.ReportMetric(eval[float64](p, `reach([...document.querySelectorAll("[scene]:not(details *)")]
		.find((figure) => figure.view.far))`), "scene-s")
	time.Sleep(time.Until(end))
	b.ReportMetric(eval[float64](p, "pressMachine()"), "press-s")
}
