package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"highwater/sim/line"
)

// separator precedes a block's expected output.
const separator = "----"

// split cuts a file into blocks: a command, its texts, and optionally a separator and the output.
// It returns false if the file is not worth checking any further.
func split(lines []string, found *problems) (blocks []Block, ok bool) {
	for i := 0; i < len(lines); {
		b, next := lineAt(lines, i)
		i = next
		if b.Text == "" {
			continue
		}
		if len(blocks) == BlocksMax {
			found.add(b.At, fmt.Errorf("too many blocks: at most %d", BlocksMax))
			return nil, false
		}
		i = inputEnd(lines, next, slices.Contains(told, b.Verb))
		b.Input = append(b.Input, lines[next:i]...)
		invalid := func(text string) bool { return !utf8.ValidString(text) }
		if n := slices.IndexFunc(lines[b.At-1:i], invalid); n >= 0 { // output may hold any bytes
			found.add(b.At+n, errors.New("the text is not valid UTF-8; save the file as UTF-8"))
			return nil, false
		}
		if i < len(lines) && lines[i] == separator {
			start := i + 1
			b.Output, i = output(lines, start)
			if n := slices.Index(b.Output, separator); n > 0 {
				found.add(start+n+1, errors.New("unexpected ----: put a blank line between blocks"))
			}
		} else {
			checkContinuations(b.Input, next+1, found)
		}
		blocks = append(blocks, b)
	}
	return blocks, true
}

// inputEnd returns the index of the separator, or of the first line of the next block.
func inputEnd(lines []string, i int, inText bool) int {
	for ; i < len(lines) && lines[i] != separator; i++ {
		text := strings.TrimSpace(lines[i])
		word, _, _ := strings.Cut(text, " ")
		switch keyword, _, _ := newField(text); {
		case field(text, &CaseSay{}) != nil, keyword != "":
			inText = true
		case text == "":
			inText = false
		case word == "when", word == "-", word == "*", strings.HasPrefix(word, "right:"):
		case !inText:
			return i
		}
	}
	return i
}

// checkContinuations reports commands and comments that would be read as part of a text.
func checkContinuations(input []string, firstLine int, found *problems) {
	for i, text := range input {
		word, _, _ := strings.Cut(text, " ")
		verb, known := line.Find(word)
		// A line of prose may start with one of these words.
		ordinary := []string{"feedback", "remedy", "outcome", "section", "incident", "scene",
			"move", "drill", "counter"}
		if slices.Contains(ordinary, word) {
			known = strings.Contains(text, "=")
		}
		// Likewise, and a level's block always has a list.
		if slices.Contains([]string{"round", "promise", "verdict"}, word) {
			known = strings.Contains(text, "=(")
		}
		if word == "configs" || word == "tell" || word == "fold" || word == whatIfVerb {
			_, err := line.Parse(text)
			known = err == nil && strings.Contains(text, "=")
		}
		if known && verb.Group != line.OnSession || word == "#" {
			found.add(firstLine+i, fmt.Errorf(
				"%.40q: put a blank line before it, or indent it to continue the text", text))
		}
	}
}
