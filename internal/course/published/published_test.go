//go:build !(js && pageassets)

package published

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/core/line"
)

var rewrite = flag.Bool("rewrite", false, "keep the released files of changed lessons; needs Git")

// commits has the commit of each release, from version 1 on.
var commits = []string{"32ed2ce", "8af55065", "3425614a", "bc47ebae", "0f2c8a04", "1ce5c472",
	"26caff11", "8989d5c7", "67625bfe", "7b9989c3", "8a5aeb5a", "a8dde53f", "3ed2c29a", "63d0f311"}

// digestsFile has the digest of each kept file, and of every lesson from version 5 on.
const (
	digestsFile  = "testdata/digests.txt"
	digestFormat = "%d %s %s\n"
	rewriteStep  = "go test ./internal/course/published -args -rewrite"
)

type releasedLesson struct {
	version    int
	id, digest string
}

func readDigests(t *testing.T) (all []releasedLesson) {
	text, err := os.ReadFile(digestsFile)
	require.NoError(t, err)
	for row := range strings.Lines(string(text)) {
		var r releasedLesson
		_, err := fmt.Sscanf(row, digestFormat, &r.version, &r.id, &r.digest)
		require.NoError(t, err, row)
		all = append(all, r)
	}
	return all
}

// digest covers what a link to a reader's own history depends on: the commands, the values that
// they are filled with, and the tasks. Texts, pictures and other stops may change freely.
func digest(l *lesson.Lesson) string {
	sum := sha256.New()
	if l.Rewrites > 0 {
		fmt.Fprintln(sum, "rewrites", l.Rewrites)
	}
	for _, p := range l.Params {
		fmt.Fprintln(sum, p.Name, p.Default)
	}
	for _, v := range l.Variants {
		fmt.Fprintln(sum, v.ID, v.Set)
	}
	for _, b := range l.Blocks {
		verb, known := line.Find(b.Verb)
		switch {
		case !known || verb.Group == line.OnWorld || b.Verb == "clock" || b.Verb == "interrupt":
			fmt.Fprintln(sum, strings.Fields(b.Text))
			for _, text := range b.Says {
				fmt.Fprintln(sum, text.When)
			}
		case b.Verb == "sandbox" || b.Verb == "task":
			fmt.Fprintln(sum, b.Verb, taskArguments(b.Text))
		}
	}
	return fmt.Sprintf("%.6x", sum.Sum(nil))
}

// digestIn also covers the names that a version's figures can have: scenes, stops and values.
func digestIn(version int, l *lesson.Lesson) string {
	if l == nil {
		return ""
	}
	if version < FirstWithScenes {
		return digest(l)
	}
	sum := sha256.New()
	fmt.Fprintln(sum, stopsOf(l))
	for _, p := range l.Params {
		fmt.Fprintln(sum, p.Values)
	}
	for _, b := range l.Blocks {
		if version >= FirstWithGames && b.Verb == "move" && l.IsMachine() { // a link only names it
			fmt.Fprintln(sum, strings.Fields(b.Text))
		}
	}
	return fmt.Sprintf("%s-%.3x", digest(l), sum.Sum(nil))
}

// taskArguments picks the words that name a task and say when it is set and when it is done.
func taskArguments(text string) (picked []string) {
	depth, inPicked := 0, false
	for _, word := range strings.Fields(text)[1:] {
		key, _, named := strings.Cut(word, "=")
		if depth == 0 {
			inPicked = !named || slices.Contains([]string{"at", "name", "until", "if", "back"}, key)
		}
		if inPicked {
			picked = append(picked, word)
		}
		depth += strings.Count(word, "(") - strings.Count(word, ")")
	}
	return picked
}

func parse(t *testing.T, id string, text []byte) *lesson.Lesson {
	l, err := lesson.Parse(id, text)
	require.NoError(t, err)
	return l
}

// current returns nil for a lesson that has been retired.
func current(t *testing.T, id string) *lesson.Lesson {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	require.NoError(t, err)
	return parse(t, id, text)
}

// serving returns the lesson that the links of a version open in.
func serving(t *testing.T, id string, version int) *lesson.Lesson {
	version = Serving(id, version)
	if version == Version {
		return current(t, id)
	}
	l, err := Lesson(id, version)
	require.NoError(t, err)
	require.Equal(t, version, VersionOf(l))
	return l
}

func git(t *testing.T, args ...string) []byte {
	out, err := exec.Command("git", args...).Output()
	require.NoError(t, err, "git %s", args)
	return out
}

func releasedFile(t *testing.T, id string, version int) []byte {
	return git(t, "show", commits[version-1]+":assets/lessons/"+id+".lesson")
}

// addLatestRelease appends the digests of the latest release to digestsFile.
func addLatestRelease(t *testing.T) {
	text, err := os.ReadFile(digestsFile)
	require.NoError(t, err)
	version := len(commits)
	names := git(t, "ls-tree", "--full-tree", "--name-only", commits[version-1]+":assets/lessons")
	for name := range strings.FieldsSeq(string(names)) {
		if id, isLesson := strings.CutSuffix(name, ".lesson"); isLesson {
			sum := digestIn(version, parse(t, id, releasedFile(t, id, version)))
			text = fmt.Appendf(text, digestFormat, version, id, sum)
		}
	}
	require.NoError(t, os.WriteFile(digestsFile, text, 0o644))
}

func TestChangedLessonsHaveTheirReleasedFilesKept(t *testing.T) {
	require.Equal(t, len(commits)+1, Version, "Version is the one after the latest release")
	all := readDigests(t)
	if *rewrite && all[len(all)-1].version < len(commits) {
		addLatestRelease(t)
		all = readDigests(t)
	}
	require.Equal(t, len(commits), all[len(all)-1].version, "after a release, run %s", rewriteStep)
	handled := map[string]string{} // the digest that a later version of the lesson has
	for _, r := range slices.Backward(all) {
		switch {
		case strings.HasPrefix(handled[r.id], r.digest):
		case digestIn(r.version, serving(t, r.id, r.version)) == r.digest:
		case *rewrite:
			keep(t, r)
		default:
			t.Errorf("%s: its commands, tasks or names differ from those of release %s, whose "+
				"links need that file. To keep it, run\n\t%s\nand commit %s", r.id,
				commits[r.version-1], rewriteStep, archiveName(r.version))
		}
		handled[r.id] = r.digest
	}
}

func TestDigestCoversCommandsAndTasksOnly(t *testing.T) {
	const text = "lesson id=a screen=stage\nen: A\n\nparam n is=2 values=(2, 5)\nen: N\n\n" +
		"cluster\n\ntopic t\n\nproducer app\n\nproduce app t count=$n\n\nwait 1s\nwhen n=5\n\n" +
		"say at=written\nen: Written.\n\nsandbox at=free focus=b1 until=(b1.leo>=3, b1.hw>=3)\n" +
		"en: Write.\n"
	for _, c := range []struct {
		old, edited string
		changes     bool
	}{
		{"topic t", "topic t retention.ms=60000", true},
		{"is=2", "is=5", true},
		{"when n=5", "when n=2", true},
		{"b1.hw>=3", "b1.hw>=4", true},
		{"en: Write.\n", "en: Write.\n\nwait 1s\n", true},
		{"(2, 5)", "(2, 5, 9)", false},
		{"at=written", "at=appended was=(written)", false},
		{"focus=b1", "focus=app", false},
		{"en: Write.", "en: Write a record.", false},
	} {
		edited := strings.Replace(text, c.old, c.edited, 1)
		changed := digest(parse(t, "a", []byte(text))) != digest(parse(t, "a", []byte(edited)))
		assert.Equal(t, c.changes, changed, c.edited)
	}
}

// checkNames looks for a release's names in the file that serves its links.
func checkNames(t *testing.T, old *lesson.Lesson, version int, current *lesson.Lesson) {
	if current == nil {
		name, text, _ := Retired(old.ID)
		current = parse(t, name, []byte(text))
	}
	current, err := For(current, Request{Version: version})
	require.NoError(t, err)
	for _, v := range old.Variants {
		_, ok := current.Variant(v.ID)
		assert.True(t, ok, "variant %s", v.ID)
	}
	for _, p := range old.Params {
		for _, value := range append([]string{p.Default}, p.Values...) {
			_, err := current.Settings("", []lesson.Setting{{Name: p.Name, Value: value}})
			assert.NoError(t, err, "%s=%s", p.Name, value)
		}
	}
	_, oldStops, err := old.Run("")
	require.NoError(t, err)
	_, stops, err := current.Run("")
	require.NoError(t, err)
	for _, stop := range oldStops {
		named := func(s lesson.Stop) bool { return s.Named(stop.ID) }
		assert.True(t, slices.ContainsFunc(stops, named), "stop %s", stop.ID)
	}
}

// The numbers are those of release 0f2c8a04, for a lesson in which offsets would now expire.
func TestKeptFilesHaveTheirReleasedSteps(t *testing.T) {
	for version, want := range map[int]int{2: 22, 5: 24} {
		timeline, _, err := serving(t, "tombstone-calendar", version).Run("")
		require.NoError(t, err)
		assert.Equal(t, want, timeline.Len(), "version %d", version)
	}
}

func TestOnlyAFileWithADroppedStopAddsAddresses(t *testing.T) {
	l, err := Lesson("codecs", 7)
	require.NoError(t, err)
	l.Name = "version 8 of codecs"
	versions, err := Dropped(l)
	require.NoError(t, err)
	assert.Equal(t, []int{6}, versions)

	l.Blocks = slices.DeleteFunc(l.Blocks, func(b lesson.Block) bool { return b.Verb == "ask" })
	versions, err = Dropped(l)
	require.NoError(t, err)
	assert.Equal(t, []int{7, 6}, versions)
}

// Later files are found without rewrites=, and raising it would hide the file that it named.
func TestALessonKeepsItsRewrites(t *testing.T) {
	for _, id := range assets.LessonNames() {
		if version := Serving(id, Version-1); version < Version {
			assert.Equal(t, serving(t, id, version).Rewrites, current(t, id).Rewrites, id)
		}
	}
}
