package site

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// BenchmarkScene records each scene of the chapters, as the server does when a reader reaches it.
func BenchmarkScene(b *testing.B) {
	src, err := readSources(theCheckout(b).files())
	require.NoError(b, err)
	require.NoError(b, src.choose(Content{}))
	for _, name := range src.articles() {
		doc, err := src.docs.parse(articleSource(name, "en"))
		require.NoError(b, err)
		for _, f := range doc.Figures {
			b.Run(name+"/"+f.Scene(), func(b *testing.B) {
				for b.Loop() {
					_, err := playBlock(src, nil, name, blockKey{lang: "en", source: f.Source}, nil)
					require.NoError(b, err)
				}
			})
		}
	}
}
