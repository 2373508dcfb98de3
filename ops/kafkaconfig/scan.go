package kafkaconfig

import (
	"regexp"
	"slices"
	"strings"
)

// Text is a paste that may mix prose, documents, code and the output of tools. Each kind of config
// selects its settings from the same list of mentions.
type Text struct {
	// plain has straight quotes, and neither fences nor comment lines.
	plain    string
	parts    []part
	mentions []mention
}

// form is how a setting is written.
type form uint8

const (
	formConfig form = iota // a property, a field of a document, an option or code
	formProse              // a sentence or a row of a table
	formNamed              // only the name, without a value
)

// mention is a name somewhere in a text.
type mention struct {
	// section is the path that leads to the name, and ends with a dot. It comes from a document's
	// nesting, a log's header or the receiver of a call.
	section string
	// name is in lower case with dots if it was a constant or a variable.
	name string
	// value is evaluated as far as possible. written is the whole string, or the rest of the line.
	value, written string
	line           int
	form           form
	// isVariable is set for a variable of the environment, and isFallback if the value is the
	// default of a ${VARIABLE:default}.
	isVariable, isFallback bool
}

func (m mention) path() string { return m.section + m.name }

var (
	// typography undoes what word processors, chats and web pages do to a config.
	typography = strings.NewReplacer("“", `"`, "”", `"`, "„", `"`, "«", `"`, "»", `"`, "″", `"`,
		"‘", "'", "’", "'", "−", "-", "‑", "-", "＝", "=", "：", ":", "\u202f", " ", "\u2009", " ",
		"\u00ad", "", "→", "->", "&quot;", `"`, "&#39;", "'", "&gt;", ">", "&nbsp;", " ", `\_`, "_")
	// longMinus matches the dash in acks=–1, which was a minus.
	longMinus = regexp.MustCompile(`([=:"']|= |: )[–—](\d)`)
	// longOption matches the dash in —topic, which was two hyphens.
	longOption = regexp.MustCompile(` [–—]([a-z])`)
	// inlineJSON matches a document that begins in the line of a sentence.
	inlineJSON   = regexp.MustCompile(`(?m)^([^"{=\n]*\pL \pL+[?:.!]) +(\{\s*")`)
	fence        = regexp.MustCompile("(?m)^[ \t]*(```|~~~)[\\w+#. -]*$")
	commentLines = regexp.MustCompile(`(?m)^[ \t]*([#!].*|/\*(?s:.*?)\*/)`)
)

// documentStart marks where a document begins within a line. No decoded text has this character.
const documentStart = "\x00"

// Scan reads a paste. It fails only if that is larger than MaxBytes, or binary.
func Scan(data []byte) (*Text, error) {
	text, err := decode(data)
	if err != nil {
		return nil, err
	}
	t := &Text{}
	var s scanner
	var plain strings.Builder
	for _, fenced := range fence.Split(normalize(text), -1) {
		// Terminal colours and // comments go only now, because decoration matches fences too.
		fenced = decoration.ReplaceAllString(fenced, "")
		plain.WriteString(strings.ReplaceAll(fenced, documentStart, "\n"))
		for piece := range strings.SplitSeq(fenced, documentStart) {
			for _, p := range separate(piece, s.linesBefore) {
				s.read(&p)
				t.parts = append(t.parts, p)
			}
			s.linesBefore += strings.Count(piece, "\n")
		}
	}
	t.plain, t.mentions = plain.String(), s.mentions
	return t, nil
}

// normalize undoes typography, empties the comments, and marks each documentStart. The quotes come
// first, because the later patterns expect straight ones. Every line keeps its number.
func normalize(text string) string {
	text = typography.Replace(plainText.Replace(text))
	text = longMinus.ReplaceAllString(text, "$1-$2")
	text = longOption.ReplaceAllString(text, " --$1")
	text = commentLines.ReplaceAllStringFunc(text, func(comment string) string {
		return strings.Repeat("\n", strings.Count(comment, "\n"))
	})
	return inlineJSON.ReplaceAllString(text, "${1}"+documentStart+"$2")
}

// scanner collects the mentions of a text's parts.
type scanner struct {
	mentions    []mention
	linesBefore int
	// work counts the bytes that the walks of documents have visited.
	work int
}

// read adds the mentions of a part. If its documents are too large to walk, it replaces them in the
// part by an error. A part without documents is read line by line.
func (s *scanner) read(p *part) {
	before := len(s.mentions)
	for _, document := range p.documents {
		if !s.walk(document, "", 0) {
			s.mentions = s.mentions[:before]
			p.documents = nil
			p.err = errTooLarge
			break
		}
	}
	if p.documents == nil {
		s.readLines(p.text, p.linesBefore, "")
	}
}

// Matches reports whether a pattern occurs outside the comment lines.
func (t *Text) Matches(pattern *regexp.Regexp) bool { return pattern.MatchString(t.plain) }

// Sets reports whether the text gives a value to a name that matches a pattern. The name is in
// lower case.
func (t *Text) Sets(name *regexp.Regexp) bool {
	return slices.ContainsFunc(t.mentions, func(m mention) bool {
		return m.form != formNamed && name.MatchString(strings.ToLower(m.name))
	})
}

// invalidDocument is the error of the first document that is malformed or too large, or nil.
func (t *Text) invalidDocument() error {
	for _, p := range t.parts {
		if p.err != nil {
			return p.err
		}
	}
	return nil
}
