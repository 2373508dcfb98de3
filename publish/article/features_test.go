//go:build full

package article

import (
	"bytes"
	"errors"
	"html"
	"image/png"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/cache"
	"highwater/publish/recording"
	"highwater/viz/app"
)

const twoStops = "lesson id=mine screen=stage\nen: Mine\n\ncluster\n" +
	"say at=a\nen: *No* `topic`\n\ntopic t\nsay at=b\nen: One *topic*, `t`\n"

func fenced(body string) string { return "~~~highwater\n" + body + "\n~~~\n" }

func played(t *testing.T, text string, o Options) *Document {
	t.Helper()
	d, err := play(t, "post.md", text, o)
	require.NoError(t, err)
	return d
}

func TestLinesAndTheDefaultAlt(t *testing.T) {
	source := fenced("line\u00a0a: First <b>\ncaption: Below\n" + twoStops)
	out := html.UnescapeString(convert(t, source, Options{}))
	assert.Contains(t, out, ` lines="" line-a="First <b>">`)
	assert.Contains(t, out, ` alt="One topic, t"`)
	assert.Contains(t, convert(t, fenced("lines: titles\n"+twoStops), Options{}), ` lines="">`)
	assert.NotContains(t, convert(t, fenced(twoStops), Options{}), " lines")

	assert.Equal(t, "![No topic](x/01-mine.png)\n\n*First*\n",
		convert(t, fenced("at: a\nline a: First\n"+twoStops), Options{Images: "png"}))
}

func TestWideImages(t *testing.T) {
	d := played(t, fenced(twoStops), Options{Images: "png", Wide: true})
	size, err := png.DecodeConfig(bytes.NewReader(d.Files()["01-mine.png"]))
	require.NoError(t, err)
	assert.Equal(t, 2*wideWidth, size.Width)
}

func TestAnImageWarnsOfAControlWithNothingToCompare(t *testing.T) {
	d := played(t, fenced("lesson: failover\nscene: blackout\ncontrol: first"),
		Options{Images: "png"})
	assert.Empty(t, d.Warnings(), "it shows two values")
	d = played(t, fenced("lesson: deleted-comes-back\ncontrol: outage\nat: deleted"),
		Options{Images: "png"})
	require.Len(t, d.Warnings(), 1)
	assert.Contains(t, d.Warnings()[0], "post.md:3: an image has no control")
}

func TestAStillImageOfAMachineSaysHowToPlayIt(t *testing.T) {
	const plain = "../../tests/testdata/machines/plain-replication.lesson"
	for _, c := range []struct{ lesson, images, advice string }{
		{"machine-acks", "png", "-images gif"},
		{plain, "gif", "highwater shot -link"},
	} {
		d := played(t, fenced("lesson: "+c.lesson), Options{Images: c.images})
		assert.Contains(t, strings.Join(d.Warnings(), "\n"), c.advice)
	}
}

func TestAnImageOfASceneWithOneOutcomeHasNoControl(t *testing.T) {
	image := func(more string) []byte {
		block := fenced("lesson: deleted-comes-back\nscene: key-returns\nto: deleted" + more)
		return played(t, block, Options{Images: "png"}).Figures[0].Image
	}
	assert.Equal(t, image("\ncontrol: none"), image(""))
}

func TestHidingWhatIsNotDrawnIsAWarning(t *testing.T) {
	const figure = "lesson: idempotence\nat: once\nhide: "
	warnings := played(t, fenced(figure+"followers"), Options{Images: "png"}).Warnings()
	require.Len(t, warnings, 1)
	assert.Contains(t, warnings[0], "hide: followers changes nothing")
	assert.Empty(t, played(t, fenced(figure+"producer-state"), Options{Images: "png"}).Warnings())
}

func TestSettingWhatTheVariantIgnoresIsAWarning(t *testing.T) {
	const figure = "lesson: aborted-becomes-committed\nat: forgotten\nset: retain=604800000"
	warnings := played(t, fenced(figure+"\nvariant: article"), Options{Images: "png"}).Warnings()
	require.Len(t, warnings, 1)
	assert.Contains(t, warnings[0], "variant article ignores retain")
	assert.Empty(t, played(t, fenced(figure), Options{Images: "png"}).Warnings())
}

func TestAForcedThemeHasItsBackground(t *testing.T) {
	ground := regexp.MustCompile(`<rect[^>]* width="(720|360)"[^>]* fill=`)
	for theme, opaque := range map[string]bool{"dark": true, "auto": false} {
		f := played(t, fenced("theme: "+theme+"\n"+twoStops), Options{}).Figures[0]
		for _, s := range f.Stills {
			assert.Equal(t, opaque, ground.Match(f.Files[s.Name]), theme)
		}
	}
}

func TestLinksBesideImagesBecomeWords(t *testing.T) {
	for source, want := range map[string]string{
		"A [*b* `]` c](#at=a \"t\") d [e](#x).":   "A *b* `]` c d [e](#x).",
		"> [a\r\n> b](<#at=a>)\r\n> (c)":          "> a\r\n> b\r\n> (c)",
		"[![a](b.png)](#at=a)":                    "![a](b.png)",
		"[a][r] [r][] [r]\n\n[r]: #at=a":          "a r r\n\n[r]: #at=a",
		"<a id=i href='#at=a'>a</a> `[b](#at=a)`": "<a id=i>a</a> `[b](#at=a)`",
		"a[^1] [b](#at=a)\n\n[^1]: [c](#at=b)":    "a[^1] b\n\n[^1]: c",
		"| a |\n| - |\n| [b](#at=a) |":            "| a |\n| - |\n| b |",
	} {
		text := source + "\n\n" + fenced(twoStops)
		words, _, _ := strings.Cut(convert(t, text, Options{Images: "png"}), "\n\n![One")
		assert.Equal(t, want, words)
	}
	assert.Contains(t, convert(t, "[a](#at=a)\n"+fenced(twoStops), Options{}), "[a](#at=a)")
}

func TestNoBlockIsSkippedInSilence(t *testing.T) {
	const quotedOnPurpose = ""
	for source, want := range map[string]string{
		"a\n\n    ~~~highwater\n    ~~~\n":           "post.md:3: .* after a blank line",
		"<Tabs>\n    ```highwater\n    ```\n":        "post.md:2: ",
		"<div><pre>\n" + block:                       "post.md:2: ",
		"<summary>a</summary>```highwater\r\n":       "post.md:1: ",
		"``` {.highwater}\n```\n":                    "post.md:1: ",
		"[^unused]: ~~~highwater\n":                  "post.md:1: ",
		"~~~java\na\n\n" + block:                     "post.md:4: .* is not closed",
		"```md\n" + block + "\n```\n":                quotedOnPurpose,
		"~~~~\n" + block + "\n~~~~\n":                quotedOnPurpose,
		"<!--\n" + block + "\n-->\n":                 quotedOnPurpose,
		"---\nabout: |\n  ~~~highwater\n---\n":       quotedOnPurpose,
		"```highwater-log\n```\n```highwater``` a\n": quotedOnPurpose,
	} {
		warnings := played(t, source, Options{}).Warnings()
		if want == quotedOnPurpose {
			assert.Empty(t, warnings, source)
		} else if assert.Len(t, warnings, 1, source) {
			assert.Regexp(t, want, warnings[0], source)
		}
	}
}

func TestACyrillicTextWithoutALanguageIsWarnedOf(t *testing.T) {
	const russian = "Запись попадает в конец `log.segment.bytes`.\n\n"
	for _, c := range []struct {
		text, flag string
		warned     bool
	}{
		{russian + block, "", true},
		{russian + block, "en", false},
		{"---\nlanguage: ru\n---\n" + russian + block, "", false},
		{russian + fenced("lesson: basics\nlang: en"), "", false},
		{"The Russian for a log is журнал.\n\n" + block, "", false},
	} {
		d := played(t, c.text, Options{Lang: c.flag, Images: "png"})
		warnings := strings.Join(d.Warnings(), "")
		assert.Equal(t, c.warned, strings.Contains(warnings, "-lang ru"), c.text)
	}
}

func TestALaterBlockNamesAnInlineLesson(t *testing.T) {
	d := played(t, fenced(twoStops)+fenced("lesson: mine\nat: a"), Options{})
	assert.Equal(t, d.Figures[0].file, d.Figures[1].file)
	assert.Equal(t, "No topic", d.Figures[1].Alt)
	assert.Empty(t, d.Lessons())

	_, err := play(t, "post.md", fenced("lesson: mine")+fenced(twoStops), Options{Images: "png"})
	assert.ErrorContains(t, err, `post.md:2: there is no lesson "mine"`)

	d = played(t, fenced(strings.Replace(twoStops, "mine", "basics", 1))+block,
		Options{Images: "png"})
	assert.Equal(t, []string{"basics"}, d.Lessons())
	assert.Contains(t, strings.Join(d.Warnings(), ""), "basics is the built-in lesson")
}

func TestTheAuthorIsToldWhatTheLessonsContradict(t *testing.T) {
	var text string
	for _, name := range []string{"idempotence", "stuck-lso", "committed-becomes-aborted",
		"stuck-lso"} {
		text += fenced("lesson: " + name)
	}
	told := strings.Join(played(t, text, Options{Images: "png"}).Differences(), "\n")
	for _, want := range []string{
		"post.md:1: in case your text says so: " +
			"idempotence contradicts the claim that the broker buffers",
		"a stuck partition frees itself", "new transactions keep the partition stuck",
		"a missed COMMIT marker alone",
		"#apache-kafka lists the limits of the model behind stuck-lso, committed-becomes-aborted",
	} {
		assert.Equal(t, 1, strings.Count(told, want), want)
	}
	assert.NotContains(t, told, "MCCO")
	own := fenced(strings.Replace(twoStops, "mine", "stuck-lso", 1))
	assert.Empty(t, played(t, own, Options{Images: "png"}).Differences())
}

func TestOnlyChangedBlocksAreDrawnAgain(t *testing.T) {
	first, second := fenced(twoStops), fenced("lesson: mine\nat: a\nline a: A")
	dir := t.TempDir()
	for _, c := range []struct {
		change, text, lang, images string
		drawn                      int
	}{
		{change: "the first version", text: first + second, drawn: 2},
		{change: "words",
			text: "Moved.\n\n" + first + fenced("lesson: mine\nat: a\nalt: A\nline a: B")},
		{change: "a mistake", text: fenced("lesson: none")},
		{change: "its correction", text: first + second},
		{change: "one block", text: first + fenced("lesson: mine\nat: b"), drawn: 1},
		{change: "its theme", text: first + fenced("lesson: mine\nat: b\ntheme: dark"), drawn: 1},
		{change: "a cue", text: first + fenced("lesson: mine\nto: b") + "[](#cue=a)A.\n", drawn: 1},
		{change: "its stop", drawn: 1,
			text: first + fenced("lesson: mine\nto: b") + "[](#cue=b)A.\n"},
		{change: "the lesson", drawn: 2,
			text: strings.Replace(first, "topic t", "topic u", 1) + second},
		{change: "the language", text: first + second, lang: "ru", drawn: 2},
		{change: "the format", text: first + second, images: "png", drawn: 2},
		{change: "a line in an image", images: "png", drawn: 1,
			text: first + fenced("lesson: mine\nat: a\nline a: B")},
	} {
		fresh := Options{Lang: c.lang, Images: c.images}
		o := fresh
		o.Cache = cache.At(dir, "", t.Output())
		d, err := play(t, "post.md", c.text, o)
		_, drawn := o.Cache.Counts()
		assert.Equal(t, c.drawn, drawn, c.change)
		if err == nil {
			fresh := played(t, c.text, fresh)
			assert.Equal(t, string(fresh.Markdown("")), string(d.Markdown("")), c.change)
			assert.Equal(t, fresh.Files(), d.Files(), c.change)
		}
	}
}

func TestAFailedRecordingLeavesNoTake(t *testing.T) {
	t.Cleanup(func() { recordTakes = recording.Record })
	recordTakes = func(s *app.Session, o recording.Options) (string, error) {
		if o.Width == narrowWidth {
			return "", errors.New("it is too narrow")
		}
		return recording.Record(s, o)
	}
	d := played(t, block, Options{})
	assert.Len(t, d.Files(), stillsOfAFigure)
	assert.NotContains(t, string(d.Markdown("")), "recording=")
	d.Site = "https://example.org/"
	assert.Equal(t, []string{"post.md:1: the figure is not recorded, because it is too narrow; " +
		"readers will download the simulator of https://example.org/ to play it"}, d.Warnings())
}

// stillsOfAFigure are two widths in two themes.
const stillsOfAFigure = 4

func TestACachedCheckSeesARename(t *testing.T) {
	dir := t.TempDir()
	const term = "[The shop](#object=shop).\n\n"
	for text, isValid := range map[string]bool{
		term + fenced("lesson: basics\nscene: log"):                    true,
		term + fenced("lesson: basics\nscene: log\nrename: shop=till"): false,
	} {
		fresh, freshErr := play(t, "post.md", text, Options{})
		assert.Equal(t, isValid, freshErr == nil, text)
		for range 2 {
			d, err := play(t, "post.md", text, Options{Cache: cache.At(dir, "", t.Output())})
			assert.Equal(t, freshErr, err)
			assert.Equal(t, fresh.Warnings(), d.Warnings())
		}
	}
}
