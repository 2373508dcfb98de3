package kafkaconfig

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

var errExpression = errors.New("cannot evaluate this expression; replace it with its value")

// expansionPattern matches a variable or substitution of a shell, a batch file or a template.
const expansionPattern = `\$+\((?:[^()\n]|\([^()\n]*\))*\)|\$+\{[^{}\n]*\}+|\$+[\w@*({][\w:]*|` +
	"`[^`\n]*`|" + `%\w+%|%[*\d]\B|%\d\b|%%\w+|![A-Za-z_]\w*!|\{[{%][^{}\n]*\}+`

var (
	expansion = regexp.MustCompile(expansionPattern)
	// expandedName matches text whose first word is an expansion, or a setting's name with one.
	// A slash after it shows that the word is a path.
	expandedName = regexp.MustCompile(`^["']?(?:[\w.-]*[._])?(` + expansionPattern + `)(["']?/)?`)
)

// hiddenName returns the expansion that stands where a setting's name could, or "".
func hiddenName(text string) string {
	if m := expandedName.FindStringSubmatch(strings.TrimSpace(text)); m != nil && m[2] == "" {
		return m[1]
	}
	return ""
}

// expressionName is the start of an expression, without a default or arguments.
var expressionName = regexp.MustCompile(`^\W*[\w.]*( ?[})%!]+$)?`)

// quoteExpression leaves out all but its name, because a default may be a password.
func quoteExpression(text string) string {
	if name := expressionName.FindString(text); name != text {
		return name + "…"
	}
	return text
}

// isTopicExpression reports whether a topic's name is a variable, a pattern or a placeholder.
func isTopicExpression(name string) bool { return strings.ContainsAny(name, "$`%!{*+?|<[^") }

// hide records an expression that may expand to any settings.
func (f *File) hide(s scope, line int, expression string) {
	f.put(entry{scope: s, line: line, action: actionHidden, value: expression})
}

// unreadable is the error for an entry that may set something for the topic, but does not say what.
func (e *entry) unreadable(topic string) error {
	switch other := e.topic != "" && e.topic != topic; {
	case other && !isTopicExpression(e.topic):
		return nil
	case e.action == actionHidden:
		return fmt.Errorf("%s %.80s: %w", e.source(), quoteExpression(e.value), errExpression)
	case e.isAmbiguous:
		return fmt.Errorf("%s: it is not clear which of the files is %.200s; pass it by that path",
			e.source(), e.value)
	case e.action == actionInclude:
		return fmt.Errorf("%s: the settings are in the file %.200s; pass it too, or put them "+
			"in the command", e.source(), e.value)
	case other && canonical(e.key) != "":
		return fmt.Errorf("%s topic %.80s: %w", e.source(), e.topic, errExpression)
	}
	return nil
}
