package pasted

import (
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
)

// Weight says how much a message matters.
type Weight uint8

// Weights, the heaviest last.
const (
	// Usual is what a healthy broker writes.
	Usual Weight = iota
	// Passing is a trouble that ends by itself, or that one client has.
	Passing
	// Stuck is something that stands still until somebody acts.
	Stuck
	// Loss means that records are lost, or may be.
	Loss
)

// String is the stable name of the weight.
func (w Weight) String() string { return [...]string{"usual", "passing", "stuck", "loss"}[w] }

// Kind is one sort of message.
type Kind struct {
	Key    string
	Weight Weight
	// Wording is the key of a text that fits the line better than the kind's own, or "".
	Wording string
	// Patterns are tried in order; see match.
	Patterns []string
	// Causes are keys of texts, the likeliest first.
	Causes []string
	// Look is a command that shows more; {name=WORD} in it is a number of the line.
	Look string
	// Lesson and Stop are where lessons.txt says that this is shown; they may be empty.
	Lesson, Stop string
	// Variant is the variant of the lesson, if not its first.
	Variant string
	// Scene makes a simulated cluster say the same, if it can: an event with Code, or one of kind
	// Event if the message is about no error.
	Scene string
	Code  errcode.Code
	Event event.Kind

	remedy, producerRemedy string   // see RemediesFor
	details                []string // see Details
}

// Shows tells whether the event is what the message speaks of.
func (k *Kind) Shows(e *event.Event) bool {
	if k.Code != errcode.None {
		return e.Code == k.Code
	}
	return e.Kind == k.Event
}

// Number is something that a line says: an offset, but also the name of a partition.
type Number struct{ Name, Value string }

// Found is a line that was recognised.
type Found struct {
	*Kind
	Numbers []Number
}

// Kinds lists all kinds.
func Kinds() []Kind { return loadCatalog().kinds }

// placed adds the partition and the broker that stand before a message: in "[Partition t-0
// broker=1]" or "[UnifiedLog partition=t-0, dir=/data]".
func placed(numbers []Number, line string) []Number {
	for _, p := range []string{"[Partition {tp} broker={node}", " partition={tp}",
		" broker={node}"} {
		before, _ := match(p, line)
		for _, n := range before {
			if !slices.ContainsFunc(numbers, func(m Number) bool { return m.Name == n.Name }) {
				numbers = append(numbers, n)
			}
		}
	}
	return numbers
}

// Number gives what the line says under a name, "" for nothing. The topic and the number of a
// partition are parts of its name.
func (f *Found) Number(name string) string {
	for _, n := range f.Numbers {
		if n.Name == name {
			return n.Value
		}
		if cut := strings.LastIndexByte(n.Value, '-'); n.Name == "tp" && cut >= 0 {
			switch name {
			case "topic":
				return n.Value[:cut]
			case "partition":
				return n.Value[cut+1:]
			}
		}
	}
	return ""
}

// Fill puts the numbers of the line into a scene or a command: {name=VALUE} is the number of that
// name, or VALUE if the line does not tell it.
func (f *Found) Fill(template string) string {
	var b strings.Builder
	for {
		text, rest, open := strings.Cut(template, "{")
		b.WriteString(text)
		if !open {
			return b.String()
		}
		inner, after, _ := strings.Cut(rest, "}")
		name, value, _ := strings.Cut(inner, "=")
		if own := f.Number(name); own != "" {
			value = own
		}
		b.WriteString(value)
		template = after
	}
}
