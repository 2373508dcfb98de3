package tests

import (
	"fmt"
	"go/ast"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/viz/app"
)

// page reads a Markdown page of the checkout.
func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, name))
	require.NoError(t, err)
	return string(text)
}

// frontDoor is the manual's first page.
const frontDoor = "docs/README.md"

func pagesLike(t *testing.T, pattern string) []string {
	t.Helper()
	names, err := fs.Glob(os.DirFS(root), pattern)
	require.NoError(t, err)
	require.NotEmpty(t, names)
	return names
}

// manualPages returns the Markdown pages at the root, the guides and the references.
func manualPages(t *testing.T) []string {
	t.Helper()
	return slices.Concat(pagesLike(t, "*.md"), pagesLike(t, "docs/*.md"),
		pagesLike(t, "docs/reference/*.md"))
}

func TestTheManualListsTheChaptersInOrder(t *testing.T) {
	row := regexp.MustCompile(`(?m)^\| (\d+)\. \[.*\]\(\.\./web/articles/([\w-]+)\.`)
	var want []string
	for i, chapter := range course.Builtin().Chapters() {
		want = append(want, fmt.Sprint(i+1, " ", chapter.ID))
	}
	for _, name := range []string{"docs/lessons.md", "docs/guide.ru.md"} {
		var listed []string
		for _, m := range row.FindAllStringSubmatch(page(t, name), -1) {
			listed = append(listed, m[1]+" "+m[2])
		}
		require.Equal(t, want, listed, name)
	}
}

func TestDocumentedLinksOpen(t *testing.T) {
	example := regexp.MustCompile(`https://your\.host/[^\s"]*#[^\s"]+`)
	s := session(t, app.Options{})
	links := example.FindAllString(page(t, "docs/reference/figures.md"), -1)
	require.NotEmpty(t, links)
	for _, link := range links {
		require.NoError(t, s.OpenLink(link), link)
	}
}

// openFirstExample opens the lesson with which a page for authors begins.
func openFirstExample(t *testing.T, name string) *app.Session {
	t.Helper()
	example := strings.Split(page(t, name), "```\n")[1]
	l, err := lesson.Parse("first.lesson", []byte(example))
	require.NoError(t, err)
	_, _, err = l.Run("") // a session forgives a failing expect
	require.NoError(t, err)
	s := session(t, app.Options{Lang: "en"})
	require.NoError(t, s.OpenLesson(app.Source{Name: "first.lesson", Text: example}))
	return s
}

// The documented level is searched and played in cmd/highwater.
func TestDocumentedMachineWinsItsDare(t *testing.T) {
	s := openFirstExample(t, "docs/reference/machines.md")
	say(t, s, "move off on=b2")
	require.NotContains(t, s.Status().Link, "won=")
	for range 150 {
		s.Tick(100 * time.Millisecond)
	}
	require.Contains(t, s.Status().Link, "won=alone")
}

func TestTheTutorialsWhatIfOpens(t *testing.T) {
	tutorial := page(t, "docs/tutorial.md")
	scene := regexp.MustCompile("(?s)```\n(lesson id=acks[^`]*param .*?)```\n").
		FindStringSubmatch(tutorial)
	branch := regexp.MustCompile("(?s)```\n(whatif .*?)```\n").FindStringSubmatch(tutorial)
	require.NotNil(t, scene)
	require.NotNil(t, branch)
	s := session(t, app.Options{Lang: "en"})
	text := scene[1] + "\n" + branch[1]
	require.NoError(t, s.OpenLesson(app.Source{Name: "acks.lesson", Text: text}))
	require.NoError(t, s.OpenLink("#lesson=acks&scene=race&whatif=alive&steps=start"))
	require.Contains(t, s.Status().Link, "whatif=alive")
}

func TestDocumentedLessonsPlay(t *testing.T) {
	for _, c := range []struct{ page, commands, caption string }{
		{"docs/reference/lesson-reference.md", "end", `takes 5.?070 bytes`},
		{"docs/reference/scenes.md", "end", `in the log: 2`},
		{"docs/reference/scenes.md", "set idempotent=true; end", `in the log: 1`},
		{"docs/reference/screens.md", "end", `stays at 1`},
		{"docs/reference/commands.md", "end", `Broker.2 leads, and has 2 records`},
		{"docs/reference/facts.md", "end", `ends at 2, and the last value is paid`},
	} {
		t.Run(c.page, func(t *testing.T) {
			s := openFirstExample(t, c.page)
			say(t, s, strings.Split(c.commands, "; ")...)
			settle(t, s)
			require.Regexp(t, c.caption, s.Status().Caption)
		})
	}
}

var (
	goRun = regexp.MustCompile(`go run \./(cmd/[a-z]+)([^` + "`" + `\n#]*)`)
	flags = regexp.MustCompile(`(?:^|[ \[|])(-[a-z][a-z-]*)`)
	// highwater with a word behind it, as a table of commands has it.
	highwater = regexp.MustCompile("`highwater ([a-z]+)[^`]*`")
	places    = regexp.MustCompile("`((?:assets|book|cmd|core|desktop|explain|internal|ops|" +
		"publish|sim|tests|text|viz|web)/[A-Za-z0-9_./-]*)`")
)

// TestTheDocumentsNameWhatIsThere: the commands that the pages tell people to type exist, with
// these subcommands and flags, and so do the files and folders that they mention.
func TestTheDocumentsNameWhatIsThere(t *testing.T) {
	commands := 0
	subcommands := commandFlags(t, "cmd/highwater")
	for _, name := range manualPages(t) {
		text := page(t, name)
		for _, m := range goRun.FindAllStringSubmatch(text, -1) {
			commands++
			known := commandFlags(t, m[1])
			for _, f := range flags.FindAllStringSubmatch(m[2], -1) {
				assertOK(t, known[f[1][1:]], "%s: %s has no flag %s", name, m[1], f[1])
			}
			words := strings.Fields(m[2])
			if m[1] == "cmd/highwater" && len(words) > 0 {
				assertOK(t, known["run "+words[0]], "%s: no highwater %s", name, words[0])
			}
		}
		for _, m := range highwater.FindAllStringSubmatch(text, -1) {
			assertOK(t, subcommands["run "+m[1]], "%s: no highwater %s", name, m[1])
		}
		for _, m := range places.FindAllStringSubmatch(text, -1) {
			if strings.Contains(m[1], "NAME") || strings.Contains(m[1], "node_modules") ||
				m[1] == "text/html" || m[1] == "text/markdown" {
				continue // a placeholder, installed on demand, or a media type
			}
			_, err := os.Stat(filepath.Join(root, strings.TrimSuffix(m[1], "/")))
			assertOK(t, err == nil, "%s: there is no %s", name, m[1])
		}
	}
	require.Greater(t, commands, 5, "the pages tell how to start the programs")
}

// commandFlags are the names of the flags that a command defines, and "run NAME" for its
// subcommands, as far as they stand in its source.
func commandFlags(t *testing.T, dir string) map[string]bool {
	t.Helper()
	known := map[string]bool{}
	paths, err := filepath.Glob(filepath.Join(root, dir, "*.go"))
	require.NoError(t, err)
	require.NotEmpty(t, paths, "there is no %s", dir)
	for _, path := range paths {
		inspectFile(t, path, func(_ *token.FileSet, n ast.Node) {
			switch n := n.(type) {
			case *ast.CallExpr:
				for _, a := range n.Args[:min(2, len(n.Args))] {
					known[literal(a)] = true
				}
			case *ast.CompositeLit:
				if len(n.Elts) > 2 {
					known["run "+literal(n.Elts[0])] = true
				}
			}
		})
	}
	return known
}

// TestEveryLessonIsListed checks that order.txt lists each lesson once, in reading order.
func TestEveryLessonIsListed(t *testing.T) {
	order := page(t, "assets/lessons/order.txt")
	var listed []string
	for _, l := range lines(order) {
		if l != "" && !strings.HasPrefix(l, "#") {
			listed = append(listed, l)
		}
	}
	require.Equal(t, assets.LessonNames(), listed, "assets/lessons/order.txt")
}
