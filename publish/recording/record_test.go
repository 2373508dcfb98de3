package recording

import (
	"bytes"
	"compress/gzip"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/paint/vector/vectortest"
	"highwater/viz/theme"
)

const testWidth = 360

func openFigure(t testing.TB, lesson, keys string) *app.Session {
	t.Helper()
	text, err := fs.ReadFile(assets.Lessons(), lesson+".lesson")
	require.NoError(t, err)
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: lesson, Text: string(text)}},
		Texts: assets.Texts, Chrome: app.Plate})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+lesson+"&"+keys))
	return s
}

// record returns the scripts of a figure by name, and the name of the first.
func record(t testing.TB, lesson, keys string) (map[string][]byte, string) {
	t.Helper()
	s, scripts := openFigure(t, lesson, keys), map[string][]byte{}
	first, err := Record(s, Options{Width: testWidth, Height: s.FigureHeight(testWidth),
		Store: func(script []byte) string {
			name := fmt.Sprint(len(scripts), ".js")
			scripts[name] = script
			return name
		}})
	require.NoError(t, err)
	return scripts, first
}

func parse(t testing.TB, script []byte) (take Take) {
	t.Helper()
	require.NoError(t, json.Unmarshal(bytes.TrimPrefix(script, []byte(scriptPrefix)), &take))
	return take
}

// pictureAt applies the frames of a take up to one.
func pictureAt(t testing.TB, take Take, frame int) (picture vectortest.Picture) {
	for _, changes := range take.Frames[:frame+1] {
		require.NoError(t, picture.Apply(changes))
	}
	return picture
}

// resolve is the formula of web/embed/colours.js.
func resolve(take Take, name string, themeIndex int, page theme.Page) []float64 {
	rgb := make([]float64, 3)
	channels := func(text string) []byte {
		list, _ := hex.DecodeString(text)
		return list
	}
	mix, usual := take.Colours[name].Themes[themeIndex], take.Pages[themeIndex]
	for i := range rgb {
		moved := func(to draw.RGBA, from string) float64 {
			return float64(channels(vector.Hex(to))[i]) - float64(channels(from)[i])
		}
		rgb[i] = float64(channels(mix.Usual)[i]) + mix.Ground*moved(page.Ground, usual.Ground) +
			mix.Text*moved(page.Text, usual.Text)
		if take.Colours[name].Accent {
			rgb[i] = float64(channels(vector.Hex(page.Accent))[i])
		}
	}
	return rgb
}

// At each stop, a recording shows what the simulator draws on a page with colours of its own.
func TestARecordingShowsWhatTheSimulatorDraws(t *testing.T) {
	looks := []look{
		{"light", theme.Page{Ground: draw.Hex(0xF4ECD8), Text: draw.Hex(0x402A10),
			Accent: draw.Hex(0x800040)}},
		{"dark", theme.Page{Ground: draw.Hex(0x102030), Text: draw.Hex(0xD0E0FF),
			Accent: draw.Hex(0xFFC080)}},
	}
	for lesson, keys := range map[string]string{
		"deleted-comes-back": "from=deleted&to=back&lang=ru", "lost-response": "to=retry",
		"failover": "from=chosen&to=reopened", "retention": "at=dropped",
		"transactions":    "show=all",
		"consumer-groups": "at=reread",
	} {
		scripts, first := record(t, lesson, keys)
		assert.False(t, bytes.ContainsFunc(scripts[first],
			func(r rune) bool { return r > unicode.MaxASCII }), lesson)
		take, live := parse(t, scripts[first]), &recorder{session: openFigure(t, lesson, keys)}
		live.Width, live.Height = testWidth, live.session.FigureHeight(testWidth)
		var ids []string
		for i, stop := range take.Stops {
			ids = append(ids, stop.ID)
			require.NoError(t, live.session.Do("seek stop="+stop.ID))
			require.NoError(t, live.setLook(looks[i%2]))
			var want vectortest.Picture
			encoder := vector.Encoder{WithNames: true}
			require.NoError(t, want.Apply(encoder.Append(nil, live.frame())))
			got := pictureAt(t, take, stop.Frame)
			require.Len(t, got, len(want), "%s at %s", lesson, stop.ID)
			for j := range want {
				for _, field := range []string{"f", "s"} {
					name, painted := got[j][field].(string)
					if painted {
						drawn, _ := hex.DecodeString(want[j][field].(string))
						assert.InDeltaSlice(t, drawn, resolve(take, name, i%2, looks[i%2].page), 3,
							"%s at %s: %v", lesson, stop.ID, want[j])
					}
					for _, key := range []string{field, field + "o"} {
						delete(want[j], key)
						delete(got[j], key)
					}
				}
			}
			assert.Equal(t, want, got, "%s at %s", lesson, stop.ID)
		}
		assert.Equal(t, live.session.Status().Figure.Stops, ids, lesson)
	}
}

func TestEachValueOfAControlHasATake(t *testing.T) {
	scripts, first := record(t, "first-mirror", "at=peak&control=link")
	outcomes := map[string]bool{}
	for _, position := range parse(t, scripts[first]).Control.Positions {
		script := scripts[first]
		if position.File != "" {
			script = scripts[position.File]
		}
		take := parse(t, script)
		assert.Contains(t, pictureAt(t, take, len(take.Frames)-1).Texts(), position.Outcome)
		outcomes[position.Outcome] = true
	}
	assert.Len(t, outcomes, len(parse(t, scripts[first]).Control.Positions))
	assert.Greater(t, len(outcomes), 2)
}

func TestARunningClockIsNotRecorded(t *testing.T) {
	_, err := Record(openFigure(t, "sandbox", ""), Options{Width: testWidth, Height: testWidth})
	assert.ErrorContains(t, err, "no range")
}

// Published recordings are played by later versions of the script, so the fields keep their names.
func TestVersion1StillParses(t *testing.T) {
	script, err := os.ReadFile("testdata/version-1.txt")
	require.NoError(t, err)
	take := parse(t, script)
	again, err := scriptOf(take)
	require.NoError(t, err)
	assert.Equal(t, string(script), string(again))
	assert.Contains(t, pictureAt(t, take, len(take.Frames)-1).Texts(), "written twice")
}

func BenchmarkRecord(b *testing.B) {
	for b.Loop() {
		scripts, first := record(b, "deleted-comes-back", "")
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		_, err := w.Write(scripts[first])
		require.NoError(b, err)
		require.NoError(b, w.Close())
		b.ReportMetric(float64(packed.Len())/1e3, "kB")
		b.ReportMetric(float64(len(parse(b, scripts[first]).Frames)), "frames")
	}
}

func TestARecordingEndsAtItsLimit(t *testing.T) {
	full := recorder{frames: int(LengthMax.Seconds()) * FrameRate}
	require.ErrorContains(t, full.addFrame(new(Take), new(vector.Encoder)), "more than 10 minutes")
}

func TestAMachinesRecordingMakesNoMove(t *testing.T) {
	scripts, first := record(t, "machine-acks", "")
	take := parse(t, scripts[first])
	require.Greater(t, len(take.Frames), FrameRate)
	for _, moment := range take.Moments {
		require.Empty(t, moment.Offer.Machine.Game.Tour, moment.Frame)
	}
}
