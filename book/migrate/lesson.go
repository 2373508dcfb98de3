package migrate

import (
	"regexp"
	"strings"

	"highwater/book/link"
)

var (
	// command is a line with its continuations.
	command = regexp.MustCompile(
		`(?m)^[ \t]*(lesson|variant|scene|say|ask|sandbox|configs) (.*\\[ \t]*\n)*.*`)
	// ignored are arguments of the first line that never changed how a user's file plays.
	ignored = regexp.MustCompile(`[ \t]+(rewrites|version)=(\([^)\n]*\)|\S+)`)
	// omitted named a level's staging, which is no longer copied anyway.
	omitted  = regexp.MustCompile(`[ \t]omit=(\([^)]*\)|\S+)`)
	partList = regexp.MustCompile(`\s(steps-show|show|hide)=(\([^)]*\)|\S+)`)
	word     = regexp.MustCompile(`[\w=-]+`)
	// A copy of version 3's sandbox has no clock=, and no word that marks a challenge.
	formerSandbox = regexp.MustCompile(`^lesson id=sandbox( part=\S+)? screen=cluster\b`)
	challenge     = regexp.MustCompile(`^variant challenge-\S+`)
	toldStop      = regexp.MustCompile(`(?m)^(say|ask) at=`)
)

// chapters has today's value for each part= that has joined another.
var chapters = map[string]string{"part=replicas": "part=replication",
	"part=corruption": "part=compaction-bug", "part=coordination": "part=compaction-bug"}

// pictureParts has the more general part for each that show= and hide= no longer name.
var pictureParts = map[string]string{"broker-names": "leader", "lso": "transactions",
	"pointers": "positions", "recovery-point": "page-cache"}

// Lesson returns the text of a user's lesson file in today's grammar. Every line keeps its number.
func Lesson(text string) string {
	isFormerSandbox := false
	return command.ReplaceAllStringFunc(text, func(line string) string {
		if strings.Fields(line)[0] == "lesson" && strings.Contains(line, " id=") {
			isFormerSandbox = formerSandbox.MatchString(line) &&
				!strings.Contains(line, "clock=") && !toldStop.MatchString(text)
			line = withWords(ignored.ReplaceAllString(line, ""), chapters)
		}
		if strings.Fields(line)[0] == "configs" {
			line = omitted.ReplaceAllStringFunc(line, func(list string) string {
				return strings.Repeat(" \\\n", strings.Count(list, "\n"))
			})
		}
		if isFormerSandbox {
			line = formerSandbox.ReplaceAllString(line, "$0 clock=running")
			line = challenge.ReplaceAllString(line, "$0 challenge")
		}
		return partList.ReplaceAllStringFunc(line, func(list string) string {
			key, names, _ := strings.Cut(list, "=")
			return key + "=" + withWords(names, pictureParts)
		})
	})
}

func withCurrentParts(l link.Link) link.Link {
	for _, key := range []string{"show", "hide"} {
		l = l.WithOptional(key, withWords(l.Get(key), pictureParts))
	}
	return l
}

// withWords replaces the whole words that a table has.
func withWords(text string, table map[string]string) string {
	return word.ReplaceAllStringFunc(text, func(former string) string {
		if now, hasGone := table[former]; hasGone {
			return now
		}
		return former
	})
}
