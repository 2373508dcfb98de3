package lesson

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"highwater/sim/line"
	book "highwater/text/cast"
)

// Names lists what a further rename can change in the run, as its pairs spell that.
func (r *Run) Names() []string {
	l := r.Lesson
	known := l.renamable(slices.Concat(l.worldCommands(r.Set), l.laterCommands(r.Set)), r.Set)
	return slices.Concat(known.names, known.values, known.brokers)
}

// laterCommands stand for what is sent while the clock runs: by traffic, or by a machine's moves.
func (l *Lesson) laterCommands(set []Setting) (commands []string) {
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.Verb != "traffic" && (b.Verb != "move" || !l.declaresClock) ||
			!b.given(l.assuming(set, true)) {
			continue
		}
		text, _ := l.fill(b.Text, set) // playing reports a line that cannot be read
		ln, _ := line.Parse(text)
		moves, _ := ln.Get("do")
		for _, command := range moves.Vals {
			commands = append(commands, factInCommand.ReplaceAllString(command, "*"))
		}
		if keys := l.trafficKeys(ln); keys != nil {
			c, _ := ln.Command()
			commands = append(commands,
				"send "+c.Who+" "+c.Topic+" records=("+strings.Join(keys, ", ")+")")
		}
	}
	return commands
}

// admit adds the later names that a rename changes. The others stay free to be new names, as
// published figures may have taken them.
func (r *renamable) admit(later renamable, list []renaming) {
	for _, pair := range list {
		switch known, _ := r.find(pair.from); {
		case slices.Contains(known, pair.from):
		case slices.Contains(later.names, pair.from):
			r.names = append(r.names, pair.from)
		case slices.Contains(later.values, pair.from):
			r.values = append(r.values, pair.from)
		}
	}
}

// trafficKeys are those keys of a traffic line that can be renamed. The sandbox keeps its
// customers: the histories in its links depend on the partitions that they go to.
func (l *Lesson) trafficKeys(ln line.Line) (keys []string) {
	c, err := ln.Command()
	hasCustomers := err == nil && c.KeyNames == nil && c.Customers
	if !hasCustomers || l.declaresClock && !l.IsMachine() {
		return c.KeyNames
	}
	for i := range min(c.Count, book.Few) {
		keys = append(keys, book.Key(i))
	}
	return keys
}

// withKeysSpelledOut lists the keys that a traffic command or a pattern would generate, if a rename
// changes one of them.
func (l *Lesson) withKeysSpelledOut(command string, set []Setting) string {
	if !strings.HasPrefix(command, "traffic ") || strings.Contains(command, " names=") {
		if !strings.Contains(command, "%") { // most commands, and much faster than patternedSend
			return command
		}
		return patternedSend.ReplaceAllStringFunc(command,
			func(send string) string { return l.withNamedRecords(send, set) })
	}
	ln, _ := line.Parse(command) // playing reports a mistake
	keys := strings.Join(l.trafficKeys(ln), ", ")
	if l.renameWith(keys, set, renameWords) == keys {
		return command
	}
	return command + " names=(" + keys + ")"
}

var (
	// patternedSend matches a command that numbers its keys, also among those of a move.
	patternedSend   = regexp.MustCompile(`\b(?:produce|send) [^,()]* key=[^\s,()]*%[^,()]*`)
	patternArgument = regexp.MustCompile(` (?:(?:count|first|for|key|value)=\S+|tombstone\b)`)
	numberInPattern = regexp.MustCompile(`%\d?\d?d`)
)

// withNamedRecords lists the records of a pattern, if a rename changes the key of one. Values that
// are given by their size cannot be listed.
func (l *Lesson) withNamedRecords(send string, set []Setting) string {
	if !slices.ContainsFunc(set, l.renames) {
		return send
	}
	ln, _ := line.Parse(send) // playing reports a mistake
	c, err := ln.Command()
	if err != nil || c.Size >= 0 {
		return send
	}
	var keys, records []string
	for i := range c.Count {
		record := withNumber(c.Key, c.First+i)
		keys = append(keys, record)
		if !c.Null {
			record += "=" + withNumber(c.Value, c.First+i)
		}
		records = append(records, record)
	}
	if all := strings.Join(keys, " "); l.renameWith(all, set, renameWords) == all {
		return send
	}
	return patternArgument.ReplaceAllString(send, "") +
		" records=(" + strings.Join(records, ", ") + ")"
}

func withNumber(pattern string, n int64) string {
	return numberInPattern.ReplaceAllStringFunc(pattern,
		func(verb string) string { return fmt.Sprintf("%0"+verb[1:], n) })
}
