package main

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
)

const (
	browserTests = "tests/browser"
	chapterTests = "publish/chapters"
)

// mainParts together have every test with the tag full.
var mainParts = []string{"model", "pictures", "site", "desktop", "kafka", "browser"}

// mainPartOf returns the part that a package belongs to.
func mainPartOf(dir string) string {
	switch {
	case dir == browserTests:
		return "browser"
	case dir == "tests/kafka":
		return "kafka"
	case dir == "viz/paint/ebit", strings.HasPrefix(dir, "desktop"):
		return "desktop"
	case dir == "web", strings.HasPrefix(dir, "publish/"):
		return "site"
	case dir == "tests", dir == "ops/inspector", strings.HasPrefix(dir, "viz/"):
		return "pictures"
	}
	return "model"
}

// selection is some tests of a package. An empty pattern matches all.
type selection struct {
	dir   string
	tests string // a pattern for their names
	files string // a pattern for the beginning of their files' names
	// byName narrows them to the subtests of the lesson or chapter that the part names.
	byName bool
	// below narrows them to the subtests that it matches, as a pattern of -run.
	below string
}

// smallParts are cut out of the main ones, for changes that cannot reach the rest.
var smallParts = map[string][]selection{
	// The gate uses the product once in each way. tests/run adds the quick suite and the linters.
	"gate": {
		{dir: browserTests, tests: "APhoneStepsThroughAScene|TheFrontPageLeadsThrough|" +
			"AHistoryIsPastedEdited|ArticleInAHugoPageBundle|ScrollingBackGives"},
		{dir: browserTests, files: "released_test", tests: "Kept|Counted|Save|LinksToSteps"},
		{dir: "tests", tests: "EveryLesson$", below: "./Golden"},
		{dir: "web"},
		{dir: "viz/paint/ebit", tests: "ASceneAndAMachineInAWindow|DesktopWindow"},
		{dir: "tests/kafka", tests: "KafkaHasTheAccidents"},
		{dir: "cmd/highwater", tests: "ReleasedLinks|ReleasedFlags|ReleasedLessonFiles|Frozen"},
		{dir: "viz/app", tests: "ReleasedGames"},
		{dir: "desktop", files: "released"},
	},
	"lesson": {
		{dir: "tests", tests: "EveryLesson|EveryBook", byName: true},
		{dir: "tests", tests: "GoldenPictures"},
		{dir: "viz/app", byName: true,
			tests: "NamedThingsAreVisible|BareFiguresAreWhole|Machine|Game"},
		{dir: "cmd/highwater", tests: "ReleasedNames|ReleasedRanges", byName: true},
	},
	"chapter": {
		{dir: chapterTests, byName: true},
		{dir: "desktop/figure", files: "book", byName: true},
		{dir: "publish/site", tests: "ReleasedAnchors"},
	},
	"chapters": {{dir: chapterTests}},
	"manual": {
		{dir: "cmd/highwater", files: "reference|manual|oncall"},
		{dir: "publish/site", files: "manual"},
		{dir: "tests", files: "docs|manual"},
	},
	"tutorial": {{dir: browserTests, files: "tutorial|guides|readme|film|markdown"}},
	"player": {
		{dir: "web"},
		{dir: browserTests, files: "article|box|chapter|cues|embed|figure|front|hand|hosting|" +
			"machine|markdown|offline|released_files|released_script|scene|series|tutorial"},
		{dir: browserTests, tests: "FiguresMoveNothing"},
	},
	"box": {
		{dir: "desktop", files: "box"},
		{dir: browserTests, files: "box|procedure"},
	},
}

// chaptersWith returns a part for each chapter that shows a lesson or links to it.
func chaptersWith(project fs.FS, lesson string) (parts []string, err error) {
	files, err := fs.Glob(project, fmt.Sprintf(namedFiles["chapter"], "*"))
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		text, err := fs.ReadFile(project, file)
		if err != nil {
			return nil, err
		}
		if strings.Contains(string(text), "lesson: "+lesson+"\n") ||
			strings.Contains(string(text), "../"+lesson+"/") {
			parts = append(parts, "chapter="+strings.TrimSuffix(path.Base(file), ".en.md"))
		}
	}
	return parts, nil
}
