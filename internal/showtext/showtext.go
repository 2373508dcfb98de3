package showtext

import (
	"regexp"
	"strconv"
	"strings"

	"highwater/internal/markup"
	"highwater/viz/i18n"
)

// Sentence explains one line of show's output. It is empty for a line that has no explanation.
func Sentence(texts *i18n.Texts, lang i18n.Lang, line string) string {
	s := speaker{texts, lang}
	for _, explain := range []func(string) string{s.check, s.cleaner, s.reason} {
		if text := explain(line); text != "" {
			return markup.Plain(text)
		}
	}
	return ""
}

type speaker struct {
	texts *i18n.Texts
	lang  i18n.Lang
}

func (s speaker) say(key string, args ...any) string { return s.texts.Say(s.lang, key, args...) }

// number reads digits that a pattern has matched.
func number(digits string) int64 {
	n, _ := strconv.ParseInt(digits, 10, 64)
	return n
}

// reasoned is a reason at the end of a line, with its numbers if it has some.
var reasoned = regexp.MustCompile(`([a-z]+(?:-[a-z]+)+)(?: \((-?\d+), (-?\d+), (-?\d+)\))?$`)

// reason explains the reason of a line, unless the line lacks the numbers for its text.
func (s speaker) reason(line string) string {
	m := reasoned.FindStringSubmatch(line)
	if m == nil || !s.texts.Has("why."+m[1]) {
		return ""
	}
	say := func(a, b, c int64) string {
		text := s.say("why."+m[1], "a", a, "b", b, "c", c)
		if strings.Contains(text, "{") {
			return "" // the text needs more than the line's numbers
		}
		return text
	}
	if m[2] != "" {
		return say(number(m[2]), number(m[3]), number(m[4]))
	}
	if text := say(0, 0, 0); text == say(1, 2, 3) {
		return text
	}
	return ""
}
