package tests

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/tests/support/suite"
)

func TestTheQuickSuiteHasALessonOfEachScreen(t *testing.T) {
	screens := func(names []string) (list []string) {
		for _, name := range names {
			l, err := lesson.Skim(name, []byte(page(t, "assets/lessons/"+name+".lesson")))
			require.NoError(t, err)
			list = append(list, l.Screen)
		}
		slices.Sort(list)
		return list
	}
	assert.Equal(t, slices.Compact(screens(assets.LessonNames())), screens(suite.OnePerScreen))
}

func TestNoTestSkipsItselfOrDrawsItsOwnSeed(t *testing.T) {
	skips := regexp.MustCompile(`\b[tb]\.Skip(f|Now)?\(|testing\.Short\(`)
	draws := regexp.MustCompile(`rapid\.(Make)?Check\(`)
	for _, name := range goFiles(t) {
		if !strings.HasSuffix(name, "_test.go") {
			continue
		}
		source := page(t, name)
		assert.Empty(t, skips.FindString(source), "%s: use the build tag full, or suite.Full", name)
		if draws.MatchString(source) {
			assert.FileExists(t, path.Join(root, path.Dir(name), "fixedseed_test.go"),
				"%s has properties: copy that file from another package", name)
		}
	}
}

func TestNoTestWaitsForABrowserForEverOrLeavesAServerBehind(t *testing.T) {
	startsServers := regexp.MustCompile(`^(tests/browser|tests/kafka|viz/paint/ebit)/.*_test\.go$`)
	starts := regexp.MustCompile(`\bexec\.Command`)
	calls := regexp.MustCompile(`\bchromedp\.(Do|Run|Call)\w*[(\[]`)
	for _, name := range goFiles(t) {
		if !startsServers.MatchString(name) {
			continue
		}
		source := page(t, name)
		assert.Empty(t, starts.FindString(source), "%s: use tests/support/child", name)
		if name != "tests/browser/calls_test.go" {
			assert.Empty(t, calls.FindString(source), "%s: use calls_test.go", name)
		}
	}
}
