package lesson

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/golden"
)

// folder is where the lessons of the program are.
const folder = "../../assets/lessons"

// traces has what each of them prints.
const traces = "../../tests/golden/traces"

var _ = flag.Bool("rewrite", false,
	"write the golden traces and the tables of docs/reference/screens.md")

func lessonFiles(t testing.TB) []string {
	files, err := filepath.Glob(filepath.Join(folder, "*.lesson"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	return files
}

func parseFile(t testing.TB, file string) *Lesson {
	src, err := os.ReadFile(file)
	require.NoError(t, err)
	l, err := Parse(filepath.Base(file), src)
	require.NoError(t, err)
	return l
}

// variants are the ids of all variants; a lesson without variants has one, the empty one.
func variants(l *Lesson) []string {
	if len(l.Variants) == 0 {
		return []string{""}
	}
	var ids []string
	for _, v := range l.Variants {
		ids = append(ids, v.ID)
	}
	return ids
}

// TestLessonsPrintTheirGoldenTraces plays every lesson under every variant. To accept a new
// output run it with -args -rewrite, then read the change as you would read code.
func TestLessonsPrintTheirGoldenTraces(t *testing.T) {
	for _, file := range lessonFiles(t) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			l := parseFile(t, file)
			var runs []*Run
			for _, v := range variants(l) {
				r, err := l.Play(v, nil)
				require.NoError(t, err)
				require.Empty(t, r.Failed, "variant %q", v)
				runs = append(runs, r)
			}
			var trace strings.Builder
			for i, b := range l.Blocks {
				require.Empty(t, b.Output, "line %d: the trace belongs in %s", b.At, traces)
				if output := merge(runs, i); output != "" {
					fmt.Fprintf(&trace, "> %s\n%s\n", b.Text, output)
				}
			}
			golden.File(t, filepath.Join(traces, l.ID+".txt"), trace.String())
		})
	}
	stored, err := os.ReadDir(traces)
	require.NoError(t, err)
	require.Len(t, stored, len(lessonFiles(t)), "a trace has no lesson")
}

// merge prints what the variants print: once if they agree, else each under its name.
func merge(runs []*Run, block int) string {
	same := true
	for _, r := range runs {
		same = same && strings.Join(r.Outputs[block], "\n") ==
			strings.Join(runs[0].Outputs[block], "\n")
	}
	var b strings.Builder
	for _, r := range runs {
		if !same {
			b.WriteString(cmp.Or(r.Variant.ID, "default") + ":\n")
		}
		for _, s := range r.Outputs[block] {
			b.WriteString(s + "\n")
		}
		if same {
			break
		}
	}
	return b.String()
}

// TestLessonsHaveTheirShape: a claim, three to twelve stops, one question, a check of what holds, a
// sandbox at the end, and something to change. In the first lessons, that can only be a slider.
func TestLessonsHaveTheirShape(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		require.Equal(t, strings.TrimSuffix(l.Name, ".lesson"), l.ID)
		require.NotEmpty(t, l.Claim.RU, l.ID)
		r, err := l.Play("", nil)
		require.NoError(t, err)
		isFirst := strings.HasPrefix(l.ID, "basics")
		require.True(t, isFirst || len(l.Params) > 0 || l.IsMachine(), l.ID)
		for _, p := range l.Params {
			slides := slices.ContainsFunc(r.Stops, func(s Stop) bool { return s.Slider == p.Name })
			require.True(t, !isFirst || slides, "%s: %s is no slider", l.ID, p.Name)
		}
		asks := 0
		for i, s := range r.Stops {
			if s.Ask != nil {
				asks++
			}
			require.Equal(t, i == len(r.Stops)-1, s.Sandbox, "%s %s", l.ID, s.ID)
			require.NotEmpty(t, s.Say.RU)
			require.NotContains(t, s.Say.RU+s.Say.EN, "!", "%s %s", l.ID, s.ID)
			require.Less(t, len([]rune(s.Say.RU)), 320, "%s %s: too long to read", l.ID, s.ID)
			if i > 0 && s.Ask == nil && !s.Sandbox {
				require.GreaterOrEqual(t, s.Step, r.Stops[i-1].Step)
			}
		}
		checks := func(b Block) bool { return b.Verb == "check" }
		require.True(t, slices.ContainsFunc(l.Blocks, checks),
			"%s checks nothing", l.ID)
		if l.ClockRuns { // free play: it tells no story
			require.Len(t, r.Stops, 1)
			continue
		}
		require.Equal(t, 1, asks, l.ID)
		stops, most := len(r.Stops)-2, 12
		if slices.ContainsFunc(r.Stops, func(s Stop) bool { return len(s.Moves) > 0 }) {
			most++ // a decision may need a stop of its own
		}
		require.True(t, stops >= 3 && stops <= most, "%s has %d stops", l.ID, stops)
	}
}
