package app

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
	"highwater/viz/view"
)

const figureLesson = `lesson id=x screen=replicas
en: X

param count is=1 values=(1, 9)
en: Count

param extra is=dave values=(dave, carol)
en: Extra

variant plain
en: Plain

variant article rename=(alice=K)
en: Article

cluster brokers=3
topic t replicas=3 cleanup.policy=compact
producer app acks=all
produce app t key=alice value=1
say at=first
en: First

ask at=guess
en: Guess
* en: Yes
- en: No

produce app t key=bob value=2 count=$count
produce app t key=$extra value=2
say at=second
en: Second

produce app t key=alice value=3
say at=third
en: Third

say at=tip advice
en: Advice
`

func openFigure(t *testing.T, keys string) (*Session, error) {
	t.Helper()
	s, err := New(Options{Lessons: []Source{{Name: "x.lesson", Text: figureLesson}},
		Texts: assets.Texts, Chrome: Canvas})
	require.NoError(t, err)
	return s, s.OpenLink("#lesson=x&ui=bare&" + keys)
}

func TestFigureRange(t *testing.T) {
	for keys, want := range map[string]struct{ stops, still string }{
		"":                             {"first second third", "third"},
		"from=second":                  {"second third", "third"},
		"to=second":                    {"first second", "second"},
		"at=second":                    {"first second", "second"},
		"at=first":                     {"first", "first"},
		"from=guess&to=tip&at=second":  {"guess second third tip", "second"},
		"from=first&to=third&at=third": {"first second third", "third"},
	} {
		s, err := openFigure(t, keys)
		require.NoError(t, err, keys)
		for range 2 {
			got := s.Status()
			assert.Equal(t, want.stops, strings.Join(got.Figure.Stops, " "), keys)
			assert.Equal(t, want.still, got.Figure.Still, keys)
			assert.Equal(t, want.still, got.Stop, keys)
			require.NoError(t, s.OpenLink(got.Link), "its own link opens the same figure")
		}
	}
}

func TestFigureNamesWhatIsWrong(t *testing.T) {
	for keys, want := range map[string]string{
		"from=frist":            "`from=frist`. Valid values: first, guess, second, third, tip.",
		"to=z":                  "`to=z`. Valid values: first,",
		"at=z":                  "`at=z`. Valid values: first,",
		"variant=z":             "`variant=z`. Valid values: plain, article.",
		"control=z":             "`control=z`. Valid values: count, extra.",
		"show=table,z":          "`show=z`. Valid values: acks,",
		"show=table&hide=table": "`table` is in both",
		"from=third&to=first":   "`from=third` comes after `to=first`",
		"to=second&at=third":    "`at=third` is outside the range. Its stops are: first, second.",
		"rename=z%3Dy":          `no topic, key or client "z"; it has t, app, alice, bob`,
		"set.z=1":               "count, extra",
	} {
		_, err := openFigure(t, keys)
		assert.ErrorContains(t, err, want, keys)
	}
}

func TestFigurePlaysItsRangeOnce(t *testing.T) {
	s, err := openFigure(t, "to=second")
	require.NoError(t, err)
	require.NoError(t, s.Do("play"))
	assert.Equal(t, "first", s.Status().Stop)
	for i := 0; !s.Idle(); i++ {
		require.Less(t, i, 200)
		require.Nil(t, s.Status().Question)
		s.Tick(100 * time.Millisecond)
	}
	end := s.Status()
	assert.Equal(t, "second", end.Stop)
	for _, command := range []string{"seek stop=third", "end", "next", "step"} {
		require.NoError(t, s.Do(command))
		s.playhead.Settle()
		assert.Equal(t, end.Beat, s.Status().Beat, command)
	}
	require.NoError(t, s.Do("prev"))
	s.playhead.Settle()
	assert.Equal(t, "first", s.Status().Stop, "the question is passed over")
}

func TestFigureKeepsItsHeightUnderItsControl(t *testing.T) {
	s, err := openFigure(t, "control=count&hide=table")
	require.NoError(t, err)
	height := s.FigureHeight(360)
	require.NoError(t, s.Do(s.Status().Figure.Control.Choices[1].Line))
	assert.True(t, s.Status().Figure.Control.Choices[1].On)
	assert.Equal(t, height, s.FigureHeight(360))
	assert.Contains(t, s.Link(), "hide=table")

	require.NoError(t, s.OpenLink("#lesson=x&ui=bare&control=count"))
	assert.Greater(t, s.FigureHeight(360), height, "the table takes room")
}

func TestRenamesSurviveChanges(t *testing.T) {
	s, err := openFigure(t, "set.extra=carol&rename=alice%3Dann,carol%3Dcy")
	require.NoError(t, err)
	for _, command := range []string{"variant article", "lang ru", "set extra=dave",
		"variant plain", "variant article", "set extra=carol"} {
		require.NoError(t, s.Do(command))
		assert.True(t, view.Spells(s.Frame(720, 400).Ops, "ann"), command)
	}
	require.NoError(t, s.Do("produce app t key=own value=1"))
	s.playhead.Settle()
	require.NoError(t, s.OpenLink(s.Link()))
	for _, key := range []string{"ann", "cy", "own"} {
		assert.True(t, view.Spells(s.Frame(1000, 400).Ops, key), key)
	}
}

func TestFigureTakesThePagesColours(t *testing.T) {
	s, err := openFigure(t, "")
	require.NoError(t, err)
	plain := s.Frame(720, 300).String()
	require.NoError(t, s.Do("colours text=#112233 ground=#f0f0ff accent=#aa0000"))
	f := s.Frame(720, 300)
	assert.True(t, f.Transparent)
	assert.Empty(t, f.Hits)
	assert.Equal(t, draw.Hex(0xf0f0ff), f.Ground)
	assert.Contains(t, f.String(), "#112233")
	assert.ErrorContains(t, s.Do("colours text=red"), "#rrggbb")
	require.NoError(t, s.Do("colours"))
	assert.Equal(t, plain, s.Frame(720, 300).String())
}

func TestAnEmptySceneIsTheOneAroundTheLinksPlace(t *testing.T) {
	s := open(t, Options{})
	for keys, want := range map[string]string{
		"lesson=deleted-comes-back":             "at=setting .*from=setting",
		"lesson=deleted-comes-back&at=hole":     "at=hole .*from=setting",
		"lesson=deleted-comes-back&at=hole~1":   "at=hole~1 .*from=setting",
		"lesson=deleted-comes-back&at=free":     "at=setting .*from=setting", // a task
		"lesson=take-a-rule-away&at=production": "control=ignores",           // advice
		"lesson=deleted-comes-back&at=guess":    "at=setting .*from=setting", // a question
	} {
		require.NoError(t, s.OpenLink("#ui=bare&scene=&"+keys), keys)
		assert.Regexp(t, want, strings.ReplaceAll(s.Link(), "&", " "), keys)
	}
}
