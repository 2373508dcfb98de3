package line

import (
	"cmp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/text/literal"
)

// Limits of a line.
const (
	// BytesMax is how long a line may be.
	BytesMax = 4096
	// ArgsMax is how many words and arguments a line may have.
	ArgsMax = 64
	// ValuesMax is how many values a list may have.
	ValuesMax = 256
)

// Line is a parsed line: a verb that is in the table, with arguments that it knows.
type Line struct {
	Verb string
	Args []Arg
}

// Arg is a word, or a key with its values.
type Arg struct {
	// Key is the word itself if Vals is nil.
	Key string
	// Vals are the values; List says that they stood in parentheses.
	Vals []string
	List bool
	// Col is the column at which it stands, counted in characters from 1.
	Col int
	// typed is what stood in the parentheses, if Text spaces it differently.
	typed string
}

// Typed returns the value as it was typed, for one in which a comma separates nothing: (1,5 h).
func (a Arg) Typed() string { return cmp.Or(a.typed, a.Text()) }

// Word says that the argument is a word without a value.
func (a Arg) Word() bool { return a.Vals == nil }

// empty tells a list without values.
func (a Arg) empty() bool { return len(a.Vals) == 1 && a.Vals[0] == "" }

// String prints the line in its one canonical form.
func (l Line) String() string {
	var b strings.Builder
	b.WriteString(l.Verb)
	for _, a := range l.Args {
		b.WriteByte(' ')
		b.WriteString(a.Key)
		switch {
		case a.Word():
		case a.List:
			b.WriteString("=(" + strings.Join(a.Vals, ", ") + ")")
		default:
			b.WriteString("=" + a.Vals[0])
		}
	}
	return b.String()
}

// lexer walks over one line.
type lexer struct {
	text string
	pos  int
	verb string
}

func (x *lexer) col() int { return utf8.RuneCountInString(x.text[:x.pos]) + 1 }

func (x *lexer) spaces() {
	for x.pos < len(x.text) && x.text[x.pos] == ' ' {
		x.pos++
	}
}

func (x *lexer) until(stops string) string {
	rest := x.text[x.pos:]
	n := strings.IndexAny(rest, stops)
	if n < 0 {
		n = len(rest)
	}
	x.pos += n
	return rest[:n]
}

// lex splits a line into its verb and arguments, by form alone.
func lex(text string) (Line, error) {
	if len(text) > BytesMax {
		return Line{}, &Error{Key: ErrTooLong, Col: 1, Got: strconv.Itoa(len(text)),
			Form: FormMost, High: BytesMax}
	}
	if err := printable(text); err != nil {
		return Line{}, err
	}
	x := lexer{text: text}
	x.spaces()
	x.verb = x.until(" ")
	l := Line{Verb: x.verb}
	if l.Verb == "" {
		return Line{}, &Error{Key: ErrEmpty, Col: 1, Form: FormVerb}
	}
	for x.spaces(); x.pos < len(text); x.spaces() {
		if len(l.Args) == ArgsMax {
			return Line{}, &Error{Key: ErrManyArgs, Col: x.col(), Form: FormMost, High: ArgsMax}
		}
		a, err := x.arg()
		if err != nil {
			return Line{}, err
		}
		l.Args = append(l.Args, a)
	}
	return l, nil
}

func printable(text string) error {
	if !utf8.ValidString(text) {
		return &Error{Key: ErrEncoding, Col: 1}
	}
	for i, r := range text {
		if r != ' ' && !unicode.IsPrint(r) {
			return &Error{Key: ErrCharacter, Col: utf8.RuneCountInString(text[:i]) + 1,
				Got: string(r), Form: FormSigns}
		}
	}
	return nil
}

func (x *lexer) arg() (Arg, error) {
	a := Arg{Col: x.col()}
	a.Key = x.until(" =")
	if a.Key == "" {
		return a, &Error{Key: ErrNoKey, Col: a.Col, Got: "=", Want: "key=value"}
	}
	if strings.Contains(a.Key, "#") { // a link, whose signs part nothing here
		a.Key += x.until(" ")
	}
	if x.pos == len(x.text) || x.text[x.pos] == ' ' {
		return a, nil
	}
	x.pos++ // the =
	if x.pos == len(x.text) || x.text[x.pos] != '(' {
		start := x.pos
		x.pos += literal.At(x.text, x.pos)
		x.until(" ")
		a.Vals = []string{x.text[start:x.pos]}
		return a, nil
	}
	a.List = true
	open, last := x.pos, strings.LastIndexByte(x.text, ')')
	// This one holds whatever a reader has typed, so only the line's last parenthesis closes it.
	if x.verb == "again" && a.Key == "do" && last > open {
		a.Vals, x.pos = []string{strings.Trim(x.text[open+1:last], " ")}, last+1
		return a, nil
	}
	var err error
	if a.Vals, err = x.list(); err != nil {
		return a, err
	}
	if typed := strings.Trim(x.text[open+1:x.pos-1], " "); typed != a.Text() {
		a.typed = typed
	}
	return a, nil
}

// list reads (a, b, c); parentheses inside a value must be paired, unless it is JSON or quoted.
func (x *lexer) list() ([]string, error) {
	open := x.col()
	x.pos++
	var vals []string
	for depth, start := 1, x.pos; x.pos < len(x.text); x.pos++ {
		switch c := x.text[x.pos]; {
		case c == '(':
			depth++
		case c == ')' && depth > 1:
			depth--
		case c == ')', c == ',' && depth == 1:
			if len(vals) == ValuesMax {
				return nil, &Error{Key: ErrManyValues, Col: open, Form: FormMost, High: ValuesMax}
			}
			vals = append(vals, strings.Trim(x.text[start:x.pos], " "))
			start = x.pos + 1
			if c == ')' {
				x.pos++
				return vals, nil
			}
		default:
			x.pos += max(literal.At(x.text, x.pos)-1, 0)
		}
	}
	return nil, &Error{Key: ErrUnclosed, Col: open, Got: "(", Want: ")"}
}

// Split cuts commands apart at each semicolon that is neither in a list nor in a literal.
func Split(text string) (commands []string) {
	spaced := strings.ReplaceAll(text, ";", " ") // a literal may end at one
	depth, start := 0, 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '(' && (depth > 0 || strings.HasSuffix(text[:i], "=")):
			depth++
		case c == ')' && depth > 0:
			depth--
		case c == ';' && depth == 0:
			commands, start = append(commands, strings.TrimSpace(text[start:i])), i+1
		default:
			i += max(literal.At(spaced, i)-1, 0)
		}
	}
	return append(commands, strings.TrimSpace(text[start:]))
}
