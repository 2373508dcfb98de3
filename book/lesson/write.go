package lesson

import (
	"strings"

	"highwater/sim/line"
)

// Told is a line of a lesson with the text that belongs to it, if any.
type Told struct {
	Line string
	Say  Say
}

// Write makes a lesson file: the inverse of Parse, for a history that somebody has found.
func Write(lines []Told) string {
	var b strings.Builder
	for i, l := range lines {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(l.Line + "\n")
		if l.Say != (Say{}) {
			b.WriteString("ru: " + l.Say.RU + "\nen: " + l.Say.EN + "\n")
		}
		b.WriteString("----\n")
	}
	return b.String()
}

// Opening are the lines that make a lesson's cluster, topics and clients, up to where something
// happens for the first time.
func (l *Lesson) Opening(variant string) ([]string, error) {
	set, err := l.Settings(variant, nil)
	if err != nil {
		return nil, err
	}
	var lines []string
	for i := range l.Blocks {
		b := &l.Blocks[i]
		text, err := l.fillCommand(b.Text, set)
		if err != nil {
			return nil, err
		}
		ln, err := line.Parse(text)
		if err != nil {
			return nil, err
		}
		verb, _ := line.Find(ln.Verb)
		switch {
		case verb.Group != line.OnWorld:
		case b.Verb == "cluster", b.Verb == "topic", b.Verb == "producer",
			b.Verb == "txn" && ln.Value("call") == "init":
			lines = append(lines, text)
		default:
			return lines, nil
		}
	}
	return lines, nil
}
