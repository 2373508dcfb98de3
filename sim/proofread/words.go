package proofread

import (
	"slices"
	"strings"
	"unicode/utf8"

	"highwater/text/literal"
)

// words are a command's verb and arguments as they were typed, so a command that does not parse has
// them too. There is always a verb. No method changes its receiver.
type words []string

func split(command string) words {
	fields, _ := literal.Fields(strings.TrimRight(command, " \t"))
	return fields
}

// wordAt is the index of the word in a column, counted from 1, or of the last one before it.
func wordAt(command string, column int) int {
	end := 0
	for i, word := range split(command) {
		end += strings.Index(command[end:], word) + len(word)
		if utf8.RuneCountInString(command[:end]) >= column {
			return i
		}
	}
	return len(split(command)) - 1
}

func (w words) String() string { return strings.Join(w, " ") }

// at returns the word at an index, or "" if the index is out of range.
func (w words) at(i int) string {
	if i < 0 || i >= len(w) {
		return ""
	}
	return w[i]
}

// replace puts any number of words in the place of one.
func (w words) replace(i int, others ...string) words {
	return slices.Concat(w[:i], others, w[i+1:])
}

func (w words) plus(others ...string) words { return slices.Concat(w, others) }

// index returns the position of the argument that has a key, or of a bare word equal to the key. It
// skips the verb, and returns -1 if there is no such argument.
func (w words) index(key string) int {
	for i := 1; i < len(w); i++ {
		if name, _, _ := strings.Cut(w[i], "="); name == key {
			return i
		}
	}
	return -1
}

func (w words) value(key string) string {
	_, value, _ := strings.Cut(w.at(w.index(key)), "=")
	return value
}

// set gives a key its value, in its place or else at the end.
func (w words) set(key, value string) words {
	if i := w.index(key); i >= 0 {
		return w.replace(i, key+"="+value)
	}
	return w.plus(key + "=" + value)
}

func (w words) without(keys ...string) words {
	for _, key := range keys {
		if i := w.index(key); i >= 0 {
			w = w.replace(i)
		}
	}
	return w
}

// places counts the verb and the bare words that follow it.
func (w words) places() int {
	hasValue := func(word string) bool { return strings.Contains(word, "=") }
	if i := slices.IndexFunc(w[1:], hasValue); i >= 0 {
		return i + 1
	}
	return len(w)
}

func list(items []string) string { return "(" + strings.Join(items, ", ") + ")" }
