package causescene

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
)

// excerpt is a part of a lesson: a scene up to a stop. One of the two may be left out.
type excerpt struct {
	lesson, variant, scene, to string
	set                        []lesson.Setting
}

// play returns the stops of an excerpt, and its trace followed by its captions.
func (e excerpt) play(t *testing.T) (stops []string, told string) {
	source, err := fs.ReadFile(assets.Lessons(), e.lesson+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(e.lesson, source)
	require.NoError(t, err)
	run, err := l.Play(e.variant, e.set)
	require.NoError(t, err)
	last := -1
	for i, stop := range run.Stops {
		if stop.ID == e.to || e.to == "" && stop.Scene.Name == e.scene {
			last = i
		}
	}
	require.GreaterOrEqual(t, last, 0, "%+v has no stop", e)
	scene := run.Stops[last].Scene.Name
	first := slices.IndexFunc(run.Stops, func(s lesson.Stop) bool { return s.Scene.Name == scene })
	start := 0
	if first > 0 {
		start = run.Stops[first-1].Step
	}
	var lines []string
	for n := start + 1; n <= run.Stops[last].Step; n++ {
		lines = append(lines, run.Timeline.World(n).Lines(run.Timeline.Step(n).Events)...)
	}
	for _, stop := range run.Stops[first : last+1] {
		stops, lines = append(stops, stop.ID), append(lines, "caption: "+stop.Say.EN)
	}
	return stops, strings.Join(lines, "\n")
}

func (s Scene) excerpt() excerpt {
	keys := map[string]string{}
	for line := range strings.Lines(s.keys) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
		keys[name] = value
	}
	e := excerpt{lesson: keys["lesson"], variant: keys["variant"], scene: keys["scene"],
		to: keys["to"]}
	if name, value, ok := strings.Cut(keys["set"], "="); ok {
		e.set = []lesson.Setting{{Name: name, Value: value}}
	}
	return e
}

// declarations returns the submatches of a pattern in a file. The last is the evidence.
func declarations(t *testing.T, path, pattern string) [][]string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	found := regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1)
	require.NotEmpty(t, found)
	return found
}

func TestAMessageLinksToASceneThatPlaysWhatItReports(t *testing.T) {
	for _, row := range declarations(t, "../pasted/lessons.txt",
		`(?m)^([a-z][\w-]*)/?(\S*) (\S+) (.*) \| (.+)$`) {
		t.Run(row[4], func(t *testing.T) {
			t.Parallel()
			_, told := excerpt{lesson: row[1], variant: row[2], to: row[3]}.play(t)
			assert.Regexp(t, row[5], told)
			if figure, ok := OfStop(row[1], row[3]); ok {
				stops, told := figure.excerpt().play(t)
				assert.Contains(t, stops, row[3])
				assert.Regexp(t, row[5], told, "the figure %s", figure.Name)
			}
		})
	}
}

func TestACauseHasOnlyScenesThatPlayIt(t *testing.T) {
	for _, row := range declarations(t, "../symptom/causes.txt", `(?m)^  scenes: (.*)$`) {
		names, evidence, isDeclared := strings.Cut(row[1], " | ")
		require.True(t, isDeclared, "the scenes %s need their evidence", names)
		for name := range strings.FieldsSeq(names) {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				scene, _ := Named(name)
				_, told := scene.excerpt().play(t)
				assert.Regexp(t, evidence, told)
			})
		}
	}
}
