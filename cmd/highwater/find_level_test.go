package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

func levelOfTheManual(t *testing.T) string {
	manual, err := os.ReadFile("../../docs/reference/levels.md")
	require.NoError(t, err)
	example := regexp.MustCompile("(?s)(lesson id=one-crash.*?)```")
	return example.FindStringSubmatch(string(manual))[1]
}

func findInLevel(t *testing.T, text string, flags ...string) (status int, printed string) {
	file := filepath.Join(t.TempDir(), "level.lesson")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	var out bytes.Buffer
	status = run(append([]string{"find", "-lesson", file}, flags...), &out, &out)
	return status, out.String()
}

func TestFindPrintsVerdictsThatTheLevelStores(t *testing.T) {
	text := levelOfTheManual(t)
	status, verdicts := findInLevel(t, text, "-workers", "1")
	require.Equal(t, exitOK, status, verdicts)
	level, err := lesson.Load("level", []byte(text+verdicts))
	require.NoError(t, err)
	played, err := level.Play("", nil)
	require.NoError(t, err)
	round := played.Round()
	assert.True(t, round.Holds(lesson.Design{"1"}))
	assert.Contains(t, round.Verdict(lesson.Design{"2"}, &round.Promises[0]).Accident, "crash b1")

	_, again := findInLevel(t, text+verdicts, "-workers", "3")
	assert.Equal(t, verdicts, again)
}

func TestASearchThatIsCutShortIsNoWin(t *testing.T) {
	deeper := strings.Replace(levelOfTheManual(t), "steps=1", "steps=2", 1)
	for _, limit := range []string{"-states=1", "-states=2", "-steps=1"} {
		status, printed := findInLevel(t, deeper, limit)
		assert.Equal(t, exitFailed, status, limit)
		assert.Contains(t, printed, "# (1) has no verdict on stopped: the search was cut short")
		assert.NotContains(t, printed, "attacks=", limit)
	}
}

func TestFindNamesWhatALevelLacks(t *testing.T) {
	text := levelOfTheManual(t)
	status, printed := findInLevel(t, strings.Replace(text, "obstacle=min-isr", "up=0", 1))
	assert.Equal(t, exitFailed, status)
	assert.Contains(t, printed, "No outcome with breaks=stopped explains that accident")

	status, printed = findInLevel(t, strings.Replace(text, "kill @", "wipe @ orders", 1))
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, printed, "move crash is offered where it fails")

	status, printed = findInLevel(t, text, "-faults", "kill=1")
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, printed, "a level declares its own faults")
}
