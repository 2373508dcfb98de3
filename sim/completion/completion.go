package completion

import (
	"slices"
	"strings"

	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/text/literal"
)

// Choices are what may replace the word before the caret. Each of Words begins with Typed, and none
// is there twice.
type Choices struct {
	Typed string
	Words []string
}

// Common is as much as all the words agree on, or Finished if there is only one.
func (c Choices) Common() string {
	switch len(c.Words) {
	case 0:
		return c.Typed
	case 1:
		return Finished(c.Words[0])
	}
	common, last := []rune(slices.Min(c.Words)), slices.Max(c.Words)
	for !strings.HasPrefix(last, string(common)) {
		common = common[:len(common)-1]
	}
	return string(common)
}

// Finished is a chosen word with the space after it, unless it still needs a value.
func Finished(word string) string {
	if strings.HasSuffix(word, "=") {
		return word
	}
	return word + " "
}

// InConsole completes a command of the console, which is given up to the caret.
func InConsole(command string, names Names) Choices {
	return complete(command, consoleVerbs(), names)
}

func complete(command string, verbs []string, names Names) Choices {
	words, isInValue := literal.Fields(command)
	before := words[:len(words)-1]
	c := Choices{Typed: words[len(words)-1]}
	if isInValue {
		return c
	}
	for _, word := range candidates(before, c.Typed, verbs, names) {
		isGiven := slices.ContainsFunc(before, func(given string) bool {
			return strings.HasSuffix(word, "=") && strings.HasPrefix(given, word)
		})
		if strings.HasPrefix(word, c.Typed) && !isGiven && !slices.Contains(c.Words, word) {
			c.Words = append(c.Words, word)
		}
	}
	return c
}

// candidates returns what the grammar allows after the given words.
func candidates(before []string, partial string, verbs []string, names Names) (words []string) {
	if len(before) == 0 {
		return verbs
	}
	if options := kafkacli.Options(strings.Join(before, " ")); options != nil {
		return options
	}
	if !slices.Contains(verbs, before[0]) {
		return nil
	}
	verb, _ := line.Find(before[0])
	position := placesTaken(verb, before[1:])
	for _, arg := range verb.Args {
		switch {
		case arg.Place:
			if position == 0 && arg.Must {
				return names.fitting(verb.Name, arg)
			} else if position == 0 {
				words = append(words, names.fitting(verb.Name, arg)...)
			}
			position--
		case verb.Group == line.OnStory: // its other arguments belong in lesson files
		case arg.Kind == line.IsFlag:
			if !slices.Contains(before[1:], arg.Name) {
				words = append(words, arg.Name)
			}
		case strings.HasPrefix(partial, arg.Name+"="):
			for _, value := range names.fitting(verb.Name, arg) {
				words = append(words, arg.Name+"="+value)
			}
		default:
			words = append(words, arg.Name+"=")
		}
	}
	if verb.Settings {
		for _, name := range settings(before, names) {
			words = append(words, name+"=")
		}
	}
	return words
}

// placesTaken counts the arguments that are neither key=value nor a flag.
func placesTaken(verb line.Verb, args []string) (count int) {
	for _, word := range args {
		isFlag := func(arg line.Spec) bool { return arg.Kind == line.IsFlag && arg.Name == word }
		if !strings.Contains(word, "=") && !slices.ContainsFunc(verb.Args, isFlag) {
			count++
		}
	}
	return count
}

func consoleVerbs() (names []string) {
	for _, v := range line.Verbs() {
		if v.Group != line.OnStory || v.Name == "lesson" || v.Name == "variant" {
			names = append(names, v.Name)
		}
	}
	return append(names, kafkacli.Tools()...)
}
