package layout

import (
	"slices"
	"strings"
)

// noisePrefixes start the lines that Java, its logging, a container runtime or a Markdown fence
// put around a tool's output.
var noisePrefixes = []string{"SLF4J", "log4j:", "WARNING:", "Warning:", "Picked up ", "OpenJDK ",
	"Java HotSpot", "Defaulted container", "Defaulting container", "Unable to use a TTY",
	"Caused by: ", "at org.", "at java.", "at kafka.", "at scala.", "java.", "org.apache.",
	"Connection to ", "%3|", "%4|", "%5|", "%6|", "%7|", "```", "~~~", "#", "//"}

var logLevels = []string{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"}

// isLogNoise recognises a log message by a level among its first words.
func isLogNoise(text string) bool {
	if slices.ContainsFunc(noisePrefixes,
		func(p string) bool { return strings.HasPrefix(text, p) }) {
		return true
	}
	count := 0
	for word := range strings.FieldsSeq(text) {
		count++
		if count > 4 || strings.HasPrefix(word, "Topic:") {
			break
		}
		if slices.Contains(logLevels, strings.Trim(word, "[]:")) {
			return true
		}
	}
	return false
}

// reportsFailure recognises the log message of a tool that gave up, perhaps halfway.
func reportsFailure(text string) bool {
	return strings.HasPrefix(text, "% ERROR") ||
		strings.Contains(text, "ERROR") && strings.Contains(text, "Exception")
}

// otherFormat names the format of a line that lists partitions, but not in a way that is read.
func otherFormat(text string) string {
	switch {
	case strings.HasPrefix(text, "PARTITION LEADER "), text == "SUMMARY", text == "PARTITIONS":
		return "rpk topic describe"
	case strings.Contains(text, `"originating_broker"`):
		return "kcat -L -J"
	case strings.HasPrefix(text, "Current partition replica assignment"),
		strings.HasPrefix(text, "Proposed partition reassignment"),
		strings.HasPrefix(text, "{") && strings.Contains(text, `"partitions"`):
		return "kafka-reassign-partitions"
	case strings.HasPrefix(text, "{"):
		return "JSON"
	}
	return ""
}

var tools = []string{"kafka-topics", "kafka-cluster.", "kafka-cluster ",
	"kafka-broker-api-versions", "kafka-metadata-quorum", "kcat ", "kafkacat "}

// runsTool recognises a command whose output can be read.
func runsTool(text string) bool {
	return strings.Contains(text, " -") &&
		slices.ContainsFunc(tools, func(tool string) bool { return strings.Contains(text, tool) })
}

// isShell recognises a prompt, alone or with a command.
func isShell(text string) bool {
	if runsTool(text) {
		return true
	}
	if strings.ContainsAny(text[len(text)-1:], "$#%>") {
		return true
	}
	first, _, _ := strings.Cut(text, " ")
	startsWithPrompt := first == "PS" || first == "❯" || first == "➜" ||
		strings.HasSuffix(first, "$")
	hasBracketedPrompt := strings.Contains(text, "]$ ") || strings.Contains(text, "]# ")
	hasUserAtHost := strings.Contains(first, "@") &&
		(strings.HasSuffix(first, "#") || strings.Contains(text, " % "))
	return startsWithPrompt || hasBracketedPrompt || hasUserAtHost
}

// withoutColours removes a terminal's control sequences, such as those of grep --color.
func withoutColours(text string) string {
	parts := strings.Split(text, "\x1b[")
	for i := 1; i < len(parts); i++ {
		end := strings.IndexFunc(parts[i], func(r rune) bool { return r >= '@' })
		parts[i] = parts[i][end+1:]
	}
	return strings.Join(parts, "")
}
