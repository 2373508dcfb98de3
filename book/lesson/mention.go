package lesson

import (
	"regexp"
	"slices"
	"strings"
)

// mention matches words that stand for a name, as in {shop|The shop}, or else an escaped brace.
var mention = regexp.MustCompile(`\{\{|\{([^\s{}|]+)\|([^{}|]+)\}`)

// withMentions keeps the words of each mention, unless the settings change its name. It then
// becomes a code span, which is renamed like any other. One with an unknown name stays as it is,
// and is reported as an unknown fact.
func (l *Lesson) withMentions(text string, set []Setting) string {
	if !strings.Contains(text, "|") {
		return text
	}
	return mention.ReplaceAllStringFunc(text, func(whole string) string {
		parts := mention.FindStringSubmatch(whole)
		switch name, words := parts[1], parts[2]; {
		case !l.hasWord(name):
			return whole
		case l.renameWith(name, set, renameWords) == name:
			return words
		default:
			return "`" + name + "`"
		}
	})
}

// hasWord reports whether any command of the lesson has a word.
func (l *Lesson) hasWord(word string) bool {
	separates := func(r rune) bool { return !inName(r) && r != '.' }
	return slices.ContainsFunc(l.Blocks, func(b Block) bool {
		return slices.Contains(strings.FieldsFunc(b.Text, separates), word)
	})
}

// inOwnWords returns the texts of a case with the words of their mentions.
func (l *Lesson) inOwnWords(c CaseSay) CaseSay {
	c.Hints = slices.Clone(c.Hints)
	c.Replies = slices.Clone(c.Replies)
	for _, text := range c.texts() {
		text.RU = l.withMentions(text.RU, nil)
		text.EN = l.withMentions(text.EN, nil)
	}
	return c
}

// withKeysMentioned makes a mention of the last word of a move's title, if the move writes that
// key, as in "Delete alice". Released files have such titles.
func (b *Block) withKeysMentioned(title Say) Say {
	for _, match := range firstKey.FindAllStringSubmatch(b.Text, -1) {
		key := match[1]
		for _, text := range []*string{&title.RU, &title.EN} {
			if start, found := strings.CutSuffix(*text, " "+key); found {
				*text = start + " {" + key + "|" + key + "}"
			}
		}
	}
	return title
}

var firstKey = regexp.MustCompile(` records=\(([\w#-]+)[=,)]`)
