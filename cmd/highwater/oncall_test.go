package main

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "write what is printed into docs/on-call")

const (
	onCall = "../../docs/on-call"
	// storyDay is the present of the stories, 12 February 2024: the simulated clusters begin a
	// quarter of a year earlier.
	storyDay = 1_707_735_600_000
)

// TestMain lets the test binary be the program: a story calls it through a link of that name.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "highwater" {
		wallClock = func() int64 { return storyDay }
		main()
	}
	os.Exit(m.Run())
}

// story is a file of docs/on-call: what somebody asked, what was typed, and what came out.
//
//	The question.
//	Where it was asked.
//
//	$ a command
//	its output
//
//	-- situation
//	lines that make it in a simulated cluster
//
//	-- and then
//	what a shell does to the files
type story struct {
	name string
	// head is the question, and where it was asked.
	head string
	// told is the middle part, with the commands.
	told string
	// made is everything from the situation on.
	made string
}

func readStory(t *testing.T, path string) *story {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	head, rest, ok := strings.Cut(string(text), "\n\n")
	require.True(t, ok, path)
	s := &story{name: filepath.Base(path), head: head}
	s.told, s.made, ok = strings.Cut(rest, "-- situation\n")
	require.True(t, ok, path)
	return s
}

var onCallRow = regexp.MustCompile(
	"(?m)^\\| \\[[^]]+\\]\\(on-call/([a-z-]+\\.txt)\\) \\| `([^`]+)` \\| (.+) \\|$")

// TestOnCallPage: the page lists every story once, with a command that is given there and an answer
// that is printed there.
func TestOnCallPage(t *testing.T) {
	page, err := os.ReadFile(onCall + ".md")
	require.NoError(t, err)
	paths, err := filepath.Glob(filepath.Join(onCall, "*.txt"))
	require.NoError(t, err)
	listed := map[string]bool{}
	for _, m := range onCallRow.FindAllStringSubmatch(string(page), -1) {
		require.False(t, listed[m[1]], m[1])
		listed[m[1]] = true
		s := readStory(t, filepath.Join(onCall, m[1]))
		command, _, _ := strings.Cut(strings.TrimSuffix(m[2], " LINE"), " DIR")
		require.Contains(t, s.told+s.made, command, m[1])
		require.Contains(t, strings.Join(strings.Fields(s.told), " "), m[3], m[1])
	}
	require.Len(t, listed, len(paths))
}
