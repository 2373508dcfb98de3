package pasted

import (
	"slices"
	"strings"
)

// words are the names whose values are words and not numbers.
var words = []string{"tp", "topic", "id", "isr", "to-isr", "error", "request"}

// match fits a pattern anywhere into a line. In a pattern stands what a line says, * for anything,
// and {name} for a number or word, which follows some text. Each piece between two * is looked for
// behind the piece before it; its first place is as good as any, so nothing is tried twice.
func match(pattern, line string) ([]Number, bool) {
	var numbers []Number
	for piece := range strings.SplitSeq(pattern, "*") {
		found, rest, ok := seek(piece, line)
		if !ok {
			return nil, false
		}
		numbers, line = append(numbers, found...), rest
	}
	return numbers, true
}

// seek finds the first place where the piece fits, and gives what lies behind it.
func seek(piece, line string) (numbers []Number, rest string, ok bool) {
	lead, _, _ := strings.Cut(piece, "{")
	for {
		at := strings.Index(line, lead)
		if at < 0 {
			return nil, "", false
		}
		if numbers, rest, ok := fit(piece, line[at:]); ok {
			return numbers, rest, true
		}
		if line = line[at:]; line == "" {
			return nil, "", false
		}
		line = line[1:]
	}
}

// fit holds the piece against the beginning of the line.
func fit(piece, line string) (numbers []Number, rest string, ok bool) {
	for {
		text, value, open := strings.Cut(piece, "{")
		if line, ok = strings.CutPrefix(line, text); !ok || !open {
			return numbers, line, ok
		}
		name, after, _ := strings.Cut(value, "}")
		n := length(name, line)
		if n == 0 {
			return nil, "", false
		}
		numbers = append(numbers, Number{name, line[:n]})
		piece, line = after, line[n:]
	}
}

// wordMax bounds a word: the name of a topic has at most 249 characters.
const wordMax = 300

// length is how many bytes at the beginning of the line are the value of that name.
func length(name, line string) int {
	line = line[:min(len(line), wordMax)]
	if !slices.Contains(words, name) {
		digits := strings.TrimPrefix(line, "-")
		n := 0
		for n < len(digits) && '0' <= digits[n] && digits[n] <= '9' {
			n++
		}
		if n == 0 {
			return 0
		}
		return len(line) - len(digits) + n
	}
	if end := strings.IndexAny(line, " \t\r\n"); end >= 0 {
		line = line[:end]
	}
	line, _, _ = strings.Cut(line, ".(") // a logger's name that lost the space before it
	line = strings.TrimRight(line, ".,:;)]'\"")
	if name != "tp" {
		return len(line)
	}
	// What follows the name directly is no part of it: "orders-3:120000 ms".
	if end := strings.IndexAny(line, ":,)]"); end >= 0 {
		line = line[:end]
	}
	topic := strings.TrimRight(line, "0123456789")
	if len(topic) == len(line) || len(topic) < 2 || topic[len(topic)-1] != '-' {
		return 0
	}
	return len(line)
}
