package main

import (
	"regexp"
	"strings"

	"highwater/ops/logscan"
)

var shellSafe = regexp.MustCompile(`^[\w./:=,@+-]+$`)

// shellCommand joins words into a command line, quoting those that a shell would interpret.
func shellCommand(words []string) string {
	out := make([]string, len(words))
	for i, word := range words {
		out[i] = word
		if !shellSafe.MatchString(word) {
			out[i] = quoted(word)
		}
	}
	return strings.Join(out, " ")
}

// nextCommand is the command suggested for a log message, with the names from that message.
func nextCommand(f *logscan.Finding) string {
	words := strings.Fields(f.LookFor(f.LikelyCauses()[0]))
	for i := range words {
		words[i] = f.Fill(words[i])
	}
	return shellCommand(words)
}
