package shown

import (
	"strings"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/text/markup"
)

// Line is one line of output.
type Line struct {
	Codes string
	Facts []Fact
}

// Fact is the key of a text, with pairs of a placeholder's name and its value.
type Fact struct {
	Key    string
	Values []any
}

func fact(key string, values ...any) Fact { return Fact{Key: key, Values: values} }

// Plain returns lines that need no explanation.
func Plain(codes ...string) (lines []Line) {
	for _, text := range codes {
		lines = append(lines, Line{Codes: text})
	}
	return lines
}

// Codes returns the lines as scripts read them.
func Codes(lines []Line) (codes []string) {
	for _, line := range lines {
		codes = append(codes, line.Codes)
	}
	return codes
}

// Because returns a line that a reason explains, with the values for the reason's text.
func Because(codes string, reason why.Why, values ...any) Line {
	if reason == why.None {
		return Line{Codes: codes}
	}
	return Line{Codes: codes, Facts: []Fact{fact("why."+reason.Key(), values...)}}
}

// Event returns the line of an event. Only a storage event has the numbers of its reason.
func Event(codes string, e *event.Event) Line {
	switch e.Kind {
	case event.Rolled, event.SegmentRemoved, event.RemoteRemoved, event.RecordRemoved,
		event.RecordKept, event.CleanSkipped:
		a, b, c, _ := eventview.Raw(e)
		return Because(codes, e.Why, "a", a, "b", b, "c", c)
	case event.Appended: // its line does not name its reason
		return Line{Codes: codes}
	}
	return Because(codes, e.Why)
}

// Sentence puts the facts into words. It is empty if a text needs a value that the line lacks.
func (l Line) Sentence(say func(key string, values ...any) string) string {
	var sentences []string
	for _, f := range l.Facts {
		sentence := say(f.Key, f.Values...)
		if strings.Contains(sentence, "{") {
			return ""
		}
		sentences = append(sentences, markup.Plain(sentence))
	}
	return strings.Join(sentences, " ")
}
