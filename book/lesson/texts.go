package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/text/secret"
)

// Limits of a question and a task.
const (
	answersMax = 9
	hintsMax   = 9
)

// newField reads a line that begins with reply, cured, next, line or holds, which may also be
// prose. It returns that word, the number of an answer and the language, or an empty word.
func newField(text string) (word, number, lang string) {
	head, _, found := strings.Cut(spaced(text), ":")
	word, rest, _ := strings.Cut(head, " ")
	number, lang, _ = strings.Cut(rest, " ")
	if strings.Trim(number, "0123456789") != "" {
		number, lang = "", rest
	}
	isCondition := word == "holds" && lang == ""
	isText := slices.Contains([]string{"reply", "cured", "next", "line"}, word) &&
		(lang == "ru" || lang == "en")
	if found && (isCondition || isText) {
		return word, number, lang
	}
	return "", "", ""
}

// listsConditions reports whether the words after when are all like NAME=VALUE.
func listsConditions(text string) bool {
	words := strings.Fields(text)[1:]
	_, err := conditions(words)
	return err == nil && !slices.ContainsFunc(words, func(word string) bool {
		name, _, found := strings.Cut(word, "=")
		return !found || strings.Contains(name, "`")
	})
}

// textReader reads the input lines of a block.
type textReader struct {
	*Block
	last      *string // the text that a line without a prefix continues
	indent    int     // of the line that began it
	forAnswer bool    // the lines since the latest answer all belong to it
}

// texts reads the input lines: when, ru:, en:, because ru:, because en:, answers, and lines that go
// on with the text before them.
func (b *Block) texts() error {
	r := textReader{Block: b}
	for _, raw := range b.Input {
		if err := r.read(raw); err != nil {
			return err
		}
	}
	for _, c := range b.Says {
		if len(c.Hints) > hintsMax {
			return fmt.Errorf("a task takes at most %d hints", hintsMax)
		}
		if len(c.Replies) > len(b.Answers) || len(c.holds) > len(b.Answers) {
			return fmt.Errorf("reply N or holds N: expected the number of an answer, 1 to %d",
				len(b.Answers))
		}
		if n := len(c.Hints) - 1; n > 0 && ((c.Hints[0].RU == "") != (c.Hints[n].RU == "") ||
			(c.Hints[0].EN == "") != (c.Hints[n].EN == "")) {
			return errors.New("the numbers of hint ru: and hint en: lines differ")
		}
	}
	return nil
}

// current returns the case that is being read.
func (r *textReader) current() *CaseSay {
	if len(r.Says) == 0 {
		r.Says = append(r.Says, CaseSay{})
	}
	return &r.Says[len(r.Says)-1]
}

func (r *textReader) read(raw string) (err error) {
	text := strings.TrimSpace(raw)
	indent := strings.Index(raw, text)
	continues := r.last != nil && indent > r.indent
	if !continues {
		if taken, err := r.readNewField(text, indent); taken {
			return err
		}
	}
	switch {
	case text == "":
		r.last = nil
	case strings.HasPrefix(text, "when ") && (!continues || listsConditions(text)):
		r.Says, r.last, r.forAnswer = append(r.Says, CaseSay{}), nil, false
		r.current().When, err = conditions(strings.Fields(text)[1:])
	case strings.HasPrefix(text, "- "), strings.HasPrefix(text, "* "):
		r.last, r.forAnswer, err = nil, true, r.answer(text)
	case strings.HasPrefix(text, "right:"):
		r.last, r.forAnswer = nil, false
		r.current().Right, err = strconv.Atoi(strings.TrimSpace(text[len("right:"):]))
		if err != nil {
			return fmt.Errorf("%.40q: expected right: and the number of an answer", text)
		}
	case field(text, &CaseSay{}) != nil:
		r.forAnswer, err = false, r.begin(field(text, r.current()), text, indent)
	case r.last != nil:
		*r.last += " " + text
	default:
		return fmt.Errorf("%.40q: expected ru:, en:, when NAME=VALUE, because ru:, or an answer "+
			"that begins with - or *", secret.Quote(text))
	}
	return err
}

// begin starts a text with what follows the colon of a line.
func (r *textReader) begin(target *string, text string, indent int) error {
	if *target != "" {
		return fmt.Errorf("%.20q appears twice in one block", text)
	}
	_, rest, _ := strings.Cut(text, ":")
	*target, r.last, r.indent = strings.TrimSpace(rest), target, indent
	return nil
}

// readNewField reads a line with reply, holds, next, line or cured. In a block that has no use for
// it, such a line is the rest of a text.
func (r *textReader) readNewField(text string, indent int) (taken bool, err error) {
	word, number, lang := newField(text)
	if word == "" {
		return false, nil
	}
	inProse := r.last != nil && !r.forAnswer
	if word == "next" {
		if number != "" || r.Verb != "say" {
			return !inProse, errors.New("a next text belongs to a say stop")
		}
		return true, r.begin(r.current().Next.of(lang), text, indent)
	}
	if word == "line" {
		if number != "" || !r.isStop() {
			return !inProse, errors.New("a line text belongs to say, ask or sandbox")
		}
		return true, r.begin(r.current().Line.of(lang), text, indent)
	}
	if word == "cured" {
		if number != "" || !r.hasCure() {
			return !inProse, errors.New("a cured text belongs to a say stop with cure=")
		}
		return true, r.begin(r.current().Cured.of(lang), text, indent)
	}
	if r.Verb != "ask" {
		return !inProse, fmt.Errorf("%s belongs to an answer of ask", word)
	}
	if inProse && word == "holds" {
		_, rest, _ := strings.Cut(text, ":")
		if _, err := parseHolds(rest); number == "" || err != nil {
			return false, nil
		}
	}
	c, n := r.current(), len(r.Answers)
	if number != "" {
		n, err = strconv.Atoi(number)
		if err != nil || n < 1 || n > answersMax {
			return true, fmt.Errorf("%.20q: expected the number of an answer", text)
		}
	} else if r.forAnswer {
		c = &r.Says[0]
	} else {
		return true, fmt.Errorf("%.20q: put it right after its answer, or name the answer, "+
			"as in reply 2 en: or holds 2: after a when", text)
	}
	if word == "holds" {
		return true, r.begin(slot(&c.holds, n-1), text, indent)
	}
	return true, r.begin(slot(&c.Replies, n-1).of(lang), text, indent)
}

// slot returns an item of a list, which grows to include it.
func slot[T any](list *[]T, i int) *T {
	*list = append(*list, make([]T, max(0, i+1-len(*list)))...)
	return &(*list)[i]
}

func (s *Say) of(lang string) *string {
	if lang == "ru" {
		return &s.RU
	}
	return &s.EN
}

// spaced replaces the no-break spaces that a word processor may have typed.
func spaced(text string) string { return strings.ReplaceAll(text, "\u00a0", " ") }

// field finds the text that a line begins. Each hint line begins a new one.
func field(text string, c *CaseSay) *string {
	head, _, found := strings.Cut(text, ":")
	word, lang, prefixed := strings.Cut(spaced(head), " ")
	if !prefixed {
		word, lang = "", word
	}
	if !found || lang != "ru" && lang != "en" {
		return nil
	}
	var target *Say
	switch word {
	case "":
		target = &c.Say
	case "because":
		target = &c.Because
	case "watch":
		target = &c.Watch
	case "why":
		target = &c.Why
	case "note":
		target = &c.Note
	case "hint":
		i := len(c.Hints)
		for i > 0 && c.Hints[i-1].In(lang) == "" && i <= hintsMax {
			i--
		}
		target = slot(&c.Hints, i)
	default:
		return nil
	}
	return target.of(lang)
}

// texts lists all texts of a case.
func (c *CaseSay) texts() []*Say {
	all := []*Say{&c.Say, &c.Because, &c.Watch, &c.Why, &c.Note, &c.Cured, &c.Next, &c.Line}
	for _, list := range [][]Say{c.Hints, c.Replies} {
		for i := range list {
			all = append(all, &list[i])
		}
	}
	return all
}
