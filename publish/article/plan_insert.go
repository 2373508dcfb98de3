package article

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
)

// origin is the line of a file that a line of a document has come from.
type origin struct {
	file string
	line int
	// written is a line of prose as that file has it, if an outline has marked the text.
	written string
}

// With returns the document with those blocks of a plan that it lacks. Its own words stay as they
// are, and messages go on naming its lines by their own numbers.
func (d *Document) With(plan *Document) (*Document, error) {
	var marking placing
	// No heading is known at first. marked adds the headings that each of its attempts reveals.
	knownHeadings := map[string]int{}
	post, err := d.marked(plan.readOutline(), knownHeadings, &marking)
	if err != nil {
		return nil, err
	}
	post, err = post.splitFor(plan)
	if err != nil {
		return nil, err
	}
	p := post.place(plan)
	if len(p.placements)+p.present == 0 {
		return nil, fmt.Errorf("%s has no place for any block of %s: %s", post.Name, plan.Name,
			describeMisses(p.misses))
	}
	w := planWriter{post: post, plan: plan, newline: post.newline()}
	for i, placed := range p.placements {
		w.copyPost(placed.after)
		if i == 0 {
			w.addDefaults()
		}
		if err := w.addBlock(placed.block); err != nil {
			return nil, err
		}
	}
	w.copyPost(len(post.lineStarts))
	joined, err := parse(&Document{Name: post.Name, source: w.text, origins: w.origins})
	if err != nil {
		return nil, err
	}
	if err := w.checkNoneSwallowed(joined, len(p.placements)); err != nil {
		return nil, err
	}
	post.renumberMisses(p.misses)
	joined.misses = append(p.misses, marking.misses...)
	joined.planWarnings = plan.warnings
	return joined, nil
}

// renumberMisses replaces the document's line numbers in misses with the numbers that those lines
// have in the original file.
func (d *Document) renumberMisses(misses []miss) {
	for _, m := range misses {
		for i, line := range m.lines {
			m.lines[i] = d.originOf(line).line
		}
	}
}

// CountOwnLines makes warnings and notes use the line numbers of Source instead of the line numbers
// of the original files. The new numbers are right once Source has replaced the post's file.
func (d *Document) CountOwnLines() {
	moved := map[int]int{}
	for i, o := range d.origins {
		if o.file == d.Name {
			moved[o.line] = i + 1
		}
		d.origins[i].file, d.origins[i].line = d.Name, i+1
	}
	for _, m := range d.misses {
		for i, line := range m.lines {
			m.lines[i] = moved[line]
		}
	}
}

func describeMisses(misses []miss) string {
	var parts []string
	for _, m := range misses {
		state := "is missing"
		if m.text == manySections {
			state = fmt.Sprint("is ambiguous, on lines ", m.lines)
		}
		parts = append(parts, fmt.Sprintf("section %q %s", strings.Trim(m.words, `"`), state))
	}
	return strings.Join(parts, "; ")
}

// newline is the ending of the document's first line.
func (d *Document) newline() string {
	first := d.line(1)
	return cmp.Or(string(first[len(bytes.TrimRight(first, "\r\n")):]), "\n")
}

// planWriter joins the lines of a post and a plan.
type planWriter struct {
	post, plan *Document
	newline    string

	text    []byte
	origins []origin
	copied  int // lines of the post
}

// checkNoneSwallowed returns an error unless the joined document has an entry for each entry of the
// post and for each added block.
func (w *planWriter) checkNoneSwallowed(joined *Document, added int) error {
	if len(joined.entries()) != len(w.post.entries())+added {
		return fmt.Errorf("%s: a code block or a comment is not closed, and would swallow a "+
			"figure of %s", w.post.Name, w.plan.Name)
	}
	return nil
}

// copyPost goes on with the post, up to and including a line.
func (w *planWriter) copyPost(last int) {
	if w.copied > 0 && w.copied < last && !isBlank(w.post.line(w.copied+1)) {
		// A blank line separates the added block from the post's next line. The blank line is in
		// neither file, so the plan's first line stands in as the origin.
		w.addLine("", 1)
	}
	for w.copied < last {
		w.copied++
		w.text = append(w.text, w.post.line(w.copied)...)
		w.origins = append(w.origins, w.post.originOf(w.copied))
	}
}

func (w *planWriter) addLine(text string, lineOfPlan int) {
	if end := w.text[len(w.text)-1]; end != '\n' && end != '\r' {
		w.text = append(w.text, w.newline...)
	}
	w.text = append(w.text, text+w.newline...)
	w.origins = append(w.origins, origin{file: w.plan.Name, line: lineOfPlan})
}

// addDefaults states the plan's language and names, unless the post has its own.
func (w *planWriter) addDefaults() {
	var lines []string
	if w.post.lang == "" && w.plan.lang != "" {
		lines = append(lines, "lang: "+w.plan.lang)
	}
	if w.post.names.value == "" && w.plan.names.value != "" {
		lines = append(lines, "rename: "+w.plan.names.value)
	}
	if lines == nil {
		return
	}
	for line := range strings.SplitSeq("\n```highwater\n"+strings.Join(lines, "\n")+"\n```", "\n") {
		w.addLine(line, max(w.plan.names.line, 1))
	}
}

func (w *planWriter) addBlock(f *Figure) error {
	lines := strings.Split(f.Source, "\n")
	if named := f.options["lesson"]; isLessonFile(named.value) {
		path, err := relativePath(filepath.Dir(w.post.Name), w.plan.resolve(named.value))
		if err != nil {
			return err
		}
		lines[named.line-f.line] = "lesson: " + path
	}
	w.addLine("", f.line)
	for i, line := range lines {
		w.addLine(line, f.line+i)
	}
	return nil
}

func relativePath(dir, file string) (string, error) {
	dir, errOfDir := filepath.Abs(dir)
	file, errOfFile := filepath.Abs(file)
	path, err := filepath.Rel(dir, file)
	return filepath.ToSlash(path), errors.Join(errOfDir, errOfFile, err)
}

func (d *Document) originOf(line int) origin {
	if line < 1 || line > len(d.origins) {
		return origin{file: d.Name, line: line}
	}
	return d.origins[line-1]
}

// lineName names a line in the middle of a message.
func (d *Document) lineName(line int) string {
	o := d.originOf(line)
	if d.origins == nil {
		return fmt.Sprintf("line %d", o.line)
	}
	return fmt.Sprintf("line %d of %s", o.line, o.file)
}

// atOrigins corrects the FILE:LINE: at the start of each message.
func (d *Document) atOrigins(messages []string) []string {
	for i, message := range messages {
		rest, isOwn := strings.CutPrefix(message, d.Name+":")
		number, text, _ := strings.Cut(rest, ":")
		if line, err := strconv.Atoi(number); isOwn && err == nil {
			o := d.originOf(line)
			messages[i] = fmt.Sprintf("%s:%d:%s", o.file, o.line, text)
		}
	}
	return messages
}
