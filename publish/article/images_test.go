//go:build full

package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestImagesLeaveNoBracesAndNoLinksToThem(t *testing.T) {
	for source, want := range map[string]string{
		"[a](#why)\n### Why {: #why .folded }":      "a\n### Why",
		"[a](#why)\n### Why {.folded}":              "a\n### Why",
		"[a](#%D1%8F) [b](#old)\n# C# {#я was=old}": "a b\n# C#",
		"<a href='#x'>a</a>\n\nTitle {#x}\r\n===":   "<a>a</a>\n\nTitle\r\n===",
		"> ## See [a][r] {#x}\n\n[r]: #x":           "> ## See a\n\n[r]: #x",
		"[a](#own)\n## Own\n## Set {acks=all}":      "[a](#own)\n## Own\n## Set {acks=all}",
	} {
		assert.Equal(t, want, convert(t, source, Options{Images: "png"}))
	}
	d, err := checked(t, "## Title\n{#x}\n", "png")
	require.NoError(t, err)
	assert.Contains(t, strings.Join(d.Warnings(), ""), "post.md:2: these braces are published")
}

func TestAnImageLeadsBackOnlyToAWebAddress(t *testing.T) {
	for address, want := range map[string]string{
		`"https://example.org/a(b)?p=1&q"`: "https%3A//example.org/a%28b%29%3Fp%3D1%26q",
		"javascript:alert(1)":              "",
		"/post/":                           "",
	} {
		d := played(t, "---\ncanonical: "+address+"\n---\n"+fenced("lesson: basics"),
			Options{Images: "png"})
		d.Site = "https://example.org/k/"
		assert.Contains(t, string(d.Markdown("")), "&back="+want+")")
		assert.Equal(t, want == "",
			strings.Contains(strings.Join(d.Warnings(), ""), "post.md:2: the lessons cannot link"))
	}
}

func TestTheImageOfAComparisonTellsBothValues(t *testing.T) {
	const scene, both = "lesson: idempotence\nscene: order", `idempotence: on — .*: off — `
	d := played(t, fenced(scene)+fenced(scene+"\ncontrol: none"), Options{Images: "png"})
	assert.Regexp(t, both, d.Figures[0].Alt)
	assert.NotRegexp(t, both, d.Figures[1].Alt)
}

func TestAnImageLeavesOutTheMovesThatItsBlockShows(t *testing.T) {
	const scene = "lesson: basics\nscene: log"
	d := played(t, fenced(scene)+fenced(scene+"\nshow: moves"), Options{Images: "png"})
	assert.Equal(t, d.Figures[0].Image, d.Figures[1].Image)
}

func TestAnAltTextKeepsTheUnderscoresOfAName(t *testing.T) {
	assert.Equal(t, "OUT_OF_ORDER &#95;x&#95;", escapeAlt("OUT_OF_ORDER _x_"))
}
