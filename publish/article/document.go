package article

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/publish/sections"
	"highwater/text/charset"
	"highwater/text/i18n"
)

// Limits of an article.
const (
	bytesMax    = 1 << 20
	figuresMax  = 100
	textMax     = 1000 // characters in the value of a key
	stopLineMax = 90   // characters in the line of a stop
	nestingMax  = 100  // quotes and lists that one line opens
)

const byteOrderMark = "\ufeff"

// Document is a Markdown file with its figures, such as a chapter or an author's post. Parse reads
// it, Play runs its lessons, and Markdown or HTML then writes it.
//
// Its source never changes: a plan or a correction gives a new Document, whose messages still name
// the lines of the author's file.
type Document struct {
	Name    string // the path of the file; lesson files are relative to it
	Figures []*Figure
	// Site is the address of a hosted site, which then supplies the lessons and the simulator.
	Site string
	// MDX makes Markdown write the figures as JSX. Parse sets it for a file named so.
	MDX bool
	// Habr makes Markdown write plain images, folds and anchors for that site's editor.
	Habr bool
	// IsPage makes HTML keep the words of raw HTML, and Warnings name what such a page loses.
	IsPage bool
	// PinsScenes makes HTML mark the passages, for a page that keeps their scenes in view.
	PinsScenes bool
	// StillsOf gives HTML the markup of a figure's Moments. Without it, cues have no stills.
	StillsOf func(*Figure) ([]string, error)

	questions, declarations []*Figure // the blocks that have no lesson
	names                   option    // the rename for all figures

	// Of a document that a plan has been applied to:
	origins      []origin // of each line
	misses       []miss
	planWarnings []string
	changes      []change                // that Corrected has made
	obstacles    map[subjectKey]obstacle // to those that it has not

	texts     *i18n.Texts
	notesLang string // of Differences

	source []byte
	// body has the offsets of source. Its front matter is blank, and its lines end in LF or CRLF.
	body        []byte
	lineStarts  []int
	root        ast.Node
	description string // from the front matter
	lang, title string // from the front matter, or the language from a declaration
	links       []stopLink
	cues        []*cueLink
	// headingLines part the figures, for the terms between them.
	headingLines []int
	sections     func() *sections.Text
	tagNames     func() map[string]bool
	problems     Problems
	warnings     []string
	images       string // as in Options
}

// IsMDX reports whether a file's name says that it is MDX.
func IsMDX(name string) bool { return strings.EqualFold(filepath.Ext(name), ".mdx") }

// Problem is a mistake at a line of the Markdown file.
type Problem struct {
	File string
	Line int
	Text string
}

// Problems are all mistakes of a document, in the order of their lines.
type Problems []Problem

// Error has one line for each problem.
func (list Problems) Error() string {
	lines := make([]string, len(list))
	for i, p := range list {
		lines[i] = fmt.Sprintf("%s:%d: %s", p.File, p.Line, p.Text)
	}
	return strings.Join(lines, "\n")
}

func (list *Problems) add(line int, format string, args ...any) {
	p := Problem{Line: line, Text: fmt.Sprintf(format, args...)}
	if !slices.Contains(*list, p) {
		*list = append(*list, p)
	}
}

// blocks are the figures, the questions and the declarations.
func (d *Document) blocks() []*Figure {
	return slices.Concat(d.Figures, d.questions, d.declarations)
}

// err collects the problems of the document and its figures.
func (d *Document) err() error {
	all := slices.Clone(d.problems)
	for _, f := range d.blocks() {
		all = append(all, f.problems...)
	}
	for _, c := range d.cues {
		all = append(all, c.problems...)
	}
	if len(all) == 0 {
		return nil
	}
	return d.named(all)
}

// named sorts problems, and gives each its file and its line there.
func (d *Document) named(all Problems) Problems {
	slices.SortStableFunc(all, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
	for i, p := range all {
		o := d.originOf(p.Line)
		all[i].File, all[i].Line = o.file, o.line
	}
	return all
}

// Read parses a file.
func Read(name string) (*Document, error) {
	source, err := readFile(name, bytesMax)
	if err != nil {
		return nil, err
	}
	if bytes.HasPrefix(source, []byte("\xff\xfe")) || bytes.HasPrefix(source, []byte("\xfe\xff")) {
		source = []byte(charset.Decode(source)) // UTF-16, as Windows saves "Unicode"
	}
	if len(source) == 0 {
		return nil, fmt.Errorf("%s is empty", name)
	}
	return Parse(name, source)
}

func readFile(name string, limit int64) ([]byte, error) {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", name)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	body, err := io.ReadAll(io.LimitReader(file, limit+1))
	if int64(len(body)) > limit {
		return nil, fmt.Errorf("%s is larger than %d bytes", name, limit)
	}
	return body, err
}

var deepNesting = regexp.MustCompile(
	fmt.Sprintf(`^(?:[ \t]*(?:>|[-+*][ \t]|\d+[.)][ \t])){%d}`, nestingMax+1))

// Parse fails only if the source cannot be read as a whole. Play reports the mistakes in blocks
// and links.
func Parse(name string, source []byte) (*Document, error) {
	return parse(&Document{Name: name, source: source})
}

func parse(d *Document) (*Document, error) {
	source := d.source
	d.body = bytes.Clone(source)
	d.MDX = IsMDX(d.Name)
	d.sections = sync.OnceValue(d.readSections)
	d.tagNames = sync.OnceValue(d.readTagNames)
	for i, c := range source {
		if c == '\r' && !bytes.HasPrefix(source[i:], []byte("\r\n")) {
			d.body[i] = '\n'
		}
	}
	offset := 0
	for line := range bytes.Lines(d.body) {
		d.lineStarts = append(d.lineStarts, offset)
		switch {
		case !utf8.Valid(line) || bytes.IndexByte(line, 0) >= 0:
			d.problems.add(d.lineAt(offset), "the text is not UTF-8, or has a NUL byte; "+
				"save the file as UTF-8")
			return nil, d.err()
		case deepNesting.Match(line):
			d.problems.add(d.lineAt(offset), "more than %d nested quotes and lists", nestingMax)
			return nil, d.err()
		}
		offset += len(line)
	}
	d.readFrontMatter()
	d.findBlocksAndLinks()
	if len(d.blocks()) > figuresMax {
		return nil, d.named(Problems{{Line: d.blocks()[figuresMax].line,
			Text: fmt.Sprintf("too many figures: at most %d", figuresMax)}})
	}
	for i, f := range d.Figures {
		d.findHolder(f, d.Figures[:i])
		d.migrateBlock(f)
		f.contradicts = slices.ContainsFunc(listItems(f.value("corrects")), d.makesClaim)
	}
	d.findFiguresOfCues()
	d.gatherMoments()
	d.warnOfSkippedBlocks()
	return d, nil
}

// lineAt returns the number of the line that holds an offset.
func (d *Document) lineAt(offset int) int {
	n, _ := slices.BinarySearch(d.lineStarts, offset+1)
	return n
}

// line returns a line with its ending, or nothing if there is no such line.
func (d *Document) line(n int) []byte {
	switch {
	case n < 1 || n > len(d.lineStarts):
		return nil
	case n == len(d.lineStarts):
		return d.source[d.lineStarts[n-1]:]
	}
	return d.source[d.lineStarts[n-1]:d.lineStarts[n]]
}

// Lessons returns the names of the built-in lessons that the figures show.
func (d *Document) Lessons() []string {
	var names []string
	for _, f := range d.Figures {
		if name := f.value("lesson"); name != "" && !f.isOwn() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// LessonFiles returns the paths of the lesson files that the figures show.
func (d *Document) LessonFiles() []string {
	var paths []string
	for _, f := range d.Figures {
		if name := f.value("lesson"); isLessonFile(name) {
			paths = append(paths, d.resolve(name))
		}
	}
	return paths
}

// IsMarkdown reports whether a file has the extension of an article.
func IsMarkdown(name string) bool {
	extension := strings.ToLower(filepath.Ext(name))
	return slices.Contains([]string{".md", ".markdown", ".mdx"}, extension)
}
