package secret

import (
	"regexp"
	"strings"
)

var (
	// placeholder is how a value starts that a reader is meant to fill in.
	placeholder = regexp.MustCompile(`^[\s"'\\(]*` +
		`(<|\$[{(]|\$[A-Z_]+\b|\{\{|\{\w*\}|%\w+%|%[sv]\b|` +
		`\*\*|\.\.\.|…|•|\[[\pL _-]+\]|(?i:x{3,}\b|your|my[_-]?(pass|secret|token)|` +
		`(change|replace)[_-]?(me|it)|(redacted|password|secret|token|pass)\b)|` +
		`[A-Z_]*(PASSWORD|SECRET|TOKEN|KEY)\b)`)
	// expression is how code computes a value, or declares its type.
	expression = regexp.MustCompile(`^(=|[&*]?[\pL_][\w.:]*[(\[]|(?i:[a-z_]\w*\.[a-z_.]*` +
		`(password|secret|token|key)|str|string|true|false|nil|none)\b)`)
	// loginModule starts a JAAS text, in which only some options are secret.
	loginModule = regexp.MustCompile(`LoginModule\b|\b(required|requisite|sufficient|optional)\b`)
)

// Lines lists the lines, from 1, on which a secret starts that looks real. It is for a text that
// has to stay as it is, so it passes over placeholders, code that fetches a secret, and sentences.
func Lines(text string) (lines []int) {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	line, counted := 1, 0
	for name, found := range secretsOf(text) {
		if !looksReal(text, name, found) {
			continue
		}
		line += strings.Count(text[counted:found.from], "\n")
		counted = found.from
		if len(lines) == 0 || lines[len(lines)-1] != line {
			lines = append(lines, line)
		}
	}
	return lines
}

func looksReal(text, name string, found span) bool {
	value, before := text[found.from:found.to], text[:found.from]
	isQuoted := strings.HasSuffix(before, `"`) || strings.HasSuffix(before, "'")
	followsSign := strings.HasSuffix(before, "=")
	switch {
	case endsWith(name, "username"), endsWith(name, "certificate.chain"),
		endsWith(name, "certificates"), strings.HasSuffix(before, "CERTIFICATE-----"):
		return false
	case endsWith(name, "jaas.config") && loginModule.MatchString(value),
		strings.Contains(value, pemStart):
		return len(Lines(strings.ReplaceAll(value, `\"`, `"`))) > 0
	case !isQuoted && expression.MatchString(value),
		!isQuoted && !followsSign && inSentence.MatchString(text[found.from:]):
		return false
	}
	_, password, _ := strings.Cut(value, ":") // of user:password
	return !placeholder.MatchString(value) && !placeholder.MatchString(password)
}
