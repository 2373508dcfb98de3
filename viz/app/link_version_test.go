//go:build full

package app

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/amount"
	"highwater/core/lesson"
	"highwater/internal/course/published"
	"highwater/internal/testutil/suite"
)

// attemptFiles has the links that each version made in tasks and challenges; see tests/linkmaker.
var attemptFiles = map[int]string{1: "tasks-32ed2ce.jsonl", 2: "tasks.jsonl",
	3: "3425614a/tasks.jsonl", 4: "bc47ebae/tasks.jsonl", 5: "0f2c8a04/tasks.jsonl",
	6: "1ce5c472/tasks.jsonl", 7: "26caff11/tasks.jsonl", 8: "8989d5c7/tasks.jsonl",
	9: "67625bfe/tasks.jsonl", 10: "7b9989c3/tasks.jsonl", 11: "8a5aeb5a/tasks.jsonl",
	12: "a8dde53f/tasks.jsonl", 13: "3ed2c29a/tasks.jsonl",
	14: "63d0f311/tasks.jsonl"}

// attempt is a released link, and what it showed.
type attempt struct {
	Link  string
	Tasks []tick
	Stops []struct {
		ID      string
		Caption uint32 // CRC-32 of the English text
	}
}

type tick struct {
	ID   string
	Done bool
}

func readAttempts(t *testing.T, version int) (all []attempt) {
	text, err := os.ReadFile("../../tests/testdata/released/" + attemptFiles[version])
	require.NoError(t, err, "the links of version %d", version)
	for row := range strings.Lines(string(text)) {
		var a attempt
		require.NoError(t, json.Unmarshal([]byte(row), &a))
		all = append(all, a)
	}
	require.NotEmpty(t, all)
	return all
}

// attemptIn returns a version's first link with the given keys.
func attemptIn(t *testing.T, version int, keys string) attempt {
	all := readAttempts(t, version)
	i := slices.IndexFunc(all, func(a attempt) bool { return strings.Contains(a.Link, keys+"&") })
	require.GreaterOrEqual(t, i, 0, keys)
	return all[i]
}

func ticks(s *Session) []tick {
	list := []tick{}
	for _, goal := range s.goals() {
		list = append(list, tick{ID: goal.ID, Done: goal.Done})
	}
	return list
}

func TestReleasedLinksKeepTasksAndCaptions(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	for version := 1; version < published.Version; version++ {
		for i, want := range readAttempts(t, version) {
			t.Run(fmt.Sprint(version, "/", i+1), func(t *testing.T) {
				require.NoError(t, s.OpenLink(want.Link))
				checkAttempt(t, s, version, want)
				if !suite.InSample(i, 5) {
					return
				}
				opened, file := ticks(s), s.run().Lesson.Name
				require.NoError(t, s.OpenLink(s.Link()))
				assert.Equal(t, opened, ticks(s), "shared again")
				assert.Equal(t, file, s.run().Lesson.Name, "shared again")
			})
		}
	}
}

// checkAttempt allows other wording where a later file serves the link. Before version 4, such a
// file may also have other tasks: it has the same commands, so the link cannot tell the two apart.
func checkAttempt(t *testing.T, s *Session, version int, want attempt) {
	r := s.run()
	ownFile := published.VersionOf(r.Lesson) == version
	if ownFile || version >= 4 {
		assert.Equal(t, want.Tasks, ticks(s), r.Lesson.Name)
	} else if len(want.Tasks) > 0 {
		assert.NotEmpty(t, ticks(s), r.Lesson.Name)
	}
	for _, stop := range want.Stops {
		i := r.FindStop(stop.ID)
		require.GreaterOrEqual(t, i, 0, "%s has no stop %s", r.Lesson.Name, stop.ID)
		caption := r.Stops[i].Say.EN
		if ownFile && !hasFacts(r.Lesson, stop.ID) {
			released := releasedSpaces(caption)
			assert.Equal(t, stop.Caption, crc32.ChecksumIEEE([]byte(released)), caption)
		} else if stop.Caption != 0 {
			assert.NotEmpty(t, caption, "%s: stop %s", r.Lesson.Name, stop.ID)
		}
	}
}

// codeOrCountedWord finds code, or a digit and the word after it.
var codeOrCountedWord = regexp.MustCompile("`[^`]*`|[0-9] \\pL+")

// releasedSpaces ties every short word to the number before it, as the releases did whose captions
// are frozen. Today only a unit is tied.
func releasedSpaces(caption string) string {
	const longest = len("0 abc")
	return codeOrCountedWord.ReplaceAllStringFunc(caption, func(found string) string {
		if found[0] == '`' || utf8.RuneCountInString(found) > longest {
			return found
		}
		return strings.Replace(found, " ", amount.NBSP, 1)
	})
}

// hasFacts reports whether a stop's caption is filled in by the program, whose wording may change.
func hasFacts(l *lesson.Lesson, stop string) bool {
	return slices.ContainsFunc(l.Blocks, func(b lesson.Block) bool {
		return slices.Contains(strings.Fields(b.Text), "at="+stop) &&
			slices.ContainsFunc(b.Says, func(c lesson.CaseSay) bool {
				return strings.Contains(c.Say.EN, "{")
			})
	})
}

func TestKeptLessonServesOnlyItsLink(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Start: "partitions"})
	today := s.run()
	require.NoError(t, s.OpenLink(attemptIn(t, 4, "lesson=partitions").Link))
	assert.Contains(t, s.Link(), "&v=4&")
	do(t, s, "variant "+today.Variant)
	assert.Equal(t, 4, published.VersionOf(s.run().Lesson), "a variant of the lesson on screen")

	do(t, s, "lesson partitions")
	assert.Same(t, today.Lesson, s.run().Lesson)
	assert.Equal(t, today.Timeline.Journal(), s.run().Timeline.Journal())
}

// Version 4 of configs ends with its task where later versions go on, so both write one journal.
func TestVersionKeyTellsEqualJournalsApart(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	link := attemptIn(t, 4, "lesson=configs").Link
	require.NoError(t, s.OpenLink(link))
	assert.NotEmpty(t, s.goals())
	require.NoError(t, s.OpenLink(link+"&v=5"))
	assert.Empty(t, s.goals())
	assert.ErrorContains(t, s.OpenLink(link+"&v=new"), "v=new")
	assert.NotEmpty(t, s.goals())
}

func TestARepeatedEndIsTheReadersOwnHistoryFromVersion7On(t *testing.T) {
	s := builtinLesson(t, "recovery")
	do(t, s, "seek stop=guess", "start b1")
	link := strings.Replace(s.Link(), fmt.Sprint("&v=", published.Version), "&v=7", 1)
	require.Contains(t, link, "&v=7")
	require.NoError(t, s.OpenLink(link))
	assert.NotNil(t, s.Status().Fork)
}

// The lag falls to the task's limit for a moment, and rises again.
func TestChallengeStaysSolvedWhileTheClockRuns(t *testing.T) {
	s := operate(t, "variant challenge-hot-key; 3s; add consumer; add consumer; 40s; "+
		"traffic app orders every=500ms keys=1000")
	for ticks := 0; !s.solved(); ticks++ {
		require.Less(t, ticks, 3000, "never solved")
		s.Tick(100 * time.Millisecond)
	}
	result := s.goals()[1].Result
	for _, moves := range []string{"0s", "1s", "traffic app orders every=50ms", "50s"} {
		perform(t, s, moves)
		require.True(t, s.solved(), moves)
		reopened := requireLinkReopens(t, s)
		require.True(t, reopened.solved(), moves)
		assert.Equal(t, result, reopened.goals()[1].Result, moves)
	}
}

func TestFoldedCompletionOfAReleasedLinkIsRestored(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	link := attemptIn(t, 5, "variant=challenge-hot-key").Link
	require.NoError(t, s.OpenLink(link+"&v=5"))
	require.False(t, s.solved(), "the condition no longer holds at the end of the link")
	moment := s.playhead.World().Hash()

	require.NoError(t, s.OpenLink(link))
	assert.True(t, s.solved())
	assert.Equal(t, moment, s.playhead.World().Hash())
	assert.Regexp(t, `&at=~\w+&`, s.Link())
}
