package site

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPageNamesTheRepositoryOnlyIfItKnowsItsAddress(t *testing.T) {
	const kept = "<p>It was recorded.</p>\n"
	const chapter = kept + `<p>Run <a href="source:tests/kafka/reproduce">it</a>.</p>` + "\n"
	const manual = `<a href="../tests/run#top">the suite</a>`
	assert.Equal(t, kept, repository("").withSourceLinks(chapter))
	assert.Equal(t, "the suite", siteLinks(manual, nil, ""))

	for _, address := range []string{"https://git.example.org/a/b", "https://git.example.org/a/b/",
		"https://git.example.org/a/b.git"} {
		source, err := parseRepository(address)
		require.NoError(t, err)
		const files = `href="https://git.example.org/a/b/blob/HEAD/`
		assert.Contains(t, source.withSourceLinks(chapter), files+`tests/kafka/reproduce">it<`)
		assert.Equal(t, "<a "+files+`tests/run#top">the suite</a>`, siteLinks(manual, nil, source))
		assert.Equal(t, "https://git.example.org/a/b/releases", source.Downloads())
	}
}

func TestAnAddressThatIsNoRepositorysPageIsRefused(t *testing.T) {
	for _, address := range []string{"a/b", "git@example.org:a/b.git", "javascript:alert(1)",
		"https://me:secret@example.org/a/b", "https://example.org/a/b?tab=code"} {
		_, err := parseRepository(address)
		require.ErrorContains(t, err, "-source", address)
		assert.NotContains(t, err.Error(), "secret")
	}
}

func TestASiteNearAHostsLimitSaysSo(t *testing.T) {
	assert.Empty(t, limitNotes(slices.Repeat([]int{1000}, 15_999)))
	for want, sizes := range map[string][]int{
		"16000 files, and Cloudflare Pages takes at most 20000": slices.Repeat([]int{1}, 16_000),
		"800 MB, and GitHub Pages takes at most 1000":           slices.Repeat([]int{1e6}, 800),
		"20 MiB, and Cloudflare Pages takes at most 25":         {1, 20 << 20},
	} {
		notes := limitNotes(sizes)
		require.Len(t, notes, 1)
		assert.Contains(t, notes[0], want)
	}
}
