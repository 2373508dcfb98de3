//go:build full

package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image/png"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

// madeSite is the whole site with a stand-in for the program, whose compilation other tests pay
// for.
func madeSite(t *testing.T) site {
	t.Helper()
	s, err := makeSite()
	require.NoError(t, err)
	return s
}

// madeLessons are those of madeSite, by language.
var madeLessons map[string][]*renderedLesson

var makeSite = sync.OnceValues(func() (site, error) {
	place, err := findCheckout()
	if err != nil {
		return nil, err
	}
	src, err := readSources(place.files())
	if err != nil {
		return nil, err
	}
	src.address, src.modules = testAddress, stubModules
	lessons, err := renderLessons(src)
	if err != nil {
		return nil, err
	}
	madeLessons = lessons.byLang
	return assemble(src, lessons)
})

// TestPagesReferToWhatIsThere: every page of every lesson and language leads only to files of
// the site, from wherever the site is put.
func TestPagesReferToWhatIsThere(t *testing.T) {
	assert.GreaterOrEqual(t, checkPages(t, madeSite(t)), 1+2*4,
		"one for each lesson and language, and the bare address")
}

// TestPreview: a link to a stop can be shown by sites that never run the program.
func TestPreview(t *testing.T) {
	s := madeSite(t)
	const folder = "en/compaction/pass/"
	page := string(s[folder+"index.html"].body)
	assert.Contains(t, page,
		`<meta property="og:image" content="`+testAddress+folder+`preview.png">`)
	assert.Contains(t, page, "url=../#at=pass", "a reader goes on to the lesson")
	require.NoError(t, s[folder+"preview.png"].drawPreview())
	picture, err := png.DecodeConfig(bytes.NewReader(s[folder+"preview.png"].body))
	require.NoError(t, err)
	assert.Equal(t, []int{1200, 630}, []int{picture.Width, picture.Height})

	var card struct {
		Version, Type, HTML string
		Width, Height       int
	}
	require.NoError(t, json.Unmarshal(s[folder+"oembed.json"].body, &card))
	assert.Equal(t, "1.0 rich 760 660",
		fmt.Sprint(card.Version, " ", card.Type, " ", card.Width, " ", card.Height))
	assert.Contains(t, card.HTML, testAddress+"en/compaction/#at=pass")
}

// TestNoPageMeetsAnotherProgram: what a page needs is kept together with it, under a name that
// every change changes.
func TestNoPageMeetsAnotherProgram(t *testing.T) {
	s := madeSite(t)
	files := kept(t, s)
	for name := range files {
		page, ok := s[name+"index.html"]
		if !ok {
			continue
		}
		for _, m := range reference.FindAllSubmatch(page.body, -1) {
			if _, file, asset := strings.Cut("/"+string(m[1]), "/"+assetDir+"/"); asset &&
				!strings.HasSuffix(file, ".svg") && !strings.HasPrefix(file, "reader.") {
				assert.Contains(t, files, assetDir+"/"+file, name)
			}
		}
	}
	assert.Contains(t, files, "en/open/")
	assert.Contains(t, files, "en/contents/")
	changed := site{}
	for name, f := range s {
		changed[name] = f
	}
	require.NoError(t, changed.addKeeper(sources{}, hashed{}, changed))
	before := string(changed[keeper].body)
	changed.page("en/open/index.html", []byte("another page"))
	require.NoError(t, changed.addKeeper(sources{}, hashed{}, changed))
	now, _, _ := strings.Cut(string(changed[keeper].body), "\n")
	assert.NotContains(t, before, now)
}

func TestEverySceneOfTheChaptersIsRecorded(t *testing.T) {
	s := madeSite(t)
	for _, chapter := range course.Builtin().Chapters() {
		for _, lang := range languages {
			page := string(s[lang+"/articles/"+chapter.ID+"/index.html"].body)
			takes := regexp.MustCompile(` recording="(\S+) `).FindAllStringSubmatch(page, -1)
			require.Len(t, takes, strings.Count(page, "<highwater-figure "), chapter.ID)
			for _, take := range takes {
				assert.NotNil(t, s["figures/"+take[1]], take[1])
			}
		}
	}
}

func TestAContactSheetShowsEverySceneWideAndNarrow(t *testing.T) {
	s := madeSite(t)
	page := string(s["ru/wrong-address/"+contactSheetFile].body)
	assert.Contains(t, page, "Правило изменено намеренно")
	assert.Contains(t, page, "lesson: wrong-address\nvariant: trusts\nscene: ")
	assert.Contains(t, page, "<code>cluster:3</code>")
	for _, width := range []string{"720", "360"} {
		name := "following.scene." + width + ".svg"
		assert.Contains(t, page, `src="`+name+`"`)
		assert.Contains(t, string(s["ru/wrong-address/"+name].body), `viewBox="0 0 `+width+" ")
	}
}

func TestAChaptersListNamesOnlyFilesOfTheSite(t *testing.T) {
	s := madeSite(t)
	require.Len(t, s.listedChapters(), len(languages)*(len(course.Builtin().Chapters())+1),
		"each chapter, and the front page")
	for _, page := range s.listedChapters() {
		var list chapterFiles
		require.NoError(t, json.Unmarshal(s[page+chapterList].body, &list))
		names := slices.Concat(list.Page, list.Simulator)
		if slices.Contains(languages, path.Clean(page)) {
			assert.Empty(t, list.Program, "the front page is kept without the simulator")
		} else {
			names = append(names, list.Program)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "/") { // a page is kept under the address that is visited
				name += "index.html"
			}
			assert.NotNil(t, s[name], "%s lists %s", page, name)
		}
	}
}
