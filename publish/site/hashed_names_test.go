package site

import (
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// web/keeper.js keeps no asset that breaks this rule.
func TestAnAssetIsNamedAfterItsUnpackedContent(t *testing.T) {
	for _, d := range []delivery{gzipOnly, precompressed} {
		b, err := newBuilder(Options{Bundle: stubBundle(t),
			Content: Content{Lessons: []string{"basics"}, Lang: "en"}}, nil)
		require.NoError(t, err)
		b.delivery = d
		built, err := b.build(newProgress(t.Output()))
		require.NoError(t, err)
		packed := 0
		for name, f := range built {
			if path.Dir(name) != assetDir {
				continue
			}
			content := f.body
			if strings.HasSuffix(name, ".gz") {
				content, err = gunzip(content)
				require.NoError(t, err)
				packed++
			}
			assert.True(t, strings.HasSuffix(name, "."+digest(content)+path.Ext(name)), name)
		}
		assert.Positive(t, packed)
	}
}
