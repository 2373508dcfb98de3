package article

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	// YAML front matter starts with a key or a comment; otherwise --- is a horizontal rule.
	frontMatter = regexp.MustCompile(`(?s)\A\s*(?:` +
		`---[ \t]*\r?\n\s*(?:#|[^\n]*:)(?:.*?\n)(?:---|\.\.\.)|` +
		`\+\+\+[ \t]*\r?\n(?:.*?\n)??\+\+\+)[ \t]*(?:\r?\n|\z)`)
	frontMatterLang = regexp.MustCompile(
		`(?mi)^(?:lang|language)[ \t]*[:=][ \t]*["']?(en|ru)(?:\b|_)`)
	// In YAML, a value goes on in the indented lines under it.
	frontMatterTitle   = regexp.MustCompile(`(?mi)^title[ \t]*[:=](.*(?:\n[ \t]+.*)*)`)
	frontMatterSummary = regexp.MustCompile(`(?mi)^description[ \t]*[:=](.*(?:\n[ \t]+.*)*)`)
	singleQuoted       = regexp.MustCompile(`^'((?:[^']|'')*)'`)
	blockMark          = regexp.MustCompile(`^[>|][-+]? `)
)

// readFrontMatter takes the language, the title and the description, and hides all of it from the
// Markdown parser.
func (d *Document) readFrontMatter() {
	rest := bytes.TrimPrefix(d.body, []byte(byteOrderMark))
	matter := frontMatter.Find(rest)
	if m := frontMatterLang.FindSubmatch(matter); m != nil {
		d.lang = strings.ToLower(string(m[1]))
	}
	if m := frontMatterTitle.FindSubmatch(matter); m != nil {
		d.title = scalar(string(m[1]))
	}
	if m := frontMatterSummary.FindSubmatch(matter); m != nil {
		d.description = scalar(string(m[1]))
	}
	for i := range len(d.body) - len(rest) + len(matter) {
		d.body[i] = '\n'
	}
}

// frontMatterEnd is the offset after the front matter, or 0 if there is none.
func (d *Document) frontMatterEnd() int {
	rest := bytes.TrimPrefix(d.source, []byte(byteOrderMark))
	if matter := frontMatter.Find(rest); matter != nil {
		return len(d.source) - len(rest) + len(matter)
	}
	return 0
}

// Lang returns the language that the front matter names, if it is "en" or "ru".
func (d *Document) Lang() string { return d.lang }

// Title returns that of the front matter, if it has one.
func (d *Document) Title() string { return d.title }

// Summary is the description in the front matter, or else the first paragraph that has words and is
// not folded, as plain text.
func (d *Document) Summary() string {
	if d.description != "" {
		return d.description
	}
	isFolded := false
	for _, b := range d.Blocks() {
		if b.Kind == Heading {
			isFolded = b.Folded
		}
		words := strings.Fields(PlainText(slices.DeleteFunc(slices.Clone(b.Spans),
			func(s Span) bool { return s.isImage })))
		if b.Kind == Paragraph && !isFolded && len(words) > 0 {
			return strings.Join(words, " ")
		}
	}
	return ""
}

// scalar reads a string of YAML or TOML as one line.
func scalar(value string) string {
	value = strings.Join(strings.Fields(value), " ")
	if quoted, err := strconv.QuotedPrefix(value); err == nil && value[0] == '"' {
		text, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
		return strings.Join(strings.Fields(text), " ")
	}
	if m := singleQuoted.FindStringSubmatch(value); m != nil {
		return strings.ReplaceAll(m[1], "''", "'")
	}
	if mark := blockMark.FindString(value); mark != "" {
		return value[len(mark):]
	}
	value, _, _ = strings.Cut(" "+value, " #")
	return strings.TrimSpace(value)
}
