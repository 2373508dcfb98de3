package article

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/publish/recording"
)

// drawn plays choosable and some prose, for a page or for plain images.
func drawn(t *testing.T, prose, images string) *Document {
	d, err := checked(t, choosable+prose, images)
	require.NoError(t, err)
	d.drawFigures(Options{Texts: assets.Texts, LightStills: true, Images: images,
		Sessions: &Sessions{}})
	require.NoError(t, d.err())
	return d
}

// proseOf is the Markdown after the figure.
func proseOf(d *Document) string {
	_, prose, _ := strings.Cut(string(d.Markdown("/")), "\n\n")
	return prose
}

var picturesAndSources = regexp.MustCompile(`<picture.*?</picture>`)

func TestACueBecomesAMarkWithItsStillAtTheEndOfItsParagraph(t *testing.T) {
	d := drawn(t, "[](#cue=written&from=sent&move=ship)It is *sent*.  \n\n"+
		"- [It is paid](#cue=written&figure=orders),\n  too.\n", "")
	const first = `<span data-highwater-cue="written" data-from="sent" ` +
		`data-choice="set state=sent" data-highwater-still="own">` +
		`<b>State: sent</b>PICTURE<small>It is copied.</small></span>`
	const second = `<span data-highwater-cue="written" data-figure="orders" ` +
		`data-highwater-still="own"><b>State: paid</b>PICTURE<small>It is copied.</small></span>`
	assert.Equal(t, "It is *sent*."+first+"  \n\n- It is paid,\n  too."+second+"\n",
		picturesAndSources.ReplaceAllString(proseOf(d), "PICTURE"))
	assert.Contains(t, proseOf(d), `alt="State: sent. It is copied."`)

	d.StillsOf = func(f *Figure) ([]string, error) { return f.MomentStills("/"), nil }
	html, err := d.HTML(func(*Figure) (string, error) { return "", nil })
	require.NoError(t, err)
	html = picturesAndSources.ReplaceAllString(html, "PICTURE")
	assert.Contains(t, html, "<p>It is <em>sent</em>."+first+"</p>")
	assert.Contains(t, html, "<li>It is paid,\ntoo."+second)
}

func TestAStillShowsItsOwnValueWithoutButtonsAndRingsItsTerms(t *testing.T) {
	d := drawn(t, "[](#cue=empty)Empty.\n\n[](#cue=written)Paid.\n\n"+
		"[](#cue=written&set.state=sent)[It](#object=key:alice) is sent.\n", "")
	f := d.Figures[0]
	require.Len(t, f.DrawnMoments, 3)
	picture := func(moment int) string {
		return string(f.Files[f.DrawnMoments[moment].Stills[1].Name])
	}
	const ring = "#E8930C"
	assert.NotContains(t, picture(0), "Ship it")
	assert.Equal(t, 2, strings.Count(picture(1), ">paid<"), "in the record and on the axis")
	assert.NotContains(t, picture(1), ring)
	assert.Equal(t, 2, strings.Count(picture(2), ">sent<"))
	assert.Equal(t, 1, strings.Count(picture(2), ring))
	assert.NotEqual(t, f.DrawnMoments[1].Stills[0].Name, f.DrawnMoments[1].Stills[1].Name,
		"two themes")
}

func TestAStillHasTheMotionThatLeadsToIt(t *testing.T) {
	d := drawn(t, "[](#cue=empty)A.\n\n[](#cue=written)B.\n\n[](#cue=written&move=ship)C.\n", "")
	f := d.Figures[0]
	frames := func(moment int) int {
		_, text, _ := strings.Cut(string(d.Files()[f.DrawnMoments[moment].Clip]), "=")
		var take recording.Take
		require.NoError(t, json.Unmarshal([]byte(text), &take))
		return len(take.Frames)
	}
	assert.Empty(t, f.DrawnMoments[0].Clip, "nothing leads to the first stop")
	assert.Greater(t, frames(2), 1)
	assert.Greater(t, frames(1), frames(2), "it goes on from the still before, over two stops")
}

func TestAParagraphThatRepeatsTheCueAboveSharesItsStill(t *testing.T) {
	d := drawn(t, "[](#cue=written)A.\n\n[](#cue=written)[B](#object=b2).\n\nC.\n\n"+
		"[](#cue=written)D.\n", "")
	assert.Equal(t, []Moment{{Stop: "written", Terms: []string{"b2"}}, {Stop: "written"}},
		d.Figures[0].Moments)
	assert.Equal(t, [][]string{{`still="own"`}, {`still="shared"`}, {`still="own"`}},
		regexp.MustCompile(`still="\w+"`).FindAllStringSubmatch(proseOf(d), -1))
}

func TestWithPlainImagesAStillFollowsItsParagraphInItsQuoteOrList(t *testing.T) {
	const still = "![State: paid. It is copied.](/01-orders_01.png)"
	const words = "**State: paid.** *It is copied.*"
	for prose, want := range map[string]string{
		"[](#cue=written)A.\n\nB.\n":  "A.\n\n" + still + "\n\n" + words + "\n\nB.\n",
		"[](#cue=written)A.\n# B\n":   "A.\n\n" + still + "\n\n" + words + "\n\n# B\n",
		"> [](#cue=written)A\n> a.\n": "> A\n> a.\n>\n> " + still + "\n>\n> " + words + "\n",
		"10. [](#cue=written)A.\n11. B.\n": "10. A.\n\n    " + still + "\n\n    " +
			words + "\n11. B.\n",
	} {
		d := drawn(t, prose, "png")
		assert.True(t, strings.HasSuffix(proseOf(d), want), "%q", proseOf(d))
		assert.Contains(t, d.Files(), "01-orders_01.png")
	}
	d := drawn(t, "[](#cue=written)A.\n", "png")
	d.Habr = true
	assert.Contains(t, proseOf(d),
		`<img src="/01-orders_01.png" alt="State: paid. It is copied." width="360">`)
}

func TestAPassageGivesEachMomentItsParagraphAndThoseThatFollow(t *testing.T) {
	d, err := checked(t, "## One\n\nTry it.\n\n"+choosable+
		"[](#cue=empty)Empty.\n\n[](#cue=empty)Still empty.\n\nMore.\n\n"+
		"- [](#cue=sent)Sent.\n\n[](#cue=written)Written.\n\nAt last.\n\n## Two\n\nNo figure.\n", "")
	require.NoError(t, err)
	drawAll(d)
	d.PinsScenes = true
	html, err := d.HTML(func(*Figure) (string, error) { return "FIGURE", nil })
	require.NoError(t, err)
	html = regexp.MustCompile(`</?span[^>]*>|\n| id="\w+"`).ReplaceAllString(html, "")
	const moment, end = `<div class="moment"><div>`, "</div></div>"
	assert.Equal(t, `<div class="passage" data-highwater-cues="off"><h2>One</h2>`+
		`<div class="invitation"><div><p>Try it.</p>`+end+"FIGURE"+
		moment+"<p>Empty.</p><p>Still empty.</p><p>More.</p>"+end+
		"<ul><li>"+moment+"Sent."+end+"</li></ul>"+
		moment+"<p>Written.</p><p>At last.</p>"+end+
		"</div><h2>Two</h2><p>No figure.</p>", html)
}

func TestACueOnALineOfItsOwnLeavesItsParagraphWhole(t *testing.T) {
	for prose, want := range map[string]string{
		"A\n[](#cue=written)\nB.\n":          "A\nB.",
		"A\r\n  [](#cue=written) \r\nB.\r\n": "A\r\n  B.",
		"> A\n> [](#cue=written)\n> B.\n":    "> A\n> B.",
		"A:\n- [](#cue=written)\n  B.\n":     "A:\n- B.",
		"A [](#cue=written)\nB.\n":           "A \nB.",
	} {
		for _, images := range []string{"", "png"} {
			assert.Contains(t, proseOf(drawn(t, prose, images)), want, "%q, %q", prose, images)
		}
	}
}

func TestAPlainStillWithoutALineHasNoEmptyEmphasis(t *testing.T) {
	d := drawn(t, "[](#cue=written)A.\n", "png")
	m := &d.Figures[0].DrawnMoments[0]
	m.Line = ""
	assert.Regexp(t, `png\)\n\n\*\*State: paid\.\*\*\n$`, proseOf(d))
	m.Value = ""
	assert.Regexp(t, `png\)\n$`, proseOf(d))
}

func TestABlocksMomentsAreCheckedLikeCues(t *testing.T) {
	for moments, want := range map[string]string{
		"once idempotence=false, once": "",
		"twice":                        `post.md:4: moments: the figure has no stop "twice"`,
		"once idempotence=maybe":       `post.md:4: moments: the figure has no value`,
		"once same-number":             `post.md:4: moments: "once same-number": expected STOP`,
		"once,":                        `post.md:4: moments: "": expected STOP`,
		"a, b, c, d, e, f, g":          `post.md:4: moments: at most 6`,
	} {
		d, err := Parse("post.md",
			[]byte(blockOf("lesson: idempotence", "scene: number", "moments: "+moments)))
		require.NoError(t, err)
		err = d.Check(allLessons(t))
		if want == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, want)
		}
	}
}

func TestABlockThatIsPlayedAloneKeepsTheMomentsOfItsPage(t *testing.T) {
	d, err := Parse("post.md", []byte(blockOf("lesson: idempotence", "scene: number")))
	require.NoError(t, err)
	d.Figures[0].Moments = []Moment{{Stop: "once"}}
	require.NoError(t, d.Check(allLessons(t)))
	assert.Equal(t, []Moment{{Stop: "once"}}, d.Figures[0].Moments)
}
