//go:build full

package site

import (
	"encoding/json"
	"encoding/xml"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const ownLesson = "lesson id=mine screen=stage\nru: TEXT\n\ncluster\nsay at=a\nru: TEXT\n"

// bundledBuilder builds from a bundle, as a released program does.
func bundledBuilder(t *testing.T, c Content) builder {
	t.Helper()
	data, err := packBundle(os.DirFS("../.."), stubModules, []byte("notices"))
	require.NoError(t, err)
	from, err := openBundle(data)
	require.NoError(t, err)
	return builder{origin: from, content: c, delivery: gzipOnly, log: io.Discard}
}

func lessonFile(t *testing.T, edits ...string) Content {
	t.Helper()
	name := filepath.Join(t.TempDir(), "мой урок.lesson")
	text := strings.NewReplacer(edits...).Replace(ownLesson)
	require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
	return Content{Files: []string{name}}
}

func TestLessonTextStaysText(t *testing.T) {
	b := bundledBuilder(t, lessonFile(t, "TEXT", `"'></title></text><evil x="1">]]>&`))
	b.address = testAddress
	s, err := b.firstBuild()
	require.NoError(t, err)
	checkPages(t, s)
	assert.Contains(t, string(s["ru/mine/index.html"].body),
		`"og:image" content="`+testAddress+`ru/mine/a/preview.png"`)
	for name, f := range s {
		if !strings.HasSuffix(name, ".lesson") {
			assert.False(t, strings.Contains(string(f.body), "<evil"), name)
		}
		if strings.HasSuffix(name, ".svg") {
			assert.NoError(t, xml.Unmarshal(f.body, new(struct{})), name)
		}
	}
}

func TestInvalidSelections(t *testing.T) {
	for want, c := range map[string]Content{
		"neither a lesson nor a file": {Lessons: []string{"nosuch"}},
		"one of basics, replication":  {Articles: []string{"storage", "nosuch"}},
		"expected en or ru":           {Lang: "de"},
		"choose one of them":          {Dark: true, FewerStills: true},
		"no such file":                {Files: []string{"nosuch.lesson"}},
		"the same id":                 {Files: append(lessonFile(t).Files, lessonFile(t).Files...)},
		"reserves":                    lessonFile(t, "mine", "open"),
		"cannot contain dots":         lessonFile(t, "at=a", "at=index.html"),
		"урок.lesson:1:":              lessonFile(t, "mine", "../up"),
		"is 0, expected 7":            lessonFile(t, "say", "topic t\nexpect b1.leo=7\nsay"),
	} {
		assert.ErrorContains(t, bundledBuilder(t, c).export(t.TempDir()), want)
	}
}

func TestADraftWithErrorsIsStillServed(t *testing.T) {
	var log strings.Builder
	b := bundledBuilder(t, lessonFile(t, "cluster", "clutser"))
	b.delivery, b.log = served, &log
	s, err := b.firstBuild()
	require.NoError(t, err)
	assert.Contains(t, log.String(), "урок.lesson:4:")
	v := &server{drafts: b.content.Files}
	v.current.Store(&s)
	page, err := http.NewRequest(http.MethodGet, "/"+draftPage(v.drafts[0]), nil)
	require.NoError(t, err)
	for path, want := range map[string]string{page.URL.Path: "file-errors",
		page.FormValue("src"): "clutser", "/en/segments/index.svg": "<svg"} {
		body, err := io.ReadAll(get(t, v, http.MethodGet, path, "").Body)
		require.NoError(t, err)
		assert.Contains(t, string(body), want, path)
	}
}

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

func TestASiteWithFewerStillsNamesOnlyThoseThatItHas(t *testing.T) {
	b := bundledBuilder(t, Content{Lessons: []string{"lost-response"}, Lang: "en",
		FewerStills: true})
	b.address = testAddress
	s, err := b.firstBuild()
	require.NoError(t, err)
	checkPages(t, s)
	assert.Subset(t, sorted(s),
		[]string{"en/lost-response/retry.svg", "en/lost-response/index.svg"})
	for name := range s {
		assert.NotRegexp(t, `^en/lost-response/[^.]+\.[^.]+\.svg$`, name)
	}
	assert.Contains(t, string(s["en/lost-response/index.html"].body), "data-fewer-stills")
	assert.False(t, Content{FewerStills: true}.HasDarkStills(), "nor has the whole site dark ones")

	var index stillIndex
	_, list, _ := strings.Cut(string(s["en/lost-response/stills.js"].body), " = ")
	require.NoError(t, json.NewDecoder(strings.NewReader(list)).Decode(&index))
	require.NotEmpty(t, index.Stills)
	for _, e := range index.Stills {
		assert.NotNil(t, s["en/lost-response/"+stillName(e.Stop[0], e.Variant[0], "light")])
	}
}
