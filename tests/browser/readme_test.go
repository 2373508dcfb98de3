//go:build full

package browser

import (
	"os"
	"regexp"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestEmbeddingGuideIframe: the iframe in the embedding guide opens the stop that it names.
func TestEmbeddingGuideIframe(t *testing.T) {
	text, err := os.ReadFile("../../docs/reference/figures.md")
	require.NoError(t, err)
	m := regexp.MustCompile(`<iframe src="https://your\.host/([^"]+)"`).FindSubmatch(text)
	require.NotNil(t, m, "the guide has no iframe")
	p := newTab(t, setup{w: 760, h: 460}).open(string(m[1]))
	p.atRest()
	assertStatus(p, "compaction", "lesson")
	assertStatus(p, "pass", "stop")
	assertStatus(p, "en", "lang")
	assert.Empty(t, status[string](p, "alert"))
	assertValue(p, "figure", "document.documentElement.dataset.form")
}

// TestKeysOfAFreshPage: the keys act before anything has the focus, until Escape gives them back.
func TestKeysOfAFreshPage(t *testing.T) {
	p := newTab(t, setup{}).open(lesson)
	p.atRest()
	start := status[int](p, "step")
	p.press(kb.ArrowRight)
	p.atRest()
	require.Equal(t, start+1, status[int](p, "step"))
	p.do(`document.getElementById("stage").focus()`)
	p.press(kb.Escape)
	p.await("outside", `document.activeElement.id !== "stage"`)
	p.press(kb.ArrowRight)
	p.atRest()
	assertStatus[int](p, start+1, "step", "Escape gave the keys to the page")
}
