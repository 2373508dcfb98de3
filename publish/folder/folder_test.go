package folder

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/moby/sys/atomicwriter"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// files are texts by their paths.
type files map[string]string

func (all files) putInto(f *Folder) *Folder {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		f.Put(name, []byte(all[name]))
	}
	return f
}

func own(t *testing.T, dir string, wanted files) *Folder {
	t.Helper()
	f, err := Own(dir)
	require.NoError(t, err)
	return wanted.putInto(f)
}

func around(t *testing.T, file string, wanted files) *Folder {
	t.Helper()
	f, err := Around(file, "")
	require.NoError(t, err)
	return wanted.putInto(f)
}

func build(t *testing.T, dir string, wanted files) {
	t.Helper()
	require.NoError(t, Write(io.Discard, own(t, dir, wanted)))
}

// byHand writes files as their user does.
func byHand(t *testing.T, dir string, all files) {
	t.Helper()
	for name, text := range all {
		path := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}
}

// content has every file of a directory, and each directory in it with a slash.
func content(t *testing.T, dir string) files {
	t.Helper()
	all := files{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry,
		err error) error {
		if err != nil || e.IsDir() {
			all[name+"/"] = ""
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		all[name] = string(text)
		return err
	}))
	delete(all, "./")
	return all
}

func assertAsIfNew(t *testing.T, dir string, wanted files) {
	t.Helper()
	fresh := t.TempDir()
	build(t, fresh, wanted)
	assert.Equal(t, content(t, fresh), content(t, dir))
}

var (
	first  = files{"index.html": "one", "old/deep/a.js": "a", "same.css": "same"}
	second = files{"index.html": "two", "new/b.js": "b", "404.html": "none", "same.css": "same"}
)

func TestASecondBuildLeavesNothingOfTheFirstAndKeepsTheTimesOfEqualFiles(t *testing.T) {
	dir, longAgo := filepath.Join(t.TempDir(), "site"), time.Unix(1e9, 0)
	build(t, dir, first)
	require.NoError(t, os.Chtimes(filepath.Join(dir, "same.css"), longAgo, longAgo))
	build(t, dir, second)
	assertAsIfNew(t, dir, second)
	info, err := os.Stat(filepath.Join(dir, "same.css"))
	require.NoError(t, err)
	assert.True(t, longAgo.Equal(info.ModTime()))
}

func TestTheUsersFilesAreNamedAndNothingChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	build(t, "out", first)
	byHand(t, "out", files{"index.html": "edited", "old/deep/a.js": "edited", "same.css": "edited",
		"404.html": "mine", "new/b.js/notes": "mine", "CNAME": "mine, and in nobody's way"})
	before := content(t, ".")
	err := Write(io.Discard, around(t, "post.md", files{"post.md": "text"}), own(t, "out", second))
	assert.EqualError(t, err, filepath.FromSlash(
		`out/404.html exists and was not written by this command
out/index.html has been edited since it was written
out/new/b.js exists and was not written by this command
out/old/deep/a.js has been edited since it was written
out/same.css has been edited since it was written
nothing was changed; move or delete what is named above and run the command again, `+
			`or choose another directory`))
	assert.Equal(t, before, content(t, "."))

	for _, name := range []string{"404.html", "index.html", "new", "old/deep/a.js", "same.css"} {
		require.NoError(t, os.RemoveAll(filepath.Join("out", name)))
	}
	build(t, "out", second)
	assert.Subset(t, content(t, "out"), second)
	assert.FileExists(t, "out/CNAME")
}

func TestALongRefusalCountsTheRest(t *testing.T) {
	dir, many := t.TempDir(), files{}
	build(t, dir, first)
	for i := range namedMost + 7 {
		many[fmt.Sprint(i)] = "mine"
	}
	byHand(t, dir, many)
	for name := range many {
		many[name] = "built"
	}
	assert.ErrorContains(t, Write(io.Discard, own(t, dir, many)), "and more files (7)")
}

func TestAnEditThatTheBuildMakesTooIsNoObstacle(t *testing.T) {
	dir := t.TempDir()
	build(t, dir, first)
	byHand(t, dir, files{"index.html": second["index.html"]})
	build(t, dir, second)
	assertAsIfNew(t, dir, second)
}

func TestAKeptFileMayBeEditedUntilABuildWantsIt(t *testing.T) {
	dir := t.TempDir()
	build(t, dir, files{"one.png": "one"})
	byHand(t, dir, files{"one.png": "edited"})
	f := own(t, dir, files{"two.png": "two"})
	f.Keep("one.png")
	require.NoError(t, Write(io.Discard, f))
	assert.ErrorContains(t, Write(io.Discard, own(t, dir, nil)), "one.png has been edited")
}

func TestNothingIsDeletedAroundAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	byHand(t, ".", files{"thesis.txt": "mine"})
	for _, wanted := range []files{{"a.html": "1", "cat.png": "cat"}, {"a.html": "2"}} {
		require.NoError(t, Write(io.Discard, around(t, "a.html", wanted)))
		assert.Subset(t, content(t, "."), files{"thesis.txt": "mine", "cat.png": "cat"})
	}
	another := files{"cat.png": "another cat"}
	assert.ErrorContains(t, Write(io.Discard, around(t, "b.html", another)), "was not written")
	assert.NoError(t, Write(io.Discard, around(t, "a.html", another)))
}

func TestAFolderWithOtherThingsOrABadListIsRefused(t *testing.T) {
	heading := string(list{}.text())
	for want, present := range map[string]files{
		"was not written by this command": {"thesis.txt": "mine"},
		"points outside the directory":    {ListName: "../thesis.txt\n"},
		"expected two hashes and a name":  {ListName: heading + "=======\n"},
	} {
		dir := t.TempDir()
		byHand(t, dir, present)
		_, err := Own(dir)
		assert.ErrorContains(t, err, want)
	}
	assert.ErrorContains(t, Write(io.Discard, own(t, t.TempDir(), files{"a\nb": ""})), "line break")
}

func TestARunThatHasComeBetweenIsNotUndone(t *testing.T) {
	dir := t.TempDir()
	slow := own(t, dir, first)
	build(t, dir, second)
	assert.ErrorContains(t, Write(io.Discard, slow), "one at a time")
	assertAsIfNew(t, dir, second)
}

// kill starts a build, and stops it after so many files have taken their places.
func kill(t *testing.T, dir string, wanted files, renamed int) {
	t.Helper()
	p, err := own(t, dir, wanted).plan()
	require.NoError(t, err)
	require.NoError(t, refusal(plans{p}))
	require.NoError(t, p.prepare())
	p.writes = p.writes[:min(renamed, len(p.writes))]
	require.NoError(t, p.replace())
}

func TestAnyBuildCanFollowKilledOnes(t *testing.T) {
	third := files{"index.html": "three", "other/c.js": "c"}
	for _, before := range []files{nil, first} {
		for renamed := range len(second) + 1 {
			for _, next := range []files{first, second, third} {
				dir := t.TempDir()
				if before != nil {
					build(t, dir, before)
				}
				kill(t, dir, second, renamed)
				kill(t, dir, third, renamed/2)
				build(t, dir, next)
				assertAsIfNew(t, dir, next)
			}
		}
	}
}

func TestAnEditAfterAKilledBuildIsStillSeen(t *testing.T) {
	dir := t.TempDir()
	build(t, dir, first)
	kill(t, dir, second, 0)
	assert.Subset(t, content(t, dir), first)
	byHand(t, dir, files{"index.html": "edited", "404.html": "mine"})
	assert.Regexp(t, `404.html exists.*\n.*index.html has been edited`,
		Write(io.Discard, own(t, dir, second)))
}

func TestABuildCanFollowOneThatWasKilledOverItsFirstList(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	unfinished, err := atomicwriter.New(filepath.Join(elsewhere, ListName), 0o644)
	require.NoError(t, err)
	defer unfinished.Close()
	byHand(t, dir, content(t, elsewhere))
	build(t, dir, first)
	assertAsIfNew(t, dir, first)
}

func useCache(t *testing.T, dir string) {
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, dir)
	}
}

// withoutHashes is a folder as 90d28ade wrote it, with one edit.
func withoutHashes(t *testing.T, dir string) {
	byHand(t, dir, first)
	byHand(t, dir, files{"index.html": "edited",
		ListName: ListName + "\nindex.html\nold/deep/a.js\nsame.css\n"})
}

// copies builds a folder, and returns the directory of copies that the log names, if any.
func copies(t *testing.T, f *Folder) string {
	t.Helper()
	var log strings.Builder
	require.NoError(t, Write(&log, f))
	return regexp.MustCompile(`^.* are in |\n`).ReplaceAllString(log.String(), "")
}

func TestWhatIsReplacedWithoutAHashIsCopiedOnceAndElsewhere(t *testing.T) {
	dir, cache := t.TempDir(), t.TempDir()
	useCache(t, cache)
	withoutHashes(t, dir)
	kept := copies(t, own(t, dir, second))
	assertAsIfNew(t, dir, second)
	assert.True(t, isWithin(cache, kept), kept)
	assert.Empty(t, copies(t, own(t, dir, first)), "the hashes are known now")

	withoutHashes(t, dir)
	assert.NotEqual(t, kept, copies(t, own(t, dir, second)))
	assert.Equal(t, files{"index.html": "edited", "old/": "", "old/deep/": "",
		"old/deep/a.js": "a"}, content(t, kept))
}

func TestAKeptFileWithoutAHashIsCopiedWhenItsTurnComes(t *testing.T) {
	dir := t.TempDir()
	useCache(t, t.TempDir())
	withoutHashes(t, dir)
	f := own(t, dir, files{"old/deep/a.js": "a", "same.css": "same"})
	f.Keep("index.html")
	assert.Empty(t, copies(t, f))
	assert.Equal(t, files{"index.html": "edited"}, content(t, copies(t, own(t, dir, first))))
}

func TestCopiesNeverLieInTheFolderAndWithoutThemNothingChanges(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	withoutHashes(t, dir)
	before := content(t, dir)
	byHand(t, other, files{"file": "no directory"})
	useCache(t, filepath.Join(other, "file"))
	assert.ErrorContains(t, Write(io.Discard, own(t, dir, second)), "no copy can be kept")
	assert.Equal(t, before, content(t, dir))

	useCache(t, filepath.Join(dir, "cache"))
	t.Setenv("TMPDIR", other)
	assert.Equal(t, "edited", content(t, copies(t, own(t, dir, second)))["index.html"])
	assertAsIfNew(t, dir, second)
}
