package lesson

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/settings"
	"highwater/text/literal"
	"highwater/text/secret"
)

// ownSettings are those that the simulator reads, though no release of Kafka has some of them.
var ownSettings = sync.OnceValue(func() []string {
	newest, _ := log.RulesOf(log.VTrunk)
	return slices.Concat(metadata.Names(), metadata.MirrorSettings(), newest.Keys())
})

func isHarmless(name string) bool {
	return settings.IsPublic(name) || strings.HasPrefix(name, "highwater.") ||
		slices.Contains(ownSettings(), name)
}

// WithoutSecrets hides what may be a secret in a history, a lesson or a command. A second call
// changes nothing.
func WithoutSecrets(text string) string {
	// A removal can change how the rest is read. Each leaves less that is not hidden, so this ends.
	for clean := removeSecrets(text); clean != text; clean = removeSecrets(text) {
		text = clean
	}
	return text
}

// removeSecrets reads each command apart from its neighbours, so a secret that is never closed
// takes none with it.
func removeSecrets(text string) string {
	lines := strings.Split(text, "\n")
	isLesson := slices.ContainsFunc(lines, func(text string) bool {
		return strings.HasPrefix(strings.TrimSpace(text), "lesson ")
	})
	var parts []string
	for from, to := 0, 1; from < len(lines); from, to = to, to+1 {
		kind := kindOf(lines[from])
		for to < len(lines) && (kind == commandLine && continues(lines[to-1]) ||
			kind != commandLine && kindOf(lines[to]) == kind ||
			kind == otherLine && isLesson && continuesText(lines[to-1], lines[to])) {
			to++
		}
		// A key that starts in a command goes on in the lines under it.
		for kind == commandLine && strings.Contains(lines[from], "-----BEGIN") && to < len(lines) &&
			kindOf(lines[to]) == otherLine {
			to++
		}
		part := strings.Join(lines[from:to], "\n")
		switch {
		case kind == commandLine:
			part = commandWithoutSecrets(part)
		case kind == otherLine && isLesson: // the texts of a lesson are sentences
			part = secret.Remove(part)
		default:
			part = pasteWithoutSecrets(part)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "\n")
}

// continuesText is for a line under a lesson's text, which may begin with any word.
func continuesText(above, text string) bool {
	return above != "" && !strings.HasPrefix(text, "#")
}

// lineKind says which rule for secrets a line falls under.
type lineKind uint8

const (
	otherLine lineKind = iota
	commentLine
	commandLine
)

func kindOf(text string) lineKind {
	bare := bareLine(text)
	word, rest, _ := strings.Cut(bare, " ")
	_, isVerb := line.Find(word)
	switch {
	case strings.HasPrefix(bare, "#"):
		return commentLine
	case isVerb && !strings.HasPrefix(rest, "="), kafkacli.Is(bare), fence.MatchString(text):
		return commandLine
	}
	return otherLine
}

// bareLine is a line without the marks of a post, a chat or a button.
func bareLine(text string) string {
	text = strings.TrimLeft(withPlainSpaces(text), "> $`")
	return strings.TrimPrefix(text, "do ")
}

func pasteWithoutSecrets(text string) string { return secret.RemoveFromPaste(text, isHarmless) }

// restOfSecret are the further words of a password that has spaces, and no quotes.
var restOfSecret = regexp.MustCompile(regexp.QuoteMeta(secret.Hidden) + `( +[^\s=\\]+)+(\s|$)`)

func commandWithoutSecrets(text string) string {
	name, _, _ := strings.Cut(bareLine(text), " ")
	verb, isVerb := line.Find(name)
	if verb.Group == line.OnSession { // its # begins a link's keys, and no comment
		return secret.Remove(text)
	}
	command := text[:commentAt(text)]
	comment := pasteWithoutSecrets(text[len(command):])
	switch {
	case !isVerb:
		return secret.RemoveFromArguments(command, isHarmless) + comment
	case verb.Free:
		return secret.Remove(command) + comment
	}
	clean := argumentsWithoutSecrets(command, &verb)
	if strings.Contains(clean, secret.Hidden) {
		_, err := line.Parse(bareLine(clean))
		if refusal, ok := errors.AsType[*line.Error](err); ok && refusal.Key == line.ErrExtra {
			clean = restOfSecret.ReplaceAllString(clean, secret.Hidden+"$2")
		}
	}
	return clean + comment
}

// argumentsWithoutSecrets lets no secret reach into an argument that the simulator may read.
func argumentsWithoutSecrets(command string, verb *line.Verb) string {
	var clean strings.Builder
	copied, lead := 0, verb.Name+" " // which tells a record from a setting
	for at, end := 0, 0; at < len(command); at = end + 1 {
		end = argumentEnd(command, at)
		name, _, _ := strings.Cut(command[at:end], "=")
		isOwn := slices.ContainsFunc(verb.Args,
			func(s line.Spec) bool { return s.Name == name && !s.Place })
		isOfJAAS := name == "debug" || strings.HasPrefix(name, "oauth.")
		if isOwn || isHarmless(name) && !isOfJAAS {
			between := strings.TrimRight(command[copied:at], " \t\n\\")
			clean.WriteString(secret.RemoveFromArguments(between, isHarmless) +
				command[copied+len(between):at] + secret.Remove(lead + command[at:end])[len(lead):])
			copied = end
		}
	}
	return clean.String() + secret.RemoveFromArguments(command[copied:], isHarmless)
}

// argumentEnd follows the lexer of sim/line, for a command that may not parse.
func argumentEnd(command string, at int) int {
	for depth := 0; at < len(command); at++ {
		switch c := command[at]; {
		case depth == 0 && (c == ' ' || c == '\t' || c == '\n'):
			return at
		case c == '(' && (depth > 0 || at > 0 && command[at-1] == '='):
			depth++
		case c == ')' && depth > 0:
			depth--
		default:
			at += max(literal.At(command, at)-1, 0)
		}
	}
	return len(command)
}

// secretRemarks tells the author of each line that has lost a secret. The mark in the text is all
// that it needs, so a text that was cleaned on an earlier day is explained too.
func secretRemarks(name string, lines []string) (remarks []*Error) {
	for i, text := range lines {
		if strings.Contains(text, secret.Hidden) {
			remarks = append(remarks, &Error{File: name, Line: i + 1,
				Err: &proofread.Remark{Text: proofread.SecretRemoved}})
		}
	}
	return remarks
}
