//go:build full

package site

import (
	"errors"
	"index/suffixarray"
	"io"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/migrate"
	"highwater/tests/support/suite"
)

func serving(t *testing.T, b builder) (*server, site) {
	t.Helper()
	b.delivery = served
	s, err := b.firstBuild()
	require.NoError(t, err)
	v := &server{}
	v.current.Store(&s)
	return v, s
}

func fetch(t *testing.T, v *server, name string) (status int, body string) {
	t.Helper()
	response := get(t, v, http.MethodGet, "/"+name, "")
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(text)
}

func builtParts(s site) (names []string) {
	for _, name := range sorted(s) {
		if p := s[name].part; p != nil && p.built.Load() != nil {
			names = append(names, name)
		}
	}
	return names
}

// fakeCompiler is an origin whose modules are not compiled yet.
func fakeCompiler(from origin, compile func(string) ([]byte, error)) origin {
	return compiledOnce{from, sync.OnceValues(func() (*moduleStore, error) {
		return &moduleStore{compile: compile, version: "v1", files: modules{}}, nil
	})}
}

func TestTheServerBuildsOnlyWhatIsAskedFor(t *testing.T) {
	var compiled []string
	b := bundledBuilder(t, Content{})
	b.origin = fakeCompiler(b.origin, func(name string) ([]byte, error) {
		compiled = append(compiled, name)
		return stubModules[name], nil
	})
	v, s := serving(t, b)
	assert.Empty(t, builtParts(s))

	_, page := fetch(t, v, "ru/reorder/")
	assert.Contains(t, page, `data-finder="../../a/finder.runv1.wasm"`)
	for name, want := range map[string]int{"a/finder.runv1.wasm": 200, "a/finder.v0.wasm": 404,
		"en/segments/index.svg": 200, "en/segments/nothing.svg": 404, "favicon.ico": 404,
		"en/articles/storage": 301, "en/articles/storage/": 200} {
		for range 2 {
			status, _ := fetch(t, v, name)
			assert.Equal(t, want, status, name)
		}
	}
	assert.Equal(t, []string{finder}, compiled)
	assert.Equal(t, []string{"a/finder.runv1.wasm", "en/segments/", "ru/reorder/",
		"ru/reorder/index.html"}, builtParts(s))
}

func TestAFailedPartIsReportedAndTriedAgain(t *testing.T) {
	broken := errors.New("main.go:3: undefined: x")
	b := bundledBuilder(t, Content{Lessons: []string{"reorder"}})
	b.effort = light
	b.origin = fakeCompiler(b.origin, func(string) ([]byte, error) {
		if broken != nil {
			return nil, broken
		}
		return make([]byte, 1000), nil
	})
	v, _ := serving(t, b)
	var terminal strings.Builder
	v.errors = &terminal
	status, body := fetch(t, v, "a/highwater.runv1.wasm")
	assert.Equal(t, http.StatusInternalServerError, status)
	assert.Equal(t, "cannot build a/highwater.runv1.wasm: main.go:3: undefined: x\n", body)
	assert.Equal(t, body, terminal.String())

	broken = nil
	response := get(t, v, http.MethodGet, "/a/highwater.runv1.wasm", "br")
	assert.Equal(t, http.StatusOK, response.StatusCode)
	assert.Equal(t, "br", response.Header.Get("Content-Encoding"))
}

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
	id := migrate.Successor(parts[1])
	isLesson := slices.Contains(assets.LessonNames(), id)
	return id == "reorder" || id == "machine-bookmark" || !isLesson
}

// servingTheSample is a server that need not play the other lessons: it has those of madeSite.
func servingTheSample(t *testing.T) *server {
	b := bundledBuilder(t, Content{})
	b.address, b.delivery = testAddress, served
	src, err := b.sources()
	require.NoError(t, err)
	src.modules = stubModules
	lessons, err := renderLessons(src)
	require.NoError(t, err)
	for lang, list := range lessons.byLang {
		for i, l := range list {
			if !sampled(l.Href) && !suite.AllCombinations() {
				l.account = madeLessons[lang][i].account
				l.folder.built.Store(madeLessons[lang][i].folder.built.Load())
			}
		}
	}
	s, err := assemble(src, lessons)
	require.NoError(t, err)
	v := &server{}
	v.current.Store(&s)
	return v
}

var awaitedFigure = regexp.MustCompile(`<div class="awaited" data-src="(.*?)">.*?</div>`)

// withAwaited puts a page's figures and their stills in their places, as web/js/awaited.js does.
func withAwaited(page string, read func(file string) string) string {
	for _, m := range awaitedFigure.FindAllStringSubmatch(page, -1) {
		parts := strings.Split(read(m[1]), "<template>")
		page = strings.Replace(page, m[0], parts[0], 1)
		for _, still := range parts[1:] {
			page = strings.Replace(page, `<span data-still-from="`+m[1]+`"></span>`,
				strings.TrimSuffix(still, "</template>"), 1)
		}
	}
	return page
}

// TestTheServerHasTheFilesOfACompleteBuild asks for the pages first, as a browser does.
func TestTheServerHasTheFilesOfACompleteBuild(t *testing.T) {
	complete := madeSite(t)
	v := servingTheSample(t)
	var sent strings.Builder
	var unbuilt []string
	for _, pages := range []bool{true, false} {
		for _, name := range sorted(complete) {
			isPage := path.Ext(name) == ".html" || name == keeper ||
				path.Base(name) == recordedScenesFile // it names figures, as a page does
			if isPage != pages || !sampled(name) || complete[name].frame != nil {
				continue
			}
			status, body := fetch(t, v, name)
			if status == http.StatusNotFound && strings.HasPrefix(name, "figures/") {
				unbuilt = append(unbuilt, path.Base(name))
				continue
			}
			body = withAwaited(body, func(file string) string {
				_, figure := fetch(t, v, path.Dir(name)+"/"+file)
				return figure
			})
			require.True(t, body == string(complete[name].body), name)
			sent.WriteString(body)
		}
	}
	index := suffixarray.New([]byte(sent.String()))
	for _, name := range unbuilt { // the figures of the other articles
		assert.Empty(t, index.Lookup([]byte(name), 1), "%s is referred to", name)
	}
}
