package main

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var project = os.DirFS("../..")

func TestChangedPathsChooseTheirParts(t *testing.T) {
	for paths, want := range map[string]string{
		"":                                   "",
		"web/articles/storage.ru.md":         "chapter=storage quick",
		"assets/lessons/segments.lesson":     "lesson=segments quick",
		"tests/golden/words/segments.ru.txt": "lesson=segments quick",
		"assets/lessons/deleted.lesson":      everything,
		"sim/testdata/a/b.md":                "package=sim quick",
		"README.md web/embed/bare.js":        "lint manual player quick",
		"README.md core/log/config.go":       everything,
		"a/new/folder/file.go":               everything,
	} {
		chosen := choose(project, strings.Fields(paths), io.Discard)
		assert.Equal(t, want, strings.Join(chosen, " "), paths)
	}
}

func TestTheFullSuiteRepeatsOnlyTheTestsThatItWidens(t *testing.T) {
	files := fstest.MapFS{
		"a/a_test.go": {Data: []byte(`package a
			var cases = count()
			func count() int { return len(suite.Lessons()) }
			func TestPlain() {}
			func TestSampled() { use(cases) }`)},
		"a/slow_test.go": {Data: []byte("//go:build full\n\npackage a\nfunc TestSlow() {}")},
		"b/b_test.go":    {Data: []byte("package b\nimport \"os/exec\"\nfunc TestPlain() {}")},
	}
	packages, err := readPackages(files)
	require.NoError(t, err)

	lines, err := jobs(files, packages, []string{"quick", "model"})
	require.NoError(t, err)
	assert.Equal(t, []string{"-run ^TestSampled$|^TestSlow$ ./a"}, lines)

	lines, err = jobs(files, packages, []string{"package=b"})
	require.NoError(t, err)
	assert.Equal(t, []string{"-run ^TestPlain$ -count=1 ./b"}, lines)

	_, err = jobs(files, packages, []string{"modle"})
	assert.ErrorContains(t, err, `unknown part "modle"`)
	_, err = jobs(files, packages, []string{"lesson=gone"})
	assert.ErrorContains(t, err, `no lesson "gone"`)
}

func TestALessonRunsItsOwnChecksAndItsChapters(t *testing.T) {
	packages, err := readPackages(project)
	require.NoError(t, err)
	lines, err := jobs(project, packages, []string{"quick", "lesson=reorder"})
	require.NoError(t, err)
	all := strings.Join(lines, "\n")
	assert.Contains(t, all, "^TestEveryLesson$/^(reorder)(_|$)")
	assert.Contains(t, all, "^TestChapterNumbersAreClaimed$/^(producer)(_|$)")
	assert.NotContains(t, all, browserTests)
}

// A renamed test or file must not silently leave its part.
func TestEveryPatternOfAPartSelectsATest(t *testing.T) {
	packages, err := readPackages(project)
	require.NoError(t, err)
	selectsAny := func(s selection) bool {
		return slices.ContainsFunc(packages, func(p testPackage) bool {
			return slices.ContainsFunc(p.tests,
				func(f testFunction) bool { return s.has(p.dir, f) })
		})
	}
	for part, selections := range smallParts {
		for _, s := range selections {
			for tests := range strings.SplitSeq(s.tests, "|") {
				for files := range strings.SplitSeq(s.files, "|") {
					one := selection{dir: s.dir, tests: tests, files: files}
					assert.True(t, selectsAny(one), "%s: %+v", part, one)
				}
			}
		}
	}
}
