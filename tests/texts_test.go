package tests

import (
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"highwater/core/event"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/core/why"
	"highwater/ops/pasted"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/story"
)

// text is one block of interface text as a reader of its file sees it.
type text struct {
	key    string
	at     string // FILE:LINE
	ru, en string
	fills  []string // names in braces, sorted
}

var placeholder = regexp.MustCompile(`\{([a-z0-9-]+)[^}]*\}`)

// readTexts reads the files by itself, so that it does not trust the package that it examines.
func readTexts(t *testing.T) map[string]text {
	t.Helper()
	blocks := map[string]text{}
	var b text
	put := func() {
		if b.key != "" {
			slices.Sort(b.fills)
			b.fills = slices.Compact(b.fills)
			blocks[b.key] = b
		}
		b = text{}
	}
	all := assets.Files() + "\n#file: assets/explain.txt\n" + assets.Explained +
		"\n#file: assets/symptoms.txt\n" + assets.Symptoms
	file, n := "", 0
	for _, l := range strings.Split(all, "\n") {
		n++
		l = strings.TrimRight(l, " ")
		switch {
		case strings.HasPrefix(l, "#file: "):
			put()
			file, n = strings.TrimPrefix(l, "#file: "), 0
		case strings.HasPrefix(l, "#"):
		case l == "":
			put()
		case b.key == "":
			b.key, _, _ = strings.Cut(l, " ")
			b.at = fmt.Sprintf("%s:%d", file, n)
			b.add(l)
		default:
			lang, say, _ := strings.Cut(l, ":")
			if lang == "ru" || lang == "all" {
				b.ru = strings.TrimSpace(say)
			}
			if lang == "en" || lang == "all" {
				b.en = strings.TrimSpace(say)
			}
			b.add(l)
		}
	}
	put()
	require.Greater(t, len(blocks), 300)
	return blocks
}

func (b *text) add(l string) {
	for _, m := range placeholder.FindAllStringSubmatch(l, -1) {
		b.fills = append(b.fills, m[1])
	}
}

// family is a group of texts that are found by the name of what they are about.
type family struct {
	prefix string
	names  []string // each needs a text
	others []string // may have one as well
	fills  []string // what the program fills in
}

func families() []family {
	fills := names(story.LocalArgs(&i18n.Texts{}, i18n.EN, world.New(), event.Event{Topic: -1}))
	var reasons, asks, verbs []string
	for _, w := range why.All() {
		reasons = append(reasons, w.Key())
	}
	for _, k := range event.Kinds() {
		asks = append(asks, k.String())
	}
	for _, v := range line.Verbs() {
		if v.Group != line.OnStory {
			verbs = append(verbs, v.Name)
		}
	}
	return append(explained(), []family{
		{"why.", reasons, nil, fills},
		{"ask.", []string{"any"}, append(asks, reasons...), fills},
		{"invariant.", check.Names(), nil, nil},
		{"line.", line.Keys(), []string{"want", "hint"}, []string{"got", "want", "hint"}},
		{"want.", line.Forms(), nil, []string{"low", "high", "want"}},
		{"verb.", nil, verbs, nil},
		{"part.", parts(), nil, nil},
	}...)
}

// explained is what highwater explain has to say.
func explained() []family {
	var kinds, causes, values []string
	for _, k := range pasted.Kinds() {
		kinds, causes = append(kinds, k.Key), append(causes, k.Causes...)
		for _, p := range k.Patterns {
			for _, m := range placeholder.FindAllStringSubmatch(p, -1) {
				values = append(values, m[1])
			}
		}
	}
	return []family{
		{"explain.kind-", kinds, nil, nil},
		{"explain.wording-", pasted.Wordings(), nil, nil},
		{"explain.cause-", causes, nil, nil},
		{"explain.operation-", pasted.Operations(), nil, nil},
		{"explain.value-", values, nil, nil},
	}
}

// names are every other of a list of pairs.
func names(pairs []any) []string {
	var out []string
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, pairs[i].(string))
	}
	return out
}

// parts are the headings under which the lessons stand.
func parts() []string {
	seen := map[string]bool{}
	for _, name := range assets.LessonNames() {
		l, err := openLesson(name)
		if err == nil && course.Builtin().Find(l.Part) == nil { // a chapter has its title
			seen[l.Part] = true
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

func openLesson(name string) (*lesson.Lesson, error) {
	src, err := os.ReadFile(filepath.Join(root, "assets", "lessons", name+".lesson"))
	if err != nil {
		return nil, err
	}
	return lesson.Parse(name+".lesson", src)
}

// TestEverythingThatHappensHasWords: each reason, invariant, mistake in a line and part has its
// text, each such text has something that it is about, and a text asks for nothing that the program
// would not fill in. viz/words/events checks the same for the sentences of events.
func TestEverythingThatHappensHasWords(t *testing.T) {
	texts := readTexts(t)
	for _, f := range families() {
		for _, n := range f.names {
			assertOK(t, texts[f.prefix+n].key != "", "nothing is said about %s%s", f.prefix, n)
		}
		known := append(slices.Clone(f.names), f.others...)
		for key, b := range texts {
			rest, mine := strings.CutPrefix(key, f.prefix)
			if !mine || strings.HasSuffix(key, ".source") { // a source belongs to another text
				continue
			}
			assertOK(t, slices.Contains(known, rest), "%s: %s is about nothing", b.at, key)
			for _, n := range b.fills {
				assertOK(t, slices.Contains(f.fills, n), "%s: %s: nobody fills in {%s}",
					b.at, key, n)
			}
		}
	}
}

// TestCallsFillInWhatTextsAsk looks at each place in the code that names a text: the text is
// there, and what stands in its braces is given, no more and no less.
func TestCallsFillInWhatTextsAsk(t *testing.T) {
	texts := readTexts(t)
	rooms := map[string]bool{} // what stands before the first dot of a key
	for key := range texts {
		room, _, _ := strings.Cut(key, ".")
		rooms[room] = true
	}
	calls := 0
	for _, name := range goFiles(t) {
		inViz := strings.HasPrefix(name, "viz/") || strings.HasPrefix(name, "cmd/wasm/") ||
			strings.HasPrefix(name, "publish/site/") || strings.HasPrefix(name, "ops/inspector/") ||
			strings.HasPrefix(name, "desktop/")
		if !inViz || strings.HasSuffix(name, "_test.go") {
			continue
		}
		inspectFile(t, filepath.Join(root, name), func(fset *token.FileSet, n ast.Node) {
			switch n := n.(type) {
			case *ast.BasicLit:
				key := literal(n)
				room, rest, ok := strings.Cut(key, ".")
				if ok && rooms[room] && keyLike.MatchString(rest) && !isFile(key) {
					assertOK(t, texts[key].key != "", "%s: no text %s", fset.Position(n.Pos()), key)
				}
			case *ast.CallExpr:
				calls += checkCall(t, fset, n, texts)
			}
		})
	}
	require.Greater(t, calls, 100, "the calls were not found")
}

var keyLike = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

func isFile(s string) bool {
	switch filepath.Ext(s) {
	case ".html", ".js", ".css", ".txt", ".wasm", ".svg", ".png", ".log":
		return true
	}
	return false
}

func literal(e ast.Expr) string {
	lit, ok := e.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return ""
	}
	s, err := strconv.Unquote(lit.Value)
	if err != nil {
		return ""
	}
	return s
}

// checkCall compares the arguments behind a key with the braces of its text.
func checkCall(t *testing.T, fset *token.FileSet, c *ast.CallExpr, texts map[string]text) int {
	sel, ok := c.Fun.(*ast.SelectorExpr)
	if !ok || sel.Sel.Name != "say" && sel.Sel.Name != "Say" || c.Ellipsis.IsValid() {
		return 0
	}
	for i, a := range c.Args {
		b, known := texts[literal(a)]
		if !known {
			continue
		}
		var given []string
		for j := i + 1; j < len(c.Args); j += 2 {
			given = append(given, literal(c.Args[j]))
		}
		slices.Sort(given)
		assertOK(t, slices.Equal(b.fills, given), "%s: %s asks for %v, given is %v",
			fset.Position(c.Pos()), b.key, b.fills, given)
		return 1
	}
	return 0
}

// TestPagesHaveTheirWords: a text that a page asks for is there, one that nobody asks for is not.
func TestPagesHaveTheirWords(t *testing.T) {
	texts := readTexts(t)
	asked := map[string]bool{"front.symptom-": true} // the site builder asks for these
	for _, name := range files(t) {
		room, calls := "page.", pageMarks
		switch {
		case strings.HasPrefix(name, "web/js/"):
			calls = pageCalls
		case !strings.HasPrefix(name, "web/") || !strings.HasSuffix(name, ".html"):
			continue
		case name != "web/index.html" && name != "web/contact-sheet.html":
			room = "front."
		}
		src, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		for _, m := range calls.FindAllStringSubmatch(string(src), -1) {
			room := room
			if strings.HasPrefix(m[0], "data-t") { // the player fills these in, in any template
				room = "page."
			}
			for _, key := range m[1:] {
				if key == "" {
					continue
				}
				asked[room+key] = true
				if !strings.HasSuffix(key, "-") { // else the rest of the key is put together
					assertOK(t, texts[room+key].key != "", "%s: there is no text %s", name,
						room+key)
				}
			}
		}
	}
	for key, b := range texts {
		if !strings.HasPrefix(key, "page.") && !strings.HasPrefix(key, "front.") {
			continue
		}
		found := asked[key]
		for i, r := range key {
			found = found || r == '-' && asked[key[:i+1]]
		}
		assertOK(t, found, "%s: no page asks for %s", b.at, key)
	}
}

var (
	// A call names a text, or two of them to choose from: t(i ? "next" : "previous").
	pageCalls = regexp.MustCompile(`(?:\bt|[^.\w]without)\(\s*(?:[^"()]*\? )?["'` + "`" +
		`]([a-z0-9-]+)(?:" : "([a-z0-9-]+))?|\blabel: "([a-z-]+)"`)
	pageMarks = regexp.MustCompile(`\.(?:T|Say) "([a-z0-9-]+)"|data-t(?:-label)?="([a-z0-9-]+)"`)
)
