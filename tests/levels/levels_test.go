package levels

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/accident"
	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/explain/search"
	_ "highwater/tests/support/lessgc"
)

// trial is one promise in one design.
type trial struct {
	level *lesson.Lesson
	// name has the round, the promise and the design.
	name []string
	// run is nil if Kafka refuses the design.
	run     *lesson.Run
	promise *lesson.Promise
	verdict lesson.Verdict
}

func (c trial) String() string { return fmt.Sprint(c.level.ID, c.name) }

func builtIn(t testing.TB, file string) *lesson.Lesson {
	text, err := fs.ReadFile(assets.Lessons(), file)
	require.NoError(t, err)
	l, err := lesson.Parse(file, text)
	require.NoError(t, err)
	return l
}

func allTrials(t testing.TB) (trials []trial) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	for _, file := range files {
		if level := builtIn(t, file); level.IsLevel() {
			for _, variant := range level.Variants {
				trials = append(trials, trialsOf(t, level, variant.ID)...)
			}
		}
	}
	require.NotEmpty(t, trials)
	return trials
}

func trialsOf(t testing.TB, level *lesson.Lesson, variant string) (trials []trial) {
	opening, err := level.Play(variant, nil)
	require.NoError(t, err)
	round := opening.Round()
	for _, design := range round.Designs() {
		run, err := level.Play(variant, round.Settings(design))
		if _, isRefused := errors.AsType[*lesson.Refusal](err); !isRefused {
			require.NoError(t, err)
			require.Empty(t, run.Failed)
		}
		for i, p := range round.Promises {
			c := trial{level: level, name: append([]string{variant, p.Name}, design...), run: run,
				verdict: round.Verdict(design, &p)}
			if run != nil {
				c.promise = &run.Round().Promises[i]
			}
			trials = append(trials, c)
		}
	}
	return trials
}

// expected is the last word of the first row of the level's table that matches.
func (c trial) expected(t *testing.T) string {
	table, err := os.ReadFile("testdata/" + c.level.ID + ".txt")
	require.NoError(t, err)
	matches := func(pattern, word string) bool { return pattern == "*" || pattern == word }
	for row := range strings.Lines(string(table)) {
		words := strings.Fields(row)
		if last := len(words) - 1; last > 0 && slices.EqualFunc(words[:last], c.name, matches) {
			return words[last]
		}
	}
	return "not in the table"
}

func TestVerdictsFollowKafkasRules(t *testing.T) {
	for _, c := range allTrials(t) {
		stored := "not searched"
		switch {
		case c.run == nil:
			stored = "refused"
		case c.verdict.Accident != nil:
			stored = "broken"
		case c.verdict.Attacks > 0:
			stored = "holds"
		}
		assert.Equal(t, c.expected(t), stored, c.String())
	}
}

func TestEveryAccidentHappensWithinItsFaultsAndIsExplained(t *testing.T) {
	var scenes []string
	for _, c := range allTrials(t) {
		if c.verdict.Accident == nil {
			continue
		}
		script, _, err := gameplay.ParseScript(c.verdict.Accident)
		require.NoError(t, err)
		assert.True(t, c.promise.Covers(script.Moves()), c.String())
		for _, lang := range []string{"en", "ru"} {
			cause, err := gameplay.CauseOf(c.run, c.promise, c.verdict.Accident, lang)
			require.NoError(t, err, c.String())
			require.NotContains(t, []string{cause.Text, cause.Name, cause.Because, cause.Scene}, "",
				c.String())
			scenes = append(scenes, cause.Scene)
		}
	}
	slices.Sort(scenes)
	for _, name := range slices.Compact(scenes) {
		id, scene, _ := strings.Cut(name, "/")
		isMark := func(b lesson.Block) bool {
			return strings.HasPrefix(b.Text+" ", "scene "+scene+" ")
		}
		assert.True(t, slices.ContainsFunc(builtIn(t, id+".lesson").Blocks, isMark), name)
	}
}

func TestASearchWithFewerMovesThanThePromiseIsNoWin(t *testing.T) {
	trials := allTrials(t)
	i := slices.IndexFunc(trials,
		func(c trial) bool { return c.verdict.Attacks > 0 && c.promise.Steps > 1 })
	require.GreaterOrEqual(t, i, 0)
	s := accident.Against(trials[i].run, trials[i].promise, search.Options{Steps: 1})
	for !s.Work(1) {
	}
	_, err := s.Verdict()
	assert.ErrorIs(t, err, accident.ErrCutShort)
}
