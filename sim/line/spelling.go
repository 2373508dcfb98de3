package line

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/core/api"
	"highwater/text/amount"
	"highwater/text/literal"
)

// kafkaNames are what Kafka's clients and tools call some arguments. Each has one meaning.
var kafkaNames = []struct{ verb, typed, name string }{
	{"topic", "replication.factor", "replicas"},
	{"topic", "replication-factor", "replicas"},
	{"topic", "num.partitions", "partitions"},
	{"consumer", "group.id", "group"},
	{"consumer", "isolation", "isolation.level"},
	{"consume", "group.id", "group"},
	{"consume", "isolation.level", "isolation"},
}

// takeKafkaNames gives arguments the names of the table, unless the line has those too.
func (l Line) takeKafkaNames() {
	index := func(key string) int {
		return slices.IndexFunc(l.Args, func(a Arg) bool { return a.Key == key && !a.Word() })
	}
	for _, other := range kafkaNames {
		if other.verb != l.Verb {
			continue
		}
		if i := index(other.typed); i >= 0 && index(other.name) < 0 {
			l.Args[i].Key = other.name
		}
	}
}

// takeQuotes reads keep="3 days" as keep=(3 days). In a record, quotes are part of the value.
func (l Line) takeQuotes(v *Verb) {
	for i, a := range l.Args {
		if a.Word() || a.List || !strings.Contains(a.Vals[0], " ") ||
			slices.ContainsFunc(v.Args, func(s Spec) bool { return s.Name == "records" }) {
			continue
		}
		if inner := literal.Unquote(a.Vals[0]); inner != a.Vals[0] {
			x := lexer{text: "key=(" + inner + ")"}
			if listed, err := x.arg(); err == nil && x.pos == len(x.text) {
				listed.Key, listed.Col = a.Key, a.Col
				l.Args[i] = listed
			}
		}
	}
}

// joinTimeWords makes one word of "2 minutes", for a verb that has a place for a duration.
func joinTimeWords(v *Verb, args []Arg) []Arg {
	if len(args) < 2 ||
		!slices.ContainsFunc(v.Args, func(s Spec) bool { return s.Place && s.Kind == IsSpan }) {
		return args
	}
	for i := len(args) - 1; i > 0; i-- {
		number, unit := &args[i-1], args[i]
		if number.Word() && unit.Word() && strings.Trim(number.Key, "0123456789") == "" &&
			amount.UnitMS(unit.Key) > 0 {
			number.Key += unit.Key
			return slices.Delete(args, i, i+1)
		}
	}
	return args
}

// takeTimeWords respells an argument that is a duration.
func (a *Arg) takeTimeWords() {
	text := &a.Key
	if !a.Word() {
		text = &a.Vals[0]
	}
	*text = respellSpan(*text)
}

// respellSpan turns a duration such as 5min into the 5m that api.ParseSpan reads. It leaves any
// other text as it is.
func respellSpan(text string) string {
	if _, err := api.ParseSpan(text); err == nil || text == "" {
		return text
	}
	var sum api.Span
	for rest := text; rest != ""; {
		word := strings.TrimLeftFunc(rest, unicode.IsDigit)
		n, err := strconv.ParseInt(rest[:len(rest)-len(word)], 10, 64)
		rest = strings.TrimLeftFunc(word, unicode.IsLetter)
		unit := api.Span(amount.UnitMS(word[:len(word)-len(rest)])) * api.Millisecond
		if err != nil || unit == 0 || n > int64((api.SpanMax-sum)/unit) {
			return text
		}
		sum += api.Span(n) * unit
	}
	return sum.String()
}
