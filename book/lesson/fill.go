package lesson

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/quantity"
	"highwater/text/amount"
)

// textMax bounds a text or a line with its parameters filled in: each may stand there thousands of
// times.
const textMax = 1 << 16

// fill replaces $name by the parameter's value, and $(name + 1) by the result.
func (l *Lesson) fill(text string, set []Setting) (string, error) {
	return l.fillIn("", text, set)
}

// fillExample fills in a block's line for a check of its syntax: with the defaults, or, if a
// formula fails with those and when excludes them, with a listed value that it admits.
func (l *Lesson) fillExample(b *Block) (string, error) {
	text, err := l.fill(b.Text, nil)
	if err == nil || b.given(l.assuming(nil, true)) {
		return text, err
	}
	for _, p := range l.Params {
		for _, value := range p.Values {
			if set := []Setting{{p.Name, value}}; b.given(l.assuming(set, true)) {
				return l.fill(b.Text, set)
			}
		}
	}
	return "", err
}

// fillIn is fill for a text in a language, whose prose has quantities in words. A command has none.
func (l *Lesson) fillIn(lang amount.Lang, text string, set []Setting) (string, error) {
	var b strings.Builder
	var place textPlace
	for {
		before, after, ok := strings.Cut(text, "$")
		b.WriteString(before)
		if !ok {
			return b.String(), nil
		}
		place.pass(before)
		v, length, err := l.reference(after, set)
		switch {
		case err != nil:
			return "", err
		case length == 0: // a dollar sign, as in "$5" or "$$name"
			b.WriteByte('$')
			text = strings.TrimPrefix(after, "$")
			continue
		case lang != "" && v.unit != "" && place == textPlace{}:
			v.text = v.unit.Words(lang, v.number)
		case isConfigValue(before, v.unit):
			v.text = v.unit.Text(v.number)
		}
		b.WriteString(v.text)
		if b.Len() > textMax {
			return "", fmt.Errorf("with $%.40s filled in, the text has more than %d bytes",
				after[:length], textMax)
		}
		text = after[length:]
	}
}

// isConfigValue reports whether a text ends in NAME= of a Kafka config that counts in a unit. Kafka
// takes only a plain number there, however the parameter's value is written.
func isConfigValue(before string, unit quantity.Unit) bool {
	name, isValue := strings.CutSuffix(before, "=")
	return isValue && unit != quantity.Count && quantity.OfConfig(name) == unit
}

// textPlace tells code spans and facts from prose.
type textPlace struct{ inCode, inFact bool }

func (p *textPlace) pass(text string) {
	text = strings.NewReplacer("\\`", "", "{{", "").Replace(text)
	p.inCode = p.inCode != (strings.Count(text, "`")%2 == 1)
	if last := strings.LastIndexAny(text, "{}"); last >= 0 {
		p.inFact = text[last] == '{'
	}
}

// operand is a value in a command. It has a number if it has a unit.
type operand struct {
	text   string
	unit   quantity.Unit
	number int64
}

// reference reads what follows a dollar sign, and returns its length: 0 if that is no reference.
func (l *Lesson) reference(text string, set []Setting) (v operand, length int, err error) {
	const formulaMax = 200
	head := text[:min(len(text), formulaMax)]
	if formula, _, closed := strings.Cut(head, ")"); closed && strings.HasPrefix(formula, "(") {
		v, err = l.compute(formula[1:], set)
		if v.unit == "" && err == nil {
			return v, 0, nil
		}
		return v, len(formula) + 1, err
	}
	continuesName := func(c byte) bool { return c >= 'a' && c <= 'z' || length > 0 && c == '-' }
	for length < len(text) && continuesName(text[length]) {
		length++
	}
	if length > 0 && l.param(text[:length]) == nil {
		return v, 0, fmt.Errorf("$%s is not a declared param; write $$ for a literal $",
			text[:length])
	}
	return l.operand(text[:length], set), length, nil
}

// operand is the value of a parameter, or zero if there is no such.
func (l *Lesson) operand(name string, set []Setting) (v operand) {
	if p := l.param(name); p != nil {
		v.text, _ = l.value(name, set)
		v.unit = p.Range.Unit
		if v.unit != "" {
			v.number = p.Number(v.text)
		}
	}
	return v
}

// compute works out a formula from left to right. The result is spelled like the first term. It has
// no unit if the text names no parameter with one, and so is no formula.
func (l *Lesson) compute(formula string, set []Setting) (result operand, err error) {
	terms := strings.FieldsFunc(formula,
		func(r rune) bool { return strings.ContainsRune(" +-*/", r) })
	words := strings.Fields(formula)
	for _, word := range slices.Backward(slices.Concat(words, terms)) {
		result.unit = cmp.Or(l.operand(word, set).unit, result.unit)
	}
	if result.unit == "" {
		return operand{}, nil
	}
	malformed := fmt.Errorf("$(%s): expected params with a unit and values, "+
		"with + - * or / between spaces", formula)
	if len(words)%2 == 0 {
		return result, malformed
	}
	words = append([]string{"+"}, words...)
	for i := 0; i < len(words); i += 2 {
		term, ok := l.term(words[i+1], result.unit, set)
		if i == 0 {
			result.unit = term.unit
		}
		if !ok || len(words[i]) > 1 || !strings.Contains("+-*/", words[i]) {
			return result, malformed
		}
		result.number, ok = apply(result.number, words[i], term.number)
		if !ok {
			return result, fmt.Errorf("$(%s): it divides by 0, or the result is too large", formula)
		}
	}
	if result.unit == quantity.Time && (result.number < 0 || result.number > api.SpanMax.MS()) {
		return result, fmt.Errorf("$(%s) is %d ms; a time must be from 0 to %s", formula,
			result.number, api.SpanMax)
	}
	result.text = result.unit.Text(result.number)
	return result, nil
}

// term reads a parameter or a value of a formula in a unit. A time with letters is a duration.
func (l *Lesson) term(word string, unit quantity.Unit, set []Setting) (v operand, ok bool) {
	if l.param(word) != nil {
		v = l.operand(word, set)
		return v, v.unit != ""
	}
	if _, plain := quantity.Count.Parse(word); !plain && unit != quantity.Bytes {
		unit = quantity.Time
	}
	v.unit = unit
	v.number, ok = unit.Parse(word)
	return v, ok
}

// apply fails on a division by 0, and on numbers so large that the result could overflow.
func apply(left int64, operator string, right int64) (result int64, ok bool) {
	const largest = math.MaxInt64 / 2
	leftSize, rightSize := max(left, -left), max(right, -right)
	switch {
	case leftSize > largest || rightSize > largest:
	case operator == "+":
		return left + right, true
	case operator == "-":
		return left - right, true
	case operator == "*":
		return left * right, right == 0 || leftSize <= largest/rightSize
	case right != 0:
		return left / right, true
	}
	return 0, false
}
