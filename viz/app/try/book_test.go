package try_test

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/tests/support/suite"
	"highwater/viz/app"
	"highwater/viz/app/try"
	"highwater/viz/bare"
	"highwater/viz/draw"
)

// eachScene opens every scene of the library as a figure. The quick suite takes a sample.
func eachScene(t *testing.T, check func(t *testing.T, s *app.Session)) {
	const oneIn = 12
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	count := 0
	for _, file := range files {
		id := strings.TrimSuffix(file, ".lesson")
		l, err := lesson.Parse(file, []byte(source(t, id).Text))
		require.NoError(t, err)
		for _, b := range l.Blocks {
			if b.Verb != "scene" {
				continue
			}
			count++
			scene := strings.Fields(b.Text)[1]
			if !suite.Full && !suite.InSample(count, oneIn) {
				continue
			}
			t.Run(id+"/"+scene, func(t *testing.T) {
				t.Parallel()
				check(t, figureInAnyVariant(t, l, scene))
			})
		}
	}
}

// figureInAnyVariant takes the first variant that has the scene.
func figureInAnyVariant(t *testing.T, l *lesson.Lesson, scene string) *app.Session {
	s := session(t, source(t, l.ID))
	var err error
	for _, v := range slices.Concat([]lesson.Variant{{}}, l.Variants) {
		err = s.OpenLink("#ui=bare&lesson=" + l.ID + "&variant=" + v.ID + "&scene=" + scene)
		if err == nil {
			break
		}
	}
	require.NoError(t, err)
	require.NoError(t, s.Do("again offers"))
	return s
}

// offered lists the commands of all that a figure offers, with the faults of each of its stops.
func offered(t *testing.T, s *app.Session) (lines []string) {
	report := s.FigureReport()
	for _, change := range report.Try.Changes() {
		lines = append(lines, change.Line)
	}
	for _, stop := range report.Stops {
		require.NoError(t, s.Do("seek stop="+stop.ID))
		for _, fault := range s.FigureReport().Try.Faults {
			lines = append(lines, fault.Line+" at="+stop.ID)
		}
	}
	return lines
}

func TestEveryOfferedChangeOfEverySceneCanBeTried(t *testing.T) {
	eachScene(t, func(t *testing.T, s *app.Session) {
		require.NoError(t, s.CheckTries())
		lines := offered(t, s)
		require.NotEmpty(t, lines)
		for _, line := range lines {
			require.NoError(t, s.Do(line))
			result := s.FigureReport().Try.Result
			require.NotNil(t, result, line)
			assert.NotEmpty(t, result.Verdict, line)
			assert.NotRegexp(t, `\{[a-z]|\b(try|ending)\.[a-z]`, printed(result), line)
			if result.IsSame {
				assertSameFates(t, s.Tried(), line)
			}
			if !strings.Contains(line, " at=") || line == lines[len(lines)-1] {
				checkPictures(t, s, result)
			}
		}
	})
}

// checkPictures draws each stop of a try on a phone, and the step at which it parts.
func checkPictures(t *testing.T, s *app.Session, result *bare.TryResult) {
	const phone = 358
	for _, stop := range s.FigureReport().Stops {
		require.NoError(t, s.Do("seek stop="+stop.ID))
		assert.NotEmpty(t, stop.Title, result.Line)
		assert.Empty(t, draw.Check(s.Frame(phone, s.FigureHeight(phone))), "%s at %s", result.Line,
			stop.ID)
	}
	if result.Parting.Line != "" {
		require.NoError(t, s.Do(result.Parting.Line))
		assert.NotNil(t, s.FigureReport().Offer.Steps, result.Line)
		require.NoError(t, s.Do("steps off"))
	}
}

// assertSameFates reads both tables by itself, so that it does not rest on the comparison that the
// try has used.
func assertSameFates(t *testing.T, shown *try.Try, line string) {
	changed, topics := shown.Run.Timeline, shown.Stage().Topics
	is, was := cellsOf(changed, topics), cellsOf(shown.Steps.Branch.Original, topics)
	if len(changed.World(changed.Len()).Traffic) > 0 { // its last calls may be in one run only
		maps.DeleteFunc(is, func(call, _ string) bool { return was[call] == "" })
		maps.DeleteFunc(was, func(call, _ string) bool { return is[call] == "" })
	}
	assert.Equal(t, was, is, line)
}

// cellsOf has, for each call, its answer, its harms, and the brokers that have its record.
func cellsOf(tl *trace.Timeline, topics []string) map[string]string {
	table, cells, calls := fate.Read(tl, 1, tl.Len(), nil), map[string]string{}, map[string]int{}
	isOnStage := func(row *fate.Row) bool {
		return topics == nil || slices.Contains(topics, table.TopicName(row.Partition.Topic))
	}
	for _, section := range table.Sections(isOnStage) {
		for _, row := range slices.Concat(section.Lines...) {
			call := table.TopicName(row.Partition.Topic) + " " + row.Text()
			calls[call]++
			cells[fmt.Sprint(call, " ", calls[call])] = fmt.Sprint(row.Answer.Told,
				slices.Sorted(slices.Values(row.Harms)), section.Holders(row))
		}
	}
	return cells
}
