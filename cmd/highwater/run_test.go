//go:build full

package main

import (
	"bytes"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestLessonsAreListedInReadingOrder(t *testing.T) {
	var out, errs bytes.Buffer
	require.Zero(t, run([]string{"lessons"}, &out, &errs))
	require.Empty(t, errs.String())
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	require.Len(t, lines, len(files))
	require.True(t, strings.HasPrefix(lines[0], "basics "), lines[0])
	segments := lines[slices.Index(assets.LessonNames(), "segments")]
	require.Contains(t, segments, "14 stops")
	require.Contains(t, segments, "variants: none, snappy")

	order, err := fs.ReadFile(assets.Lessons(), "order.txt")
	require.NoError(t, err)
	for i, name := range assets.LessonNames() {
		require.Contains(t, string(order), "\n"+name+"\n", "order.txt lacks %s", name)
		require.Equal(t, name, strings.Fields(lines[i])[0])
	}
}

func TestRunPrintsTheTrace(t *testing.T) {
	var out, errs bytes.Buffer
	args := "run retention -until dropped -lang ru"
	require.Zero(t, run(strings.Fields(args), &out, &errs))
	require.Empty(t, errs.String())
	text := out.String()
	require.Contains(t, text, "13 @13d30s retention-check b1\n    "+
		"b1 orders-0 log-start 0 -> 3 retention-ms\n")
	require.Regexp(t, `\n-- dropped: \p{Cyrillic}.*\n$`, text, "it ends there, in Russian")
	require.NotContains(t, text, "-- paused:")
}

func TestRunLeadsAGoneNameToItsSuccessor(t *testing.T) {
	_, today, _ := runWith("run", "retention", "-until", "dropped")
	status, out, errs := runWith("run", "retention", "-variant", "small", "-until", "taken")
	require.Zero(t, status, errs)
	require.Equal(t, "warning: the book no longer has variant=small; leave it out\n"+
		"warning: the book no longer has at=taken; write dropped\n"+today, out)
}

func TestRunSaysWhatWouldBeRight(t *testing.T) {
	for args, want := range map[string]string{
		"run compaxtion":          `unknown lesson "compaxtion"; available: basics, basics-`,
		"run ../order":            `unknown lesson "../order"`,
		"run segments -variant x": `no variant "x"`,
		"run segments -until x":   `no stop "x"; it has one-file, no-room`,
		"run":                     `specify one lesson`,
		"run segments -lang fr":   `-lang fr: expected ru or en`,
		"run -nope":               `flag provided but not defined: -nope`,
	} {
		var out, errs bytes.Buffer
		require.Equal(t, exitUsage, run(strings.Fields(args), &out, &errs), args)
		require.Contains(t, errs.String(), want)
		require.Empty(t, out.String())
	}
}

// TestRunTakesAFile: a lesson of one's own, or lines as they are typed.
func TestRunTakesAFile(t *testing.T) {
	lines := put(t, t.TempDir(), "mine", []byte("# mine\ncluster\ntopic t retention.ms=60000\n"+
		"producer p\nproduce p t records=(a=1)\nshow records\nshow why too-young\n"))
	status, text := highwater("run", lines)
	require.Equal(t, exitOK, status, text)
	require.Contains(t, text, "> show records\n0 a = 1\n")
	require.Contains(t, text, "too-young: no event has this reason yet")

	src, err := fs.ReadFile(assets.Lessons(), "retention.lesson")
	require.NoError(t, err)
	own := put(t, t.TempDir(), "own.lesson", src)
	status, text = highwater("run", own, "-until", "emptied")
	require.Equal(t, exitOK, status, text)
	_, shipped := highwater("run", "retention", "-until", "emptied")
	require.Equal(t, shipped, text)

	status, text = highwater("run", put(t, t.TempDir(), "empty", nil))
	require.Equal(t, exitUsage, status, text)
}
