package proofread

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/sim/line"
	"highwater/sim/quantity"
	"highwater/text/literal"
)

// guessPunctuation proposes the command without the punctuation of a shell, a properties file or a
// program, such as --key value, key: value or a trailing semicolon.
func (g *guesser) guessPunctuation() {
	text := g.words.String()
	var plain words
	for i := 0; i < len(g.words); {
		if strings.Contains(g.words[i], "(") || strings.ContainsAny(g.words[i], "{[") {
			plain, i = plain.plus(strings.TrimRight(g.words[i], ",;")), i+1
			continue
		}
		word, next := g.words[i], g.words.at(i+1)
		key, isOption := strings.CutPrefix(word, "--")
		switch {
		case word == "--config":
			word = ""
		case next == "=" && i+2 < len(g.words):
			word, i = key+"="+g.words[i+2], i+2
		case isOption && !strings.Contains(key, "=") && next != "" && next[0] != '-':
			word, i = key+"="+next, i+1
		case strings.HasSuffix(word, ":") && next != "":
			word, i = strings.TrimSuffix(word, ":")+"="+next, i+1
		default:
			word = strings.TrimRight(key, ",;")
		}
		if key, value, ok := strings.Cut(word, "="); ok && key != "key" && key != "value" &&
			!strings.Contains(value, " ") {
			word = key + "=" + literal.Unquote(value)
		}
		i++
		if word != "" {
			plain = plain.plus(literal.Unquote(word))
		}
	}
	if plain.String() != text && len(plain) > 0 {
		g.instead(plain)
	}
	if strings.Contains(text, "$") && g.err.Key == "" && !strings.Contains(text, "$$") {
		g.instead(words{strings.ReplaceAll(text, "$", "$$")})
	}
}

// guessClosing proposes to close a quoted text or a JSON value that is left open. The value is
// taken to run to the end of the line, or up to the next argument that the verb knows.
func (g *guesser) guessClosing() {
	last := len(g.words) - 1
	key, value, _ := strings.Cut(g.words[last], "=")
	verb, _ := line.Find(g.words[0]) // it is a command
	end := len(value)
	for _, spec := range verb.Args {
		if i := strings.Index(value[:end], " "+spec.Name+"="); i >= 0 {
			end = i
		}
	}
	if closing := literal.Closing(value[:end]); literal.IsOpen(value) && closing != "" {
		g.instead(g.words.replace(last, key+"="+value[:end]+closing+value[end:])).Text = say(
			"The value lacks its closing %s.", "В конце значения не хватает %s.", quoted(closing))
	}
}

// guessSettings writes the values of Kafka's settings as Kafka wants them, and their names too.
func (g *guesser) guessSettings() {
	w := withPlainNumbers(g.words)
	if !slices.Equal(w, g.words) {
		g.instead(w).Text = needsPlainNumber
	}
	// Kafka's refusals have no fields, so only their words say which setting is meant.
	refusal, hint, _ := strings.Cut(g.Err.Error(), "did you mean ")
	named := strings.FieldsFunc(refusal, func(r rune) bool { return r == ' ' || r == ':' })
	for i := w.places(); i < len(w); i++ {
		switch key, _, _ := strings.Cut(w[i], "="); {
		case strings.Contains(refusal, "config name: "+key):
			g.err.Got, g.err.Hint = key, strings.TrimSuffix(hint, "?")
			g.guessKey(i)
		case slices.Contains(named, key):
			g.leaveOut(i)
		}
	}
}

func (g *guesser) guessDuration(i int) {
	w, typed := g.words, g.err.Got
	put := func(w words, ms int64) {
		if ms > 0 {
			g.instead(w.replace(i, strings.Replace(w[i], typed, quantity.Time.Text(ms), 1)))
		}
	}
	_, isNumber := quantity.Count.Parse(typed)
	if ms, ok := quantity.Time.Parse(typed + " " + w.at(i+1)); ok && i+1 < len(w) {
		put(w.replace(i+1), ms)
	} else if ms, ok := quantity.Time.Parse(typed); ok && isNumber && ms < 1000 && i < w.places() {
		put(w, 1000*ms) // few people let less than a second pass
	} else if ok {
		put(w, ms)
	} else if i+1 < w.places() {
		g.instead(w.replace(i)) // as in `wait for 5s`
	}
}

func (g *guesser) guessBroker(i int) {
	w, typed := g.words, strings.ToLower(g.err.Got)
	number := strings.TrimLeftFunc(typed, func(r rune) bool { return !unicode.IsDigit(r) })
	switch _, err := strconv.Atoi(number); {
	case err == nil && !g.isClient(g.err.Got):
		g.instead(w.replace(i, strings.Replace(w[i], g.err.Got, "b"+number, 1)))
	case slices.Contains(g.named("topic"), g.err.Got): // as in `clean orders`
		g.instead(w.replace(i, "b1", w[i]))
	case typed == "leader":
		for _, topic := range g.named("topic") {
			index := g.World.TopicIndex(topic)
			if index >= 0 && g.World.Partition(index, 0) != nil {
				leader := g.World.Partition(index, 0).Leader.String()
				g.instead(w.replace(i, leader).without(topic)).Text = say(
					"%s leads %s at this line.", "К этой строке %s — лидер %s.",
					quoted(leader), quoted(topic+"-0"))
			}
		}
	}
}

// guessValue proposes another spelling for a value that its argument does not accept.
func (g *guesser) guessValue(i int) {
	key, value, hasKey := strings.Cut(g.words.at(i), "=")
	switch n, isSize := quantity.Bytes.Parse(value); {
	case !hasKey:
	case literal.Is(value) && strings.Contains(value, " "):
		g.instead(g.words.set(key, "("+strings.Trim(literal.Unquote(value), "[]{}")+")"))
	case value != strings.ToLower(value) && g.err.Key == line.ErrChoice:
		g.instead(g.words.set(key, strings.ToLower(value)))
	case isSize:
		g.instead(g.words.set(key, quantity.Bytes.Text(n)))
	}
}

var needsPlainNumber = Text{EN: "Kafka takes a plain number of milliseconds or bytes.",
	RU: "Kafka принимает только число миллисекунд или байт."}

// withPlainNumbers converts the settings that have a unit, such as retention.ms=5min.
func withPlainNumbers(w words) words {
	for _, word := range w[w.places():] {
		key, value, _ := strings.Cut(word, "=")
		unit := quantity.OfConfig(key)
		if n, ok := unit.Parse(value); ok && unit != quantity.Count &&
			strings.Trim(value, "+-0123456789") != "" {
			w = w.set(key, unit.Text(n))
		} else if unit != quantity.Count && quantity.IsUnlimited(value) {
			w = w.set(key, "-1")
		}
	}
	return w
}
