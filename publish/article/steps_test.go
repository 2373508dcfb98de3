package article

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image/png"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/recording"
	"highwater/viz/draw"
)

const steppedRetry = "lesson: idempotence\nscene: number\nsteps: on"

func parsedPost(t *testing.T, text string) *Document {
	d, err := Parse("post.md", []byte(text))
	require.NoError(t, err)
	return d
}

func TestStepsRefuseWhatTheyCannotShow(t *testing.T) {
	for text, want := range map[string]string{
		blockOf(steppedRetry + "\nat: once"):                   ":5: at cannot be used with steps",
		blockOf(steppedRetry + "\ncontrol: idempotence"):       "choose its value with set",
		blockOf(steppedRetry + "\nline once: Mine."):           "has its own sentences",
		blockOf(steppedRetry + "\nask: guess"):                 "ask cannot be used",
		blockOf(steppedRetry) + "\n[a](#at=step-2)":            "which a link cannot name",
		blockOf("lesson: idempotence\nsteps: 3"):               `steps "3": expected on`,
		blockOf("lesson: idempotence\nsteps: on\nto: checked"): ":3: Steps can show only one scene",
		blockOf("lesson: idempotence\nscene: no\nsteps: on"):   "number, order",
		blockOf("lesson: idempotence\nfollow: alice"):          ":3: follow chooses among steps",
		blockOf("lesson: machine-acks\nsteps: on"):             "Steps need a range",
	} {
		err := parsedPost(t, text).Check(allLessons(t))
		require.ErrorContains(t, err, want, text)
		assert.NotContains(t, err.Error(), "\n", "one mistake gives one message")
	}
}

func TestEveryStepOfAFigureFitsAndItsImageOffersNothingToPress(t *testing.T) {
	for _, block := range []string{steppedRetry + "\nset: idempotence=false",
		"lesson: deleted-comes-back\nvariant: article\nfrom: forgotten\nto: hole\nsteps: on"} {
		live, err := parsedPost(t, blockOf(block+"\nlang: ru")).Open(0, allLessons(t))
		require.NoError(t, err)
		s := live.Session
		s.HideStepButtons()
		for _, stop := range s.FigureReport().Stops {
			require.NoError(t, s.Do("seek stop="+stop.ID))
			assert.Equal(t, stop.ID, s.FigureReport().Stop)
			for _, width := range []float32{wideWidth, narrowWidth} {
				f := s.Frame(width, s.FigureHeight(width))
				assert.Empty(t, draw.Check(f), "%v %s", width, s.Link())
				assert.Empty(t, f.Hits)
				assert.NotContains(t, f.String(), "Все поля")
			}
		}
	}
}

func TestARecordingWaitsAtEachStepWithTheAuthorsNames(t *testing.T) {
	d := parsedPost(t, blockOf(steppedRetry+"\nrename: shop=Orders broker:1=0"))
	require.NoError(t, d.Play(allLessons(t)))
	assert.Empty(t, d.Warnings())
	f := d.Figures[0]
	_, script, _ := bytes.Cut(f.Files["figures/"+strings.Fields(f.Recording)[0]], []byte("="))
	var take recording.Take
	require.NoError(t, json.Unmarshal(script, &take))
	assert.Nil(t, take.Control)
	require.Len(t, take.Stops, len(f.stops))
	for i, next := range take.Stops[1:] {
		assert.True(t, take.Stops[i].Waits)
		assert.Greater(t, next.Frame, take.Stops[i].Frame+1, "it moves on its way")
		assert.NotRegexp(t, `shop|roker 1`, next.Title)
	}
	assert.Contains(t, string(script), "baseSequence 1", "a screen reader gets the fields")
	assert.False(t, bytes.Contains(script, []byte("Broker 1")))
}

func TestTheImageOfStepsIsTheirDiagram(t *testing.T) {
	const rowPixels, framePixels = 72, 120
	d, o := parsedPost(t, blockOf(steppedRetry)), allLessons(t)
	d.Site, o.Images = "https://example.org/", "gif"
	require.NoError(t, d.Play(o))
	f := d.Figures[0]
	size, err := png.DecodeConfig(bytes.NewReader(f.Image))
	require.NoError(t, err)
	assert.InDelta(t, framePixels+rowPixels*(len(f.stops)-1), size.Height, rowPixels/2)
	assert.GreaterOrEqual(t, strings.Count(f.Alt, "."), len(f.stops)-1)
	assert.Contains(t, string(d.Markdown("")), "/en/idempotence/#at=once&steps=start")
}

func TestTheHookTellsItsStoryInFiveSentencesAndAboutTwelveSeconds(t *testing.T) {
	const tick = 50 * time.Millisecond
	o := allLessons(t)
	for _, o.Lang = range []string{"en", "ru"} {
		live, err := parsedPost(t, HookBlock()).Open(0, o)
		require.NoError(t, err)
		s := live.Session
		require.Len(t, s.FigureReport().Stops, 5)
		for _, stop := range s.FigureReport().Stops {
			assert.Equal(t, 1, strings.Count(live.Line(stop.ID), "."))
			assert.Empty(t, stop.Action)
		}
		require.NoError(t, s.Do("play"))
		var played time.Duration
		for ; !s.Idle(); played += tick {
			s.Tick(tick)
		}
		assert.InDelta(t, 12, played.Seconds(), 1.5)
		assert.Contains(t, s.Status().Outcome, "100")
	}
}

func TestABlockOfCommandsIsASteppedFigure(t *testing.T) {
	const history = "caption: Mine\n# One write\ncluster\ntopic t\nproducer p\nproduce p t key="
	post := parsedPost(t, blockOf(history+"first")+"\n"+blockOf(history+"second"))
	require.NoError(t, post.Play(allLessons(t)))
	for i, key := range []string{"first", "second"} {
		live, err := post.Open(i, allLessons(t))
		require.NoError(t, err)
		stops := live.Session.FigureReport().Stops
		assert.Equal(t, "One write", stops[0].Title)
		assert.Contains(t, stops[1].Title, key)
	}
	err := parsedPost(t, blockOf(history+"k\nwiat 1s")).Check(allLessons(t))
	assert.ErrorContains(t, err, "post.md:8:")
}

func TestAHistorysBlockFollowsOneRecordUnderItsNote(t *testing.T) {
	const history = "# Two\n# My *own* <note>\ncluster\ntopic t\nproducer p\n" +
		"produce p t records=(alice=1)\nproduce p t records=(bob=2)"
	live, err := parsedPost(t, blockOf("follow: bob=2\n"+history)).Open(0, allLessons(t))
	require.NoError(t, err)
	s := live.Session
	require.NoError(t, s.OpenLink(live.Link))
	told := fmt.Sprint(s.FigureReport().Stops)
	assert.Contains(t, told, "bob=2")
	assert.NotContains(t, told, "alice")
	assert.Contains(t, s.Frame(680, s.FigureHeight(680)).String(), "*own* <note>")

	err = parsedPost(t, blockOf("follow: carol\n"+history)).Check(allLessons(t))
	assert.ErrorContains(t, err, "post.md:2:")
}

func TestAHistorysImageStandsAloneAndLinksToItsLines(t *testing.T) {
	const history = "# Two\ncluster\ntopic t\nproducer p\nproduce p t records=(alice=1, bob=2)"
	for _, follow := range []string{"", "bob=2"} {
		block := history
		if follow != "" {
			block = "follow: " + follow + "\n" + history
		}
		d, o := parsedPost(t, blockOf(block)), allLessons(t)
		d.Site, o.Images = "https://example.org/", "png"
		require.NoError(t, d.Play(o))
		assert.Empty(t, d.notesOnOwnLessons())
		_, link, _ := strings.Cut(string(d.Markdown("")), "](https://example.org/en/open/")
		link, _, _ = strings.Cut(link, ")")

		live, err := parsedPost(t, blockOf(steppedRetry)).Open(0, allLessons(t))
		require.NoError(t, err)
		s := live.Session
		require.NoError(t, s.OpenLink(link))
		assert.Equal(t, history, s.Status().History.Text)
		assert.Equal(t, follow != "", strings.Contains(s.Link(), "follow=bob"))
		size, err := png.DecodeConfig(bytes.NewReader(d.Figures[0].Image))
		require.NoError(t, err)
		assert.EqualValues(t, 2*s.HistoryImage(narrowWidth).H, size.Height)
	}
}
