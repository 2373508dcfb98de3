//go:build full

package site

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSiteOfOneArticle(t *testing.T) {
	s, err := bundledBuilder(t, Content{Articles: []string{"producer"}, Lang: "ru"}).firstBuild()
	require.NoError(t, err)
	checkPages(t, s)
	assert.Less(t, len(s), 1000)
	assert.NotNil(t, s["ru/articles/producer/index.html"])
	assert.NotNil(t, s["ru/lost-response/retry.idempotent.svg"])
	assert.Nil(t, s["en/lost-response/retry.svg"])
	assert.Nil(t, s["ru/failover/index.html"])
	thumbnails := regexp.MustCompile(`a/[^"]+\.svg`).
		FindAllString(string(s["ru/contents/index.html"].body), -1)
	require.NotEmpty(t, thumbnails)
	assert.Subset(t, sorted(kept(t, s)), thumbnails, "the list has its pictures offline")
}
