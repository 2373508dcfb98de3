//go:build full

package article

import (
	"bytes"
	"fmt"
	"html"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/publish/cache"
)

const (
	block     = "~~~highwater\nlesson: basics\n~~~"
	ownLesson = "lesson id=mine screen=stage\nru: Урок\n\ncluster\ntopic t\nsay at=a\nru: Пусто\n"
)

func play(t *testing.T, name, text string, o Options) (*Document, error) {
	t.Helper()
	o.Texts = assets.Texts
	o.Lessons = append(o.Lessons, allLessons(t).Lessons...)
	d, err := Parse(name, []byte(text))
	if err != nil {
		return nil, err
	}
	return d, d.Play(o)
}

func convert(t *testing.T, text string, o Options) string {
	t.Helper()
	d, err := play(t, "post.md", text, o)
	require.NoError(t, err)
	return string(d.Markdown("x/"))
}

var figureMarkup = regexp.MustCompile(`<figure .*?</figure>`)

func TestOnlyTheBlocksChange(t *testing.T) {
	const unchanged = ""
	kept := cache.At(t.TempDir(), "", t.Output())
	for source, want := range map[string]string{
		"a  \n\n" + block + "\n\n\tb": "a  \n\nFIGURE\n\n\tb",
		block:                         "FIGURE",
		"\ufeff" + block + "\n":       "\ufeffFIGURE\n",
		"a\n" + block + "\n# b\n":     "a\n\nFIGURE\n\n# b\n",
		"````` Highwater \nlesson: basics\n``````  \n": "FIGURE\n",

		"> a\n> ~~~highwater\n> lesson: basics\n> ~~~\n> b\n": "> a\n> \n> FIGURE\n>\n> b\n",
		"1. ~~~highwater\n   lesson: basics\n   ~~~\n2. b\n":  "1. FIGURE\n2. b\n",
		"- a\n\n\t~~~highwater\n\tlesson: basics\n\t~~~\n":    "- a\n\n\tFIGURE\n",
		"---\n\n" + block + "\n\n---\n":                       "---\n\nFIGURE\n\n---\n",

		"!!! note\n\n    ~~~highwater\n    lesson: basics\n    ~~~\nb": "" +
			"!!! note\n\n    FIGURE\n\nb",
		"=== \"A\"\n\t~~~highwater\n\tlesson: basics\n\t~~~\n": "=== \"A\"\n\tFIGURE\n",
		"<details><summary>a</summary>\n~~~highwater\n\nlesson: basics\n~~~\n</details>": "" +
			"<details><summary>a</summary>\n\nFIGURE\n\n</details>",

		"````md\n" + block + "\n````\n":                        unchanged,
		"<!--\n" + block + "\n-->\n":                           unchanged,
		"    ~~~highwater\n    lesson: no\n    ~~~\n":          unchanged,
		"---\nabout: |\n  ~~~highwater\n  ~~~\n---\n":          unchanged,
		"+++\nabout = '''\n" + block + "\n'''\n+++\n":          unchanged,
		"~~~highwater-log\nx\n~~~\n`[a](#at=b)` [c](#heading)": unchanged,
	} {
		if want == unchanged {
			want = source
		}
		for _, newline := range []string{"\n", "\r\n", "\r"} {
			got := convert(t, strings.ReplaceAll(source, "\n", newline), Options{Cache: kept})
			assert.Equal(t, strings.ReplaceAll(want, "\n", newline),
				figureMarkup.ReplaceAllString(got, "FIGURE"))
		}
	}
}

// mistakes has, after each " ! ", a part of the message for that line.
const mistakes = `[a](#at=nowhere) ! has setting,
[b](#at=deleted&figure=other) ! no figure has the id "other"
[c](#at=back&figure=one) ! the figure on line 7 has
<a href="#at=gone">d</a> ! no figure can show
[e](#at=deleted&figur=one) ! expected #at=STOP

~~~highwater
lesson: deleted-comes-back
id: one
to: deleted
form: setting ! unknown key "form"
from: start ! : Invalid value: ` + "`from=start`" + `. Valid values: setting
hide: tabel ! table
control: nothing ! nothing
rename: nobody=K ! no topic, key or client "nobody"
to: back ! already given on line 10
caption: ! has no value
theme: pink ! expected auto, light, dark
some words ! expected
line back: Too late ! the figure has no such stop; it has setting
line	 deleted : Gone
line deleted: Again ! line deleted is already given on line 21
line a.b: Dotted ! only a stop named with
lines: yes ! expected titles
~~~
~~~highwater
lesson: deleted-comes-back
variant: articel ! article
set: nosuch=1 ! nosuch
id: one ! already used on line 9
~~~
[a link to a figure that cannot be played](#at=any)
~~~highwater
lesson: basic ! there is no lesson "basic"
~~~
~~~highwater wide ! unexpected "wide"
lesson: missing.lesson ! missing.lesson
~~~
~~~highwater ! needs
~~~
~~~highwater
lesson id=a screen=stage
en: A

cluster
topic t
expect b1.leo=7 ! expected 7
say at=a
en: A
~~~
~~~highwater
lesson id=a screen=stage
en: A

clutser ! clutser
topik t ! topik
say at=a
en: A
~~~
> ~~~highwater ! no closing ~~~
> lesson: basics
~~~`

func TestAllMistakesAreReportedAtTheirLines(t *testing.T) {
	lines := strings.Split(mistakes, "\n")
	var want []string
	for i, line := range lines {
		text, message, wrong := strings.Cut(line, " ! ")
		lines[i] = text
		if wrong {
			want = append(want, fmt.Sprintf(`^post\.md:%d\b.*%s`, i+1, regexp.QuoteMeta(message)))
		}
	}
	_, err := play(t, "post.md", strings.Join(lines, "\r\n"), Options{})
	require.Error(t, err)
	got := strings.Split(err.Error(), "\n")
	require.Len(t, got, len(want), err)
	for i := range want {
		assert.Regexp(t, want[i], got[i])
	}
}

func TestLimits(t *testing.T) {
	for text, want := range map[string]string{
		"a\n\xcf\xf0\xe8":                        "post.md:2: the text is not UTF-8",
		"a\x00\n\x00":                            "post.md:1: the text is not UTF-8",
		strings.Repeat("> - ", nestingMax):       "post.md:1: more than 100 nested",
		strings.Repeat(block+"\n", figuresMax+1): "post.md:301: too many figures",

		"~~~highwater\nline a: " + strings.Repeat("я", stopLineMax+1) + "\n~~~": "at most 90",

		"~~~highwater\nalt: " + strings.Repeat("я", textMax+1) + "\n~~~": ":2: alt is too long",
	} {
		_, err := play(t, "post.md", text, Options{})
		assert.ErrorContains(t, err, want)
	}
	large := filepath.Join(t.TempDir(), "large.md")
	require.NoError(t, os.WriteFile(large, make([]byte, bytesMax+1), 0o644))
	_, err := Read(large)
	assert.ErrorContains(t, err, "is larger than")
}

func TestTheLanguage(t *testing.T) {
	for _, c := range []struct{ text, flag, want string }{
		{block, "", "en"},
		{"~~~highwater\n" + ownLesson + "~~~", "", "ru"},
		{"---\ntitle: a\nlang: ru-RU\n---\n" + block, "", "ru"},
		{"\ufeff+++\r\nlanguage = \"ru\"\r\n+++\r\n" + block, "", "ru"},
		{"---\nlang: de\n---\n" + block, "", "en"},
		{"---\nlang: ru\n---\n" + block, "en", "en"},
		{"~~~highwater\nlesson: basics\nlang: ru\n~~~", "en", "ru"},
	} {
		assert.Contains(t, convert(t, c.text, Options{Lang: c.flag}), ` lang="`+c.want+`"`, c.text)
	}
}

func TestAFigureHasItsStillsAndStops(t *testing.T) {
	d, err := play(t, "post.md", "~~~highwater\nlesson: deleted-comes-back\nfrom: deleted\n"+
		"to: first-pass\nrename: alice=zoe\n~~~\n"+block, Options{})
	require.NoError(t, err)
	out := string(d.Markdown("https://example.org/a/"))
	assert.Equal(t, 1, strings.Count(out, `<script defer src="https://example.org/a/embed.js">`))
	assert.Contains(t, out,
		`rename="alice=zoe" from="deleted" to="first-pass" lang="en" stops="deleted first-pass"`)
	stills := regexp.MustCompile(`"https://example.org/a/([^"]+svg)"[^>]* width="(\d+)"`).
		FindAllStringSubmatch(out, -1)
	require.Len(t, stills, 8)
	assert.Len(t, d.Files(), 2*(stillsOfAFigure+3),
		"the stills, a take for each width, and the tries")
	assert.Equal(t, 1, strings.Count(out, `stylesheet" href="https://example.org/a/figure.css">`))
	assert.NotContains(t, out, " style=")
	for i, width := range []string{"360", "360", "720", "720"} {
		assert.Equal(t, width, stills[i][2])
		assert.Contains(t, string(d.Files()[stills[i][1]]), `viewBox="0 0 `+width)
		assert.Contains(t, string(d.Files()[stills[i][1]]), "zoe")
	}
}

func TestALessonFileIsRelativeToTheMarkdown(t *testing.T) {
	dir := t.TempDir()
	file, post := filepath.Join(dir, "мой урок.lesson"), filepath.Join(dir, "posts", "post.md")
	const text = "\n~~~highwater\nlesson: ../мой урок.lesson\n~~~"
	require.NoError(t, os.WriteFile(file, []byte("\ufeff"+ownLesson), 0o644))
	d, err := play(t, post, text, Options{})
	require.NoError(t, err)
	src := regexp.MustCompile(`src="(lessons/[^"]+)"`).FindSubmatch(d.Markdown(""))
	assert.Equal(t, ownLesson, string(d.Files()[string(src[1])]))

	require.NoError(t, os.WriteFile(file, []byte(ownLesson+"\nclutser\n"), 0o644))
	_, err = play(t, post, text, Options{})
	assert.ErrorContains(t, err, post+":3: "+file+":9: ")
}

func TestAWarningNamesTheLineOfTheMarkdown(t *testing.T) {
	block := "text\n\n~~~highwater\n" + strings.Replace(ownLesson, "Пусто", "空", 1) + "~~~\n"
	d, err := play(t, "post.md", block, Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{
		"post.md:10: the fonts lack U+7A7A '空'; pictures show a box instead"}, d.Warnings())
}

func TestTextStaysText(t *testing.T) {
	const text = "\"'></figure><b>*a* _b_ `c` [d](e) \\ &amp; {{% f %}} $1$"
	const source = "~~~highwater\nlesson: basics\nalt: " + text + "\ncaption: " + text + "\n~~~"
	live := convert(t, source, Options{})
	for _, pattern := range []string{` alt="([^"<>{]*)"`, "<figcaption>([^<>{*_`[]*)</figc"} {
		assert.Equal(t, text,
			html.UnescapeString(regexp.MustCompile(pattern).FindStringSubmatch(live)[1]))
	}
	var rendered bytes.Buffer
	plain := convert(t, source, Options{Images: "png"})
	require.NoError(t,
		pageRenderer.Render(&rendered, []byte(plain), markdown.Parse([]byte(plain))))
	assert.Equal(t,
		`<p><img src="x/01-basics.png" alt="`+text+"\"></p>\n<p><em>"+text+"</em></p>\n",
		html.UnescapeString(rendered.String()))
	assert.NotContains(t, rendered.String(), "<b>")
}

func TestPlainImages(t *testing.T) {
	d, err := play(t, "post.md", "~~~highwater\n"+ownLesson+"~~~\n~~~highwater\n"+
		"lesson: deleted-comes-back\nfrom: setting\nto: deleted\n~~~", Options{Images: "gif"})
	require.NoError(t, err)
	require.Len(t, d.Files(), 2)
	still, err := png.Decode(bytes.NewReader(d.Files()["01-mine.png"]))
	require.NoError(t, err)
	_, _, _, alpha := still.At(0, 0).RGBA()
	assert.EqualValues(t, 0xffff, alpha, "readable on a dark page")
	loop, err := gif.DecodeAll(bytes.NewReader(d.Files()["02-deleted-comes-back.gif"]))
	require.NoError(t, err)
	assert.Greater(t, len(loop.Image), 10)
	assert.Equal(t, 2*narrowWidth, loop.Config.Width)
	assert.Equal(t, 10, slices.Min(loop.Delay))
}

func TestHeadingIDsKeepTheirWords(t *testing.T) {
	d, err := Parse("post.md", []byte("# Где Kafka иная?\n# KIP-1279\n# KIP-1279\n# …"))
	require.NoError(t, err)
	page, err := d.HTML(nil)
	require.NoError(t, err)
	assert.Equal(t, []string{`"где-kafka-иная"`, `"kip-1279"`, `"kip-1279-1"`, `"heading"`},
		regexp.MustCompile(`"[^"]*"`).FindAllString(page, -1))
}

func TestTheDocumentedBlocksPlay(t *testing.T) {
	manual, err := os.ReadFile("../../docs/reference/figures.md")
	require.NoError(t, err)
	guide, err := os.ReadFile("../../docs/publishing.md")
	require.NoError(t, err)
	manual = append(manual, guide...)
	examples := regexp.MustCompile("(?s)````markdown\n(.*?)````").FindAllSubmatch(manual, -1)
	require.Len(t, examples, 10)
	var plan string // the outline and the correction, which draw nothing
	for _, example := range examples {
		if regexp.MustCompile("^```outline|\ninstead:").Match(example[1]) {
			plan += string(example[1])
			continue
		}
		page := convert(t, string(example[1]), Options{})
		if strings.Contains(string(example[1]), "\nquestion:") {
			assert.Contains(t, page, `<details data-right="true">`)
		} else {
			assert.Regexp(t, figureMarkup, page)
		}
	}
	d := planned(t, "Reliable producers\n\nLost response\n\ndocker compose up\nsleep 10\n\n"+
		"Five requests\n\nThe broker keeps them in a buffer.\n", plan)
	require.NoError(t, d.Check(allLessons(t)))
	assert.Contains(t, string(d.Source()), "sleep 10\n```\n\n### Five requests")
	assert.Contains(t, strings.Join(d.Differences(), "\n"), "Instead: The broker rejects them")
	for _, key := range keys {
		assert.Regexp(t, "(?m)^\\| [^|]*`"+key+"`", string(manual))
	}
}
