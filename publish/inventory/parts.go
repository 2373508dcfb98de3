package inventory

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"highwater/explain/subject"
	"highwater/viz/draw"
)

// readParts gives words to the parts that have none yet, from a Russian picture and the same one
// in English.
func (l *List) readParts(t tour, frame *draw.Frame) error {
	var read []string
	for name, object := range l.Drawn {
		if object.Words != nil || !strings.HasPrefix(name, subject.PartPrefix) {
			continue
		}
		if words := wordsIn(frame, name); words != "" {
			object.Words = map[string]string{"ru": words}
			l.Drawn[name] = object
			read = append(read, name)
		}
	}
	if read == nil {
		return nil
	}
	if err := t.Do("lang en"); err != nil {
		return err
	}
	frame = t.picture()
	for _, name := range read {
		l.Drawn[name].Words["en"] = wordsIn(frame, name)
	}
	return t.Do("lang ru")
}

// wordsIn returns the first words that are drawn in an object, or else those of its description.
func wordsIn(frame *draw.Frame, name string) string {
	var drawn, said string
	inside := make([]bool, len(frame.Groups))
	for i := range frame.Groups { // a group stands before those inside it
		if g := &frame.Groups[i]; inside[g.Parent] || hasName(g, name) {
			inside[i], said = true, cmp.Or(said, g.Say)
		}
	}
	for i := range frame.Ops {
		if op := &frame.Ops[i]; inside[op.Group] && !strings.Contains(drawn, op.Text) {
			drawn += " " + op.Text
		}
	}
	return firstWords(cmp.Or(drawn, said))
}

func firstWords(text string) string {
	const enough = 28 // letters
	words := strings.Fields(text)
	for i := range words {
		if start := strings.Join(words[:i], " "); utf8.RuneCountInString(start) >= enough {
			return start + "…"
		}
	}
	return strings.Join(words, " ")
}
