//go:build full

package browser

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// storedGzipped matches the files that `highwater site` writes compressed.
var storedGzipped = regexp.MustCompile(`\.wasm$|/lessons\.\w+\.json$`)

// storedLevel is the level of gzip that it uses.
const storedLevel = gzip.BestCompression

// publishedSize is the size of a served file in a published site.
func publishedSize(path string, body []byte) (int64, error) {
	if !storedGzipped.MatchString(path) {
		return int64(len(body)), nil
	}
	var packed bytes.Buffer
	w, err := gzip.NewWriterLevel(&packed, storedLevel)
	if err != nil {
		return 0, err
	}
	_, err = w.Write(body)
	err = errors.Join(err, w.Close())
	return int64(packed.Len()), err
}

// weighingProxy serves the whole site from a new origin, and adds up the published size of what it
// sends. The server behind it builds only the files that are asked for.
func weighingProxy(t *testing.T, sent *atomic.Int64) (root string) {
	target, err := url.Parse(siteURL)
	require.NoError(t, err)
	server := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Header.Del("Accept-Encoding")
		},
		ModifyResponse: func(response *http.Response) error {
			body, err := io.ReadAll(response.Body)
			if err := errors.Join(err, response.Body.Close()); err != nil {
				return err
			}
			response.Body = io.NopCloser(bytes.NewReader(body))
			size, err := publishedSize(response.Request.URL.Path, body)
			sent.Add(size)
			if size > 20_000 {
				t.Log(size, response.Request.URL.Path)
			}
			return err
		},
	})
	t.Cleanup(server.Close)
	return withHostName(server.URL) + "/"
}

// The limits catch a sudden growth, such as an embedded file. Every reader begins with the player
// that draws SVG, and one with a GPU later gets the larger one.
func TestFirstVisitStaysWithinItsSize(t *testing.T) {
	for renderer, limit := range map[string]int64{"svg": 8_100_000, "gpu": 9_700_000} {
		t.Run(renderer, func(t *testing.T) {
			var sent atomic.Int64
			root := weighingProxy(t, &sent)
			visitWithOfflineCopy(newTab(t, renderers[renderer]), root)
			t.Logf("%d bytes", sent.Load())
			assert.Greater(t, sent.Load(), int64(1_000_000), "the player was not counted")
			assert.LessOrEqual(t, sent.Load(), limit, "see what has grown, in the log above")
		})
	}
}
