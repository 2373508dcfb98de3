//go:build full

package site

import (
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// sampled reports whether a file is outside the lessons and articles, or belongs to one of each.
// The server builds the others in the same way.
func sampled(name string) bool {
	parts := strings.Split(name, "/")
	switch {
	case len(parts) < 3:
		return true
	case parts[1] == "articles":
		return parts[0] == "ru" && parts[2] == "producer"
	}
	return parts[1] == "reorder" || !slices.Contains(assets.LessonNames(), parts[1])
}

// TestTheServerHasTheFilesOfACompleteBuild asks for the pages first, as a browser does.
func TestTheServerHasTheFilesOfACompleteBuild(t *testing.T) {
	complete, b := madeSite(t), bundledBuilder(t, Content{})
	b.address = testAddress
	v, _ := serving(t, b)
	var sent strings.Builder
	var unbuilt []string
	for _, pages := range []bool{true, false} {
		for _, name := range sorted(complete) {
			isPage := path.Ext(name) == ".html" || name == keeper
			if isPage != pages || !sampled(name) || complete[name].frame != nil {
				continue
			}
			status, body := fetch(t, v, name)
			if status == http.StatusNotFound && strings.HasPrefix(name, "figures/") {
				unbuilt = append(unbuilt, path.Base(name))
				continue
			}
			require.True(t, body == string(complete[name].body), name)
			sent.WriteString(body)
		}
	}
	for _, name := range unbuilt { // the figures of the other articles
		assert.False(t, strings.Contains(sent.String(), name), "%s is referred to", name)
	}
}
