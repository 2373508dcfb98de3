package article

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
)

// The styles that a figure needs before embed.js arrives, whatever the theme of the page. The
// padding is the room for the controls.
const (
	figureStyle  = "display:block;width:auto;max-width:720px;margin:1.5em auto;break-before:avoid"
	elementStyle = "display:block;padding-bottom:40px"
	imageStyle   = "display:block;width:100%;height:auto;margin:0"
)

// elementKeys become attributes of the element as they are written.
var elementKeys = []string{"id", "variant", "set", "rename", "from", "to", "at", "show", "hide",
	"control", "theme"}

// Markdown returns the source with the figures in place of their blocks. Root is the address of
// the directory with Files, and ends in a slash. Call it only if Play succeeded.
func (d *Document) Markdown(root string) []byte {
	var out bytes.Buffer
	copied := 0
	for i, f := range d.Figures {
		first, last := d.line(f.line), d.line(f.last)
		start := d.lineStarts[f.line-1] + len(fenceLine.FindSubmatch(first)[1])
		out.Write(d.source[copied:start])
		copied = d.lineStarts[f.last-1] + len(bytes.TrimRight(last, "\r\n"))

		// A fence needs no blank lines around it, but its replacement does.
		indent := string(fenceLine.FindSubmatch(last)[1])
		newline := string(first[len(bytes.TrimRight(first, "\r\n")):])
		blank := newline + strings.TrimRight(indent, " \t")
		if f.node.PreviousSibling() != nil && !isBlank(d.line(f.line-1)) {
			out.WriteString(newline + indent)
		}
		if len(f.stills) > 1 {
			out.WriteString(f.figure(root, true, i == 0))
		} else {
			fmt.Fprintf(&out, "![%s](%s)", escape(f.Alt), root+f.stills[0].name)
			if caption := f.value("caption"); caption != "" {
				out.WriteString(blank + newline + indent + "*" + escape(caption) + "*")
			}
		}
		if !isBlank(d.line(f.last+1)) && !precedesListItem(f.node) {
			out.WriteString(blank)
		}
	}
	out.Write(d.source[copied:])
	return out.Bytes()
}

func isBlank(line []byte) bool { return len(bytes.Trim(line, "> \t\r\n")) == 0 }

func precedesListItem(n ast.Node) bool {
	for ; n != nil; n = n.Parent() {
		if next := n.NextSibling(); next != nil {
			return next.Kind() == ast.KindListItem
		}
	}
	return false
}

// Element returns the figure for a page that loads embed.js and has the styles itself.
func (f *Figure) Element(root string) string { return f.figure(root, false, false) }

// figure is one line of HTML.
func (f *Figure) figure(root string, styled, withScript bool) string {
	var b strings.Builder
	attribute := func(name, value string) {
		if value != "" {
			fmt.Fprintf(&b, ` %s="%s"`, name, escapeAttribute(value))
		}
	}
	open := func(tag, style string) {
		if b.WriteString("<" + tag); styled {
			attribute("style", style)
		}
	}
	open("figure", figureStyle)
	b.WriteString(` class="highwater">`)
	if withScript {
		fmt.Fprintf(&b, `<script defer src="%sembed.js"></script>`, escapeAttribute(root))
	}
	open(`highwater-figure ui="bare"`, elementStyle)
	if f.file != "" {
		attribute("src", root+f.file)
	} else {
		attribute("lesson", f.Lesson)
	}
	for _, key := range elementKeys {
		attribute(key, f.value(key))
	}
	attribute("lang", f.lang)
	attribute("stops", strings.Join(f.stops, " "))
	attribute("recording", f.recording)
	b.WriteString("><picture>")
	for _, s := range f.stills {
		if s.media != "" {
			b.WriteString("<source")
			attribute("media", s.media)
			attribute("srcset", root+s.name)
		} else {
			open(`img loading="lazy"`, imageStyle)
			attribute("src", root+s.name)
			attribute("alt", f.Alt)
		}
		fmt.Fprintf(&b, ` width="%.0f" height="%.0f">`, s.width, s.height)
	}
	b.WriteString("</picture></highwater-figure>")
	if caption := f.value("caption"); caption != "" {
		b.WriteString("<figcaption>" + escape(caption) + "</figcaption>")
	}
	return b.String() + "</figure>"
}

// escape writes text with character references, which mean the same in HTML and in every dialect
// of Markdown. Braces start the shortcodes and templates of site generators.
func escape(text string) string { return references(text, "&<>\"{}\\`*_[]~$|^@") }

func escapeAttribute(text string) string { return references(text, "&<>\"{}\\`*[]") }

func references(text, special string) string {
	var b strings.Builder
	for _, r := range text {
		switch {
		case unicode.IsControl(r):
			b.WriteByte(' ')
		case strings.ContainsRune(special, r):
			fmt.Fprintf(&b, "&#%d;", r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
