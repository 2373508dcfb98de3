package article

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/book/migrate"
)

// keys are those of a block. Play checks them in this order.
var keys = []string{"lesson", "variant", "set", "rename", "scene", "from", "to", "at", "show",
	"hide", "control", "steps", "follow", "ui", "theme", "lang", "id", "caption", "alt", "lines",
	"ask", "task", "prompt", "section", "after", "under", "claims", "corrects", "fold", "error",
	"refinement", "instead", "clause", "translator", "checksum", "reason", "plays", "still",
	"moments"}

// choices are the values of the keys that do not depend on the lesson.
var choices = map[string][]string{
	"ui": {"bare"}, "theme": {"auto", "light", "dark"}, "lang": {"en", "ru"},
	"lines": {"titles"}, "steps": {"on"}, "plays": {"through"},
	migrate.ReleaseKey: migrate.Releases(),
}

// Figure is one fenced block. Play fills in the exported fields, except the first three.
type Figure struct {
	Source string // the block, with its fences
	Aside  string // the id of the aside that it stands in, if any
	// Moments are those that its block names, and then what its cues show, as far as that is known
	// without playing. A page that plays each block by itself sets them before Play.
	Moments []Moment
	Lesson  string // the lesson's id
	Still   string // the stop that the stills show

	ownMoments []Moment // the first of Moments
	// goesOn is set if a later block has more stills of its story, and follows is the earlier one.
	goesOn  bool
	follows *Figure

	contradicts bool // the post still makes a claim that the caption corrects

	stillLine string // not part of the drawing, which outlives an edit of the author's line
	Alt       string

	node       ast.Node
	number     int // from 1
	line, last int // of the fences
	options    map[string]option
	inline     string  // a whole lesson
	inlineAt   int     // its first line
	holder     *Figure // the block that holds the lesson, if one does: this or an earlier one
	problems   Problems
	warnings   []string
	weakened   []string // the keys of the texts that name Kafka's rules that its run leaves out
	// sharedNames are the pairs of its rename that have come from the document's names.
	sharedNames []string
	// repeatsNotice is set if an earlier figure has said whose system this one shows.
	repeatsNotice bool
	// isFormer is set if its block or its prose was written for a story that the book has dropped.
	isFormer bool
	story    migrate.Story

	lang   string
	played *lesson.Lesson // nil if the lesson could not be played
	source lessonSource
	link   link.Link // empty if the block has mistakes
	stops  []string  // of the range; nil if the lesson could not be played
	file   string    // the published lesson file, unless the lesson is built in
	exercise
	drawing
}

// option is the value of a key, and its line.
type option struct {
	value string
	line  int
}

func (f *Figure) value(key string) string { return f.options[key].value }

func (d *Document) findBlocksAndLinks() {
	d.root = markdown.Parse(d.body)
	d.gatherFootnotes()
	ids, aside := map[string]int{}, ""
	d.eachNode(func(n ast.Node) {
		if n.Kind() == ast.KindHeading && n.Parent() == d.root {
			aside = ""
			if isAside(n) {
				aside = attribute(n, "id")
			}
		}
		d.findLinks(n, aside)
		block, ok := asFence(n)
		if !ok || !strings.EqualFold(strings.TrimSpace(d.language(block)), "highwater") {
			return
		}
		f := d.readBlock(block)
		f.Aside = aside
		if id := f.options["id"]; ids[id.value] > 0 {
			f.problems.add(id.line, "id %q is already used on %s", id.value,
				d.lineName(ids[id.value]))
		} else if id.value != "" {
			ids[id.value] = id.line
		}
		if f.isQuestion() {
			d.questions = append(d.questions, f)
		} else if f.isDeclaration() {
			d.addDeclaration(f)
		} else {
			d.Figures = append(d.Figures, f)
		}
	})
	d.joinStories()
}

var (
	keyLine = regexp.MustCompile(
		`^((?:line[\s\pZ]+(?:[\pL\d_.-]+[\s\pZ]+)?)?[\pL\d_.-]+)[\s\pZ]*:(.*)$`)
	// fenceLine splits a line into the marks of the quotes and lists around it, and its fence.
	fenceLine = regexp.MustCompile("^(.*?)(`{3,}|~{3,})")
	figureID  = regexp.MustCompile(`^[\pL\d_-]+$`)
)

func (d *Document) readBlock(block *ast.CodeBlock) *Figure {
	f := &Figure{node: block, line: d.lineAt(block.Info.Index().Start),
		options: map[string]option{}}
	f.last = f.line + len(linesOf(block)) + 1
	var lines []string
	for _, segment := range linesOf(block) {
		lines = append(lines, strings.TrimRight(segment.Str(d.body), "\r\n"))
	}
	fence := string(fenceLine.FindSubmatch(d.line(f.line))[2])
	f.Source = fence + "highwater\n" + strings.Join(lines, "\n") + "\n" + fence
	if !d.isClosed(f, fence) {
		f.problems.add(f.line, "the block has no closing %s", fence)
		return f
	}
	if words := strings.Fields(block.Info.Str(d.body)); len(words) > 1 {
		f.problems.add(f.line, "unexpected %.40q after highwater; options go inside the block",
			words[1])
	}
	for i, line := range lines {
		line = strings.TrimSpace(line)
		if m := keyLine.FindStringSubmatch(line); m != nil {
			key := strings.Join(strings.Fields(m[1]), " ")
			f.setOption(key, option{strings.TrimSpace(m[2]), f.line + 1 + i})
		} else if words := strings.Fields(line); len(words) > 1 && words[0] == "lesson" {
			f.inline, f.inlineAt = strings.Join(lines[i:], "\n")+"\n", f.line+1+i
			break
		} else if line != "" && line[0] != '#' {
			if f.takeHistory(lines, i) {
				break
			}
			f.problems.add(f.line+1+i, "%.40q: expected `key: value`, or `lesson id=…` to begin "+
				"a whole lesson, or `cluster` to begin a history", line)
		}
	}
	f.checkClaims()
	f.checkCorrection()
	f.checkSteps()
	f.readOwnMoments()
	if under := f.options["under"]; under.value != "" && f.value("after") != "" {
		f.problems.add(under.line, "under and after both name the block's place; remove either")
	}
	switch named := f.options["lesson"]; {
	case f.isDeclaration():
	case f.isQuestion():
		f.readQuestion()
	case named.value != "" && f.inline != "":
		f.problems.add(named.line, "the block names a lesson and also holds one; remove either")
	case named.value == "" && f.inline == "":
		f.problems.add(f.line, "the block needs `lesson: NAME` or a whole lesson")
	}
	return f
}

// isClosed tells a closing fence from the end of the file, quote or list item.
func (d *Document) isClosed(f *Figure, fence string) bool {
	rest := strings.TrimLeft(string(d.line(f.last)), "> \t")
	if !strings.HasPrefix(rest, fence) || strings.Trim(rest, fence[:1]+" \t\r\n") != "" {
		return false
	}
	for n := f.node; n != nil; n = n.Parent() { // outside the container, that fence opens a block
		if next := n.NextSibling(); next != nil {
			return d.lineAt(next.Pos()) != f.last
		}
	}
	return true
}

func (f *Figure) setOption(key string, o option) {
	allowed, limited := choices[key]
	stop, tone := splitLineKey(key)
	isLine := strings.HasPrefix(key, linePrefix)
	switch earlier, given := f.options[key]; {
	case !isLine && !limited && !slices.Contains(keys, key) && !questionKey.MatchString(key):
		f.problems.add(o.line, "unknown key %.40q; expected %s, line STOP", key,
			strings.Join(keys, ", "))
	case isLine && !figureID.MatchString(stop): // it becomes the name of an attribute
		f.problems.add(o.line, "%.60q: only a stop named with letters, digits, - and _ can have "+
			"a line", key)
	case isLine && tone != "" && !slices.Contains(lineTones, tone):
		f.problems.add(o.line, "%.60q: after the stop, expected a colon or one of %s", key,
			strings.Join(lineTones, ", "))
	case given && key == "instead": // the next line of a passage
		f.options[key] = option{value: earlier.value + "\n" + o.value, line: earlier.line}
	case given:
		f.problems.add(o.line, "%s is already given on line %d", key, earlier.line)
	case o.value == "":
		f.problems.add(o.line, "%s has no value; write it on the same line", key)
	case isLine && utf8.RuneCountInString(o.value) > stopLineMax:
		f.problems.add(o.line, "%s is too long: at most %d characters", key, stopLineMax)
	case utf8.RuneCountInString(o.value) > textMax:
		f.problems.add(o.line, "%s is too long: at most %d characters", key, textMax)
	case limited && !slices.Contains(allowed, o.value):
		f.problems.add(o.line, "%s %.40q: expected %s", key, o.value, strings.Join(allowed, ", "))
	case key == "id" && !figureID.MatchString(o.value):
		f.problems.add(o.line, "id %.40q: expected letters, digits, - and _", o.value)
	default:
		f.options[key] = o
	}
}

// lessonLine is where the block names or begins its lesson.
func (f *Figure) lessonLine() int { return cmp.Or(f.inlineAt, f.options["lesson"].line, f.line) }
