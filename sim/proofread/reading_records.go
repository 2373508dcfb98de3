package proofread

import (
	"regexp"
	"slices"
	"strings"

	"highwater/text/literal"
)

// nextRecord matches what looks like a further record inside a value: a=1 b=2, or a=1;b=2.
var nextRecord = regexp.MustCompile(`[,; ]+([\pL\d_-]+=)`)

// numbering matches what key= and value= replace by a record's number.
var numbering = regexp.MustCompile(`%\d*d`)

var codeSpan = regexp.MustCompile("`[^`]*`")

func isNull(text string) bool {
	return slices.Contains([]string{"null", "nil", "none", "tombstone"},
		strings.ToLower(strings.Trim(text, "<>")))
}

// readRecords remarks on spellings of records that a newcomer probably means differently from how
// the released syntax reads them.
func (g *reading) readRecords() {
	a, isListed := g.line.Get("records")
	if !isListed {
		g.readPattern()
		return
	}
	var items []string
	var said []string // one sentence of each kind is enough, and the offer shows the rest
	for _, item := range a.Vals {
		meant, text := g.readRecord(item)
		items = append(items, meant)
		if kind := codeSpan.ReplaceAllString(text.EN, ""); !slices.Contains(said, kind) {
			said, g.text = append(said, kind), g.text.And(text)
		}
	}
	if !slices.Equal(items, a.Vals) {
		g.offer = g.offer.set("records", list(items))
	}
}

// readRecord returns what an item of records= may have meant, and how it is read.
func (g *reading) readRecord(item string) (meant string, text Text) {
	key, value, hasValue := strings.Cut(item, "=")
	inner := strings.Trim(literal.Unquote(item), "[]")
	if hasValue {
		g.keys = append(g.keys, g.line.Value("topic")+" "+key)
	}
	switch {
	case literal.IsOpen(key) || literal.IsOpen(value):
		if literal.Is(item) && item[0] == '{' {
			inner = "=" + item
		} else if !literal.Is(item) {
			inner = item
		}
		return inner, say("The key is read as %s and the value as %s, where a bracket or a quote "+
			"is not closed.", "Ключ прочитан как %s, а значение как %s: скобка или кавычка в них "+
			"не закрыта.", quoted(key), quoted(value))
	case item == "":
		return item, say("An empty item is a record with a null key and a null value.",
			"Пустой элемент — это запись, у которой и ключ, и значение равны null.")
	case !hasValue && !g.hasWritten(key):
		meant = "=" + item
		if !literal.Is(item) && strings.Contains(item, ":") {
			meant = strings.Replace(strings.Replace(item, ": ", ":", 1), ":", "=", 1)
		}
		return meant, say("%s has no `=`, so it is a key with a null value: a tombstone.",
			"В %s нет `=`, поэтому это ключ со значением null, то есть tombstone.", quoted(item))
	case hasValue && isNull(value) && key != "":
		return key, say("In %s, the value is the text %s. A tombstone is the key alone.",
			"В %s значение — это текст %s. Для tombstone оставьте один ключ.",
			quoted(item), quoted(value))
	case hasValue && value == "" && key != "":
		return key, say("%s has an empty value, which is not null. A tombstone is the key alone.",
			"У %s пустое значение, а это не null. Для tombstone оставьте один ключ.", quoted(item))
	case value != "" && literal.Unquote(value) == "":
		return key + "=", say("In %s, the value is the two quotes. It is neither empty nor null.",
			"В %s значение — это две кавычки. Оно не пустое и не null.", quoted(item))
	case hasValue && isNull(key):
		return "=" + value, say("In %s, the key is the text %s. Leave it out for a null key.",
			"В %s ключ — это текст %s. Чтобы ключ был null, не пишите его.",
			quoted(item), quoted(key))
	case !literal.Is(value) && nextRecord.MatchString(value):
		return nextRecord.ReplaceAllString(item, ", $1"), say("This is one record, whose value is "+
			"%s.", "Это одна запись со значением %s.", quoted(value))
	case withoutQuotes(key) != key || withoutQuotes(value) != value:
		meant = withoutQuotes(key)
		if hasValue {
			meant += "=" + withoutQuotes(value)
		}
		return meant, quotesStay(item)
	}
	return item, Text{}
}

// hasWritten reports whether an earlier command may have written a value for a key. The keys of a
// pattern or of background traffic are not listed, so any key counts as written after those.
func (g *reading) hasWritten(key string) bool {
	topic := g.line.Value("topic")
	return slices.Contains(g.keys, topic+" "+key) || slices.Contains(g.keys, topic) ||
		len(g.world.Traffic) > 0
}

// withoutQuotes removes the quotes around a text. It keeps them if the text is empty, or contains a
// comma, a parenthesis or an equals sign.
func withoutQuotes(text string) string {
	if inner := literal.Unquote(text); inner != "" && !strings.ContainsAny(inner, ",()=") {
		return inner
	}
	return text
}

func quotesStay(typed string) Text {
	return say("The quotes in %s are part of the record.", "Кавычки в %s входят в саму запись.",
		quoted(typed))
}

// readPattern is readRecords for key= and value=.
func (g *reading) readPattern() {
	key, value, topic := g.line.Value("key"), g.line.Value("value"), g.line.Value("topic")
	if numbering.MatchString(key) || has(g.line, "customers") {
		g.keys = append(g.keys, topic)
	} else {
		g.keys = append(g.keys, topic+" "+key)
	}
	isSeries := has(g.line, "count") || has(g.line, "for") || has(g.line, "first")
	if literal.Is(value) && numbering.MatchString(value) && !isSeries {
		g.note("In `value=`, %s is replaced by the record's number. `records=` keeps it.",
			"В `value=` вместо %s подставляется номер записи. В `records=` он остаётся как есть.",
			quoted(numbering.FindString(value)))
		g.offer = g.offer.without("key", "value").set("records", "("+key+"="+value+")")
		return
	}
	if isNull(value) {
		g.note("The value is the text %s, so this is no tombstone.",
			"Значение — это текст %s, поэтому это не tombstone.", quoted(value))
		g.offer = g.offer.without("value").plus("tombstone")
	}
	if isNull(key) {
		g.note("The key is the text %s. Leave it out for a null key.",
			"Ключ — это текст %s. Чтобы ключ был null, не пишите его.", quoted(key))
		g.offer = g.offer.without("key")
	}
	for _, name := range []string{"key", "value"} {
		if typed := g.line.Value(name); withoutQuotes(typed) != typed {
			g.text = g.text.And(quotesStay(name + "=" + typed))
			typed = withoutQuotes(typed)
			if strings.Contains(typed, " ") {
				typed = "(" + typed + ")"
			}
			g.offer = g.offer.set(name, typed)
		}
	}
}
